package io.lockstep.history.cache;

import io.lockstep.marketfiles.events.EventSource;
import io.lockstep.marketfiles.events.MarketEvent;
import io.lockstep.marketfiles.events.SourceInstrument;
import java.io.IOException;
import java.util.List;
import java.util.function.LongConsumer;

/** The events of one series in a source, relabelled as instrument 0 and delivered one period at a time. */
final class SeriesEvents implements EventSource {
    private static final long MS_NS = 1_000_000;

    private final EventSource source;
    private final int instrument;
    private final Series series;
    private final LongConsumer misaligned;
    private TimeRange period = TimeRange.ALL;
    private TimeRange excluded = new TimeRange(0, 0);
    /** Whether the source's current event belongs to a later period. */
    private boolean isHeldBack;

    private boolean hasEnded;

    /**
     * @param instrument its index in the source
     * @param misaligned receives the open time of each candle that is omitted because it does not fit the interval
     */
    SeriesEvents(EventSource source, int instrument, Series series, LongConsumer misaligned) {
        this.misaligned = misaligned;
        this.source = source;
        this.instrument = instrument;
        this.series = series;
    }

    /** Continues with a later period. */
    SeriesEvents during(TimeRange next) {
        period = next;
        return this;
    }

    SeriesEvents except(TimeRange range) {
        excluded = range;
        return this;
    }

    @Override
    public List<SourceInstrument> instruments() {
        final SourceInstrument own = source.instruments().get(instrument);
        return List.of(new SourceInstrument(
                series.symbol().name(), series.symbol().market(), own.priceExponent(), own.quantityExponent()));
    }

    @Override
    public MarketEvent event() {
        return source.event();
    }

    @Override
    public boolean next() throws IOException {
        while (isHeldBack || advance()) {
            final long timeMs = Series.timeMs(event());
            isHeldBack = timeMs >= period.toMs();
            if (isHeldBack) {
                return false;
            }
            if (period.contains(timeMs) && !excluded.contains(timeMs)) {
                if (series.kind().hasInterval()
                        && (timeMs % series.stepMs() != 0
                                || event().closeTimeNs() - event().openTimeNs() > series.stepMs() * MS_NS)) {
                    misaligned.accept(timeMs);
                    continue;
                }
                event().translate(0, 1, 1);
                if (series.kind().hasInterval()) { // an outage can cut a candle short
                    event().notBefore((timeMs + series.stepMs()) * MS_NS);
                }
                return true;
            }
        }
        return false;
    }

    private boolean advance() throws IOException {
        while (!hasEnded && source.next()) {
            final MarketEvent event = source.event();
            if (event.instrument() == instrument
                    && event.kind() == series.kind().eventKind()) {
                return true;
            }
        }
        hasEnded = true;
        return false;
    }

    @Override
    public void close() throws IOException {
        source.close();
    }
}
