package io.lockstep.backtest.result;

import io.lockstep.archivetools.figures.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** Words for what the liquidation guard did to a backtest's hedged trades, and for the liquidations that it did not prevent. */
public final class GuardReport {
    private final List<HedgedTrade> closed = new ArrayList<>();
    private final List<HedgedTrade> stillOpen = new ArrayList<>();
    private final List<HedgedTrade> liquidated = new ArrayList<>();

    void add(HedgedTrade trade) {
        if (trade.guard().isLiquidated()) {
            liquidated.add(trade);
        } else if (trade.guard().isSaved()) {
            (trade.isOpen() ? stillOpen : closed).add(trade);
        }
    }

    /** For the summary. */
    public String text() {
        final List<String> parts = new ArrayList<>();
        if (!closed.isEmpty()) {
            parts.add("closed " + trades(closed) + " before a liquidation" + beginning(closed));
        }
        if (!stillOpen.isEmpty()) {
            parts.add("was still closing " + trades(stillOpen) + " at the end" + beginning(stillOpen));
        }
        if (!liquidated.isEmpty()) {
            parts.add("could not prevent the liquidation of " + trades(liquidated));
        }
        return parts.isEmpty() ? "closed no trade, and no leg was liquidated" : String.join("; ", parts);
    }

    private static String beginning(List<HedgedTrade> trades) {
        final GuardOutcome first = first(trades, GuardOutcome::guardedNs);
        return ", beginning at " + Words.minute(first.guardedNs()) + distance(first);
    }

    Optional<String> warning(String asset, boolean usesCandles) {
        if (liquidated.isEmpty()) {
            return Optional.empty();
        }
        final GuardOutcome first = first(liquidated, GuardOutcome::liquidatedNs);
        final long profitUnits = liquidated.stream()
                .mapToLong(each -> each.totals().profitUnits())
                .sum();
        return Optional.of("the guard could not prevent the liquidation of " + trades(liquidated) + ", first of "
                + first.liquidatedShard() + " at " + Words.millisecond(first.liquidatedNs()) + ". "
                + (first.guardedNs() != 0
                        ? "It had begun to close that trade at " + Words.minute(first.guardedNs()) + distance(first)
                        : first.checkedNs() != 0
                                ? "It had not acted, because that trade was still safe at "
                                        + Words.minute(first.checkedNs()) + distance(first)
                                : "It had not acted")
                + (usesCandles
                        ? ". On candles, the guard acts and the other leg follows only at a close, so the result of these trades, "
                                + Words.money(profitUnits, asset) + ", is not that of a live cell"
                        : "")
                + ". Hold smaller positions, add margin, or raise leaveAtPpm");
    }

    private static String distance(GuardOutcome outcome) {
        return Double.isNaN(outcome.checkedDistance())
                ? ""
                : ", " + Words.percent(outcome.checkedDistance()) + " from liquidation";
    }

    private static GuardOutcome first(List<HedgedTrade> trades, ToLongFunction<GuardOutcome> time) {
        return trades.stream()
                .map(HedgedTrade::guard)
                .min(Comparator.comparingLong(time))
                .orElseThrow();
    }

    private static String trades(List<HedgedTrade> trades) {
        return trades.stream()
                .map(each -> each.entry().coin())
                .distinct()
                .sorted()
                .collect(Collectors.joining(
                        ", ", trades.size() + (trades.size() == 1 ? " hedged trade (" : " hedged trades ("), ")"));
    }
}
