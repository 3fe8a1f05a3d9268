package io.lockstep.cell.deploy.up;

import io.lockstep.cell.deploy.DeploymentCommand;
import io.lockstep.cell.deploy.Shell;
import io.lockstep.cell.deploy.status.ProcessProbe;
import io.lockstep.codecs.Release;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.Project;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ./lockstep process}. */
@Command(
        name = "lockstep process",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description =
                "Stops, starts or restarts one process on this machine, under lockstep up or systemd. A gateway keeps its open orders"
                        + " through a restart; for a stop, its setting on-shutdown applies. At a terminal, it asks before a stop that suspends the stops of positions.",
        footer = {"", "Exit codes: 0 done, 1 failed, 2 invalid options or settings."})
@SuppressWarnings("NullAway.Init")
public final class ProcessMain extends DeploymentCommand {
    private enum Action {
        STOP,
        START,
        RESTART
    }

    @Parameters(index = "0", paramLabel = "ACTION", description = "stop, start or restart.")
    private Action action;

    @Parameters(index = "1", paramLabel = "NAME", description = "The process, such as member-0.")
    private String name;

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask for confirmation.")
    private boolean isConfirmed;

    public static void main(String[] args) {
        System.exit(new CommandLine(new ProcessMain())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(args));
    }

    @Override
    protected int run() throws IOException {
        final LocalProcess process = find();
        final Deployment cell = process.deployment();
        if (!LocalProcess.isUnderUp(cell)) {
            Project.requireOwnPorts(cell);
        }
        if (cell.isShared(process.process())) {
            print(name + " shares a JVM, so this also applies to the other processes in it");
        }
        if (action != Action.START) {
            StopNotice.confirm(
                    List.of(cell),
                    each -> each.isLocal() && cell.serviceOf(each).equals(cell.serviceOf(process.process())),
                    isConfirmed || action == Action.RESTART,
                    this::print);
        }
        try (ProcessProbe client = new ProcessProbe(process.deployment())) {
            switch (action) {
                case STOP -> process.stop();
                case START -> process.start();
                case RESTART -> process.restart(client);
            }
        }

        print(name + (action == Action.STOP ? " is stopped" : " is starting: see lockstep status --wait 2m"));
        return 0;
    }

    private LocalProcess find() {
        final List<Deployment> cells = cells();
        final List<String> names = new ArrayList<>();
        for (final Deployment cell : cells) {
            for (final DeployedProcess process : cell.local()) {
                names.add(cells.size() == 1 ? process.name() : cell.qualifiedName(process));
                if (names.getLast().equals(name)) {
                    return new LocalProcess(cell, process, Shell.withTimeout(Duration.ofMinutes(2)));
                }
            }
        }
        throw new IllegalArgumentException("this machine has no process \"" + name + "\". Its processes: " + names);
    }
}
