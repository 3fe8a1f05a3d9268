package io.lockstep.gatewayegress.wire;

import io.lockstep.codecs.wire.MessageHeaderEncoder;
import io.lockstep.codecs.wire.WireChannel;
import io.lockstep.codecs.wire.WireKind;
import io.lockstep.codecs.wire.WireRecordEncoder;
import io.lockstep.gatewayegress.venue.protocol.Utf8Buffer;
import io.lockstep.gatewayegress.venue.protocol.VenueWire.RestAnswer;
import io.lockstep.gatewayegress.venue.protocol.WireJournal;
import io.lockstep.process.DiskMark;
import io.lockstep.process.FreeSpace;
import io.lockstep.process.RuntimeDirectory;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.ExpandableArrayBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The wire journal in an archive of the gateway's own. What the archive cannot take at once, or what is longer than it
 * takes at all, is dropped and counted: nothing ever waits for it. Of what is recorded the oldest is removed. While its disk has
 * hardly any room everything is dropped; then it goes on by itself.
 */
public final class WireRecording implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WireRecording.class);

    private static final long HARDLY_ANY_ROOM = 64L << 20;
    private static final long LOOK_EVERY_S = 1;
    private static final int LOOKS_BETWEEN_TIDYING = 10;
    private static final RestAnswer NO_RESPONSE = RestAnswer.of(0, "");

    private final Utf8Buffer textBytes = new Utf8Buffer();
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final WireRecordEncoder encoder = new WireRecordEncoder();
    private final Supplier<WireArchive> opener;
    private final DiskMark hardlyAnyRoom;
    private final ScheduledExecutorService upkeep;

    /** Changed under this object's monitor: nobody may write into one that is being closed. */
    private @Nullable WireArchive archive;

    private long looks;
    private long written;
    private volatile long dropped;

    /**
     * Begins to record.
     *
     * @param aeronDirectory of the gateway's media driver
     * @param dataDir the gateway's
     * @param maxBytes what all recordings together may take, about
     * @param free on the disk of dataDir
     */
    public WireRecording(RuntimeDirectory runtime, String aeronDirectory, Path dataDir, long maxBytes, FreeSpace free) {
        opener = () -> new WireArchive(runtime, aeronDirectory, dataDir, maxBytes);
        hardlyAnyRoom = new DiskMark(free, HARDLY_ANY_ROOM, 5);
        keepUp();
        upkeep = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().name("wire-journal").factory());
        final var _ = upkeep.scheduleWithFixedDelay(this::keepUp, LOOK_EVERY_S, LOOK_EVERY_S, TimeUnit.SECONDS);
    }

    /** Orders do not depend on this journal: what fails is said, and tried again. */
    private void keepUp() {
        final boolean hasChanged = hardlyAnyRoom.look();
        if (hasChanged) {
            LOG.warn(
                    hardlyAnyRoom.isBelow()
                            ? "the wire journal is paused: its disk is full"
                            : "the wire journal has resumed");
        }
        if (archive != null && archive.hasTimedOut()) {
            LOG.warn("the wire journal has timed out, as after a long pause: starting a new recording");
            CloseHelper.quietClose(exchange(null));
        } else if (looks++ % LOOKS_BETWEEN_TIDYING != 0 && !hasChanged) {
            return;
        }
        try {
            if (archive != null && archive.hasEnded() && !hardlyAnyRoom.isBelow()) {
                CloseHelper.quietClose(exchange(null));
            }
            if (archive == null && !hardlyAnyRoom.isBelow()) {
                exchange(opener.get());
            }
            if (archive != null) {
                archive.tidy();
            }
        } catch (Exception e) { // Aeron throws IOException without declaring it
            LOG.warn("wire journal: {}", e.toString());
        }
    }

    /** @return the one before */
    private synchronized @Nullable WireArchive exchange(@Nullable WireArchive next) {
        final WireArchive before = archive;
        archive = next;
        return before;
    }

    private synchronized boolean offer(int length) {
        return archive != null && !hardlyAnyRoom.isBelow() && archive.offer(buffer, length);
    }

    /** The journal of an account's session. */
    public WireJournal of(int accountId) {
        return new WireJournal() {
            @Override
            public void write(long timeNs, WireKind kind, WireChannel channel, long requestId, RestAnswer answer) {
                record(timeNs, accountId, kind, channel, requestId, answer, answer.body());
            }

            @Override
            public void write(long timeNs, WireKind kind, WireChannel channel, CharSequence text) {
                record(timeNs, accountId, kind, channel, 0, NO_RESPONSE, text);
            }
        };
    }

    /** @param answer gives only the status and headers */
    private void record(
            long timeNs,
            int accountId,
            WireKind kind,
            WireChannel channel,
            long requestId,
            RestAnswer answer,
            CharSequence text) {
        final int length = text.length() > WireArchive.LONGEST_RECORD ? text.length() : textBytes.encode(text);
        if (length > WireArchive.LONGEST_RECORD) {
            drop();
            return;
        }
        encoder.wrapAndApplyHeader(buffer, 0, header)
                .timeNs(timeNs)
                .requestId(requestId)
                .usedWeight(answer.usedWeight())
                .retryAfterS(answer.retryAfterS())
                .status(answer.status())
                .accountId(accountId)
                .kind(kind)
                .channel(channel)
                .putText(textBytes.array(), 0, length);
        if (offer(MessageHeaderEncoder.ENCODED_LENGTH + encoder.encodedLength())) {
            written++;
        } else {
            drop();
        }
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // one thread writes
    private void drop() {
        dropped++;
    }

    public long written() {
        return written;
    }

    /** Records that nobody will find. */
    public long dropped() {
        return dropped;
    }

    /** What was offered before is recorded when this returns, if the archive is not stuck. */
    @Override
    public void close() {
        stopUpkeep();
        CloseHelper.quietClose(exchange(null));
    }

    /** What it does now is done, as long as that does not last: an archive does not like to be interrupted. */
    private void stopUpkeep() {
        upkeep.shutdown();
        try {
            if (!upkeep.awaitTermination(WireArchive.PATIENCE_NS, TimeUnit.NANOSECONDS)) {
                upkeep.shutdownNow();
            }
        } catch (InterruptedException e) {
            upkeep.shutdownNow();
            Thread.currentThread().interrupt();
        }
    }
}
