package io.lockstep.archivetools.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.archivetools.recorded.LogCopy;
import io.lockstep.archivetools.recorded.RecordedLog;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members that write their logs while these are read. */
@Tag("slow")
final class RunningMemberTest {
    private static final int POSITIONS = 20;

    @TempDir
    private static Path recorded;

    @TempDir
    private Path dataDir;

    @BeforeAll
    static void record() throws IOException {
        RecordedLog.record(recorded);
    }

    private void copyCell() throws IOException {
        LogCopy.of(recorded, dataDir, RecordedLog.MEMBER);
        Files.copy(recorded.resolve("principals"), dataDir.resolve("principals"));
    }

    /** Counts the log's positions, not the verifications: many of those can end before the member writes once. */
    private List<Verification> verifyWhileItWrites() throws IOException {
        return RecordedLog.whileWriting(dataDir, () -> {
            final List<Verification> verifications = new ArrayList<>();
            final long deadlineNs = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
            while (positions(verifications) < POSITIONS && System.nanoTime() - deadlineNs < 0) {
                verifications.add(Verification.of(dataDir));
            }
            return verifications;
        });
    }

    private static long positions(List<Verification> verifications) {
        return verifications.stream()
                .mapToLong(Verification::committedPosition)
                .distinct()
                .count();
    }

    @Test
    void shouldFindALogGoodThatIsBeingWritten() throws IOException {
        copyCell();
        final List<Verification> verifications = verifyWhileItWrites();
        assertThat(verifications).allSatisfy(each -> {
            assertThat(each.findings()).isEmpty();
            assertThat(each.members().values()).allMatch(MemberReplay::isRunning);
        });
        assertThat(positions(verifications)).isEqualTo(POSITIONS);
        assertThat(verifications.getLast().committedPosition())
                .isGreaterThan(verifications.getFirst().committedPosition());
        assertThat(Verification.of(dataDir).members().values()).noneMatch(MemberReplay::isRunning);
    }

    @Test
    void shouldFindAFlippedByteWhileTheLogIsBeingWritten() throws IOException {
        copyCell();
        final List<Verification> verifications = RecordedLog.whileWriting(dataDir, () -> {
            LogCopy.at(dataDir, RecordedLog.MEMBER).flip(100_020, 1);
            return List.of(Verification.of(dataDir), Verification.of(dataDir));
        });
        assertThat(verifications)
                .allSatisfy(each -> assertThat(each.findings())
                        .singleElement()
                        .satisfies(finding -> assertThat(finding.position()).isBetween(100_020L - 1_024, 100_020L)));
    }

    /** It has taken the lock of its directory and has got nothing from the others yet. */
    @Test
    void shouldFindNothingWrongWithAMemberThatHasJustBegun() throws IOException {
        LogCopy.of(recorded, dataDir, 0);
        LogCopy.of(recorded, dataDir, 1);
        Files.createDirectories(dataDir.resolve("node-2").resolve("archive"));
        try (FileChannel lock = FileChannel.open(
                dataDir.resolve("node-2").resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            assertThat(lock.tryLock()).isNotNull();
            final Verification verification = Verification.of(dataDir);
            assertThat(verification.findings()).isEmpty();
            assertThat(verification.members().values())
                    .last()
                    .extracting(MemberReplay::replayedTo)
                    .isEqualTo(0L);
        }
    }
}
