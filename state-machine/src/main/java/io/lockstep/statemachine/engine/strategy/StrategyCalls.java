package io.lockstep.statemachine.engine.strategy;

import org.jspecify.annotations.Nullable;

/** Brackets each call into a strategy's code, so that a member can name the strategy that crashed it, and a quarantine can prevent the call. */
public final class StrategyCalls {
    public static final int NONE = -1;

    /** Must not influence the engine. */
    @FunctionalInterface
    public interface Watcher {
        /** @param strategyId {@link #NONE} when the call has ended */
        void onRunning(int strategyId, String kind);
    }

    /** Takes its arguments as parameters, so that a lambda captures nothing and a call allocates nothing. */
    @FunctionalInterface
    interface Callback<T> {
        void run(Strategy strategy, T subject, long first, long second);
    }

    private @Nullable Watcher watcher;
    private @Nullable Quarantine quarantine;

    private int running = NONE;

    /** The strategy whose code is running, or {@link #NONE}. */
    public int running() {
        return running;
    }

    public void watch(Watcher newWatcher) {
        watcher = newWatcher;
    }

    /** While it is set, its strategies throw instead of running. */
    public void setQuarantine(@Nullable Quarantine ofEntry) {
        quarantine = ofEntry;
    }

    public void enter(int strategyId, String kind) {
        if (quarantine != null && quarantine.faults(strategyId)) {
            throw quarantined();
        }
        running = strategyId;
        if (watcher != null) {
            watcher.onRunning(strategyId, kind);
        }
    }

    /** Not to be called for an error that ends the engine: the watcher then keeps the strategy. */
    public void leave() {
        running = NONE;
        if (watcher != null) {
            watcher.onRunning(NONE, "");
        }
    }

    /**
     * Ends a call that threw, and returns its fault. A jar's unresolved reference fails alike on every member. Another linkage error may
     * be this process's own, and is thrown again.
     */
    public RuntimeException leave(Throwable thrown) {
        if (thrown instanceof Error error && !isUnresolvedReference(error)) {
            throw error;
        }
        leave();
        if (thrown instanceof RuntimeException fault) {
            return fault;
        }
        final RuntimeException fault = new IllegalStateException("unresolved reference: " + thrown.getMessage());
        fault.setStackTrace(thrown.getStackTrace());
        return fault;
    }

    private static boolean isUnresolvedReference(Error error) {
        final StackTraceElement[] stack = error.getStackTrace();
        return error instanceof AbstractMethodError || (stack.length > 0 && isOfJar(stack[0]));
    }

    /** Only a jar's class loader has no name. */
    static boolean isOfJar(StackTraceElement frame) {
        return frame.getClassLoaderName() == null && frame.getModuleName() == null;
    }

    /** The fault of a quarantined strategy. */
    public static RuntimeException quarantined() {
        final RuntimeException fault = new IllegalStateException(
                "quarantined by an operator, because it stopped the members. Correct it before you start it again");
        fault.setStackTrace(new StackTraceElement[0]); // no line is at fault
        return fault;
    }
}
