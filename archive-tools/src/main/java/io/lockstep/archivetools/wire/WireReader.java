package io.lockstep.archivetools.wire;

import io.lockstep.archivetools.log.DamagedLogException;
import io.lockstep.archivetools.log.LogReader;
import io.lockstep.archivetools.log.SegmentFiles;
import io.lockstep.archivetools.log.WholeMessages;
import io.lockstep.archivetools.log.WrittenEnd;
import io.lockstep.codecs.WireJournalLayout;
import io.lockstep.codecs.wire.MessageHeaderDecoder;
import io.lockstep.codecs.wire.WireRecordDecoder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;

/** Reads a gateway's wire journal: each of its runs is a recording, and they follow each other. */
public final class WireReader {

    private static final long STRIDE = 1 << 22;
    private static final long PROBE = 1 << 16;

    private final Consumer<WireEntry> consumer;
    private long lastNs;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final WireRecordDecoder decoder = new WireRecordDecoder();

    private WireReader(Consumer<WireEntry> consumer) {
        this.consumer = consumer;
    }

    /**
     * Reads the journal of a gateway that does not run.
     *
     * @param dataDir a gateway's directory
     * @throws IOException where there is none
     * @throws DamagedLogException after the last record, if a recording could not be read to its end
     */
    public static void read(Path dataDir, Consumer<WireEntry> consumer) throws IOException {
        read(dataDir, consumer, recording -> Long.MAX_VALUE, 0, Long.MAX_VALUE);
    }

    /** The same while the gateway may be writing it: up to what is there now. */
    public static void readGrowing(Path dataDir, Consumer<WireEntry> consumer) throws IOException {
        readGrowing(dataDir, consumer, 0, Long.MAX_VALUE);
    }

    /**
     * The same of a time: what is told may begin before it and end behind it.
     *
     * @param fromNs by the gateway's clock, as all times of the journal
     */
    public static void readGrowing(Path dataDir, Consumer<WireEntry> consumer, long fromNs, long toNs)
            throws IOException {
        read(dataDir, consumer, recording -> WrittenEnd.ofGrowing(recording, WireJournalLayout.STREAM), fromNs, toNs);
    }

    private interface End {
        long of(List<SegmentFiles.Segment> recording) throws IOException;
    }

    private static void read(Path dataDir, Consumer<WireEntry> consumer, End end, long fromNs, long toNs)
            throws IOException {
        final Path journal = dataDir.resolve(WireJournalLayout.DIRECTORY);
        if (!Files.isDirectory(journal)) {
            throw new IOException("no wire journal in " + dataDir + ", which must be a gateway's directory");
        }
        final List<List<SegmentFiles.Segment>> recordings = SegmentFiles.recordings(journal, WireJournalLayout.STREAM);
        if (recordings.isEmpty()) {
            throw new IOException("no wire journal in " + dataDir + " yet");
        }
        DamagedLogException damage = null;
        for (final List<SegmentFiles.Segment> recording : recordings) {
            final WireReader reader = new WireReader(consumer);
            try {
                reader.read(since(fromNs, recording), end.of(recording), toNs);
            } catch (DamagedLogException e) {
                damage = damage == null ? e : damage; // the later runs of the gateway can still be read
            }
        }
        if (damage != null) {
            throw damage;
        }
    }

    private void read(List<SegmentFiles.Segment> recording, long end, long toNs) throws IOException {
        final LogReader log = new LogReader(recording, WireJournalLayout.STREAM, true);
        final WholeMessages messages = new WholeMessages(this::onMessage);
        boolean isMore = true;
        while (isMore && lastNs <= toNs && log.position() < end) {
            isMore = log.read(Math.min(end, log.position() + STRIDE), messages);
        }
    }

    /** Without the segments that end before a time. */
    private static List<SegmentFiles.Segment> since(long timeNs, List<SegmentFiles.Segment> recording)
            throws IOException {
        for (int i = recording.size() - 1; i > 0 && timeNs > 0; i--) {
            final List<SegmentFiles.Segment> rest = recording.subList(i, recording.size());
            final WireReader first = new WireReader(entry -> {});
            try {
                new LogReader(rest, WireJournalLayout.STREAM, false)
                        .read(rest.getFirst().position() + PROBE, new WholeMessages(first::onMessage));
            } catch (DamagedLogException _) {
                // an earlier one will do
            }
            if (first.lastNs > 0 && first.lastNs < timeNs) {
                return rest;
            }
        }
        return recording;
    }

    private void onMessage(long position, DirectBuffer buffer, int offset, int length) {
        if (length < MessageHeaderDecoder.ENCODED_LENGTH) {
            return;
        }
        header.wrap(buffer, offset);
        if (header.schemaId() != WireRecordDecoder.SCHEMA_ID || header.templateId() != WireRecordDecoder.TEMPLATE_ID) {
            return; // of a later build
        }
        check(
                position,
                header.blockLength() >= WireRecordDecoder.BLOCK_LENGTH
                        && header.blockLength()
                                <= length - MessageHeaderDecoder.ENCODED_LENGTH - WireRecordDecoder.textHeaderLength());
        decoder.wrapAndApplyHeader(buffer, offset, header);
        final int left = offset + length - decoder.limit() - WireRecordDecoder.textHeaderLength();
        check(position, decoder.textLength() >= 0 && decoder.textLength() <= left);
        lastNs = decoder.timeNs();
        consumer.accept(new WireEntry(
                decoder.timeNs(),
                decoder.accountId(),
                decoder.kind(),
                decoder.channel(),
                decoder.requestId(),
                decoder.status(),
                decoder.usedWeight(),
                decoder.retryAfterS(),
                decoder.text()));
    }

    private static void check(long position, boolean isPossible) {
        if (!isPossible) {
            throw new DamagedLogException(position, "the record that ends here is incomplete");
        }
    }
}
