package io.lockstep.cell.deploy.upgrade;

import io.lockstep.cell.deploy.Shell;
import io.lockstep.cell.deploy.status.StatusClient;
import io.lockstep.cell.deploy.up.PidFile;
import io.lockstep.cell.deploy.up.SystemdUnits;
import io.lockstep.codecs.Unit;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.status.ProcessInfo;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The processes of a deployment file, under systemd, {@code up}, or a supervisor for which the user supplies a command. */
final class Machines implements Platform {
    private final Deployment deployment;
    private final StatusClient client;
    private final Shell shell;
    private final @Nullable String restartCommand;
    private final Map<Unit, DeployedProcess> processes = new LinkedHashMap<>();
    private final Map<Unit, Optional<String>> previousInstances = new HashMap<>();
    private final Map<Unit, ProcessHandle> signalled = new HashMap<>();

    /** @param restartCommand a shell command that reads {@code $HOST} and {@code $NAME}; null for systemd or {@code up} */
    Machines(Deployment deployment, StatusClient client, Shell shell, @Nullable String restartCommand) {
        this.deployment = deployment;
        this.client = client;
        this.shell = shell;
        this.restartCommand = restartCommand;
        for (final DeployedProcess process : deployment.processes()) {
            final Group group = switch (process.kind()) {
                case MEMBER -> Group.MEMBER;
                case GATEWAY -> Group.GATEWAY;
                case FEED -> Group.FEED;
                default -> Group.OTHER;
            };
            processes.put(new Unit(process.name(), group, true), process);
        }
    }

    private DeployedProcess process(Unit unit) {
        return Objects.requireNonNull(processes.get(unit));
    }

    @Override
    public List<Unit> units() {
        return List.copyOf(processes.keySet());
    }

    @Override
    public Optional<String> status(Unit unit) {
        return client.body(process(unit), "/status");
    }

    @Override
    public void restart(Unit unit) throws IOException {
        final DeployedProcess process = process(unit);
        previousInstances.put(unit, client.info(process).map(ProcessInfo::instance));
        final ProcessHandle child =
                process.isLocal() ? PidFile.of(deployment, process).running().orElse(null) : null;
        if (restartCommand != null) {
            shell.require(
                    List.of("env", "HOST=" + process.host(), "NAME=" + process.name(), "sh", "-c", restartCommand));
        } else if (child != null) {
            if (!child.destroy()) {
                throw new IOException(
                        "cannot signal " + unit.name() + " (pid " + child.pid() + "): run this command as its user");
            }
            signalled.put(unit, child); // `up` starts it again
        } else {
            restartService(process);
        }
    }

    private void restartService(DeployedProcess process) throws IOException {
        final List<String> command = new ArrayList<>();
        if (!process.isLocal()) {
            command.addAll(
                    List.of("ssh", "-o", "BatchMode=yes", "--", process.host().replaceAll("[\\[\\]]", "")));
        }
        if (!process.isLocal() || !"root".equals(System.getProperty("user.name"))) {
            command.addAll(List.of("sudo", "-n"));
        }
        command.addAll(List.of("systemctl", "restart", SystemdUnits.name(deployment, process)));
        try {
            shell.require(command);
        } catch (IOException e) {
            throw new IOException(
                    "cannot restart " + process.name() + ": " + e.getMessage()
                            + ". This needs the services of ./lockstep up --systemd,"
                            + " and ssh and sudo without a password. For any other set-up, pass --restart-command",
                    e);
        }
    }

    @Override
    public boolean isBack(Unit unit) {
        final ProcessHandle previous = signalled.get(unit);
        if (previous != null && previous.isAlive()) {
            return false;
        }
        final Optional<String> instance = client.info(process(unit)).map(ProcessInfo::instance);
        return (instance.isEmpty() || !instance.equals(previousInstances.get(unit)))
                && !client.health(process(unit)).state().isFaulty();
    }
}
