package io.lockstep.events.decode;

import io.lockstep.events.Bar;
import io.lockstep.events.EpochNanos;
import io.lockstep.events.EventKind;
import io.lockstep.statemachine.engine.market.Instrument;
import java.math.BigDecimal;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Aggregates public trades into one-minute bars. Snapshots do not contain these, so the replay must cover a bar's whole minute. */
final class BarBuilder {
    private static final long MINUTE_NS = TimeUnit.MINUTES.toNanos(1);

    private static final class OpenBar {
        private final Instrument instrument;
        private final long openTicks;
        private long highTicks;
        private long lowTicks;
        private long closeTicks;
        private BigDecimal volume = BigDecimal.ZERO;

        private OpenBar(Instrument instrument, long ticks) {
            this.instrument = instrument;
            openTicks = ticks;
            highTicks = ticks;
            lowTicks = ticks;
        }
    }

    private final Directory directory;
    private final EventOutput out;
    private final Map<Integer, OpenBar> bars = new TreeMap<>();

    /** The minute of the snapshot at which the replay began; 0 at the beginning of a log. */
    private final long firstMinute;

    private long minute;

    BarBuilder(Directory directory, EventOutput out) {
        this.directory = directory;
        this.out = out;
        firstMinute = directory.state().clock().nowNs() / MINUTE_NS;
        minute = firstMinute;
    }

    /** Uses the engine's clock, which never goes backwards. */
    void advance() {
        final long now = directory.state().clock().nowNs() / MINUTE_NS;
        if (now > minute) {
            if (out.wants(EventKind.BAR)) {
                bars.values().forEach(this::emit);
            }
            bars.clear();
            minute = now;
        }
    }

    void onTrade(Instrument instrument, long ticks, long lots) {
        final OpenBar bar = bars.computeIfAbsent(instrument.instrumentId(), _ -> new OpenBar(instrument, ticks));
        bar.highTicks = Math.max(bar.highTicks, ticks);
        bar.lowTicks = Math.min(bar.lowTicks, ticks);
        bar.closeTicks = ticks;
        bar.volume = bar.volume.add(EngineUnits.quantity(instrument, lots));
    }

    private void emit(OpenBar bar) {
        final Instrument instrument = bar.instrument;
        out.emit(new Bar(
                out.header(EventOutput.BAR_INDEX + instrument.instrumentId()),
                directory.instrument(instrument),
                EpochNanos.toInstant(minute * MINUTE_NS),
                EngineUnits.price(instrument, bar.openTicks),
                EngineUnits.price(instrument, bar.highTicks),
                EngineUnits.price(instrument, bar.lowTicks),
                EngineUnits.price(instrument, bar.closeTicks),
                bar.volume,
                minute > firstMinute));
    }
}
