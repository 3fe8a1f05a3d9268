package io.lockstep.bots.runner;

import io.lockstep.edge.bots.Assignments;
import io.lockstep.edge.bots.BotInfo.State;
import io.lockstep.edge.bots.BotLogLine;
import io.lockstep.edge.bots.RunnerReport;
import io.lockstep.process.supervision.ProcessSupervisor;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Keeps at most one process of a bot, in its assigned version, and restarts it with exponential back-off. It has no clock or thread. */
final class SupervisedBot implements ProcessSupervisor.Child {
    static final long STOP_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(15);

    private static final int MAX_FAILURE_LENGTH = 200;
    private static final long RECENT_FAILURE_NS = TimeUnit.MINUTES.toNanos(1);

    private final ProcessSupervisor supervisor = new ProcessSupervisor(this, Duration.ofMinutes(1));
    private final String name;
    private final Function<Assignments.Bot, Child> launcher;
    private final Consumer<String> log;
    /** The assignment that the child, the restarts and the failure refer to. */
    private Assignments.@Nullable Bot current;

    private @Nullable Child child;
    private boolean isStopping;
    /** When the child was last signalled. */
    private long sinceNs;

    private int restarts;
    private @Nullable String failure;
    private long failedNs;

    SupervisedBot(String name, Function<Assignments.Bot, Child> launcher, Consumer<String> log) {
        this.name = name;
        this.launcher = launcher;
        this.log = log;
    }

    /** @param assigned null if the bot should not run here */
    void poll(Assignments.@Nullable Bot assigned, long nowNs) {
        supervisor.watch(nowNs);
        if (child != null) {
            stopIfOutdated(child, !Objects.equals(assigned, current), nowNs);
        }
        if (child == null && !Objects.equals(assigned, current)) {
            current = assigned;
            supervisor.resetBackOff();
            restarts = 0;
            failure = null;
        }
        if (assigned != null) {
            supervisor.startIfDue(nowNs);
        }
    }

    @Override
    public void start() {
        log.accept("starting version " + Objects.requireNonNull(current).version());
        child = launcher.apply(current);
    }

    @Override
    public boolean isAlive() {
        return child != null && child.exit() == null;
    }

    private void stopIfOutdated(Child process, boolean isOutdated, long nowNs) {
        if (isStopping && nowNs - sinceNs > STOP_TIMEOUT_NS) {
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

    @Override
    public void onExit(Duration delay) {
        if (isStopping) {
            log.accept("stopped");
            current = null;
        } else {
            final String exit = String.valueOf(Objects.requireNonNull(child).exit());
            restarts++;
            failedNs = System.nanoTime();
            failure = exit.substring(0, Math.min(MAX_FAILURE_LENGTH, exit.length()));
            // The bot's own error is already in the log.
            log.accept("failed: " + exit.replaceFirst("^(exit code \\d+): .*", "$1") + "; restarting in "
                    + delay.toSeconds() + " s");
        }
        child = null;
        isStopping = false;
    }

    State state() {
        if (child == null) {
            return current == null ? State.STOPPED : State.BACKOFF;
        }
        return isStopping ? State.STOPPING : child.isRunning() ? State.RUNNING : State.STARTING;
    }

    /** A bot that keeps crashing is starting or running for most of the time, so a recent failure counts too. */
    boolean isFailing() {
        return failure != null
                && state() != State.STOPPED
                && (state() != State.RUNNING || System.nanoTime() - failedNs < RECENT_FAILURE_NS);
    }

    RunnerReport.Bot report(List<BotLogLine> lines) {
        return new RunnerReport.Bot(
                name, state(), current == null ? null : current.version(), restarts, failure, lines);
    }
}
