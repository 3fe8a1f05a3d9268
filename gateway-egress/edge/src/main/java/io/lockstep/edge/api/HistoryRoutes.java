package io.lockstep.edge.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import io.lockstep.codecs.Csv;
import io.lockstep.edge.http.Problem;
import io.lockstep.edge.http.ProblemType;
import io.lockstep.edge.model.ClosedTrade;
import io.lockstep.edge.model.Entry;
import io.lockstep.edge.model.Envelope;
import io.lockstep.edge.model.Fill;
import io.lockstep.edge.model.JournalEntry;
import io.lockstep.edge.model.Json;
import io.lockstep.edge.model.LogPoint;
import io.lockstep.edge.model.OperationalEvent;
import io.lockstep.edge.model.Order;
import io.lockstep.edge.model.Page;
import io.lockstep.edge.model.Rejection;
import io.lockstep.edge.people.Scope;
import io.lockstep.edge.view.CellHistory;
import io.lockstep.edge.view.EventLog;
import io.lockstep.edge.view.Replica;
import io.lockstep.edge.view.ResumeToken;
import io.lockstep.edge.view.TradeRecord;
import io.lockstep.events.Cursor;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Routes that list the orders and events that the edge retains, newest first, as JSON pages or as CSV. */
public final class HistoryRoutes {
    private static final int DEFAULT_ROWS = 100;
    private static final int MAX_ROWS = 1_000;
    private static final String PAGING_REMEDY = "Follow the link in next of the previous page.";
    private static final QueryParameter STATE =
            new QueryParameter("state", OrderSelection.class, "Only open or only ended orders");
    private static final QueryParameter BEFORE =
            new QueryParameter("before", String.class, "Where the page starts; taken from next of the previous page");
    private static final List<String> ORDER_COLUMNS = List.of(
            "id,opened,changed,shard,strategy,side,type,timeInForce,price,trigger,quantity,filled,averagePrice,state,reason"
                    .split(",", -1));
    private static final List<String> FILL_COLUMNS =
            List.of("time,shard,strategy,order,trade,side,price,quantity,fee,feeAsset,liquidity".split(",", -1));

    enum OrderSelection {
        @JsonProperty("open")
        OPEN,
        @JsonProperty("ended")
        ENDED
    }

    private final Replica replica;
    private final CellHistory history;

    public HistoryRoutes(Replica replica, CellHistory history) {
        this.replica = replica;
        this.history = history;
    }

    public List<Route> routes() {
        return List.of(
                paged("/v1/orders", "List orders with their attempts, newest first")
                        .query(HistoryFilter.parameters())
                        .query(STATE)
                        .returns(new TypeReference<Page<Order>>() {}, this::orders),
                Route.get("/v1/orders/{order}", "Get an order with its attempts")
                        .requires(Scope.READ)
                        .returns(new TypeReference<Envelope<Order>>() {}, this::order),
                paged("/v1/fills", "List fills, newest first")
                        .query(HistoryFilter.parameters())
                        .returns(
                                new TypeReference<Page<Entry<Fill>>>() {},
                                call -> page(call, history.fills(), filter(call)::matches)),
                paged("/v1/closed-trades", "List closed trades, newest first")
                        .query(HistoryFilter.parameters())
                        .returns(
                                new TypeReference<Page<Entry<ClosedTrade>>>() {},
                                call -> page(
                                        call, history.trades().closed(), filter(call)::matches, TradeRecord::asClosed)),
                paged("/v1/decisions", "List the orders that risk checks rejected, newest first")
                        .returns(
                                new TypeReference<Page<Entry<Rejection>>>() {},
                                call -> page(call, history.rejections(), _ -> true)),
                paged("/v1/journal", "List the ledger's journal entries, newest first")
                        .returns(
                                new TypeReference<Page<Entry<JournalEntry>>>() {},
                                call -> page(call, history.journal(), _ -> true)),
                paged("/v1/events", "List operational events, newest first")
                        .returns(
                                new TypeReference<Page<Entry<OperationalEvent>>>() {},
                                call -> page(call, history.events(), _ -> true)),
                Route.get("/v1/orders.csv", "Export orders as CSV")
                        .requires(Scope.READ)
                        .query(HistoryFilter.parameters())
                        .query(STATE)
                        .returnsCsv("orders.csv", this::ordersCsv),
                Route.get("/v1/fills.csv", "Export fills as CSV")
                        .requires(Scope.READ)
                        .query(HistoryFilter.parameters())
                        .returnsCsv("fills.csv", this::fillsCsv));
    }

    private static Route.Builder paged(String path, String summary) {
        return Route.get(path, summary).requires(Scope.READ).query(QueryParameter.LIMIT, BEFORE);
    }

    private HistoryFilter filter(Call call) {
        return HistoryFilter.of(call, replica);
    }

    /** Null selects all orders. */
    private static @Nullable Boolean isOpen(Call call) {
        final String state = call.parameter(STATE.name());
        if (state != null && !List.of("open", "ended").contains(state)) {
            throw Problem.invalid(
                    "state", "must be open or ended, but is \"" + state + '"', "Omit it to get all orders.");
        }
        return state == null ? null : state.equals("open");
    }

    /** Reads between two log entries, so that a page has everything up to its log position, and nothing later. */
    private Page<Order> orders(Call call) {
        final Boolean isOpen = isOpen(call);
        final String before = call.parameter(BEFORE.name());
        if (before != null && !before.matches("[0-9]{1,18}")) {
            throw Problem.invalid("before", "must be an order ID, but is \"" + before + '"', PAGING_REMEDY);
        }
        final int limit = call.limit(DEFAULT_ROWS, MAX_ROWS);
        final HistoryFilter filter = filter(call);
        return replica.ask(host -> {
            final List<Order> rows = history.orders()
                    .list(before == null ? Long.MAX_VALUE : Long.parseLong(before), isOpen, filter::matches, limit);
            return new Page<>(
                    LogPoint.of(host),
                    rows.size() < limit
                            ? null
                            : next(call, rows.getLast().details().id()),
                    incomplete(
                            rows.size() < limit && !Boolean.TRUE.equals(isOpen),
                            history.orders().hasDropped()),
                    rows);
        });
    }

    private Envelope<Order> order(Call call) {
        final long id = call.number("order");
        return replica.ask(host -> {
            final Order order = history.orders().find(id);
            if (order == null) {
                throw new Problem(
                                ProblemType.NOT_FOUND,
                                "order " + id + " does not exist, or ended too long ago to be in memory")
                        .withRemedy("Search the log with lockstep archive log.");
            }
            return Envelope.of(host, order);
        });
    }

    private <T> Page<Entry<T>> page(Call call, EventLog<T> log, Predicate<T> filter) {
        return page(call, log, filter, Function.identity());
    }

    private <S, T> Page<Entry<T>> page(Call call, EventLog<S> log, Predicate<S> filter, Function<S, T> row) {
        final String before = call.parameter(BEFORE.name());
        final ResumeToken token = before == null ? null : ResumeToken.parse(before);
        final Cursor cursor = token == null ? null : token.cursor();
        if (before != null && cursor == null) {
            throw Problem.invalid(
                    "before", "must be an event cursor such as 1234.0, but is \"" + before + '"', PAGING_REMEDY);
        }
        final int limit = call.limit(DEFAULT_ROWS, MAX_ROWS);
        final Head head = replica.ask(host -> new Head(LogPoint.of(host), Cursor.endOf(history.position())));
        // A search of the store can take seconds, so it must not hold up the replica.
        final List<EventLog.Event<S>> events =
                log.newest(cursor == null || cursor.compareTo(head.end) > 0 ? head.end : cursor, filter, limit);
        final List<Entry<T>> rows = events.stream()
                .map(event -> new Entry<>(
                        new ResumeToken(event.at(), history.historyId()).toString(), row.apply(event.data())))
                .toList();
        return new Page<>(
                head.point,
                rows.size() < limit ? null : next(call, rows.getLast().at()),
                incomplete(rows.size() < limit, log.hasDropped()),
                rows);
    }

    private record Head(LogPoint point, Cursor end) {}

    private @Nullable Boolean incomplete(boolean isLastPage, boolean hasDropped) {
        return (isLastPage && (hasDropped || history.since() != null)) ? Boolean.TRUE : null;
    }

    /** The URL of the following page, with the same query. */
    private static String next(Call call, Object before) {
        return call.request().query().entrySet().stream()
                .filter(each -> !each.getKey().equals(BEFORE.name()))
                .sorted(Map.Entry.comparingByKey())
                .map(each -> "&" + each.getKey() + "=" + Route.part(each.getValue()))
                .collect(Collectors.joining("", call.route().path() + "?before=" + before, ""));
    }

    private String ordersCsv(Call call) {
        final HistoryFilter filter = filter(call);
        final Boolean isOpen = isOpen(call);
        final List<Order> all =
                replica.ask(host -> history.orders().list(Long.MAX_VALUE, isOpen, filter::matches, Integer.MAX_VALUE));
        return csv(ORDER_COLUMNS, all.stream().map(Order::details));
    }

    private String fillsCsv(Call call) {
        return csv(
                FILL_COLUMNS,
                history.fills().latest(Integer.MAX_VALUE).reversed().stream().filter(filter(call)::matches));
    }

    /** The cells are the JSON fields of the same names. */
    private static String csv(List<String> columns, Stream<? extends Record> rows) {
        final StringBuilder text = new StringBuilder(Csv.row(columns)).append("\r\n");
        rows.forEach(row -> {
            final JsonNode fields = Json.MAPPER.valueToTree(row);
            text.append(Csv.row(columns.stream()
                            .map(column -> fields.path(column).asText())
                            .toList()))
                    .append("\r\n");
        });
        return text.toString();
    }
}
