package io.lockstep.benchmarks.cell;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.benchmarks.measure.BenchOptions;
import io.lockstep.benchmarks.measure.Figures;
import io.lockstep.benchmarks.measure.Machine;
import io.lockstep.benchmarks.measure.Median;
import io.lockstep.cell.Cell;
import io.lockstep.cell.CellReport;
import io.lockstep.cell.Harness;
import io.lockstep.cell.TradingCell;
import io.lockstep.cell.audit.VenueLedgerFile;
import io.lockstep.codecs.Release;
import io.lockstep.commands.ClosePosition;
import io.lockstep.commands.PlaceOrder;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.DoubleStream;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code ./lockstep bench backstop}: how long a new position is without its stop at the venue. */
@Command(
        name = "backstop",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description =
                "Backstop latency: opens positions with stops in a cell, and measures the time from each entry's fill to its backstop's arrival at the venue.",
        footer = {"", "Exit codes: 0 measured, and the final audit passed; 1 the audit failed; 2 it could not run."})
public final class BackstopCommand implements Callable<Integer> {
    private static final double NS_PER_MILLI = 1e6;

    @Mixin
    private BenchOptions options = new BenchOptions();

    @Option(names = "--entries", paramLabel = "N", description = "Number of positions (default: 100; 4 with --quick).")
    private @Nullable Integer entries;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        final int count = options.orDefault(entries, 100, 4);
        if (count < 1) {
            throw new IOException("--entries must be at least 1, but is " + count);
        }
        final Figures figures = new Figures(spec.commandLine().getOut(), options.json());
        figures.say("machine", Machine.describe());
        figures.say("load", "one-minute average before the run: " + Machine.load());
        figures.say(
                "method",
                "Three members, paper venue, feed and gateway, each in its own process. Brackets alternate between spot and USD-M."
                        + " Both times are from the venue's ledger, so the figure includes its simulated latency.");
        final Path directory = Files.createTempDirectory("lockstep-bench-");

        final Cell cell = new Cell(
                directory,
                new Cell.Plan(new Cell.Market("synthetic", "1", 1), null, 1, 1, List.of(), List.of())
                        .with(Harness.OLD_DEFAULTS));
        Files.writeString(
                cell.cellFile(), "\ncell { strategies = [], backstop = \"1%\" }\n", StandardOpenOption.APPEND);
        try (TradingCell trading = new TradingCell(cell, spec.commandLine().getErr()::println, false)) {
            for (int i = 0; i < count; i++) {
                openAndClose(trading, i % 2);
            }
            final CellReport report = trading.finish();
            if (!report.isGood()) {
                System.err.println(report.summary() + "\ndata: " + directory);
                return 1;
            }
        }
        final double[] millis = delaysMillis(VenueLedgerFile.read(cell.ledger()));
        figures.add("backstop.entries", millis.length, "positions");
        figures.add("backstop.p50Millis", Median.of(millis), "ms");
        figures.add("backstop.maxMillis", DoubleStream.of(millis).max().orElseThrow(), "ms");
        figures.print();
        IoUtil.delete(directory.toFile(), true);
        return 0;
    }

    private static void openAndClose(TradingCell trading, int shardId) throws IOException {
        final String id = Integer.toString(shardId);
        await(
                trading,
                shardId,
                "prices and a gateway",
                shard -> shard.book().bidTicks() > 0 && shard.account().isLeased());
        trading.commands()
                .execute(new ObjectMapper()
                        .convertValue(
                                Map.of(
                                        "shard",
                                        id,
                                        "side",
                                        "BUY",
                                        "quantity",
                                        "0.01",
                                        "retries",
                                        "5",
                                        "bracketStop",
                                        "30000",
                                        "bracketTakeProfit",
                                        "1000000"),
                                PlaceOrder.class));
        await(trading, shardId, "the backstop", shard -> {
            final SyntheticOrder backstop = shard.backstops().first();
            return backstop != null && backstop.state().isOnBook();
        });
        trading.commands().execute(new ClosePosition(id, false));
        await(
                trading,
                shardId,
                "the end of the backstop",
                shard -> shard.position().lots() == 0 && shard.backstops().first() == null);
    }

    static void await(TradingCell trading, int shardId, String what, Predicate<Shard> condition) throws IOException {
        trading.await(
                what,
                () -> trading.observer().ask(host -> {
                    final Shard shard = host.state().shards().find(shardId);
                    return shard != null && condition.test(shard);
                }));
    }

    /** From the first fill of each purchase to the next stop. */
    private static double[] delaysMillis(List<VenueLedgerFile.Line> ledger) {
        final DoubleStream.Builder delays = DoubleStream.builder();
        long entryId = 0;
        long filledNs = 0;
        for (final VenueLedgerFile.Line line : ledger) {
            if (line.isOrder() && "BUY".equals(line.fields().get("side"))) {
                entryId = line.orderId();
                filledNs = 0;
            } else if (line.isFill() && line.orderId() == entryId && filledNs == 0) {
                filledNs = line.timeNs();
            } else if (filledNs != 0 && line.fields().getOrDefault("type", "").startsWith("STOP")) {
                delays.add((line.timeNs() - filledNs) / NS_PER_MILLI);
                filledNs = 0;
            }
        }
        return delays.build().toArray();
    }
}
