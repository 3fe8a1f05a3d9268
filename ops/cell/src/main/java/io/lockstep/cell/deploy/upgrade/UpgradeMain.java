package io.lockstep.cell.deploy.upgrade;

import io.lockstep.cell.demo.Durations;
import io.lockstep.cell.deploy.DeploymentCommand;
import io.lockstep.cell.deploy.Shell;
import io.lockstep.cell.deploy.doctor.Doctor;
import io.lockstep.cell.deploy.doctor.Findings;
import io.lockstep.cell.deploy.status.ProcessProbe;
import io.lockstep.cell.deploy.up.OutdatedProcess;
import io.lockstep.codecs.Release;
import io.lockstep.process.deployment.Deployment;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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
            "It uses ./lockstep process restart, on other machines through ssh. Gateways keep their open orders."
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
        if (isKubernetes) {
            return upgrade(kubernetes(shell));
        }
        if (release != null || namespace != null || context != null) {
            throw new IllegalArgumentException("--release, --namespace and --context apply only with --kubernetes");
        }
        final Deployment deployment = deployment();
        final Findings findings = Doctor.settings(deployment);
        if (findings.hasFailure()) {
            findings.print(Findings.Level.FAIL, this::print);
            throw new IllegalArgumentException("nothing was restarted, because the settings are invalid");
        }
        try (ProcessProbe client = new ProcessProbe(deployment)) {
            return upgrade(new Machines(deployment, client, shell, restartCommand, restartsAll));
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

    private int upgrade(Platform platform) throws IOException {
        final RollingUpgrade upgrade = new RollingUpgrade(platform, timeout, POLL_INTERVAL, this::print);
        if (isDryRun) {
            upgrade.plan().forEach(unit -> print("would restart " + unit.name()));
            return 0;
        }
        final int count = upgrade.run();
        final List<OutdatedProcess> others = isKubernetes ? List.of() : OutdatedProcess.unlisted();
        others.forEach(each -> print(each.problem() + ": " + each.remedy()));
        print(
                count == 0
                        ? "all " + (others.isEmpty() ? "" : "other ") + "processes are up to date"
                        : "restarted " + count
                                + " processes. After a change of version, watch the cell trade, then enable"
                                + " the new behaviour with ./lockstep command upgrade");
        return 0;
    }
}
