package io.lockstep.cell.deploy.doctor;

import io.lockstep.cell.deploy.Shell;
import io.lockstep.cell.deploy.status.CellStatus;
import io.lockstep.cell.deploy.status.Health;
import io.lockstep.cell.deploy.status.ProcessProbe;
import io.lockstep.cell.deploy.up.OutdatedProcess;
import io.lockstep.clusternode.config.MemberAddresses;
import io.lockstep.clusternode.peers.Profile;
import io.lockstep.clusternode.peers.ProfilePort;
import io.lockstep.codecs.CellIdentity;
import io.lockstep.codecs.Principals;
import io.lockstep.gatewayingress.command.AppliedDeployment;
import io.lockstep.gatewayingress.command.CellChanges;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.command.Commands;
import io.lockstep.gatewayingress.command.OperatorConfig;
import io.lockstep.gatewayingress.command.OperatorDesk;
import io.lockstep.gatewayingress.command.UnservedInstruments;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.deployment.SettingsFile;
import io.lockstep.process.redundancy.Redundancy;
import io.lockstep.process.status.ClockOffset;
import io.lockstep.process.status.ProcessInfo;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares this machine's clock, deployment file and secrets with those of the running processes. */
final class CellChecks {
    private static final String CLOCKS = "clocks";
    private static final String PROCESSES = "processes";
    private static final String MISMATCH = "consistency";
    private static final String BACKSTOPS = "backstops";
    private static final String LIMITS = "limits";
    private static final String REDUNDANCY = "redundancy";

    /** An order's deadline is one second after its commit, by the leader's clock. */
    private static final long WARN_OFFSET_MS = 100;

    /** @param offsetMs how far its clock is certainly ahead of this machine's, allowing for the round trip */
    record Observation(
            DeployedProcess process,
            Health health,
            @Nullable ProcessInfo info,
            long offsetMs,
            @Nullable Profile profile) {
        static Observation of(DeployedProcess process, ProcessProbe client) {
            final Health health = client.health(process);
            final ProcessInfo info = health.state() == Health.State.DOWN
                    ? null
                    : client.info(process).orElse(null);
            final long offsetMs = info == null
                    ? 0
                    : client.clock(process)
                            .map(clock -> clock.aheadOfMs(ClockOffset.OWN))
                            .orElse(0L);
            return new Observation(process, health, info, offsetMs, profileOf(process));
        }

        private static @Nullable Profile profileOf(DeployedProcess process) {
            if (process.kind() != ProcessKind.MEMBER) {
                return null;
            }
            final int port = new MemberAddresses.Address(
                            process.host(), process.address().port())
                    .profilePort();
            return ProfilePort.request(new InetSocketAddress(process.host(), port));
        }

        boolean isRunning() {
            return health.state() != Health.State.DOWN || profile != null;
        }
    }

    private final Deployment deployment;
    private final List<Observation> observations;
    private final Findings findings;

    CellChecks(Deployment deployment, List<Observation> observations, Findings findings) {
        this.deployment = deployment;
        this.observations = observations;
        this.findings = findings;
    }

    void processes() {
        if (observations.stream()
                .allMatch(each -> !each.isRunning() || each.health().state() == Health.State.UNKNOWN)) {
            findings.otherwiseOk(PROCESSES, "none responds. Start them with lockstep up");
            return;
        }
        observations.forEach(this::process);
        findings.otherwiseOk(PROCESSES, "all are ready");
    }

    private void process(Observation seen) {
        final String name = seen.process().name();
        final String host = seen.process().host();
        if (seen.health().state() == Health.State.DOWN) {
            findings.warn(
                    PROCESSES,
                    name + " does not respond at " + seen.process().status(),
                    seen.profile() == null
                            ? "run lockstep up on " + host
                                    + ", and allow that TCP port in the firewall. If the machine is lost: lockstep rejoin. If only a member's data is: lockstep replace. If it was stopped: lockstep process start "
                                    + name
                            : "it runs, so start the members that it waits for, or allow that TCP port in the firewall");
        } else if (seen.health().state() == Health.State.NOT_READY) {
            findings.warn(
                    PROCESSES,
                    seen.process().label() + " is not ready",
                    "read its log on " + host + ", which names what it waits for");
        }
        if (seen.process().kind() == ProcessKind.MEMBER && seen.isRunning() && seen.profile() == null) {
            findings.fail(
                    PROCESSES,
                    seen.process().label() + " responds over TCP, but not over UDP",
                    "allow all UDP between the cell's machines");
        }
        seen.health()
                .warnings()
                .forEach(warning -> findings.warn(
                        PROCESSES, seen.process().label() + " reports: " + warning, "run lockstep doctor on " + host));
    }

    void redundancy() {
        if (observations.stream().allMatch(seen -> seen.info() == null)) {
            return;
        }
        try (ProcessProbe client = new ProcessProbe(deployment)) {
            final Redundancy found = CellStatus.query(deployment, client).redundancy();
            found.problems().forEach(problem -> findings.warn(REDUNDANCY, problem.text(), problem.remedy()));
            findings.otherwiseOk(REDUNDANCY, found.text());
        }
    }

    void clocks(Shell shell) {
        final String remedy =
                "synchronise both machines with NTP, then restart the process: it keeps the clock offset that it started with";
        for (final Observation seen : observations) {
            final long offset = Math.abs(seen.offsetMs());
            final String message = "the clock of " + seen.process().label() + " is " + offset + " ms "
                    + (seen.offsetMs() > 0 ? "ahead of" : "behind") + " this machine's";
            if (offset >= ClockOffset.TOLERANCE_MS) {
                findings.fail(CLOCKS, message, remedy);
            } else if (offset >= WARN_OFFSET_MS) {
                findings.warn(CLOCKS, message, remedy);
            }
        }
        if (deployment.hosts().size() > 1 && isUnsynchronised(shell)) {
            findings.warn(
                    CLOCKS, "this machine's clock is not synchronised", "timedatectl set-ntp true, or install chrony");
        }
        final long compared =
                observations.stream().filter(seen -> seen.info() != null).count();
        findings.otherwiseOk(
                CLOCKS,
                compared == 0
                        ? "no running process to compare with"
                        : compared + " processes are within " + WARN_OFFSET_MS + " ms of this machine");
    }

    /** False where the machine has no systemd to report it. */
    private static boolean isUnsynchronised(Shell shell) {
        try {
            return shell.require(List.of("timedatectl", "show", "--property=NTPSynchronized", "--value"))
                    .strip()
                    .equals("no");
        } catch (IOException _) {
            return false;
        }
    }

    /** Compares the section {@code cell} with what the engine enforces. */
    void engine() {
        if (observations.stream()
                .noneMatch(seen -> seen.process().kind() == ProcessKind.MEMBER
                        && seen.health().state() == Health.State.READY)) {
            return;
        }
        try {
            final OperatorConfig operator = OperatorConfig.load(deployment.file(), List.of());
            if (operator.principals().isMissingFile()) {
                findings.otherwiseOk(LIMITS, "not compared, because this machine has no operator's secret");
                return;
            }
            final Optional<String> conflict = new AppliedDeployment(deployment, operator).conflict();
            if (conflict.isPresent()) {
                findings.warn(
                        LIMITS,
                        conflict.get(),
                        "unless you have edited a current copy, get the file and its includes from there. If that machine is lost, lockstep rejoin restores them on its replacement");
                return;
            }
            try (OperatorDesk desk = new OperatorDesk(operator)) {
                new CellChanges(new Commands(desk, operator.timeoutNs()), CellConfig.load(deployment.file(), List.of()))
                        .differences()
                        .forEach(line -> findings.warn(
                                LIMITS, "not applied: " + line, "run lockstep apply, or correct the file"));
            }
        } catch (IOException | RuntimeException e) {
            findings.warn(
                    LIMITS,
                    "cannot compare the file with the engine: " + e.getMessage(),
                    "correct that, and run lockstep doctor again");
        }
        findings.otherwiseOk(LIMITS, "the engine has the file's shards, limits, strategies and parameters");
    }

    void feeds() {
        UnservedInstruments.query(deployment)
                .lines()
                .forEach(line -> findings.warn("instruments", line, "correct that, or remove the instrument"));
    }

    void backstops() {
        final String distance;
        try {
            distance = CellConfig.load(deployment.file(), List.of()).backstop();
        } catch (RuntimeException _) {
            return; // the check of the settings has reported it
        }
        if (distance.isBlank()) {
            findings.warn(
                    BACKSTOPS,
                    "the file sets no backstops, so no stop works while the cell is down",
                    "at behaviour level 8, add cell.backstop = \"1%\" and run lockstep apply: ops/docs/trading/backstops.md");
        }
        findings.otherwiseOk(BACKSTOPS, distance + " beyond each stop");
    }

    void consistency(List<Principals.Principal> secrets) {
        final Map<String, String> own = SettingsFile.read(deployment.file()).checksums();
        final Set<String> versions = new TreeSet<>();
        for (final Observation seen : observations) {
            if (seen.info() != null) {
                versions.add(seen.info().build());
                compareSettings(seen.process(), seen.info().settings(), own);
            }
            if (seen.profile() != null) {
                compareMember(seen.process(), seen.profile(), secrets);
            }
        }
        if (versions.size() > 1) {
            findings.warn(
                    MISMATCH, "the processes run the versions " + versions, "finish the upgrade: lockstep upgrade");
        }
        OutdatedProcess.unlisted(deployment).forEach(each -> findings.warn(MISMATCH, each.problem(), each.remedy()));
        findings.otherwiseOk(
                MISMATCH,
                versions.isEmpty()
                        ? "no running process to compare with"
                        : "the running processes have these settings and secrets, and the version "
                                + String.join(", ", versions));
    }

    private void compareSettings(DeployedProcess process, Map<String, String> running, Map<String, String> own) {
        final List<String> differing = Stream.of(
                        Deployment.SECTION, process.kind().section())
                .filter(section -> !Objects.equals(running.get(section), own.get(section)))
                .toList();
        // A runner of another user does not read the file.
        if (!differing.isEmpty() && !(process.kind() == ProcessKind.RUNNER && running.isEmpty())) {
            findings.warn(
                    MISMATCH,
                    process.label() + " was started with other settings in " + String.join(" and ", differing),
                    "put the same file on every machine, then restart the processes with lockstep upgrade");
        }
    }

    private void compareMember(DeployedProcess member, Profile profile, List<Principals.Principal> secrets) {
        final long identity = deployment.cellIdentity();
        if (identity != CellIdentity.NONE
                && profile.cellIdentity() != CellIdentity.NONE
                && profile.cellIdentity() != identity) {
            findings.fail(
                    MISMATCH,
                    member.label() + " belongs to the cell " + CellIdentity.format(profile.cellIdentity()) + ", not to "
                            + CellIdentity.format(identity),
                    "run init only once, and copy its file and secrets to the other machines. A second cell needs other ports");
        }
        final List<String> rejected = secrets.stream()
                .filter(secret -> !profile.secrets().contains(secret.fingerprint()))
                .map(Principals.Principal::name)
                .distinct()
                .toList();
        if (!rejected.isEmpty()) {
            findings.fail(
                    MISMATCH,
                    member.label() + " does not accept this machine's secrets for " + String.join(", ", rejected),
                    "make these files equal on this machine and on " + member.host()
                            + "; members reload them within a second");
        }
    }
}
