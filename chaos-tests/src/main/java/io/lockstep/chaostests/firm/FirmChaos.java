package io.lockstep.chaostests.firm;

import io.lockstep.cell.CellProcess;
import io.lockstep.cell.ChildProcess;
import io.lockstep.cell.Harness;
import io.lockstep.cell.Place;
import io.lockstep.cell.firm.FirmReport;
import io.lockstep.cell.firm.LocalFirm;
import io.lockstep.chaostests.chaos.containers.HostCommands;
import io.lockstep.firmrisk.budget.FirmStatus;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.services.ScenarioRunner;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Two cells trade against a limit that their market makers would exceed, while the risk service is killed and a cell is partitioned. It
 * runs in a network namespace of its own, so its packet filter rules affect nothing else.
 */
public final class FirmChaos {
    public static final String NAME = "firm";
    public static final String DESCRIPTION =
            "two cells under one limit; the risk service is killed, and a cell is partitioned";

    private static final String SECOND_CELL = "127.0.2.1";

    /** The address at which the risk services receive from the second cell, and from nothing else. */
    private static final String RISK_FOR_SECOND_CELL = "127.0.9.2";

    private static final String EXPIRED = "NO_BUDGET";
    private static final String IS_ISOLATED = "LOCKSTEP_OWN_NETWORK";

    private final LocalFirm firm;
    private final Consumer<String> events;

    private FirmChaos(LocalFirm firm, Consumer<String> events) {
        this.firm = firm;
        this.events = events;
    }

    /** Whether this process was started by {@link #runIsolated}. */
    public static boolean isIsolated() {
        return System.getenv(IS_ISOLATED) != null;
    }

    /** Runs a program of this class path in a new network namespace, and returns its exit code. */
    public static int runIsolated(Class<?> main, List<String> arguments) throws IOException {
        final List<String> command = new ArrayList<>(List.of("unshare", "--map-root-user", "--net"));
        command.addAll(ChildProcess.command(
                ChildProcess.jvmArguments(List.of("-Xmx512m", "-Dlockstep.log=WARN")), main.getName(), arguments));
        final ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
        builder.environment().put(IS_ISOLATED, "1");
        final Process child = builder.start();
        Runtime.getRuntime().addShutdownHook(new Thread(child::destroy));
        return child.onExit().join().exitValue();
    }

    public static void run(ScenarioRunner run) throws IOException {
        HostCommands.run("ip", "link", "set", "lo", "up");
        final List<String> settings = List.of(
                "venue.seed = " + run.seed(),
                Harness.FIRM_CHAOS.text(),
                "cells.cell-2.risk.egress-host = \"" + RISK_FOR_SECOND_CELL + "\"");
        try (LocalFirm firm =
                new LocalFirm(run.directory(), List.of(Place.LOOPBACK, SECOND_CELL), settings, run::report)) {
            firm.start();
            run.started();
            firm.process("edge").stop();
            final FirmChaos chaos = new FirmChaos(firm, run::report);
            chaos.awaitTrading(0, 1);
            chaos.killRiskServices();
            chaos.partition(RISK_FOR_SECOND_CELL, "the risk services receive nothing from cell-2", true);
            chaos.partition(SECOND_CELL, "cell-2 is cut off, and so are its members from each other", false);
            final FirmReport report = firm.finish();
            run.result(report);
            run.report(report.summary());
            report.violations().forEach(run::violation);
        }
    }

    private void killRiskServices() throws IOException {
        final CellProcess active = killActiveService();
        awaitTakeover();
        awaitTrading(0, 1);
        final CellProcess standby = killActiveService();
        awaitExpiry(0);
        awaitExpiry(1);
        active.start();
        standby.start();
        awaitTakeover();
        awaitTrading(0, 1);
    }

    private CellProcess killActiveService() throws IOException {
        final List<DeployedProcess> active = new ArrayList<>();
        firm.await(
                "an active risk service",
                () -> active.addAll(firm.cells().getFirst().all(ProcessKind.RISK).stream()
                        .filter(service -> LocalFirm.status(firm.cells().getFirst(), service, "active")
                                .asBoolean())
                        .toList()));
        final CellProcess process = firm.process(active.getFirst().name());
        process.kill();
        events.accept(process.name() + ", the active risk service, killed");
        return process;
    }

    private void awaitTakeover() throws IOException {
        firm.await(
                "a risk service to take over",
                () -> firm.risk()
                        .filter(status ->
                                status.active() && status.cells().getFirst().budgetValid())
                        .isPresent());
        events.accept("a risk service has taken over");
    }

    /** @param isCellRunning whether the second cell still has a leader, which then lets its budget expire */
    private void partition(String address, String what, boolean isCellRunning) throws IOException {
        HostCommands.run("iptables", "-A", "INPUT", "-p", "udp", "-d", address, "-j", "DROP");
        events.accept("partition: " + what);
        firm.await(
                "the partition",
                () -> firm.risk()
                        .filter(status -> !status.cells().getLast().reachable())
                        .isPresent());
        final CellProcess killed = killActiveService();
        awaitTakeover();
        killed.start();
        if (isCellRunning) {
            awaitExpiry(1);
        }
        awaitTrading(0);
        HostCommands.run("iptables", "-F", "INPUT");
        events.accept("the partition is healed");
        firm.await(
                "budgets for both cells",
                () -> firm.risk()
                        .filter(status -> status.cells().stream().allMatch(FirmStatus.Cell::budgetValid))
                        .isPresent());
        awaitTrading(0, 1);
    }

    /** An order that is too large to only reduce a position is rejected for another reason while there is a budget. */
    private void awaitExpiry(int cell) throws IOException {
        firm.await("the expiry of a budget", () -> {
            try {
                firm.command("submit", "buy", "0.1", "--shard", "BTCUSDT.usdm#" + (2 * cell + 1));
                throw new IllegalStateException("an order of twice the firm's limit was accepted");
            } catch (IOException rejection) {
                return String.valueOf(rejection.getMessage()).contains(EXPIRED);
            }
        });
        events.accept("the budget of cell-" + (cell + 1) + " has expired: it rejects new risk");
    }

    private void awaitTrading(int... cells) throws IOException {
        final long[] before = IntStream.of(cells)
                .mapToLong(cell -> LocalFirm.ordersSent(firm.cells().get(cell)))
                .toArray();
        for (int i = 0; i < cells.length; i++) {
            final Deployment cell = firm.cells().get(cells[i]);
            final long wanted = before[i] + 40;
            firm.await("orders of " + cell.name(), () -> LocalFirm.ordersSent(cell) >= wanted);
            events.accept(cell.name() + " trades");
        }
    }
}
