package io.lockstep.cell.deploy;

import io.lockstep.cell.deploy.status.ProcessProbe;
import io.lockstep.cell.deploy.trading.DeploymentEdit;
import io.lockstep.cell.deploy.up.LocalProcess;
import io.lockstep.clusternode.backup.CopyVerifier;
import io.lockstep.clusternode.backup.MemberCopy;
import io.lockstep.clusternode.storage.DataDirectory;
import io.lockstep.clusternode.storage.LogEndMarkers;
import io.lockstep.codecs.DurableFiles;
import io.lockstep.codecs.Release;
import io.lockstep.process.HostPort;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.FirmFile;
import io.lockstep.process.deployment.LocalHost;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.log.AppliedCopy;
import io.lockstep.process.log.UsersCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./lockstep shrink}. */
@Command(
        name = "lockstep shrink",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description =
                "Turns the only surviving member into a cell of one machine. Its log may lack the last entries, so the cell starts halted for recovery. Run it on the survivor, with its processes stopped.",
        footer = {
            "",
            "Exit codes: 0 done, 1 failed or not confirmed, 2 invalid options or settings.",
            "More: ops/runbooks/sole-survivor.md"
        })
public final class ShrinkMain extends DeploymentCommand {
    @Option(
            names = "--others-are-off",
            description = "Confirm, without a question, that the other machines are off and cannot start again.")
    private boolean isConfirmed;

    public static void main(String[] args) {
        System.exit(new CommandLine(new ShrinkMain()).execute(args));
    }

    @Override
    protected int run() throws IOException {
        final Deployment old = deployment();
        if (old.all(ProcessKind.MEMBER).size() == 1 || FirmFile.cellOf(old.file()) != null) {
            throw new IllegalArgumentException("only a single cell with several members can shrink");
        } else if (LocalProcess.isUnderUp(old)) {
            throw new IOException("lockstep up is running: stop it first");
        }
        final DeployedProcess survivor = survivor(old);
        final Set<String> lost = new TreeSet<>(Relocation.memberHosts(old));
        lost.remove(survivor.host());
        requireSilence(old);
        if (!isConfirmed
                && !Prompt.standard(this::print)
                        .confirms(
                                "If " + String.join(" and ", lost)
                                        + " are only unreachable, two cells will trade the same accounts. Are they off for good?")) {
            throw new IOException("nothing was changed");
        }
        final Path draft =
                DeploymentEdit.copyWith(old.file(), old.file().getFileName() + ".draft", onOneMachine(old, lost));
        try (DataDirectory data = new DataDirectory(old.dataDirOf(survivor))) {
            data.checkWhole();
            CopyVerifier.check(data.path());
            convert(old, Deployment.load(draft), data.path());
        } finally {
            Files.deleteIfExists(draft);
        }
        print(
                survivor.name()
                        + " is now the cell's only member. Run lockstep up: the cell halts with the cause LOG_LOSS until you resume it.");
        return 0;
    }

    private static DeployedProcess survivor(Deployment old) {
        final List<DeployedProcess> present = old.all(ProcessKind.MEMBER).stream()
                .filter(member -> member.isLocal()
                        && Files.isDirectory(old.dataDirOf(member).resolve("cluster")))
                .toList();
        if (present.size() != 1) {
            throw new IllegalArgumentException(
                    "this machine must have the address and the log of exactly one member, but has " + present.size()
                            + ". Start its tunnel, if it has one, and move the directories of lost members out of "
                            + old.dataDir());
        }
        return present.getFirst();
    }

    private static void requireSilence(Deployment old) throws IOException {
        try (ProcessProbe probe = new ProcessProbe(old)) {
            final List<String> running = probe
                    .forAll(process -> Optional.of(process)
                            .filter(each -> each.kind() == ProcessKind.MEMBER || each.kind() == ProcessKind.GATEWAY)
                            .filter(each -> probe.request(each, "/health").isPresent()))
                    .stream()
                    .flatMap(Optional::stream)
                    .map(each -> each.name() + " at " + each.host())
                    .toList();
            if (!running.isEmpty()) {
                throw new IOException("still running: " + String.join(", ", running)
                        + ". Stop them. If a majority of the members has survived, use lockstep rejoin instead");
            }
        }
    }

    /** The loopback address keeps a lost machine out if it returns. Processes on further machines need an address that they can reach. */
    private static String onOneMachine(Deployment old, Set<String> lost) throws IOException {
        final List<String> hosts = Relocation.memberHosts(old);
        final String host = HostPort.bracketed(LocalHost.addressTowards(old.hosts().stream()
                        .filter(each -> !hosts.contains(each))
                        .toList())
                .orElse("127.0.0.1"));
        return Relocation.of(old, hosts.stream().distinct().collect(Collectors.toMap(each -> each, _ -> host)), lost)
                .set(
                        "deployment.members",
                        "[\""
                                + new HostPort(
                                        host,
                                        old.all(ProcessKind.MEMBER)
                                                .getFirst()
                                                .address()
                                                .port()) + "\"]")
                .set("deployment.create-before", "\"\"")
                .set("node.durability", "forced")
                .text();
    }

    /** The deployment file changes only when the log is marked as incomplete, so an interruption cannot skip the halt. */
    private void convert(Deployment old, Deployment next, Path source) throws IOException {
        final Path kept = Files.createTempDirectory(old.dataDir(), "before-shrink-");
        final Path target = next.dataDirOf(next.all(ProcessKind.MEMBER).getFirst());
        Files.copy(old.file(), kept.resolve(old.file().getFileName()));
        if (source.equals(target)) {
            new LogEndMarkers(target).markAsBackup();
            Files.deleteIfExists(target.resolve(AppliedCopy.FILE_NAME)); // apply does not update it on one machine
        } else {
            MemberCopy.make(source, target);
        }
        if (!next.all(ProcessKind.EDGE).isEmpty()) {
            final Path users = old.file()
                    .resolveSibling(
                            ConfigFiles.load("edge", next.file(), List.of()).getString("people"));
            if (UsersCopy.isMissing(users)) {
                UsersCopy.read(source).restoreTo(users);
            }
        }
        DurableFiles.move(next.file(), old.file());
        print("the previous deployment file is in " + kept);
        if (!source.equals(target)) {
            print(
                    source.toFile().renameTo(kept.resolve(source.getFileName()).toFile())
                            ? "so is the member's previous directory"
                            : source + " is unused now: remove it before the cell grows again");
        }
    }
}
