package io.lockstep.offsite;

import io.lockstep.clusternode.NodeConfig;
import io.lockstep.clusternode.backup.CopyVerifier;
import io.lockstep.clusternode.storage.DataDirectory;
import io.lockstep.clusternode.storage.DataSwap;
import io.lockstep.clusternode.storage.LogEndMarkers;
import io.lockstep.codecs.CellIdentity;
import io.lockstep.codecs.DurableFiles;
import io.lockstep.codecs.FileErrors;
import io.lockstep.codecs.Release;
import io.lockstep.process.deployment.SettingsFile;
import io.lockstep.process.log.ClusterAddress;
import io.lockstep.process.log.StatusPages;
import io.lockstep.process.options.SettingsOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code ./lockstep restore}. */
@Command(
        name = "lockstep restore",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = {
            "Rebuilds this machine's members from the copy in S3-compatible storage, after all members were lost. It"
                    + " verifies the copy, and overwrites no data. Run it on each member's machine, then start them.",
            "The cell starts halted, and reconciles with the venue. For a single lost member, use lockstep replace."
        },
        footer = {
            "",
            "Exit codes: 0 restored, 1 not restored, 2 invalid options or settings.",
            "--set takes the settings of ops/config/offsite.conf. More: ops/docs/operations/backup.md"
        })
@SuppressWarnings("NullAway.Init")
public final class RestoreMain implements Callable<Integer> {
    @Mixin
    private final SettingsOptions settings = new SettingsOptions();

    @Option(names = "--id", paramLabel = "N", description = "Restore only this member of the deployment.")
    private @Nullable Integer id;

    @Option(
            names = "--to",
            paramLabel = "DIR",
            description = "Restore into this directory instead. Needs no deployment file.")
    private @Nullable Path to;

    @Spec
    private CommandSpec spec;

    public static void main(String[] args) {
        System.exit(new CommandLine(new RestoreMain()).execute(args));
    }

    @Override
    public Integer call() {
        return settings.run((file, all) -> {
            final OffsiteConfig config = OffsiteConfig.load(file, all);
            if (to != null && id != null) {
                throw new IllegalArgumentException("--id and --to cannot be combined");
            }
            final List<NodeConfig> members = to == null ? members(SettingsFile.ifDeployment(file)) : List.of();
            return () -> run(config, members);
        });
    }

    private List<NodeConfig> members(@Nullable Path file) {
        if (file == null) {
            throw new IllegalArgumentException(
                    "there is no deployment file: name one with --config, or a directory with --to");
        }
        return id == null ? NodeConfig.loadLocal(file, List.of()) : List.of(NodeConfig.load(file, List.of("id=" + id)));
    }

    private int run(OffsiteConfig config, List<NodeConfig> members) {
        final PrintWriter out = spec.commandLine().getOut();
        try (Bucket bucket = new Bucket(config)) {
            final Manifest latest = Manifest.require(bucket);
            final Manifest manifest = new ManifestHistory(bucket).newestComplete(latest);
            if (!manifest.equals(latest)) {
                out.println("WARNING: chunks of the copy as of " + latest.capturedAt() + ", position "
                        + latest.position() + " are missing, so the newest complete copy is used."
                        + " Give the restored cell a new prefix in offsite.url.");
            }
            for (final NodeConfig member : members) {
                requireLostCell(member, manifest);
            }
            out.println("restoring the cell " + manifest.cellIdentity() + " as of " + manifest.capturedAt()
                    + ", position " + manifest.position() + " …");
            for (final Path target :
                    to == null ? members.stream().map(NodeConfig::dataDir).toList() : List.of(to)) {
                restore(manifest, bucket, target);
                out.println("restored and verified " + target);
            }
            out.println(
                    "Restore all members before you start any. The cell then starts halted: see ops/docs/operations/backup.md");
            return 0;
        } catch (IOException e) {
            spec.commandLine().getErr().println("lockstep restore: " + FileErrors.text(e));
            return 1;
        }
    }

    /** A restored member has forgotten its votes, so it must not join members that have not. */
    private static void requireLostCell(NodeConfig member, Manifest manifest) throws IOException {
        final String identity = CellIdentity.format(member.cellIdentity());
        if (!identity.isEmpty() && !identity.equals(manifest.cellIdentity())) {
            throw new IOException(
                    "the bucket holds the cell " + manifest.cellIdentity() + ", but the deployment is of the cell "
                            + identity
                            + ". Check offsite.url; if the deployment file was lost, put the bucket's identity into the new one");
        }
        final ClusterAddress cluster = member.members().seenFrom(member.id());
        final List<Integer> running = IntStream.range(0, cluster.members().size())
                .parallel()
                .filter(each -> responds(cluster, each))
                .boxed()
                .toList();
        if (!running.isEmpty()) {
            throw new IOException(
                    "the members " + running + " are running. If a majority has its data, use lockstep replace;"
                            + " otherwise stop all members, and restore each");
        }
    }

    private static boolean responds(ClusterAddress cluster, int member) {
        try {
            StatusPages.status(cluster, member);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private static void restore(Manifest manifest, Bucket bucket, Path target) throws IOException {
        try (DataDirectory data = new DataDirectory(target);
                DataSwap swap = new DataSwap(data.path())) {
            if (!DataSwap.content(data.path()).isEmpty()) {
                throw new IOException(
                        target + " is not empty: move its content away, or restore the other members with --id");
            }
            new Downloader(new Chunks(bucket)).download(manifest.filesFrom(manifest.logBegin()), swap.next());
            new LogEndMarkers(swap.next()).markAsBackup();
            CopyVerifier.check(swap.next());
            for (final Path restored : DataSwap.content(swap.next())) {
                DurableFiles.force(restored);
            }
            swap.carryOut();
        }
    }
}
