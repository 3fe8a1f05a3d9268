package io.lockstep.archivetools.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.archivetools.recorded.RecordedLog;
import io.lockstep.archivetools.state.StateView;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReplayIndexTest {
    private static final Watcher SILENT = new Watcher() {};

    @TempDir
    private static Path recorded;

    private static long end;

    @TempDir
    private Path directory;

    @BeforeAll
    static void record() throws IOException {
        RecordedLog.record(recorded);
        end = History.open(recorded, null).end();
    }

    private static History history() throws IOException {
        return new History(recorded.resolve("node-0").resolve("archive"), end, new Waypoints(Long.MAX_VALUE, 0));
    }

    private static ReplayIndex index(Path directory) {
        return new ReplayIndex(directory, end / 10, 1 << 24);
    }

    private static void assertSameAnswer(ReplayIndex index, long position) throws IOException {
        final History indexed = history();
        indexed.useIndex(index);
        final Playhead actual = indexed.at(position, SILENT);
        final Playhead expected = history().at(position, SILENT);
        assertThat(actual.position()).isEqualTo(expected.position());
        assertThat(actual.leader()).isEqualTo(expected.leader());
        assertThat(StateView.of(actual)).isEqualTo(StateView.of(expected));
    }

    private List<Path> files() {
        return Arrays.stream(directory.toFile().listFiles()).map(File::toPath).toList();
    }

    private long latestPosition() throws IOException {
        final Waypoints.Waypoint latest =
                index(directory).latest(Waypoints.Log.of(history().archive()), 0, end);
        return latest == null ? -1 : latest.position();
    }

    @Test
    void shouldGiveTheSameAnswersAsAFullReplay() throws IOException {
        final Random random = new Random(1);
        for (int i = 0; i < 20; i++) {
            assertSameAnswer(index(directory), random.nextLong(end));
        }
        assertThat(latestPosition()).isGreaterThan(end / 2);
    }

    @Test
    void shouldRebuildDamagedFiles() throws IOException {
        assertSameAnswer(index(directory), end);
        final Random random = new Random(1);
        for (final Path file : files()) {
            final byte[] bytes = Files.readAllBytes(file);
            final int offset = random.nextInt(bytes.length);
            bytes[offset] ^= 1;
            Files.write(file, random.nextBoolean() ? bytes : Arrays.copyOf(bytes, offset));
        }
        assertThat(latestPosition()).isEqualTo(-1);
        assertSameAnswer(index(directory), end);
        assertThat(latestPosition()).isPositive();
    }

    @Test
    void shouldIgnoreTheFilesOfAnotherLog(@TempDir Path other) throws IOException {
        RecordedLog.record(other);
        final History foreign = History.open(other, null);
        foreign.useIndex(index(directory));
        foreign.at(foreign.end(), SILENT);
        assertThat(files()).isNotEmpty();
        assertThat(latestPosition()).isEqualTo(-1);
        assertSameAnswer(index(directory), end);
    }

    @Test
    void shouldIgnoreAFileUnderAnotherName() throws IOException {
        assertSameAnswer(index(directory), end);
        final long latest = latestPosition();
        final Path last = files().stream()
                .filter(file -> file.toString().contains("-" + latest + "."))
                .findFirst()
                .orElseThrow();
        final Path another =
                files().stream().filter(file -> !file.equals(last)).findFirst().orElseThrow();
        Files.copy(another, last, StandardCopyOption.REPLACE_EXISTING);
        assertThat(latestPosition()).isLessThan(latest);
        assertSameAnswer(index(directory), end);
    }

    @Test
    void shouldAnswerIfTheIndexCannotBeWritten() throws IOException {
        assertSameAnswer(index(Files.createFile(directory.resolve("file"))), end);
    }

    @Test
    void shouldEvictBeyondItsSize() throws IOException {
        assertSameAnswer(new ReplayIndex(directory, end / 10, 0), end);
        assertThat(files()).isEmpty();
    }
}
