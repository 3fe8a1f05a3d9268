package io.lockstep.benchmarks.cell;

import io.lockstep.archivetools.wire.WireReader;
import io.lockstep.benchmarks.measure.Median;
import io.lockstep.cell.Cell;
import io.lockstep.cell.TradingCell;
import io.lockstep.cell.audit.VenueLedgerFile;
import io.lockstep.codecs.ClientOrderId;
import io.lockstep.codecs.log.StrategyAction;
import io.lockstep.codecs.wire.WireKind;
import io.lockstep.commands.DefineStrategy;
import io.lockstep.gatewayingress.command.Commands;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Trades a hedged position beside the demo's strategies, and measures from the gateway's receipt of a fill to its hedge's arrival. */
final class HedgeLatency {
    private static final int STRATEGY_ID = 9;
    private static final String NAME = "hedged";
    private static final Pattern CLIENT_ORDER_ID =
            Pattern.compile("L-[0-9a-z]+-0-[0-9a-z]+-[0-9a-z]+-" + STRATEGY_ID + "\\b");

    private HedgeLatency() {}

    /** Spot against the perpetual, in ten slices a second. */
    static void trade(TradingCell trading, int seconds) throws IOException {
        final Commands commands = trading.commands();
        commands.execute(new DefineStrategy(Integer.toString(STRATEGY_ID), NAME, "manual", "0", "1"));
        for (final String setting : List.of("slices=10", "sliceIntervalNs=100ms", "makerForNs=0s", "cooldownNs=0s")) {
            commands.set(NAME, setting.split("=")[0], setting.split("=")[1]);
        }
        commands.tell(NAME, StrategyAction.START);
        for (int second = 0; second < seconds; second++) {
            commands.set(NAME, "targetLots", second % 2 == 0 ? "0.05" : "0.02");
            CellRun.pass(trading, 1);
        }
        commands.tell(NAME, StrategyAction.STOP);
    }

    /** For a stopped cell. Each slice after {@code fromNs} counts once: from its first fill to the next hedge. */
    static double medianMillis(Cell cell, long fromNs) throws IOException {
        final Map<String, Long> fillsNs = new HashMap<>();
        WireReader.read(cell.directory().resolve("gateway-1"), entry -> {
            final Matcher id = CLIENT_ORDER_ID.matcher(entry.text());
            if (entry.kind() == WireKind.RECEIVED && entry.text().contains("FILLED\"") && id.find()) {
                fillsNs.putIfAbsent(id.group(), entry.timeNs());
            }
        });
        final TreeSet<Long> hedgesNs = new TreeSet<>();
        for (final VenueLedgerFile.Line line : VenueLedgerFile.read(cell.ledger())) {
            final ClientOrderId id = line.isOrder() ? ClientOrderId.parse(line.clientOrderId()) : null;
            if (id != null && id.ownerId() == STRATEGY_ID && id.shardId() == 1) {
                hedgesNs.add(line.timeNs());
            }
        }
        final double[] millis = fillsNs.values().stream()
                .filter(fillNs -> fillNs >= fromNs && !hedgesNs.tailSet(fillNs).isEmpty())
                .mapToDouble(fillNs -> (hedgesNs.tailSet(fillNs).first() - fillNs) / 1e6)
                .toArray();
        return millis.length == 0 ? Double.NaN : Median.of(millis);
    }
}
