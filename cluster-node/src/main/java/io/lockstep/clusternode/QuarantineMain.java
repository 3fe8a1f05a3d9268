package io.lockstep.clusternode;

import io.lockstep.clusternode.storage.AppliedEntry;
import io.lockstep.codecs.FileErrors;
import io.lockstep.codecs.Release;
import io.lockstep.process.deployment.SettingsFile;
import io.lockstep.process.log.StatusPages;
import io.lockstep.process.options.SettingsOptions;
import io.lockstep.strategies.Quarantines;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code ./lockstep quarantine}: lets a cell pass a log entry that stops every member. */
@Command(
        name = "lockstep quarantine",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = {
            "Lets a cell pass a log entry that stops every member. The strategy that was running is faulted before that entry; if none was, the entry's message is rejected. Without --position, it only shows where the members stopped.",
            "Run it on one member's machine, as its user and with its settings. The other members, readers and the backup fetch the decision. The cell resumes halted, with its positions and stops."
        },
        footer = {
            "",
            "Exit codes: 0 done, 1 not quarantined, 2 invalid options or settings.",
            "More: ops/runbooks/crash-loop.md"
        })
public final class QuarantineMain implements Callable<Integer> {
    @Mixin
    private final SettingsOptions settings = new SettingsOptions();

    @Option(names = "--position", paramLabel = "N", description = "The log position that the members report.")
    private @Nullable Long position;

    @Option(
            names = "--id",
            paramLabel = "N",
            description = "Only this member (default: the deployment's members on this machine, else 0).")
    private @Nullable Integer id;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "That member's directory; same as --set data-dir=DIR (default: data/node-N).")
    private @Nullable Path dataDir;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec command;

    public static void main(String[] args) {
        System.exit(new CommandLine(new QuarantineMain()).execute(args));
    }

    @Override
    public Integer call() {
        settings.set("id", id);
        settings.set("data-dir", dataDir);
        return settings.run((file, all) -> {
            final Path deployment = id == null && dataDir == null ? SettingsFile.ifDeployment(file) : null;
            final List<NodeConfig> members =
                    deployment == null ? List.of(NodeConfig.load(file, all)) : NodeConfig.loadLocal(deployment, all);
            return () -> run(members);
        });
    }

    private int run(List<NodeConfig> members) {
        final PrintWriter out = command.commandLine().getOut();
        try {
            final List<AppliedEntry> entries = new ArrayList<>();
            for (final NodeConfig member : members) {
                if (!Files.isDirectory(member.dataDir().resolve("archive"))) {
                    throw new IOException("no member's data in " + member.dataDir() + ": check --config or --data-dir");
                }
                final AppliedEntry entry = AppliedEntry.read(member.dataDir());
                entries.add(entry);
                out.println("member " + member.id()
                        + (entry.isUnfinished()
                                ? " is stuck in " + entry.location()
                                : " has applied the log up to position " + entry.position()));
            }
            if (position != null) {
                final AppliedEntry failed = failedEntry(position, entries, members.getFirst());
                for (final NodeConfig member : members) {
                    out.println("wrote "
                            + Quarantines.store(
                                    member.dataDir(),
                                    new Quarantines.Decision(failed.position(), failed.timeNs(), failed.strategyId())));
                }
                out.println(
                        "The quarantine takes effect when the members restart. Continue with ops/runbooks/crash-loop.md");
            }
            return 0;
        } catch (IOException e) {
            command.commandLine().getErr().println("lockstep quarantine: " + FileErrors.text(e));
            return 1;
        }
    }

    private static AppliedEntry failedEntry(long position, List<AppliedEntry> entries, NodeConfig member)
            throws IOException {
        final AppliedEntry failed = entries.stream()
                .filter(entry -> entry.isUnfinished() && entry.position() == position)
                .findFirst()
                .orElseThrow(() -> new IOException("no member on this machine is stuck at position " + position
                        + ": use the position that the members report"));
        if (entries.stream().anyMatch(entry -> entry.hasPassed(position))
                || StatusPages.ask(member.members().seenFrom(member.id())).values().stream()
                        .anyMatch(status -> status.position() >= position)) {
            throw new IOException(
                    "another member has applied the entry at position " + position
                            + ", and a quarantine would change its history. Give all members that member's build and heap size");
        }
        return failed;
    }
}
