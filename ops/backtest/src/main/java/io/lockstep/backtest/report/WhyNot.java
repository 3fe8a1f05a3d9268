package io.lockstep.backtest.report;

import io.lockstep.archivetools.figures.Figures;
import io.lockstep.archivetools.figures.Words;
import io.lockstep.archivetools.text.UnitWords;
import io.lockstep.backtest.cell.Faults;
import io.lockstep.backtest.result.Funnel;
import io.lockstep.backtest.result.Reason;
import io.lockstep.backtest.result.Result;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.market.Instrument;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Explains why a strategy did not trade, or did not trade more. */
public final class WhyNot {
    private WhyNot() {}

    /** The order funnel, as one more line of the metrics. */
    public static Figures.Figure orders(Result result) {
        final Funnel funnel = result.funnel();
        return new Figures.Figure(
                "orders",
                Words.count(funnel.looked()) + " market events, " + Words.count(funnel.wanted()) + " proposed, "
                        + Words.count(funnel.allowed()) + " passed risk checks; " + Words.count(funnel.sent())
                        + " sent, " + Words.count(funnel.accepted()) + " accepted, " + Words.count(funnel.filled())
                        + " filled",
                "Orders that the strategy proposed, then requests to the venue. Amendments and the exits of brackets are"
                        + " further requests.");
    }

    public static List<String> of(Result result) {
        final Funnel funnel = result.funnel();
        final List<String> lines = new ArrayList<>();
        if (result.fromNs() == 0) {
            lines.add("no strategy was started: the data has no price in the selected period");
        } else if (funnel.looked() == 0) {
            lines.add("the strategy received no market events: check that the data covers its instrument");
        }
        final RuntimeException thrown = funnel.thrown();
        if (thrown != null) {
            lines.add("the strategy was stopped because it threw " + Faults.text(thrown));
        }
        funnel.closed().entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .forEach(each ->
                        lines.add("at " + each.getValue() + " market events any order would have been rejected: "
                                + each.getKey().meaning()));
        lines.addAll(idleStrategies(result));
        funnel.refusals()
                .forEach((reason, count) -> lines.add(
                        "rejected by risk checks " + times(count) + ": " + reason.meaning() + remedy(reason)));
        funnel.venueRefusals()
                .forEach((code, count) ->
                        lines.add("rejected by the venue " + times(count) + ": " + VenueCodes.explain(code)));
        if (funnel.notSent() != null) {
            lines.add("not sent by the order gateway " + times(funnel.notSent())
                    + ": the order missed its deadline or exceeded the gateway's limits");
        }
        return lines;
    }

    /** The lines that strategies logged, each with its time and symbol. */
    public static List<String> log(Result result) {
        return result.funnel().signals().lines().stream()
                .map(line -> Words.millisecond(line.timeNs()) + " "
                        + (line.symbol().isEmpty() ? "" : line.symbol() + ": ") + line.message())
                .toList();
    }

    /** The reasons of each strategy that proposed no order, in the units of its own instrument. */
    private static List<String> idleStrategies(Result result) {
        final Funnel funnel = result.funnel();
        final List<String> lines = new ArrayList<>();
        for (final Funnel.Activity strategy : funnel.strategies().values()) {
            if (strategy.wanted() == 0 && !strategy.reasons().isEmpty()) {
                final Instrument instrument = result.instrument(strategy.shardId());
                final String prefix = funnel.strategies().size() > 1 ? Words.name(instrument, result) + ": " : "";
                strategy.reasons().forEach((name, reason) -> lines.add(prefix + reason(name, reason, instrument)));
            }
        }
        if (funnel.wanted() == 0) {
            lines.addAll(funnel.signals().ranges());
        }
        if (lines.isEmpty()
                && funnel.looked() > 0
                && funnel.wanted() == 0
                && funnel.signals().lineCount() == 0) {
            lines.add("the strategy proposed no order and gave no reason: call context.because(name, value, threshold)"
                    + " (in Python, self.because) to see its signals here");
        }
        return lines;
    }

    /** The backtest option that avoids a rejection. */
    private static String remedy(RejectReason reason) {
        return switch (reason) {
            case BALANCE -> ". A purchase may need more --capital; a short sale needs a perpetual (--market linear)";
            case MARGIN -> ". Reduce the order size, or raise --capital";
            case STALE_BOOK -> ". In a cell file, stale-after must cover the interval of the data";
            default -> "";
        };
    }

    private static String times(Funnel.Count count) {
        return (count.count() == 1 ? "once, at " : count.count() + " times, first at ")
                + Words.millisecond(count.firstNs());
    }

    private static String reason(String name, Reason reason, Instrument instrument) {
        return name + " was between " + UnitWords.of(name, reason.min(), instrument) + " and "
                + UnitWords.of(name, reason.max(), instrument) + ", and had to reach "
                + UnitWords.of(name, reason.threshold(), instrument)
                + (reason.reached() == 0 ? "" : ", which it did " + reason.reached() + " times");
    }
}
