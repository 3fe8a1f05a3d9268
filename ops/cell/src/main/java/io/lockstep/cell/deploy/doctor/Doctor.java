package io.lockstep.cell.deploy.doctor;

import io.lockstep.cell.deploy.Shell;
import io.lockstep.cell.deploy.status.ProcessProbe;
import io.lockstep.codecs.Principals;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.PortConflict;
import io.lockstep.process.status.StatusClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.agrona.SystemUtil;

/** Runs the checks. None of them changes anything. */
public final class Doctor {
    private static final Path SHARED_MEMORY = Path.of("/dev/shm");

    private Doctor() {}

    /** Checks only the deployment file. */
    public static Findings settings(Deployment deployment) {
        final Findings findings = new Findings();
        new FileChecks(deployment, findings).settings();
        return findings;
    }

    /** Also loads the strategies with this release, so that none fails only after its process has been restarted. */
    public static Findings beforeUpgrade(Deployment deployment) {
        final Findings findings = settings(deployment);
        if (!findings.hasFailure()) {
            new ApplyChecks(deployment, findings).strategies();
        }
        return findings;
    }

    /** @param includesCell whether to compare with the running processes, or to check only what a start needs */
    public static Findings examine(Deployment deployment, boolean includesCell) throws IOException {
        final Findings findings = new Findings();
        final FileChecks files = new FileChecks(deployment, findings);
        files.settings();
        checkEdits(deployment, includesCell, findings);
        files.notifier();
        files.instruments();
        files.addresses();
        final List<Principals.Principal> secrets = files.secrets();
        final List<CellChecks.Observation> observations = observe(deployment, includesCell);
        final PortConflict conflict = observations.stream()
                        .anyMatch(seen ->
                                seen.isRunning() || !seen.health().warnings().isEmpty())
                ? PortConflict.find(deployment, !includesCell).orElse(null)
                : null;
        if (conflict != null) {
            findings.fail("ports", conflict.problem(), conflict.remedy());
            return findings;
        }
        if (!deployment.local().isEmpty()) {
            final MachineChecks machine = new MachineChecks(findings);
            machine.ports(observations.stream()
                    .filter(seen -> seen.process().isLocal() && !seen.isRunning())
                    .map(CellChecks.Observation::process)
                    .toList());
            machine.disk(deployment.dataDir());
            if (SystemUtil.isLinux()) {
                machine.logout(deployment.dataDir());
                machine.sharedMemory(SHARED_MEMORY);
            }
        }
        if (includesCell) {
            final CellChecks cell = new CellChecks(deployment, observations, findings);
            cell.processes();
            cell.redundancy();
            cell.clocks(Shell.withTimeout(Duration.ofSeconds(5)));
            cell.engine();
            cell.feeds();
            cell.backstops();
            files.safeDefaults();
            observations.stream()
                    .filter(seen -> seen.process().isLocal() && !seen.isRunning())
                    .map(seen -> seen.process().kind())
                    .distinct()
                    .forEach(new ApplyChecks(deployment, findings)::keyIsolation);
            cell.consistency(secrets);
        }
        return findings;
    }

    private static List<CellChecks.Observation> observe(Deployment deployment, boolean includesCell) {
        try (ProcessProbe client = new ProcessProbe(deployment)) {
            return StatusClient.concurrently(
                    includesCell ? deployment.processes() : deployment.local(),
                    process -> CellChecks.Observation.of(process, client));
        }
    }

    private static void checkEdits(Deployment deployment, boolean includesStrategies, Findings findings)
            throws IOException {
        final ApplyChecks checks = new ApplyChecks(deployment, findings);
        checks.overriddenLines();
        if (findings.hasFailure()) {
            return;
        }
        if (includesStrategies) {
            checks.all();
        } else {
            checks.beforeStart();
        }
    }

    /** The same for all cells of a file. */
    public static Findings examine(List<Deployment> cells, boolean includesCell) throws IOException {
        final Findings all = new Findings();
        for (final Deployment cell : cells) {
            all.addAll(examine(cell, includesCell), cells.size() > 1 ? cell.name() + ": " : "");
        }
        return all;
    }
}
