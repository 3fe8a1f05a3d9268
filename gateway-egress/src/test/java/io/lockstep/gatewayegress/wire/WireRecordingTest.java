package io.lockstep.gatewayegress.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.driver.MediaDriver;
import io.lockstep.archivetools.cli.WireCommand;
import io.lockstep.archivetools.wire.WireEntry;
import io.lockstep.archivetools.wire.WireReader;
import io.lockstep.codecs.WireJournalLayout;
import io.lockstep.codecs.wire.WireChannel;
import io.lockstep.codecs.wire.WireKind;
import io.lockstep.gatewayegress.venue.protocol.VenueWire.RestAnswer;
import io.lockstep.gatewayegress.venue.protocol.WireJournal;
import io.lockstep.process.FreeSpace;
import io.lockstep.process.RuntimeDirectory;
import io.lockstep.process.log.EmbeddedDriver;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.RandomAccessFile;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The wire journal on a disk, by a real archive. */
@Tag("slow")
final class WireRecordingTest {
    private static final long MIB = 1024 * 1024;

    @TempDir
    private Path directory;

    /** On the disk. */
    private volatile long left = Long.MAX_VALUE;

    private interface Use {
        void use(WireRecording recording) throws IOException;
    }

    private void record(long maxBytes, Use use) throws IOException {
        try (RuntimeDirectory runtime = new RuntimeDirectory("wire-test");
                MediaDriver driver = EmbeddedDriver.launch(runtime);
                WireRecording recording = new WireRecording(
                        runtime,
                        driver.aeronDirectoryName(),
                        directory,
                        maxBytes,
                        new FreeSpace(directory, 0, () -> left))) {
            use.use(recording);
        }
    }

    private List<WireEntry> read() throws IOException {
        final List<WireEntry> entries = new ArrayList<>();
        WireReader.read(directory, entries::add);
        return entries;
    }

    @Test
    void whatIsWrittenInTwoRunsIsReadInItsOrder() throws IOException {
        final String longText = "é".repeat(100_000);
        record(64 * MIB, recording -> {
            final WireJournal journal = recording.of(3);
            journal.write(1, WireKind.OPEN, WireChannel.USER, "/private");
            journal.write(2, WireKind.ANSWERED, WireChannel.REST, -7, new RestAnswer(429, 12, 34, longText));
            assertThat(recording.written()).isEqualTo(2);
        });
        record(64 * MIB, recording -> recording.of(4).write(3, WireKind.PINGED, WireChannel.ORDERS, ""));
        assertThat(read())
                .containsExactly(
                        new WireEntry(1, 3, WireKind.OPEN, WireChannel.USER, 0, 0, -1, -1, "/private"),
                        new WireEntry(2, 3, WireKind.ANSWERED, WireChannel.REST, -7, 429, 12, 34, longText),
                        new WireEntry(3, 4, WireKind.PINGED, WireChannel.ORDERS, 0, 0, -1, -1, ""));
    }

    @Test
    void whatIsTooLongOrComesTooFastIsDroppedAndCountedAndTheRestIsWhole() throws IOException {
        final String text = "x".repeat(100_000);
        final long[] counts = new long[2];
        record(64 * MIB, recording -> {
            final WireJournal journal = recording.of(1);
            journal.write(0, WireKind.RECEIVED, WireChannel.ORDERS, "x".repeat(600_000));
            assertThat(recording.dropped()).isEqualTo(1);
            for (int i = 1; i <= 400; i++) {
                journal.write(i, WireKind.RECEIVED, WireChannel.ORDERS, text);
            }
            counts[0] = recording.written();
            counts[1] = recording.dropped();
        });
        assertThat(counts[0] + counts[1]).isEqualTo(401);
        assertThat(read())
                .hasSize((int) counts[0])
                .allMatch(entry -> entry.text().equals(text));
    }

    @Test
    void theOldestPartIsRemoved() throws IOException {
        final String text = "x".repeat(100_000);
        record(32 * MIB, recording -> {
            final WireJournal journal = recording.of(1);
            for (int i = 0; i < 1_000; i++) { // about 100 MB
                final long before = recording.written();
                while (recording.written() == before) {
                    journal.write(i, WireKind.RECEIVED, WireChannel.ORDERS, text);
                    LockSupport.parkNanos(TimeUnit.MICROSECONDS.toNanos(100));
                }
            }
        });
        record(32 * MIB, recording -> {
            final long untilNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
            while (bytes() > 64 * MIB && System.nanoTime() < untilNs) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
            }
            assertThat(bytes()).isLessThanOrEqualTo(64 * MIB);
            recording.of(1).write(5_000, WireKind.PINGED, WireChannel.ORDERS, "");
        });
        assertThat(read()).last().extracting(WireEntry::timeNs).isEqualTo(5_000L);
    }

    /** To its clients, a driver whose clock leaps looks like one whose process was paused. */
    @Test
    void aRecordingResumesAfterAeronHasTimedOutItsClients() throws IOException {
        final AtomicLong leapMs = new AtomicLong();
        try (RuntimeDirectory runtime = new RuntimeDirectory("wire-test");
                MediaDriver driver = MediaDriver.launch(EmbeddedDriver.context(runtime)
                        .timerIntervalNs(TimeUnit.MILLISECONDS.toNanos(50))
                        .epochClock(() -> System.currentTimeMillis() + leapMs.get()));
                WireRecording recording = new WireRecording(
                        runtime, driver.aeronDirectoryName(), directory, 64 * MIB, FreeSpace.of(directory))) {
            writeUntil(recording, recording::written, "before");
            leapMs.set(TimeUnit.MINUTES.toMillis(2));
            writeUntil(recording, recording::dropped, "during");
            leapMs.set(0);
            writeUntil(recording, recording::written, "after");
        }
        assertThat(read()).last().extracting(WireEntry::text).isEqualTo("after");
    }

    /** Writes until a count changes. */
    private static void writeUntil(WireRecording recording, LongSupplier count, String text) {
        final long before = count.getAsLong();
        final long untilNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(40);
        while (count.getAsLong() == before) {
            assertThat(System.nanoTime()).isLessThan(untilNs);
            recording.of(1).write(1, WireKind.PINGED, WireChannel.ORDERS, text);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
        }
    }

    @Test
    void itPausesWhileTheDiskIsFullAlsoAtItsStart() throws IOException {
        left = 0;
        record(64 * MIB, recording -> {
            writeUntil(recording, recording::dropped, "full");
            assertThat(directory).isEmptyDirectory();
            left = Long.MAX_VALUE;
            writeUntil(recording, recording::written, "room");
            left = 0;
            writeUntil(recording, recording::dropped, "full again");
            left = Long.MAX_VALUE;
            writeUntil(recording, recording::written, "room again");
        });
        assertThat(read()).extracting(WireEntry::text).startsWith("room").endsWith("room again");
    }

    /** Its second file cannot be made. */
    @Test
    void itGoesOnAfterAWriteHasFailed() throws IOException {
        final Path wire = directory.resolve(WireJournalLayout.DIRECTORY);
        record(64 * MIB, recording -> {
            final Path obstacle = Files.createDirectory(wire.resolve("0-" + 16 * MIB + ".rec"));
            writeUntil(recording, () -> Files.exists(wire.resolve("1-0.rec")) ? 1 : 0, "x".repeat(100_000));
            Files.delete(obstacle);
            writeUntil(recording, recording::written, "after");
        });
        assertThat(read()).last().extracting(WireEntry::text).isEqualTo("after");
    }

    private record Printed(int exitCode, String out, String err) {}

    private Printed print(String... options) {
        final StringWriter out = new StringWriter();
        final StringWriter err = new StringWriter();
        final CommandLine command = new CommandLine(new WireCommand());
        command.setOut(new PrintWriter(out)).setErr(new PrintWriter(err));
        final List<String> arguments = new ArrayList<>(List.of("--data-dir", directory.toString()));
        arguments.addAll(List.of(options));
        final int exitCode = command.execute(arguments.toArray(new String[0]));
        return new Printed(exitCode, out.toString(), err.toString());
    }

    @Test
    void theCommandPrintsItAsTextAndAsJson() throws IOException {
        assertThat(print().exitCode()).isEqualTo(2);
        assertThat(print().err()).contains("cannot read the journal");
        record(64 * MIB, recording -> {
            recording.of(1).write(1_500_000_000L, WireKind.RECEIVED, WireChannel.USER, "{\"a\":\n\"\u001b[2J\"}");
            recording.of(2).write(2, WireKind.ANSWERED, WireChannel.REST, 7, new RestAnswer(418, 1, 2, "no"));
        });
        assertThat(print().exitCode()).isZero();
        assertThat(print().out().lines())
                .containsExactly(
                        "1970-01-01T00:00:01.500Z account 1 USER RECEIVED {\"a\": \" [2J\"}",
                        "1970-01-01T00:00:00.000000002Z account 2 REST ANSWERED 7 status 418 no");
        assertThat(print("--json", "--account", "1").out().lines())
                .containsExactly("{\"timeNs\":1500000000,\"accountId\":1,\"kind\":\"RECEIVED\","
                        + "\"channel\":\"USER\",\"requestId\":0,\"status\":0,\"usedWeight\":-1,\"retryAfterS\":-1,"
                        + "\"text\":\"{\\\"a\\\":\\n\\\"\\u001B[2J\\\"}\"}");
    }

    @Test
    void damageInOneRunHidesNoLaterRun() throws IOException {
        record(64 * MIB, recording -> recording.of(1).write(1, WireKind.PINGED, WireChannel.ORDERS, "first"));
        record(64 * MIB, recording -> recording.of(1).write(2, WireKind.PINGED, WireChannel.ORDERS, "second"));
        try (RandomAccessFile first = new RandomAccessFile(
                directory
                        .resolve(WireJournalLayout.DIRECTORY)
                        .resolve("0-0.rec")
                        .toFile(),
                "rw")) {
            first.seek(40);
            first.write(0xFF);
        }
        assertThat(print().exitCode()).isEqualTo(1);
        assertThat(print().out()).contains("second");
        assertThat(print().err()).contains("position 0 in 0-0.rec: the checksum does not match");
    }

    @Test
    void theCommandReadsWhatIsBeingWritten() throws IOException {
        record(64 * MIB, recording -> recording.of(1).write(0, WireKind.OPENED, WireChannel.ORDERS, ""));
        record(64 * MIB, recording -> {
            final AtomicBoolean isRead = new AtomicBoolean();
            final Thread writer = Thread.ofPlatform().start(() -> {
                final WireJournal journal = recording.of(1);
                for (int i = 0; !isRead.get(); i++) {
                    journal.write(i, WireKind.RECEIVED, WireChannel.ORDERS, "x".repeat(i % 500));
                    LockSupport.parkNanos(TimeUnit.MICROSECONDS.toNanos(100));
                }
            });
            try {
                for (int i = 0; i < 20; i++) {
                    assertThat(print().err()).isEmpty();
                }
            } finally {
                isRead.set(true);
                CloseHelper.quietClose(writer::join);
            }
        });
        assertThat(print("--account", "9").err()).contains("no records of account 9: the journal has accounts [1]");
    }

    private long bytes() throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve(WireJournalLayout.DIRECTORY))) {
            return files.filter(file -> file.toString().endsWith(".rec"))
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        }
    }
}
