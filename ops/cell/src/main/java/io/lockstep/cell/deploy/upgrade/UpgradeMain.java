package io.lockstep.cell.deploy.upgrade;

import io.lockstep.cell.demo.Durations;
import io.lockstep.cell.deploy.DeploymentCommand;
import io.lockstep.cell.deploy.Prompt;
import io.lockstep.cell.deploy.Shell;
import io.lockstep.cell.deploy.doctor.Doctor;
import io.lockstep.cell.deploy.doctor.Findings;
import io.lockstep.cell.deploy.status.CellStatus;
import io.lockstep.cell.deploy.status.ProcessProbe;
import io.lockstep.cell.deploy.status.StartProgress;
import io.lockstep.cell.deploy.up.Launcher;
import io.lockstep.cell.deploy.up.OutdatedProcess;
import io.lockstep.cell.deploy.up.StopNotice;
import io.lockstep.cell.deploy.up.UnlistedRestart;
import io.lockstep.codecs.FileErrors;
import io.lockstep.codecs.Release;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.Project;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./lockstep upgrade}. */
@Command(
        name = "lockstep upgrade",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = {
            "Restarts a cell's outdated processes one at a time, so that they run the installed version and the current settings:"
                    + " followers, the leader, standby gateways, trading gateways, then all others. It stops at the first"
                    + " process that does not come back.",
            "It uses lockstep process restart, on other machines through ssh. Gateways keep their open orders."
        },
        footer = {
            "",
            "Exit codes: 0 done, 1 stopped before the end, 2 invalid options or settings.",
            "More: ops/runbooks/upgrade.md"
        })
public final class UpgradeMain extends DeploymentCommand {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    @Option(names = "--dry-run", description = "Print the order of restarts, and restart nothing.")
    private boolean isDryRun;

    @Option(
            names = "--all",
            description =
                    "Also restart processes whose build and deployment file are unchanged, as after replacing a key.")
    private boolean restartsAll;

    @Option(
            names = "--unlisted",
            description =
                    "Restart only this machine's bots, runners, workers and shadows that were started by hand. Needs Linux, and no deployment file.")
    private boolean restartsOnlyUnlisted;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            converter = Durations.class,
            description = "How long each process may take to come back and catch up (default: 5m).")
    private Duration timeout = Duration.ofMinutes(5);

    @Option(
            names = "--restart-command",
            paramLabel = "COMMAND",
            description = "A shell command that restarts the process $NAME, such as member-0, on the machine $HOST.")
    private @Nullable String restartCommand;

    @Option(
            names = "--kubernetes",
            description =
                    "After helm upgrade, delete the release's outdated pods with kubectl. Needs no deployment file.")
    private boolean isKubernetes;

    @Option(names = "--release", paramLabel = "NAME", description = "The Helm release (default: lockstep).")
    private @Nullable String release;

    @Option(
            names = {"--namespace", "-n"},
            paramLabel = "NAME",
            description = "Its namespace (default: that of kubectl).")
    private @Nullable String namespace;

    @Option(names = "--context", paramLabel = "NAME", description = "Its kubectl context (default: the current one).")
    private @Nullable String context;

    public static void main(String[] args) {
        System.exit(new CommandLine(new UpgradeMain()).execute(args));
    }

    @Override
    protected int run() throws IOException {
        final Shell shell = Shell.withTimeout(timeout);
        if (restartsOnlyUnlisted && (isKubernetes || restartsAll || restartCommand != null)) {
            throw new IllegalArgumentException(
                    "--unlisted cannot be combined with --kubernetes, --all or --restart-command");
        } else if (isKubernetes) {
            return finish(upgrade(kubernetes(shell)), List.of());
        }
        if (release != null || namespace != null || context != null) {
            throw new IllegalArgumentException("--release, --namespace and --context apply only with --kubernetes");
        }
        if (restartsOnlyUnlisted) {
            return finish(restartUnlisted(shell, OutdatedProcess.unlisted()), OutdatedProcess.unlisted());
        }
        final Deployment deployment = deployment();
        Project.requireOwnPorts(deployment);
        final Findings findings = Doctor.beforeUpgrade(deployment);
        if (findings.hasFailure()) {
            findings.print(Findings.Level.FAIL, this::print);
            throw new IllegalArgumentException("nothing was restarted, because the settings or a strategy are invalid");
        }
        try (ProcessProbe client = new ProcessProbe(deployment)) {
            final Machines machines = new Machines(deployment, client, shell, restartCommand, restartsAll);
            final StartProgress before = StartProgress.query(deployment, client, CellStatus.query(deployment, client));
            announceSuspendedStops(deployment, machines);
            final int count = upgrade(machines) + restartUnlisted(shell, OutdatedProcess.unlisted(deployment));
            if (!isDryRun) {
                restartUnlistedElsewhere(deployment, shell);
                machines.versionWarnings().forEach(this::print);
                if (count > 0) {
                    awaitStrategies(deployment, client, before);
                }
            }
            return finish(count, OutdatedProcess.unlisted(deployment));
        }
    }

    /** A runner is ready before its bots are, the paper venue before its books, and an edge before it has read the log. */
    private void awaitStrategies(Deployment deployment, ProcessProbe client, StartProgress before) throws IOException {
        final long deadlineNs = System.nanoTime() + timeout.toNanos();
        for (boolean isFirst = true; ; isFirst = false) {
            final CellStatus status = CellStatus.query(deployment, client);
            final String missing = String.join(
                    ", ", StartProgress.query(deployment, client, status).missingSince(before));
            if (missing.isEmpty()) {
                return;
            } else if (System.nanoTime() - deadlineNs > 0) {
                status.headline().lines().forEach(this::print);
                throw new IOException("the processes were restarted, but " + missing + " did not come back within "
                        + timeout.toSeconds()
                        + " s. Check lockstep status and the logs, and correct the cause or roll back");
            } else if (isFirst) {
                print("waiting for " + missing);
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }

    private Platform kubernetes(Shell shell) {
        if (restartsAll) {
            throw new IllegalArgumentException("--all and --kubernetes cannot be combined");
        } else if (restartCommand != null) {
            throw new IllegalArgumentException("--restart-command and --kubernetes cannot be combined");
        }
        final List<String> kubectl = new ArrayList<>(List.of("kubectl"));
        if (namespace != null) {
            kubectl.add("--namespace=" + namespace);
        }
        if (context != null) {
            kubectl.add("--context=" + context);
        }
        return new KubernetesRelease(shell, kubectl, release == null ? "lockstep" : release);
    }

    /** Processes restart one at a time, so only those without a second of their kind suspend stops. */
    private void announceSuspendedStops(Deployment deployment, Machines machines) throws IOException {
        if (Prompt.standard(this::print).isTerminal()
                && machines.units().stream().anyMatch(Platform.Unit::isOutdated)) {
            StopNotice.of(deployment, process -> deployment.all(process.kind()).size() == 1)
                    .forEach(this::print);
        }
    }

    private int upgrade(Platform platform) throws IOException {
        final RollingUpgrade upgrade = new RollingUpgrade(platform, timeout, POLL_INTERVAL, this::print);
        if (isDryRun) {
            upgrade.plan().forEach(unit -> print("would restart " + unit.name()));
            return 0;
        }
        return upgrade.run();
    }

    /** A process that cannot be restarted, but still runs, is only reported. */
    private int restartUnlisted(Shell shell, List<OutdatedProcess> outdated) throws IOException {
        int count = 0;
        for (final OutdatedProcess each :
                outdated.stream().filter(OutdatedProcess::isRestartable).toList()) {
            final String name = "process " + each.pid() + " (lockstep " + each.command() + ")";
            print((isDryRun ? "would restart " : "restarting ") + name);
            try {
                if (!isDryRun) {
                    print(new UnlistedRestart(each).run(shell, timeout));
                    count++;
                }
            } catch (IOException e) {
                final String problem = "cannot restart " + name + ": " + FileErrors.text(e);
                if (ProcessHandle.of(each.pid()).isEmpty()) {
                    throw new IOException(problem + ". Start it yourself, and run the upgrade again", e);
                }
                print(problem);
            }
        }
        return count;
    }

    private void restartUnlistedElsewhere(Deployment deployment, Shell shell) throws IOException {
        for (final String host : deployment.processes().stream()
                .filter(each -> !each.isLocal())
                .map(DeployedProcess::host)
                .distinct()
                .toList()) {
            final Shell.Result result = restartCommand != null
                    ? new Shell.Result(1, "")
                    : shell.run(Machines.ssh(host, Launcher.lockstep(List.of("upgrade", "--unlisted"))));
            result.output().lines().forEach(line -> print(host + ": " + line));
            if (result.exitCode() != 0) {
                print(host + ": for bots that were started by hand, run lockstep upgrade --unlisted there");
            }
        }
    }

    private int finish(int count, List<OutdatedProcess> others) {
        if (isDryRun) {
            return 0;
        }
        others.forEach(each -> print(each.problem() + ": " + each.remedy()));
        print(
                count == 0
                        ? "all " + (others.isEmpty() ? "" : "other ") + "processes are up to date"
                        : "restarted " + count
                                + " processes. After a change of version, watch the cell trade, then enable"
                                + " the new behaviour with lockstep command upgrade");
        return 0;
    }
}
