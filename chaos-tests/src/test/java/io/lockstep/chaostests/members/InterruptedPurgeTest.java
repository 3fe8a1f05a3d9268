package io.lockstep.chaostests.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.archivetools.verify.Verification;
import io.lockstep.codecs.segment.SegmentNames;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** After a power cut the files are back that a member has just removed, and its archive knows them no more. */
@Tag("slow")
@Tag("long")
final class InterruptedPurgeTest {
    @TempDir
    private Path directory;

    @TempDir
    private Path elsewhere;

    @Test
    void shouldRemoveThemAgainAndGoOn() throws IOException {
        final String[] retain = {
            "retain.cold-dir=" + elsewhere.resolve("cold"), "retain.days=0", "retain.snapshots=1", "snapshots.every=3s"
        };
        try (MemberCluster cluster = new MemberCluster(directory, 1, retain)) {
            final MemberUnderTest member =
                    cluster.followersOf(cluster.awaitLeader()).getFirst();
            final Path archive = member.directory().resolve("archive");
            cluster.client().load(true);
            cluster.await("a snapshot", () -> !member.recordedSnapshots().isEmpty());
            final List<Path> files = linkElsewhere(archive);
            cluster.await("its files, and the log before it, to go", () -> areGone(files));
            final List<Path> gap = linkElsewhere(archive);
            cluster.await("later files to go, which will not come back", () -> areGone(gap));

            member.kill();
            for (Path file : files) {
                Files.copy(elsewhere.resolve(file.getFileName()), file);
            }
            member.start();
            cluster.await("the same files to go again", () -> areGone(files));
            cluster.converge();
        }
        assertThat(Verification.of(directory).findings()).isEmpty();
    }

    /** Under its second name a file stays, with all that is still written to it. */
    private List<Path> linkElsewhere(Path archive) throws IOException {
        final List<Path> linked = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(archive, "*.rec")) {
            for (Path file : files) {
                try {
                    Files.createLink(elsewhere.resolve(file.getFileName()), file);
                    linked.add(file);
                } catch (NoSuchFileException _) {
                    // it has gone already
                }
            }
        }
        return linked;
    }

    private static boolean areGone(List<Path> files) {
        return files.stream().noneMatch(file -> Files.exists(file) || Files.exists(SegmentNames.compressed(file)));
    }
}
