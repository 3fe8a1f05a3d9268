package io.lockstep.process.wake;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.agrona.concurrent.IdleStrategy;

/** Sleeps until the bell rings or a timer may be due. */
abstract class Sleeper implements IdleStrategy {
    /** After work: what follows from it rings, or comes as a packet. A compact deployment trades the precision of timers for idle CPU. */
    private static final long FIRST_NAP_NS = TimeUnit.MILLISECONDS.toNanos(Long.getLong("lockstep.nap.millis", 8));

    /** In the middle of work, for those who wait for an answer. */
    private static final long SHORT_NAP_NS = TimeUnit.MILLISECONDS.toNanos(4);

    /** Timers, of drivers and clusters too, are looked after this often when nothing else happens for a while. */
    private static final long LONGEST_NAP_NS = Math.max(FIRST_NAP_NS, TimeUnit.MILLISECONDS.toNanos(32));

    private final Bell bell;
    private final Bell others;
    private final AtomicBoolean isAsleep = new AtomicBoolean();
    private long heard;
    private long napNs = FIRST_NAP_NS;

    /**
     * One that is awake.
     *
     * @param bell is listened to
     * @param others is rung when there was work
     */
    Sleeper(Bell bell, Bell others) {
        this.bell = bell;
        this.others = others;
    }

    /** Waits for {@link #interruptSleep}, at most so long. */
    abstract void sleep(long longestNs);

    /** There was work, and there may be more: called instead of {@link #sleep}. */
    void stayAwake() {}

    /** Ends a sleep, also one that is about to begin; on any thread. */
    abstract void interruptSleep();

    @Override
    public void idle(int workCount) {
        if (workCount > 0) {
            napNs = FIRST_NAP_NS;
            others.ring();
            heard = bell.rings();
            stayAwake();
        } else {
            rest();
        }
    }

    /** In the middle of its work it waits for something that is to come soon. */
    @Override
    public void idle() {
        napNs = SHORT_NAP_NS;
        rest();
    }

    /**
     * Longer and longer while there is nothing to do. Rings made since the last look mean that there may be work: then it looks
     * again first.
     */
    private void rest() {
        isAsleep.set(true);
        if (bell.rings() == heard) {
            sleep(napNs);
            napNs = Math.min(2 * napNs, LONGEST_NAP_NS);
        }
        isAsleep.set(false);
        heard = bell.rings();
    }

    /** Somebody begins to wait for what others do for it. */
    @Override
    public void reset() {
        others.ring();
    }

    final void wake() {
        if (isAsleep.get() && isAsleep.compareAndSet(true, false)) {
            interruptSleep();
        }
    }

    @Override
    public String alias() {
        return "wake";
    }
}
