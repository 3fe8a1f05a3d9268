package io.lockstep.backtest.run;

import io.lockstep.archivetools.text.UnitWords;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.portfolio.StrategyPortfolio;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Tracks how long the strategies' indicators lacked data, so that the result can recommend a warm-up. */
final class Readiness {
    private final List<StrategyContext> strategies;
    private boolean canTrade;
    private int unready;
    private long readyNs;

    Readiness(List<StrategyContext> strategies) {
        this.strategies = strategies;
        unready = count();
    }

    private int count() {
        int count = 0;
        for (int i = 0; i < strategies.size(); i++) {
            final StrategyPortfolio portfolio = strategies.get(i).host().portfolio();
            count += portfolio == null ? strategies.get(i).memory().unreadyIndicators() : isCold(portfolio) ? 1 : 0;
        }
        return count;
    }

    private static boolean isCold(StrategyPortfolio portfolio) {
        return Stream.of(portfolio.legs()).noneMatch(PortfolioLeg::isWarm);
    }

    /** False until some strategy is allowed to trade: a portfolio is not while it lacks bars. */
    boolean canTrade() {
        canTrade = canTrade
                || strategies.stream()
                        .map(each -> each.host().portfolio())
                        .anyMatch(portfolio -> portfolio == null || !isCold(portfolio));
        return canTrade;
    }

    void sample(long nowNs) {
        if (unready > 0) {
            final int now = count();
            if (now < unready) {
                unready = now;
                readyNs = nowNs;
            }
        }
    }

    /**
     * @param startNs when trading began
     * @param warmUpNs the length of the warm-up that the strategies had
     */
    List<String> notes(long startNs, long warmUpNs) {
        final List<String> notes = new ArrayList<>();
        if (readyNs > startNs) {
            notes.add("indicators were not ready during the first " + UnitWords.duration(readyNs - startNs)
                    + " of the test: to fill them from earlier data, use --warm-up "
                    + roundedUp(warmUpNs + readyNs - startNs));
        }
        if (unready > 0) {
            notes.add(
                    (unready == 1 ? "1 indicator was" : unready + " indicators were")
                            + " not ready at any time: the data and the --warm-up are too short, or the strategy adds no values");
        }
        return notes;
    }

    /** With a margin of one unit, because the first bar of a warm-up can be incomplete. */
    private static String roundedUp(long ns) {
        if (ns >= TimeUnit.DAYS.toNanos(1)) {
            return Math.ceilDiv(ns, TimeUnit.DAYS.toNanos(1)) + 1 + "d";
        }
        return ns >= TimeUnit.HOURS.toNanos(1)
                ? Math.ceilDiv(ns, TimeUnit.HOURS.toNanos(1)) + 1 + "h"
                : Math.ceilDiv(ns, TimeUnit.MINUTES.toNanos(1)) + 1 + "min";
    }
}
