package io.lockstep.statemachine.engine.strategy;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.lockstep.statemachine.engine.time.EngineClock;
import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Strategies may look at all of it at each quote. */
@Tag("slow")
final class IndicatorAllocationTest {
    private static final int UPDATES = 100_000;

    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private final Memory memory = new Memory();
    private final EngineClock clock = new EngineClock();
    private final Parameter minute = new Parameter("lengthNs", 60_000_000_000L, 1, Long.MAX_VALUE);
    private final Parameter length = new Parameter("length", 20, 1, 20);
    private final Window time = new Window(memory, clock, minute);
    private final Window samples = new Window(memory, clock, length);
    private final Ema ema = new Ema(memory, length);
    private final Rsi rsi = new Rsi(memory, length);
    private final Atr atr = new Atr(memory, length);
    private final Ring ring = new Ring(memory, 100);

    @Test
    void shouldAllocateNothing() {
        long allocated = Long.MAX_VALUE;
        long known = 0;
        for (int round = 0; round < 20 && allocated > 0; round++) {
            final long before = threads.getCurrentThreadAllocatedBytes();
            for (int i = 0; i < UPDATES; i++) {
                known += update(6_000_000 + (i * 7_919L) % 10_007);
            }
            allocated = threads.getCurrentThreadAllocatedBytes() - before;
        }
        assertThat(allocated).isZero();
        assertThat(known).isPositive();
    }

    private long update(long value) {
        clock.advance(clock.nowNs() + 1_000_000);
        time.add(value, 3);
        samples.add(value);
        ema.add(value);
        rsi.add(value);
        atr.add(value + 5, value - 5, value);
        ring.add(value);
        return time.average()
                + time.deviation()
                + time.highest()
                + samples.deviation()
                + samples.lowest()
                + ema.get()
                + rsi.bp()
                + atr.ticks()
                + ring.get(0);
    }
}
