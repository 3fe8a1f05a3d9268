package io.lockstep.edge.api;

import io.lockstep.codecs.Csv;
import io.lockstep.edge.http.Answer;
import io.lockstep.edge.people.Scope;
import io.lockstep.edge.view.CellHistory;
import io.lockstep.edge.view.Channel;
import io.lockstep.edge.view.EventLog;
import io.lockstep.edge.view.Json;
import io.lockstep.edge.view.Replica;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Exports the orders and fills that the edge has in memory as CSV, the newest first. */
public final class HistoryRoutes {
    private static final List<String> ORDER_COLUMNS = List.of(
            "id",
            "opened",
            "changed",
            "shard",
            "strategy",
            "side",
            "type",
            "timeInForce",
            "price",
            "trigger",
            "quantity",
            "filled",
            "averagePrice",
            "state",
            "reason");
    private static final List<String> FILL_COLUMNS = List.of(
            "time", "shard", "strategy", "order", "trade", "side", "price", "quantity", "fee", "feeAsset", "liquidity");

    private final Replica replica;
    private final CellHistory history;
    private final Targets targets;

    public HistoryRoutes(Replica replica, CellHistory history) {
        this.replica = replica;
        this.history = history;
        targets = new Targets(replica);
    }

    public List<Route> routes() {
        return List.of(
                Route.get(
                        "/v1/orders.csv",
                        Scope.READ,
                        "Export orders as CSV",
                        this::orders,
                        HistoryFilter.parametersAnd("state")),
                Route.get(
                        "/v1/fills.csv",
                        Scope.READ,
                        "Export fills as CSV",
                        this::fills,
                        HistoryFilter.parametersAnd()));
    }

    private Answer orders(Call call) {
        final HistoryFilter filter = new HistoryFilter(call, targets, "opened");
        final Boolean isOpen = Reads.isOpen(call);
        final Map<Long, byte[]> all =
                replica.ask(host -> history.orders().list(Long.MAX_VALUE, isOpen, order -> true, Integer.MAX_VALUE));
        return csv("orders.csv", ORDER_COLUMNS, all.values().stream().filter(filter));
    }

    private Answer fills(Call call) {
        final HistoryFilter filter = new HistoryFilter(call, targets, "time");
        final List<EventLog.Event> all = history.channel(Channel.FILLS).latest(Integer.MAX_VALUE);
        return csv(
                "fills.csv",
                FILL_COLUMNS,
                all.reversed().stream().map(EventLog.Event::data).filter(filter));
    }

    private static Answer csv(String file, List<String> columns, Stream<byte[]> rows) {
        final StringBuilder text = new StringBuilder(Csv.row(columns)).append("\r\n");
        rows.map(Json::scalars)
                .forEach(row -> text.append(Csv.row(columns.stream()
                                .map(column -> row.getOrDefault(column, ""))
                                .toList()))
                        .append("\r\n"));
        return new Answer(
                200,
                "text/csv; charset=utf-8",
                text.toString().getBytes(StandardCharsets.UTF_8),
                Map.of("Content-Disposition", "attachment; filename=\"" + file + '"'));
    }
}
