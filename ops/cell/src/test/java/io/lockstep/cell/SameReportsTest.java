package io.lockstep.cell;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.archivetools.export.Export;
import io.lockstep.archivetools.export.Format;
import io.lockstep.archivetools.export.Table;
import io.lockstep.archivetools.history.FileEventStream;
import io.lockstep.archivetools.history.History;
import io.lockstep.archivetools.history.Watcher;
import io.lockstep.archivetools.log.CellLogs;
import io.lockstep.archivetools.log.MemberDirectories;
import io.lockstep.archivetools.log.MemberLog;
import io.lockstep.archivetools.metrics.Performance;
import io.lockstep.archivetools.profit.PnlMain;
import io.lockstep.backtest.result.Result;
import io.lockstep.edge.model.PnlAmounts;
import io.lockstep.edge.view.CellHistory;
import io.lockstep.events.Event;
import io.lockstep.events.EventKind;
import io.lockstep.events.decode.EngineUnits;
import io.lockstep.events.stream.EventListener;
import io.lockstep.events.stream.StreamStart;
import io.lockstep.statemachine.wire.Names;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The API's view, the export, {@code pnl} and a backtest's measurements report the same fills and PnL for the log of a real cell. */
@Tag("slow")
final class SameReportsTest {
    private static final int MIN_FILLS = 6;
    private static final int EDGE_SOURCE = 200;

    @TempDir
    private Path directory;

    @Test
    void shouldReportTheSameFillsAndPnl() throws IOException {
        final CellHistory live = new CellHistory(EDGE_SOURCE);
        final Cell.Plan plan = new Cell.Plan(new Cell.Market("synthetic", "4", 23), null, 1);
        try (TradingCell trading = new TradingCell(
                new Cell(directory, plan, (_, settings) -> new InProcessMember(settings)),
                _ -> {},
                true,
                live,
                (_, _) -> {})) {
            trading.await("fills", () -> trading.observer().view().fills() >= MIN_FILLS);
        }
        final CellLogs logs = new CellLogs(MemberDirectories.find(directory));
        final MemberLog member = logs.require(null);
        final History log = new History(member.directory().resolve("archive"), logs.readableEnd(member));
        final CellHistory api = new CellHistory(EDGE_SOURCE);
        final List<Event> events = new ArrayList<>();
        new FileEventStream(log, StreamStart.BEGINNING)
                .run(api.and(EventListener.of(Set.of(EventKind.FILL), events::add)));
        final Result backtest = MeasuredLog.measure(log, entryBefore(log, events.getFirst()));

        final List<String> fills = fills(api);
        assertThat(fills(live))
                .hasSizeGreaterThanOrEqualTo(MIN_FILLS)
                .isEqualTo(fills.subList(0, fills(live).size()));
        assertThat(exportedFills(log)).isEqualTo(fills);
        assertThat(fills(backtest, log)).isEqualTo(fills);

        final Performance.Money money = backtest.money();
        final List<String> expected = Stream.of(
                        money.profitUnits(),
                        money.closedUnits(),
                        money.openUnits(),
                        money.feesUnits(),
                        money.fundingUnits())
                .map(units -> plain(EngineUnits.money(units).toPlainString()))
                .toList();
        assertThat(money.feesUnits()).isNotZero();
        final List<String> fields = List.of("profit", "closed", "open", "fees", "funding");
        final PnlAmounts total = api.profits().totals().getFirst().pnl();
        assertThat(Stream.of(total.profit(), total.closed(), total.open(), total.fees(), total.funding())
                        .map(amount -> plain(amount.text())))
                .isEqualTo(expected);
        final JsonNode pnl = pnl().get("byStrategy");
        assertThat(fields.stream()
                        .map(field -> plain(pnl.findValues(field).stream()
                                .map(JsonNode::decimalValue)
                                .reduce(BigDecimal.ZERO, BigDecimal::add)
                                .toString())))
                .isEqualTo(expected);
    }

    private static long entryBefore(History log, Event event) throws IOException {
        return log.at(event.position(), new Watcher() {}).before();
    }

    private static String plain(String number) {
        return new BigDecimal(number).stripTrailingZeros().toPlainString();
    }

    private static String line(Object order, String shard, Object side, Object quantity, Object price) {
        return order + " " + shard + " " + side + " " + plain(quantity.toString()) + "@" + plain(price.toString());
    }

    private static List<String> fills(CellHistory api) {
        return api.fills().latest(Integer.MAX_VALUE).stream()
                .map(fill -> line(
                        fill.order(), fill.shard(), fill.side(), fill.quantity(), Objects.requireNonNull(fill.price())))
                .toList();
    }

    private static List<String> fills(Result backtest, History log) throws IOException {
        final Names names = log.at(log.end(), new Watcher() {}).names();
        return backtest.dealing().fillList().stream()
                .map(fill -> line(
                        fill.orderId(),
                        names.shard(fill.shardId()),
                        fill.isBuy() ? "BUY" : "SELL",
                        names.quantity(fill.shardId(), Math.abs(fill.lots())),
                        names.price(fill.shardId(), fill.priceTicks())))
                .toList();
    }

    private List<String> exportedFills(History log) throws IOException {
        final Path tables = directory.resolve("tables");
        Export.write(log, Table.FILLS, 0, log.end(), tables, Format.CSV);
        final List<String> fills = new ArrayList<>();
        try (Stream<Path> files = Files.walk(tables)) {
            for (final Path day : files.filter(Files::isRegularFile).sorted().toList()) {
                Files.readAllLines(day).stream()
                        .skip(1)
                        .map(row -> row.split(",", -1))
                        .forEach(row -> fills.add(line(row[2], row[4], row[5], row[6], row[7])));
            }
        }
        return fills;
    }

    private JsonNode pnl() throws IOException {
        final StringWriter out = new StringWriter();
        assertThat(new CommandLine(new PnlMain())
                        .setOut(new PrintWriter(out))
                        .execute("--data-dir", directory.toString(), "--json"))
                .isZero();
        return new ObjectMapper()
                .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                .readTree(out.toString());
    }
}
