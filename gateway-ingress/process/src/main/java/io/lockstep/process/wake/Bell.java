package io.lockstep.process.wake;

import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import org.agrona.concurrent.IdleStrategy;

/**
 * Wakes the sleeping threads of a process. Its threads hand work to each other through shared memory, which wakes nobody;
 * so each of them rings whenever it has done something, and the others look. Where most of what one does concerns no other,
 * there are several bells.
 */
public final class Bell {
    private final AtomicLong rings = new AtomicLong();
    private final CopyOnWriteArrayList<Sleeper> sleepers = new CopyOnWriteArrayList<>();

    /** How one thread waits for the others; each needs its own. */
    public IdleStrategy sleeper() {
        return sleeper(this, LongUnaryOperator.identity());
    }

    /** For a thread that is rung for all its work but its timers. It sleeps as long as {@code restNs} returns. */
    public IdleStrategy sleeper(LongSupplier restNs) {
        return sleeper(this, _ -> restNs.getAsLong());
    }

    /**
     * @param others rung when the thread has done work
     * @param restNs maps the default length of each sleep to its actual one
     */
    public IdleStrategy sleeper(Bell others, LongUnaryOperator restNs) {
        final Sleeper sleeper = new ParkedSleeper(this, others, restNs);
        sleepers.add(sleeper);
        return sleeper;
    }

    /** How the thread of a media driver waits: for the others, and for packets. */
    public SocketSleeper socketSleeper() {
        return socketSleeper(new PlainSelector());
    }

    /** The sleeper closes the selector. */
    public SocketSleeper socketSleeper(SocketSelector selector) {
        final SocketSleeper sleeper = new SocketSleeper(this, selector);
        sleepers.add(sleeper);
        return sleeper;
    }

    /** There may be something to do: whoever sleeps wakes. */
    public void ring() {
        rings.incrementAndGet();
        sleepers.forEach(Sleeper::wake);
    }

    long rings() {
        return rings.get();
    }
}
