package io.lockstep.cell.deploy.up;

import com.typesafe.config.ConfigException;
import io.lockstep.cell.deploy.Shell;
import io.lockstep.cell.deploy.status.CellStatus;
import io.lockstep.cell.deploy.status.ProcessProbe;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.command.FirstApply;
import io.lockstep.gatewayingress.command.UnservedInstruments;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.statemachine.headline.Headline;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** Waits until all processes are ready, gives a new paper cell its shards and strategies, and prints the status. */
record CellStartup(Launcher launcher, UpOutput output) {
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final int MAX_LEADER_POLLS = 8;
    private static final long REPORT_NS = TimeUnit.SECONDS.toNanos(60);
    private static final Duration APPLY_TIMEOUT = Duration.ofMinutes(5);

    /** After this time, the status is printed with the reasons why the cell cannot trade. */
    private static final long TRADING_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(2);

    private static final long BOT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(45);

    /** @return whether the processes became ready before it was told to stop */
    boolean await(BooleanSupplier isStopping) {
        try (ProcessProbe client = new ProcessProbe(launcher.deployment())) {
            CellStatus status = awaitProcesses(client, isStopping);
            if (!status.processesReady()) {
                if (!isStopping.getAsBoolean()) {
                    reportRefusals();
                }
                return false;
            }
            if (output.isQuiet() && !launcher.deployment().all(ProcessKind.EDGE).isEmpty()) {
                output.progress(SignInMain.welcome(launcher.deployment()));
            }
            final boolean isNew = isNew(status);
            output.progress(
                    "the processes are ready: " + (isNew ? "setting up the new cell" : "starting the strategies"));
            final boolean willTrade = configureIfNew(status);
            final long startNs = System.nanoTime();
            while (willTrade && isStarting(status, isNew, System.nanoTime() - startNs)) {
                if (isStopping.getAsBoolean()) {
                    return true;
                }
                awaitChange(client, status);
                status = CellStatus.query(launcher.deployment(), client);
            }
            status.print(this::printStatus);
            status.headline().lines().stream().map(status.names()::in).forEach(output::progress);
            if (isNew && status.ready() && isStarting(status, true, 0)) {
                output.print("A new bot is stopped until it has loaded its history. It then starts by itself.");
            } else if (!isNew
                    && status.ready()
                    && status.headline().strategies().isEmpty()) {
                output.print(
                        "The cell has no strategy. If its first start was interrupted, finish it with lockstep apply --start");
            }
            return true;
        }
    }

    /** Polls only the leader for a while, because the whole status would take processor time from the starting bots. */
    private void awaitChange(ProcessProbe client, CellStatus status) {
        final Optional<DeployedProcess> leader = launcher.deployment().all(ProcessKind.MEMBER).stream()
                .filter(each -> each.name().equals(status.leader()))
                .findFirst();
        int polls = 0;
        do {
            LockSupport.parkNanos(POLL_NS);
        } while (++polls < MAX_LEADER_POLLS
                && status.ready()
                && leader.flatMap(client::trading)
                        .map(each -> each.headline(status.mode(), Set.of()).lines())
                        .filter(status.headline().lines()::equals)
                        .isPresent());
    }

    private boolean isNew(CellStatus status) {
        return status.mayBeNew() || FirstApply.of(launcher.deployment()).isUnfinished();
    }

    /** A person gets the lines about positions and problems, without the table of processes. */
    private void printStatus(String line) {
        output.detail(line);
        if (line.matches("(position|cannot trade|trading|warning|[a-z]+-[0-9]+): .*")) {
            output.progress(line);
        }
    }

    /** Apply's list of changes only repeats the file. */
    private void printApplied(String line) {
        output.detail(line);
        if (!line.matches("(to change:|applied:|deployed) .*")) {
            output.progress(line);
        }
    }

    /** A runner starts its bots only once the cell is ready. A new bot is stopped while it loads its history. */
    private boolean isStarting(CellStatus status, boolean isNew, long waitedNs) {
        if (!status.ready()) {
            return waitedNs < TRADING_TIMEOUT_NS;
        }
        return waitedNs < BOT_TIMEOUT_NS
                && status.processes().stream()
                        .noneMatch(row -> row.kind().equals(ProcessKind.RUNNER.label())
                                && !row.warnings().isEmpty())
                && !launcher.deployment().all(ProcessKind.RUNNER).isEmpty()
                && status.headline().strategies().stream()
                        .anyMatch(each -> (isNew || !each.isStopped()) && each.canTrade() == Headline.Verdict.NO);
    }

    private CellStatus awaitProcesses(ProcessProbe client, BooleanSupplier isStopping) {
        long reportNs = System.nanoTime() + REPORT_NS;
        while (true) {
            // One request at a time, because the whole status would take processor time from the starting processes.
            for (final DeployedProcess process : launcher.deployment().local()) {
                while (client.health(process).state().isFaulty()
                        && !(process.kind() == ProcessKind.FEED && isEveryInstrumentRefused())
                        && !isStopping.getAsBoolean()
                        && System.nanoTime() - reportNs < 0) {
                    LockSupport.parkNanos(POLL_NS);
                }
            }
            final CellStatus status = CellStatus.query(launcher.deployment(), client);
            if (status.processesReady() || isStopping.getAsBoolean() || isEveryInstrumentRefused()) {
                return status;
            }
            if (System.nanoTime() - reportNs > 0) {
                reportNs += REPORT_NS;
                final String faulty = status.processes().stream()
                        .filter(row -> row.state().isFaulty())
                        .map(row -> row.name() + " at " + row.address())
                        .collect(Collectors.joining(", "));
                output.print("waiting for " + (faulty.isEmpty() ? "a leader" : faulty));
            }
            LockSupport.parkNanos(POLL_NS);
        }
    }

    /** A feed without any instrument never becomes ready. */
    private boolean isEveryInstrumentRefused() {
        final UnservedInstruments unserved = UnservedInstruments.query(launcher.deployment());
        if (unserved.lines().isEmpty()) {
            return false;
        }
        try {
            final List<CellConfig.Instrument> all =
                    CellConfig.instruments(launcher.deployment().file());
            return unserved.refused(all).size() == all.size();
        } catch (ConfigException | IllegalArgumentException _) {
            return false; // the feed reports an invalid file
        }
    }

    private void reportRefusals() {
        UnservedInstruments.query(launcher.deployment()).lines().forEach(output::print);
        output.print("the cell has no instrument that it can trade. " + UnservedInstruments.REMEDY
                + ", and run lockstep apply");
    }

    /**
     * Only the machine of member 0 applies the section {@code cell}. Strategies that trade at an exchange are started by a person, with apply or go-live.
     *
     * @return false if the cell needs a person before it can trade
     */
    private boolean configureIfNew(CellStatus status) {
        final Deployment deployment = launcher.deployment();
        if (!isNew(status)) {
            return true;
        }
        try {
            if (deployment.mode() == null && !new LocalCell(deployment).isOnPaper()) {
                output.print(
                        "the cell is not on the paper venue, so its strategies are started only by lockstep apply");
                return false;
            }
            if (deployment.all(ProcessKind.MEMBER).getFirst().isLocal()) {
                Shell.withTimeout(APPLY_TIMEOUT)
                        .require(launcher.applyIfNew())
                        .lines()
                        .forEach(this::printApplied);
            }
            return true;
        } catch (IOException | ConfigException e) {
            output.print("the section cell was not applied; run lockstep apply. " + e.getMessage());
            return false;
        }
    }
}
