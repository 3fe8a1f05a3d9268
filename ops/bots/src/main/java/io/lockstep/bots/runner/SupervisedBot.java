package io.lockstep.bots.runner;

import io.lockstep.edge.bots.Assignments;
import io.lockstep.edge.bots.BotInfo.State;
import io.lockstep.edge.bots.BotLogLine;
import io.lockstep.edge.bots.RunnerReport;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Keeps at most one process of a bot, in its assigned version, and restarts it with exponential back-off. It has no clock or thread. */
final class SupervisedBot {
    static final long STOP_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(15);

    private static final long FIRST_DELAY_NS = TimeUnit.SECONDS.toNanos(1);
    /** The longest delay. A process that has run for this long resets the delay. */
    private static final long MAX_DELAY_NS = TimeUnit.SECONDS.toNanos(60);

    private static final int MAX_FAILURE_LENGTH = 200;

    private final String name;
    private final Function<Assignments.Bot, Child> launcher;
    private final Consumer<String> log;
    /** The assignment that the child, the restarts and the failure refer to. */
    private Assignments.@Nullable Bot current;

    private @Nullable Child child;
    private boolean isStopping;
    /** When the child was started or told to stop, or when it ended. */
    private long sinceNs;

    private long delayNs;
    private int restarts;
    private @Nullable String failure;

    SupervisedBot(String name, Function<Assignments.Bot, Child> launcher, Consumer<String> log) {
        this.name = name;
        this.launcher = launcher;
        this.log = log;
    }

    /** @param assigned null if the bot should not run here */
    void poll(Assignments.@Nullable Bot assigned, long nowNs) {
        if (child != null) {
            watch(child, !Objects.equals(assigned, current), nowNs);
        }
        if (child == null && !Objects.equals(assigned, current)) {
            current = assigned;
            delayNs = 0;
            restarts = 0;
            failure = null;
        }
        if (child == null && assigned != null && (delayNs == 0 || nowNs - sinceNs >= delayNs)) {
            log.accept("starting version " + assigned.version());
            sinceNs = nowNs;
            child = launcher.apply(assigned);
        }
    }

    private void watch(Child process, boolean isOutdated, long nowNs) {
        final String exit = process.exit();
        if (exit != null) {
            onExit(exit, nowNs);
        } else if (isStopping && nowNs - sinceNs > STOP_TIMEOUT_NS) {
            log.accept("killing the bot, which has not stopped within "
                    + TimeUnit.NANOSECONDS.toSeconds(STOP_TIMEOUT_NS) + " s");
            sinceNs = nowNs;
            process.kill();
        } else if (isOutdated && !isStopping) {
            isStopping = true;
            sinceNs = nowNs;
            process.terminate();
        }
    }

    private void onExit(String exit, long nowNs) {
        if (isStopping) {
            log.accept("stopped");
            current = null;
        } else {
            final boolean wasStable = nowNs - sinceNs >= MAX_DELAY_NS;
            delayNs = wasStable ? FIRST_DELAY_NS : Math.clamp(2 * delayNs, FIRST_DELAY_NS, MAX_DELAY_NS);
            restarts++;
            failure = exit.substring(0, Math.min(MAX_FAILURE_LENGTH, exit.length()));
            log.accept("failed: " + exit + "; restarting in " + TimeUnit.NANOSECONDS.toSeconds(delayNs) + " s");
        }
        child = null;
        isStopping = false;
        sinceNs = nowNs;
    }

    State state() {
        if (child == null) {
            return current == null ? State.STOPPED : State.BACKOFF;
        }
        return isStopping ? State.STOPPING : child.isRunning() ? State.RUNNING : State.STARTING;
    }

    RunnerReport.Bot report(List<BotLogLine> lines) {
        return new RunnerReport.Bot(
                name, state(), current == null ? null : current.version(), restarts, failure, lines);
    }
}
