package io.lockstep.archivetools.cli;

import io.lockstep.archivetools.history.History;
import io.lockstep.archivetools.history.Slice;
import io.lockstep.archivetools.range.LogRange;
import io.lockstep.archivetools.why.Why;
import io.lockstep.codecs.Release;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code ./lockstep archive capsule}. */
@Command(
        name = "capsule",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        header = "Packs a part of the log into one file that can be replayed on another machine.",
        description = {
            "The file contains the preceding snapshot, the strategy jars and the gateways' wire journals."
                    + " It contains no secrets, but all orders and positions: treat it as confidential."
        },
        synopsisSubcommandLabel = "COMMAND",
        footer = {
            "",
            "  lockstep archive capsule save mistake.zip --from 23:50 --to 23:56",
            "  lockstep archive capsule open mistake.zip mistake",
            "  lockstep archive why --data-dir mistake last refusal",
            "",
            "Exit codes: 0 done, 1 the log is damaged, 2 it cannot be read or written."
        })
public final class CapsuleCommand {
    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Command(
            name = "save",
            mixinStandardHelpOptions = true,
            version = Release.NAME,
            description =
                    "Writes a capsule. Exit codes: 0 written, 1 the log is damaged, 2 it cannot be read or written.")
    int save(
            @Mixin LogSource source,
            @Parameters(paramLabel = "FILE", description = "Must not exist.") Path file,
            @Mixin LogRangeOptions part) {
        return CommandRunner.run(spec, out -> {
            if (Files.exists(file)) {
                throw new IllegalArgumentException(file + " already exists: choose another file name");
            }
            final History history = source.open();
            final LogRange range = part.of(history);
            Slice.save(history, range.from(), range.to(), Why.gateways(source.dataDir()), file);
            out.println("written to " + file + ", " + Files.size(file) / 1024 + " KB");
        });
    }

    @Command(
            name = "open",
            mixinStandardHelpOptions = true,
            version = Release.NAME,
            description = "Unpacks a capsule. Exit codes: 0 unpacked, 2 it cannot be read or written.")
    int open(
            @Parameters(paramLabel = "FILE", description = "The capsule file.") Path file,
            @Parameters(paramLabel = "DIR", description = "Destination, which must not exist yet.") Path directory) {
        return CommandRunner.run(spec, out -> {
            out.println(Slice.open(file, directory).strip());
            out.println("To inspect it: lockstep archive why --data-dir " + directory);
        });
    }
}
