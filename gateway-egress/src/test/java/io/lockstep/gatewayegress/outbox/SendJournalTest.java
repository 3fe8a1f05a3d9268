package io.lockstep.gatewayegress.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.process.ProcessClock;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a gateway can prove after a crash. */
final class SendJournalTest {
    private static final int HEADER = 16;
    private static final int RECORD = 24;

    @TempDir
    private Path directory;

    /** Bytes that the disk still takes. */
    private int room = Integer.MAX_VALUE;

    private String bootId = "first";
    private long clockLagNs;

    private SendJournal open() throws IOException {
        final SendJournal journal =
                new SendJournal(directory, 1, () -> ProcessClock.epochNs() - clockLagNs, bootId, this::write);
        journal.onLease(ProcessClock.epochNs());
        return journal;
    }

    private int write(FileChannel journal, ByteBuffer bytes, long position) throws IOException {
        if (room == 0) {
            throw new IOException("No space left on device");
        }
        final int length = Math.min(room, bytes.remaining());
        room -= length;
        final int written = journal.write(bytes.slice(bytes.position(), length), position);
        bytes.position(bytes.position() + written);
        return written;
    }

    private static AttemptId id(long order) {
        return new AttemptId(2, order, 3);
    }

    @Test
    void whatWasWrittenDownMayHaveBeenSentAndWhatWasNotNeverWas() throws IOException {
        try (SendJournal journal = open()) {
            journal.beforeSend(id(1));
        }
        final long laterNs = ProcessClock.epochNs();
        try (SendJournal journal = open()) {
            assertThat(journal.provesNotSent(id(1), laterNs)).isFalse();
            assertThat(journal.provesNotSent(id(2), laterNs)).isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource({"first, second, true", "'', '', true", "first, first, false"})
    void shouldProveNothingFromBeforeAPossiblePowerCut(String before, String after, boolean hasMarker)
            throws IOException {
        bootId = before;
        final long createdNs;
        final long committedNs;
        try (SendJournal journal = open()) {
            createdNs = journal.knowsSinceNs();
            committedNs = ProcessClock.epochNs();
            journal.beforeSend(id(1));
        }
        try (RandomAccessFile file = new RandomAccessFile(file(), "rw")) {
            file.setLength(HEADER);
        }
        if (!hasMarker) {
            Files.delete(directory.resolve("sent-1.boot"));
        }
        bootId = after;
        clockLagNs = TimeUnit.DAYS.toNanos(365);
        for (int start = 0; start < 2; start++) {
            try (SendJournal journal = open()) {
                assertThat(journal.provesNotSent(id(1), committedNs)).isFalse();
                assertThat(journal.provesNotSent(id(2), ProcessClock.epochNs() + 1))
                        .isTrue();
                assertThat(journal.knowsSinceNs())
                        .as("a new age would halt the cell")
                        .isEqualTo(createdNs);
            }
        }
    }

    @Test
    void aJournalKnowsNothingOfTheTimeBeforeIt() throws IOException {
        final long beforeNs = ProcessClock.epochNs();
        try (SendJournal journal = open()) {
            assertThat(journal.provesNotSent(id(1), beforeNs)).isFalse();
        }
    }

    @Test
    void aRecordThatIsCutOffWasNeverActedUpon() throws IOException {
        try (SendJournal journal = open()) {
            journal.beforeSend(id(1));
            journal.beforeSend(id(2));
        }
        try (RandomAccessFile file = new RandomAccessFile(file(), "rw")) {
            file.setLength(HEADER + 2 * RECORD - 5);
        }
        final long laterNs = ProcessClock.epochNs();
        try (SendJournal journal = open()) {
            assertThat(journal.provesNotSent(id(1), laterNs)).isFalse();
            assertThat(journal.provesNotSent(id(2), laterNs)).isTrue();
            journal.beforeSend(id(3));
        }
        try (SendJournal journal = open()) {
            assertThat(journal.provesNotSent(id(1), laterNs)).isFalse();
            assertThat(journal.provesNotSent(id(3), laterNs)).isFalse();
        }
    }

    /** One account's orders stop then. Those of others go on when there is room again, and what they send must be known later. */
    @Test
    void aFullDiskSpoilsNoOtherRecord() throws IOException {
        try (SendJournal journal = open()) {
            journal.beforeSend(id(1));
            room = RECORD - 5;
            assertThatThrownBy(() -> journal.beforeSend(id(2))).isInstanceOf(IOException.class);
            room = Integer.MAX_VALUE;
            journal.beforeSend(id(3));
            journal.beforeSend(id(4));
        }
        try (SendJournal journal = open()) {
            assertThat(journal.provesNotSent(id(1), Long.MAX_VALUE)).isFalse();
            assertThat(journal.provesNotSent(id(2), Long.MAX_VALUE)).isTrue();
            assertThat(journal.provesNotSent(id(3), Long.MAX_VALUE)).isFalse();
            assertThat(journal.provesNotSent(id(4), Long.MAX_VALUE)).isFalse();
        }
    }

    @Test
    void aFullDiskLosesNothingWhereANewFileIsDue() throws IOException {
        final int most = 8 * 1024 * 1024 / RECORD;
        try (SendJournal journal = open()) {
            for (int order = 0; order < most; order++) {
                journal.beforeSend(id(order));
            }
            room = HEADER - 5;
            for (int i = 0; i < 2; i++) {
                assertThatThrownBy(() -> journal.beforeSend(id(most))).isInstanceOf(IOException.class);
            }
            room = Integer.MAX_VALUE;
            journal.beforeSend(id(most + 1));
        }
        try (SendJournal journal = open()) {
            assertThat(journal.provesNotSent(id(0), Long.MAX_VALUE)).isFalse();
            assertThat(journal.provesNotSent(id(most), Long.MAX_VALUE)).isTrue();
            assertThat(journal.provesNotSent(id(most + 1), Long.MAX_VALUE)).isFalse();
        }
    }

    @Test
    void aDamagedRecordProvesNothing() throws IOException {
        try (SendJournal journal = open()) {
            journal.beforeSend(id(1));
            journal.beforeSend(id(2));
        }
        final long laterNs = ProcessClock.epochNs();
        try (RandomAccessFile file = new RandomAccessFile(file(), "rw")) {
            file.seek(HEADER + 3);
            file.write(0x55);
        }
        try (SendJournal journal = open()) {
            assertThat(journal.provesNotSent(id(1), laterNs)).isFalse();
            assertThat(journal.provesNotSent(id(9), laterNs)).isFalse();
        }
    }

    @Test
    void twoProcessesNeverShareOne() throws IOException {
        try (SendJournal first = open()) {
            first.beforeSend(id(1));
            assertThatThrownBy(this::open).isInstanceOf(IOException.class).hasMessageContaining("another process");
        }
    }

    private String file() {
        return directory.resolve("sent-1.journal").toString();
    }

    @Test
    void shouldProveNothingFromBeforeItWasCopied(@TempDir Path copy) throws IOException {
        final long committedNs;
        try (SendJournal journal = open();
                Stream<Path> files = Files.list(directory)) {
            for (final Path file : files.toList()) {
                Files.copy(file, copy.resolve(file.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
            }
            committedNs = ProcessClock.epochNs();
            journal.beforeSend(id(1));
        }
        try (SendJournal journal = new SendJournal(copy, 1, ProcessClock::epochNs, bootId)) {
            journal.onLease(ProcessClock.epochNs());
            assertThat(journal.provesNotSent(id(1), committedNs)).isFalse();
        }
    }
}
