package io.lockstep.backtest.run;

import io.lockstep.backtest.cell.CandleStep;
import io.lockstep.backtest.cell.Cell;
import io.lockstep.backtest.cell.TickCandle;
import io.lockstep.codecs.log.FeedState;
import io.lockstep.commands.SetLimit;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.time.TimerKind;
import io.lockstep.statemachine.engine.time.Timers;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Applies the limits of a whole cell, and times the review of its daily loss on candles. The engine reviews it every second, but candles
 * change the loss only once each, and a strategy must not see their close before the halt that they cause.
 */
final class CellRisk {
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);

    private final Cell cell;
    private final boolean hasLossLimit;

    CellRisk(Cell cell, CellConfig config) throws IOException {
        this.cell = cell;
        for (final SetLimit each : config.limits().values()) {
            if (each.limit() == RiskLimit.DAILY_LOSS_UNITS || each.limit() == RiskLimit.GROSS_EXPOSURE_UNITS) {
                cell.commands().execute(each);
            } else if (each.limit() == RiskLimit.RESUME_NEXT_DAY && "1".equals(each.value())) {
                // As a command it would need a second operator, because the cell already has shards.
                cell.engine().scopes().total().set(each.limit(), 1);
            }
        }
        hasLossLimit = cell.engine().scopes().total().limits().has(RiskLimit.DAILY_LOSS_UNITS);
    }

    /** To be called between the candles' trades and their close. A halt that ends at midnight ends before that close. */
    void beforeClose(CandleStep step) {
        final TickCandle candle = shortest(step);
        if (candle == null) {
            return;
        }
        final Timers timers = cell.engine().timers();
        final long nowNs = cell.engine().clock().nowNs();
        if (step.closeNs() % DAY_NS == 0) {
            reviewAt(step.closeNs());
            for (final long id : timers.ids()) {
                if (timers.kind(id) == TimerKind.HALT_END) {
                    final long subject = timers.subject(id);
                    timers.cancel(id);
                    timers.scheduleBeyondCapacity(nowNs, TimerKind.HALT_END, subject);
                }
            }
        } else {
            reviewAt(nowNs);
        }
        cell.market().feedState(candle.instrumentId(), FeedState.SYNCED); // any input runs the timers that are due
    }

    /** Skips the reviews until the next close. */
    void afterClose(CandleStep step) {
        final TickCandle candle = shortest(step);
        if (candle != null) {
            reviewAt(step.closeNs() + length(candle));
        }
    }

    private void reviewAt(long timeNs) {
        final Timers timers = cell.engine().timers();
        timers.cancel(timers.find(TimerKind.RISK_REVIEW, 0));
        timers.scheduleBeyondCapacity(timeNs, TimerKind.RISK_REVIEW, 0);
    }

    /** Null without a loss limit, or if quotes supply the prices. */
    private @Nullable TickCandle shortest(CandleStep step) {
        TickCandle shortest = null;
        for (int i = 0; hasLossLimit && i < step.candles().size(); i++) {
            final TickCandle each = step.candles().get(i);
            if (each.movesPrice() && (shortest == null || length(each) < length(shortest))) {
                shortest = each;
            }
        }
        return shortest;
    }

    private static long length(TickCandle candle) {
        return candle.closeNs() - candle.openNs();
    }
}
