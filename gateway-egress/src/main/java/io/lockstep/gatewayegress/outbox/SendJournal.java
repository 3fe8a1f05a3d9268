package io.lockstep.gatewayegress.outbox;

import io.lockstep.codecs.BootId;
import io.lockstep.process.ProcessClock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * What this gateway has sent, or was about to: a line is written before each send, so that after a crash "it is not in
 * the journal" proves that it never left. It is not fsynced, so it proves nothing about the time before a reboot.
 *
 * <p>File: a header of 16 bytes (magic, creation time in nanoseconds), then records of 24 bytes: shard and attempt (4
 * bytes each), order id (8), their checksum (8). A record that is cut off or does not match was never acted upon. A record has no
 * owner, so it counts for every attempt with its numbers.
 */
public final class SendJournal implements SentAttempts, AutoCloseable {
    private static final long MAGIC = 0x4C4F434B53454E44L;
    private static final long NO_LEASE = Long.MAX_VALUE;
    private static final int HEADER = 2 * Long.BYTES;
    private static final int RECORD = 3 * Long.BYTES;

    /** A fuller journal goes on in a new file; the one before is kept and read as well. */
    private static final long MAX_LENGTH = 8L * 1024 * 1024;

    /** Writes some bytes at a position of a file: all of them, unless its disk is full. */
    interface Disk {
        int write(FileChannel file, ByteBuffer bytes, long position) throws IOException;
    }

    private final LongSupplier clock;
    private final Disk disk;
    private final Path file;
    private final Path previous;
    private final FileChannel lock;
    private final Set<AttemptId> sent = new HashSet<>();
    private final ByteBuffer record = ByteBuffer.allocate(RECORD);
    private final Path bootMarker;

    /** Identifies this boot of the machine and this journal; empty if the system has no boot id. */
    private final String incarnation;

    /** The log's time of the first lease since the boot. The machine's own clock can be far behind after a power cut. */
    private long firstLeaseNs = NO_LEASE;

    private FileChannel channel;
    private long knowsSinceNs;
    private long highestOrderId;
    private @Nullable AttemptId last;

    /** Of the file, behind its last whole record. What a full disk took of another one is written over. */
    private long end;

    /** Opens the journal of a gateway, whose process is the only one that may have it open. */
    public SendJournal(Path directory, int gatewayId) throws IOException {
        this(directory, gatewayId, ProcessClock::epochNs, BootId.read(), FileChannel::write);
    }

    /** For a simulated machine. Its clock is in nanoseconds since the epoch. */
    public SendJournal(Path directory, int gatewayId, LongSupplier clock) throws IOException {
        this(directory, gatewayId, clock, "simulated");
    }

    public SendJournal(Path directory, int gatewayId, LongSupplier clock, String bootId) throws IOException {
        this(directory, gatewayId, clock, bootId, FileChannel::write);
    }

    SendJournal(Path directory, int gatewayId, LongSupplier clock, String bootId, Disk disk) throws IOException {
        this.clock = clock;
        this.disk = disk;
        Files.createDirectories(directory);
        file = directory.resolve("sent-" + gatewayId + ".journal");
        previous = directory.resolve("sent-" + gatewayId + ".journal.1");
        lock = lock(directory.resolve("sent-" + gatewayId + ".lock"));
        knowsSinceNs = Long.MAX_VALUE; // the header decides, so that a new journal has the same age when it is reopened
        read(previous);
        channel = open();
        read(file);
        bootMarker = directory.resolve("sent-" + gatewayId + ".boot");
        incarnation = bootId.isEmpty()
                ? ""
                : " " + bootId + " " + knowsSinceNs + " " + identity(directory.resolve("sent-" + gatewayId + ".lock"));
    }

    /** Differs for a copy, also one over the original, because no program can preserve a file's change time. A copy may lack records. */
    private static String identity(Path unwritten) throws IOException {
        return Files.getAttribute(unwritten, "unix:ino") + "@" + Files.getAttribute(unwritten, "unix:ctime");
    }

    /** The marker needs no fsync: one that is missing or incomplete counts as a reboot. */
    @Override
    public void onLease(long grantedNs) {
        if (firstLeaseNs != NO_LEASE) {
            return;
        }
        firstLeaseNs = grantedNs;
        try {
            final String stored =
                    Files.exists(bootMarker) ? Files.readString(bootMarker, StandardCharsets.ISO_8859_1) : "";
            if (!incarnation.isEmpty() && stored.endsWith(incarnation)) {
                firstLeaseNs = Long.parseLong(stored.substring(0, stored.indexOf(' ')));
            } else {
                Files.writeString(bootMarker, grantedNs + incarnation);
            }
        } catch (IOException | NumberFormatException e) {
            LoggerFactory.getLogger(SendJournal.class)
                    .warn(
                            "cannot use {}, so the venue is queried for all earlier attempts: {}",
                            bootMarker,
                            e.toString());
        }
    }

    private static FileChannel lock(Path lockFile) throws IOException {
        final FileChannel lock = FileChannel.open(lockFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            if (lock.tryLock() != null) {
                return lock;
            }
        } catch (OverlappingFileLockException e) {
            // the same answer as from another process
        }
        lock.close();
        throw new IOException("another process is running as this gateway: " + lockFile
                + " is locked; stop it, or give this one another id and data-dir");
    }

    private FileChannel open() throws IOException {
        final FileChannel opened =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        if (opened.size() < HEADER) {
            final ByteBuffer header = ByteBuffer.allocate(HEADER);
            write(opened, header.putLong(MAGIC).putLong(clock.getAsLong()).flip(), 0);
        }
        end = opened.size() - (opened.size() - HEADER) % RECORD;
        return opened;
    }

    /** All of it, or it throws. */
    private void write(FileChannel to, ByteBuffer bytes, long position) throws IOException {
        long at = position;
        while (bytes.hasRemaining()) {
            at += disk.write(to, bytes, at);
        }
    }

    private void read(Path journal) throws IOException {
        if (!Files.exists(journal) || Files.size(journal) < HEADER) {
            return;
        }
        final ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(journal));
        if (bytes.getLong() != MAGIC) {
            throw new IOException(journal + " is not a send journal: move it out of the data directory");
        }
        knowsSinceNs = Math.min(knowsSinceNs, bytes.getLong());
        boolean isDamaged = false;
        while (bytes.remaining() >= RECORD) {
            final long shardAndAttempt = bytes.getLong();
            final long orderId = bytes.getLong();
            if (bytes.getLong() == checksum(shardAndAttempt, orderId)) {
                remember(new AttemptId((int) (shardAndAttempt >>> 32), orderId, (int) shardAndAttempt));
            } else {
                isDamaged |= bytes.hasRemaining();
            }
        }
        if (isDamaged) { // not just cut off: what it said is not known any more; what follows is
            knowsSinceNs = clock.getAsLong();
        }
    }

    @Override
    public void beforeSend(AttemptId id) throws IOException {
        if (end > MAX_LENGTH) {
            rotate();
        }
        final long shardAndAttempt = ((long) id.shardId() << 32) | id.attempt();
        record.clear();
        record.putLong(shardAndAttempt)
                .putLong(id.orderId())
                .putLong(checksum(shardAndAttempt, id.orderId()))
                .flip();
        write(channel, record, end);
        end += RECORD;
        remember(id);
    }

    private void remember(AttemptId id) {
        sent.add(id.withoutOwner());
        highestOrderId = Math.max(highestOrderId, id.orderId());
        last = id;
    }

    @Override
    public long highestOrderId() {
        return highestOrderId;
    }

    @Override
    public @Nullable AttemptId last() {
        return last;
    }

    @Override
    public boolean provesNotSent(AttemptId id, long committedTimeNs) {
        return isCompleteSince(committedTimeNs) && !sent.contains(id.withoutOwner());
    }

    private boolean isCompleteSince(long timeNs) {
        return timeNs > Math.max(knowsSinceNs, firstLeaseNs);
    }

    @Override
    public long knowsSinceNs() {
        return knowsSinceNs;
    }

    private void rotate() throws IOException {
        channel.close();
        if (file.toFile().length() > MAX_LENGTH) { // else it was moved before, and there was no room for the next one
            Files.move(file, previous, StandardCopyOption.ATOMIC_MOVE);
        }
        channel = open();
        sent.clear();
        knowsSinceNs = clock.getAsLong();
        read(previous);
        read(file);
    }

    private static long checksum(long shardAndAttempt, long orderId) {
        final long mixed = (shardAndAttempt ^ MAGIC) * 0x9E3779B97F4A7C15L + orderId * 0xC2B2AE3D27D4EB4FL;
        return mixed ^ (mixed >>> 29);
    }

    @Override
    public void close() throws IOException {
        channel.close();
        lock.close();
    }
}
