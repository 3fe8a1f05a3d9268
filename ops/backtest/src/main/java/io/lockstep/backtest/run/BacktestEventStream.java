package io.lockstep.backtest.run;

import io.lockstep.backtest.cell.EventTap;
import io.lockstep.backtest.cell.PaperCell;
import io.lockstep.backtest.data.PastMarket;
import io.lockstep.events.stream.EventListener;
import io.lockstep.events.stream.EventStream;
import io.lockstep.events.stream.StreamStart;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CancellationException;

/**
 * Runs a backtest and delivers its events. Its inputs are never encoded, so the kinds that are derived from them do not occur:
 * execution reports, quotes, public trades and bars. The same market and plan give the same events and cursors.
 */
public final class BacktestEventStream implements EventStream {
    private final PastMarket market;
    private final Plan plan;
    private final Backtest.Span span;
    private final StreamStart start;
    private volatile boolean isClosed;

    public BacktestEventStream(PastMarket market, Plan plan, Backtest.Span span, StreamStart start) {
        this.market = market;
        this.plan = plan;
        this.span = span;
        this.start = start;
    }

    /** After {@link #close}, it returns at the backtest's next progress report. */
    @Override
    public void run(EventListener listener) throws IOException {
        final EventTap tap = new EventTap(listener, start);
        try {
            Backtest.play(
                    market,
                    (startNs, settings, strategies) -> new PaperCell(startNs, settings, strategies).with(tap),
                    List.of(plan),
                    span,
                    _ -> {},
                    (_, _, _) -> {
                        if (isClosed) {
                            throw new CancellationException();
                        }
                    });
            tap.endEntry();
        } catch (CancellationException e) {
            if (!isClosed) {
                throw e;
            }
        }
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
