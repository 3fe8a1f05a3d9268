package io.lockstep.strategies.steps;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.statemachine.engine.time.EngineClock;
import org.jspecify.annotations.Nullable;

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

    /** Counts allocations of arrays, strings and big numbers, including garbage. */
    static final int MAX_BYTES = 64 << 20;

    /** For all callbacks of one strategy that one input causes. An allocated byte counts as a step. */
    private static final long MAX_PER_INPUT = 10L * MOST;

    private static final int ARRAY_HEADER_BYTES = 16;

    private static final ThreadLocal<Steps> OF_THREAD = ThreadLocal.withInitial(Steps::new);

    private InputUsage usage = new InputUsage();
    private long usageInput;
    private int left;
    private int depth;
    private boolean isLimited;
    private boolean metersSizes;
    private double bytes;
    private @Nullable IllegalStateException exhausted;

    private Steps() {}

    /** Those of the event that this thread is telling a strategy of. */
    public static Steps now() {
        return OF_THREAD.get();
    }

    /** The budget that one strategy has used for its latest input. */
    static final class InputUsage {
        private long input;
        private long steps;
    }

    /** Begins a callback, and charges the previous one to its strategy. Old behaviour levels have no limit, or none by size. */
    void begin(InputUsage next, long input, boolean limited, boolean withSizes) {
        if (metersSizes && usage.input == usageInput) {
            usage.steps += MOST - left + (long) bytes;
        }
        if (next.input != input) {
            next.input = input;
            next.steps = 0;
        }
        usage = next;
        usageInput = input;
        metersSizes = withSizes;
        bytes = 0;
        exhausted = null;
        left = MOST;
        depth = 0;
        isLimited = limited;
        if (withSizes && next.steps > MAX_PER_INPUT) {
            left = 0; // fails at the first step, which has a line for the alert
        }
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

    /** Charges memory before it is allocated. A double, because products of lengths overflow a long. */
    public void allocate(double newBytes) {
        bytes += newBytes;
        if (metersSizes && bytes > MAX_BYTES) {
            bytes = MAX_BYTES;
            throw ended("more than " + (MAX_BYTES >> 20)
                    + " MB allocated in one callback: check for an endless loop, or use smaller arrays and texts");
        }
    }

    boolean metersSizes() {
        return metersSizes;
    }

    /** Charges the steps of a library call. */
    public void work(double steps) {
        if (metersSizes) {
            spend((int) Math.min(steps, MOST + 1.0));
        }
    }

    public static double arrayBytes(double elementBytes, int length) {
        return ARRAY_HEADER_BYTES + elementBytes * Math.max(0, length);
    }

    private void stop() {
        if (isLimited) {
            left = 0; // whoever catches this does not get far
            throw ended(
                    metersSizes && usage.steps > MAX_PER_INPUT
                            ? "more than a billion steps in the callbacks of one input: check for an endless loop, or calculate less in each"
                            : "more than " + MOST / 1_000_000
                                    + " million steps in one callback: check for an endless loop");
        }
        left = MOST;
    }

    /** Thrown where the strategy's code is, which people look for. */
    IllegalStateException ended(String why) {
        if (exhausted != null) {
            return exhausted;
        }
        final IllegalStateException end = new IllegalStateException(why);
        // The exception's own trace is cut off before the strategy's frames in a deep regular expression.
        end.setStackTrace(StackWalker.getInstance()
                .walk(frames -> frames.map(StackWalker.StackFrame::toStackTraceElement)
                        .dropWhile(frame -> frame.getModuleName() != null
                                || frame.getClassName().startsWith(Steps.class.getPackageName()))
                        .toArray(StackTraceElement[]::new)));
        if (metersSizes) {
            left = 0; // every exception handler spends a step, and so throws it again
            exhausted = end;
        }
        return end;
    }

    /** Grants a strategy the steps for one call. A constructor that ran at an older level must also succeed in a restore. */
    public static Runnable limiter(StrategyContext context) {
        final InputUsage usage = new InputUsage();
        final EngineClock clock = context.host().clock();
        return () -> now().begin(
                        usage,
                        clock.inputMark(),
                        true,
                        context.has(Behaviour.METERED_SIZES) && !context.restoresSnapshot());
    }

    /** Grants the steps for a jar's static initializers. */
    public static void beginLoading(boolean limited) {
        now().begin(new InputUsage(), 0, limited, limited);
    }
}
