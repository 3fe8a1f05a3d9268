package io.lockstep.clusternode.access;

import io.lockstep.clusternode.NodeConfig;
import io.lockstep.clusternode.storage.AppliedEntry;
import io.lockstep.codecs.DurableFiles;
import io.lockstep.codecs.Principals;
import io.lockstep.process.log.ClusterAddress;
import io.lockstep.process.log.MemberFiles;
import io.lockstep.process.log.StatusPages;
import io.lockstep.strategies.KeptStrategies;
import io.lockstep.strategies.Quarantines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files that a log needs beside its entries: strategy jars, bot packages and quarantines. The content of a path never changes. */
public final class Attachments {
    static final String PACKAGES = "bot-packages";

    private static final Pattern CODE =
            Pattern.compile(KeptStrategies.FOLDER + "/[a-z0-9-]+@[0-9a-f]+\\.jar|" + PACKAGES + "/[0-9a-f]{64}\\.zip");

    private Attachments() {}

    /** Their paths within a member's directory. */
    static List<String> in(Path dataDir) {
        return Stream.of(KeptStrategies.FOLDER, PACKAGES, Quarantines.FOLDER)
                .flatMap(folder -> Stream.ofNullable(
                                dataDir.resolve(folder).toFile().list())
                        .flatMap(Stream::of)
                        .map(name -> folder + "/" + name))
                .filter(path -> CODE.matcher(path).matches() || quarantine(path).isPresent())
                .toList();
    }

    private static Optional<Quarantines.Decision> quarantine(String path) {
        final String folder = Quarantines.FOLDER + "/";
        return path.startsWith(folder) ? Quarantines.parse(path.substring(folder.length())) : Optional.empty();
    }

    /** Stores those that a directory lacks, from every member that responds: a package may be on only a majority. */
    public static void fetch(
            NodeConfig config, Principals.Principal principal, Path dataDir, Consumer<String> problems) {
        final ClusterAddress cluster = config.members().seenFrom(config.id());
        for (final int id : StatusPages.ask(cluster).keySet()) {
            try {
                fetch(cluster.status(id), principal, dataDir);
            } catch (IOException e) {
                problems.accept("cannot fetch jars and bot packages from member " + id + ": " + e.getMessage());
            }
        }
    }

    static void fetch(String member, Principals.Principal principal, Path dataDir) throws IOException {
        final AppliedEntry latest = AppliedEntry.read(dataDir);
        for (final String path : MemberFiles.text(MemberFiles.fetch(member, principal, ""))
                .lines()
                .toList()) {
            // The quarantine of an entry that this member has applied would change its history.
            final boolean isWanted = CODE.matcher(path).matches()
                    || quarantine(path)
                            .filter(decision -> !latest.hasPassed(decision.position()))
                            .isPresent();
            if (isWanted && Files.notExists(dataDir.resolve(path))) {
                DurableFiles.replace(dataDir.resolve(path), MemberFiles.fetch(member, principal, path));
            }
        }
    }
}
