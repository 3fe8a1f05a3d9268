package io.lockstep.clusternode.backup;

import static io.lockstep.clusternode.aeron.MadeRecording.FRAME;
import static io.lockstep.clusternode.aeron.MadeRecording.SEGMENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aeron.cluster.RecordingLog;
import io.lockstep.clusternode.aeron.AfterPowerCut;
import io.lockstep.clusternode.aeron.MadeRecording;
import io.lockstep.clusternode.storage.DataDirectory;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MemberCopyTest {
    private static final int SOME = 1_000;

    @TempDir
    private Path directory;

    private Path member() throws IOException {
        final Path from = directory.resolve("node-0");
        try (DataDirectory data = new DataDirectory(from)) {
            Files.createDirectories(data.archive().toPath());
            Files.createDirectories(data.cluster().toPath());
            try (RecordingLog raft = new RecordingLog(data.cluster(), true)) {
                raft.appendTerm(0, 0, 0, 1);
            }
            Files.createFile(data.archive().toPath().resolve("archive.catalog"));
            new MadeRecording(SEGMENT / FRAME).save(data.archive().toPath().resolve("0-0.rec"));
            new MadeRecording(SOME).spoil(SOME - 1).save(data.archive().toPath().resolve("0-" + SEGMENT + ".rec"));
            Files.writeString(from.resolve("forced"), "0 " + 2 * SEGMENT + "\n");
        }
        return from;
    }

    /** A file of the log was copied while it was written; then it was full, and on the member's disk before the copy was complete. */
    @Test
    void shouldBeRepairedWhereTheCopyEnds() throws IOException {
        final Path from = member();
        final Path to = directory.resolve("node-1");
        MemberCopy.make(from, to);
        try (DataDirectory copy = new DataDirectory(to)) {
            AfterPowerCut.repair(copy.archive(), copy.cluster(), copy.forcedLog(), false);
            assertThat(copy.archive().toPath().resolve("0-" + SEGMENT + ".rec"))
                    .hasBinaryContent(new MadeRecording(SOME).first(SOME - 1));
        }
    }

    /** Where the member has a disk of its own: only root may look there. */
    @Test
    void shouldLeaveWhatIsTheDisks() throws IOException {
        final Path from = member();
        Files.createDirectory(from.resolve("lost+found"));
        Files.createDirectory(from.resolve("strategies"));
        final Path to = directory.resolve("node-1");
        MemberCopy.make(from, to);
        assertThat(to.resolve("strategies")).isDirectory();
        assertThat(to.resolve("lost+found")).doesNotExist();
    }

    @Test
    void shouldCopyAFolderThatIsALink() throws IOException {
        final Path from = member();
        final Path elsewhere = Files.createDirectory(directory.resolve("elsewhere"));
        Files.writeString(elsewhere.resolve("a.jar"), "code");
        Files.createSymbolicLink(from.resolve("strategies"), elsewhere);
        MemberCopy.make(from, directory.resolve("node-1"));
        assertThat(directory.resolve("node-1/strategies/a.jar")).hasContent("code");
    }

    @Test
    void shouldNotBeginWhereThereIsTooLittleRoom() throws IOException {
        final Path from = member();
        assertThatThrownBy(() -> MemberCopy.make(from, directory.resolve("node-1"), _ -> 2 * SEGMENT - 1))
                .hasMessageContaining("MB free");
        MemberCopy.make(from, directory.resolve("node-1"), _ -> 2 * SEGMENT);
    }

    /** A member that runs removes old files. Of a directory that is not there, Java says that it has no room. */
    @Test
    void shouldTryAgainWhereAFileWentAway() throws IOException {
        final Path from = member();
        final File catalog = from.resolve("archive/archive.catalog").toFile();
        final File away = directory.resolve("away").toFile();
        final Path to = directory.resolve("node-1");
        MemberCopy.make(
                from,
                to,
                place -> { // before each try: the catalog is away for the first
                    assertThat(catalog.exists() ? catalog.renameTo(away) : away.renameTo(catalog))
                            .isTrue();
                    return place.toFile().getUsableSpace();
                });
        assertThat(to.resolve("archive/0-0.rec")).hasSameBinaryContentAs(from.resolve("archive/0-0.rec"));
    }
}
