package io.lockstep.strategies.steps;

import java.util.stream.Stream;

/**
 * What a strategy of a jar may still do for one event. All members count the same, so an endless loop ends everywhere at the
 * same step, and with it only the strategy. Without this it would end every member, and again whenever one replays its log.
 *
 * <p>{@link StepCounting} puts the calls of this class into the strategy's own.
 */
public final class Steps {
    /** Some tenths of a second of a loop that does nothing, and memory that a member can spare. */
    static final int MOST = 100_000_000;

    /** Of what may keep or make an object: so that memory does not end before the steps do. */
    static final int OBJECT = 50;

    /** Calls within calls: a thread's stack has room for a few thousand. */
    static final int DEEPEST = 500;

    private static final ThreadLocal<Steps> OF_THREAD = ThreadLocal.withInitial(Steps::new);

    private int left;
    private int depth;
    private boolean isLimited;

    private Steps() {}

    /** Those of the event that this thread is telling a strategy of. */
    public static Steps now() {
        return OF_THREAD.get();
    }

    /** Another event. Logs of old levels have strategies that were never stopped for this. */
    Steps begin(boolean limited) {
        left = MOST;
        depth = 0;
        isLimited = limited;
        return this;
    }

    /** A method begins. @return how deep in others it is */
    public int enter() {
        if (++depth > DEEPEST && isLimited) {
            throw ended("more than " + DEEPEST + " nested calls in one callback: check for endless recursion");
        }
        spend(1);
        return depth;
    }

    /** A method ends, or has caught what others threw. */
    public void backTo(int depthBefore) {
        depth = depthBefore;
    }

    public void spend(int steps) {
        left -= steps;
        if (left < 0) {
            stop();
        }
    }

    /** An array is about to be made. */
    public void makeArray(int length) {
        spend(Math.clamp(length + (long) OBJECT, OBJECT, MOST));
    }

    /** An array of arrays is about to be made. */
    public static void makeTable(int rows, int columns) {
        now().spend(Math.clamp((long) rows * (columns + OBJECT), OBJECT, MOST));
    }

    private void stop() {
        if (isLimited) {
            left = 0; // whoever catches this does not get far
            throw ended("more than " + MOST / 1_000_000 + " million steps in one callback: check for an endless loop");
        }
        left = MOST;
    }

    /** Thrown where the strategy's code is, which people look for. */
    private static IllegalStateException ended(String why) {
        final IllegalStateException end = new IllegalStateException(why);
        end.setStackTrace(Stream.of(end.getStackTrace())
                .dropWhile(frame -> frame.getClassName().equals(Steps.class.getName()))
                .toArray(StackTraceElement[]::new));
        return end;
    }

    /** Grants a strategy the steps for one call. */
    public static Runnable limiter() {
        return () -> now().begin(true);
    }
}
