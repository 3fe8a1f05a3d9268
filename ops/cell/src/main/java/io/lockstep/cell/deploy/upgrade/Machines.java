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
        } else if (!process.isLocal()) {
            final String host = process.host().replaceAll("[\\[\\]]", "");
            shell.require(List.of(
                    "ssh",
                    "-o",
                    "BatchMode=yes",
                    "--",
                    host,
                    "sudo",
                    "-n",
                    "systemctl",
                    "restart",
                    SystemdUnits.name(process)));
        } else if (child != null) {
            if (!child.destroy()) {
                throw new IOException(
                        "cannot signal " + unit.name() + " (pid " + child.pid() + "): run this command as its user");
            }
            signalled.put(unit, child); // `up` starts it again
        } else {
            shell.require(List.of("systemctl", "restart", SystemdUnits.name(process)));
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
