package io.lockstep.archivetools.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.archivetools.history.IndexedLog.Coverage;
import io.lockstep.archivetools.recorded.RecordedLog;
import io.lockstep.archivetools.state.StateView;
import io.lockstep.archivetools.why.Why;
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
        return new ReplayIndex(directory, end / 40, 1 << 24, Why::mentionWatcher);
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
        final Waypoints.Waypoint latest = history().useIndex(index(directory)).latest(0, end, _ -> true);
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
        final long from = history().useIndex(index(directory)).starts().lower(latest);
        final Path last = files().stream()
                .filter(file -> file.toString().contains("-" + from + "."))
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
    void shouldBuildOnlyTheMissingSpans() throws IOException {
        final Coverage first = history().useIndex(index(directory)).build(0);
        assertThat(first.added())
                .isEqualTo(first.spans())
                .isEqualTo(files().size())
                .isBetween(9, 12);
        assertThat(history().useIndex(index(directory)).build(0).added()).isZero();
        assertThat(history().useIndex(index(directory)).build(first.end()))
                .isEqualTo(new Coverage(first.end(), 0, 0, 0));
        Files.delete(files().getFirst());
        Files.write(files().getFirst(), new byte[100]);
        assertThat(history().useIndex(index(directory)).build(0))
                .isEqualTo(new Coverage(first.end(), first.spans(), 2, 0));
        assertSameAnswer(index(directory), end);
    }

    @Test
    void shouldContinueWhereAShorterLogEnded() throws IOException {
        final History shorter =
                new History(history().archive(), history().at(end / 2, SILENT).position());
        final Coverage half = shorter.useIndex(index(directory)).build(0);
        final Coverage rest = history().useIndex(index(directory)).build(half.end());
        assertThat(half.added()).isPositive();
        assertThat(rest.added()).isPositive();
        assertThat(history().useIndex(index(directory)).build(0))
                .isEqualTo(new Coverage(rest.end(), half.added() + rest.added(), 0, 0));
        assertThat(shorter.useIndex(index(directory)).build(0).end()).isEqualTo(half.end());
    }

    @Test
    void shouldFailToBuildIfTheIndexCannotBeWritten() throws IOException {
        final IndexedLog log = history().useIndex(index(Files.createFile(directory.resolve("file"))));
        assertThatThrownBy(() -> log.build(0)).isInstanceOf(IOException.class);
    }

    @Test
    void shouldEvictBeyondItsSize() throws IOException {
        assertSameAnswer(new ReplayIndex(directory, end / 40, 0, Why::mentionWatcher), end);
        assertThat(files()).isEmpty();
    }
}
