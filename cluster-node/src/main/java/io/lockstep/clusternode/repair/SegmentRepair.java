package io.lockstep.clusternode.repair;

import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.lockstep.clusternode.NodeConfig;
import io.lockstep.clusternode.aeron.DamagedDataException;
import io.lockstep.clusternode.aeron.FrameScan;
import io.lockstep.clusternode.aeron.Recording;
import io.lockstep.codecs.CellIdentity;
import io.lockstep.codecs.DurableFiles;
import io.lockstep.codecs.segment.CompressedSegment;
import io.lockstep.codecs.segment.SegmentNames;
import io.lockstep.process.log.MemberFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.SyncFailedException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.agrona.BitUtil;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restores a segment from any member that has it intact. It never changes what the log says: the source must have one of this log's
 * frames after the damage, and Raft logs that share an entry are equal up to it. So it needs no majority.
 */
final class SegmentRepair {
    /** The suffix of a file that was replaced or discarded. */
    static final String KEPT = ".damaged";

    private static final Logger LOG = LoggerFactory.getLogger(SegmentRepair.class);
    private static final int HEADER = DataHeaderFlyweight.HEADER_LENGTH;
    private static final int MAX_DATA_FRAME = 8_192;
    private static final int MAX_DAMAGE_LENGTH = 64 << 10;
    private static final int LATER_SEGMENTS = 3;

    private final NodeConfig config;
    private final List<Integer> sources;

    /** @param isMember false for a backup, which has the settings of a member and may also fetch from that one */
    SegmentRepair(NodeConfig config, boolean isMember) {
        this.config = config;
        sources = IntStream.range(0, config.members().count())
                .filter(id -> !isMember || id != config.id())
                .boxed()
                .toList();
    }

    /** @throws IOException with the reason for each member */
    void repair(Segment segment) throws IOException {
        final List<String> reasons = new ArrayList<>();
        final Path work = segment.archive().toPath().resolve("repair");
        for (final int member : sources) {
            try {
                final Path copy = Recording.segment(
                        Files.createDirectories(work).toFile(),
                        segment.recording().id(),
                        segment.base());
                final int sharedEnd = sharedEnd(member, segment);
                download(member, segment, sharedEnd, copy);
                if (sharedEnd(member, segment) < sharedEnd) {
                    throw new IOException("an election has truncated its log");
                }
                segment.verify(copy, FrameScan.FULL_SPEED);
                install(segment, copy);
                LOG.warn("repaired {} from member {}. Check this machine's disk", segment.file(), member);
                return;
            } catch (DamagedDataException e) {
                reasons.add("member " + member + ": its copy is damaged too, or ends before a further damaged frame");
            } catch (SyncFailedException e) {
                throw e;
            } catch (IOException e) {
                reasons.add("member " + member + ": " + e.getMessage());
            } finally {
                IoUtil.delete(work.toFile(), true);
            }
        }
        throw new IOException(sources.isEmpty() ? "the cell has no other member" : String.join("; ", reasons));
    }

    private byte[] fetch(int member, Segment segment, long position, int length) throws IOException {
        return MemberFiles.send(
                config.members().seenFrom(config.id()).status(member),
                MemberFiles.SEGMENTS,
                CellIdentity.NONE,
                config.principal(),
                (segment.content() + " " + position + " " + length).getBytes(StandardCharsets.UTF_8));
    }

    /**
     * The offset up to which the member provably has this log. A member whose log ends within the segment can still supply the damaged frames.
     * A snapshot needs no proof: its name has its log position and its time in nanoseconds.
     */
    private int sharedEnd(int member, Segment segment) throws IOException {
        IOException failure = new IOException("no frame after the damage shows that it has the same log");
        try {
            if (!segment.isOfLog() || hasAny(member, segment, witnesses(segment))) {
                return segment.end();
            }
        } catch (IOException e) {
            failure = e;
        }
        final Map<Long, byte[]> next = firstHeaderAfterDamage(segment);
        if (hasAny(member, segment, next)) {
            return (int) (next.keySet().iterator().next() - segment.base());
        }
        throw failure;
    }

    private boolean hasAny(int member, Segment segment, Map<Long, byte[]> headers) throws IOException {
        for (final Map.Entry<Long, byte[]> own : headers.entrySet()) {
            if (Arrays.equals(own.getValue(), fetch(member, segment, own.getKey(), HEADER))) {
                return true;
            }
        }
        return false;
    }

    /** Empty unless a plain file has a readable header soon after its first damaged frame. */
    private static Map<Long, byte[]> firstHeaderAfterDamage(Segment segment) {
        try {
            final int damage = FrameScan.of(segment.file(), segment.end(), FrameScan.FULL_SPEED)
                    .end();
            for (int at = damage + HEADER; at < Math.min(segment.end(), damage + MAX_DAMAGE_LENGTH); at += HEADER) {
                final DataHeaderFlyweight header = dataHeader(segment, at);
                if (header != null) {
                    return Map.of(segment.base() + at, header.byteArray());
                }
            }
        } catch (IOException _) {
            // Only a member that has the whole segment can help.
        }
        return Map.of();
    }

    /** The headers of the segment's last frame and of the next segments' first frames, by position. Each has its payload's checksum. */
    static Map<Long, byte[]> witnesses(Segment segment) {
        final Map<Long, byte[]> headers = new TreeMap<>();
        for (int length = 2 * HEADER; length <= Math.min(MAX_DATA_FRAME, segment.end()); length += HEADER) {
            final DataHeaderFlyweight header = dataHeader(segment, segment.end() - length);
            if (header != null && BitUtil.align(header.frameLength(), HEADER) == length) {
                headers.put(segment.base() + segment.end() - length, header.byteArray());
            }
        }
        for (long i = 1; i <= LATER_SEGMENTS; i++) {
            final long base = segment.base() + i * segment.recording().segmentLength();
            final DataHeaderFlyweight header =
                    dataHeader(new Segment(segment.archive(), segment.recording(), Segment.LOG, base, HEADER), 0);
            if (header != null) {
                headers.put(base, header.byteArray());
            }
        }
        return headers;
    }

    private static @Nullable DataHeaderFlyweight dataHeader(Segment segment, int offset) {
        if (offset > 0 && SegmentNames.isCompressed(segment.file())) {
            return null; // each read would decompress a block, and later segments exist
        }
        try {
            final DataHeaderFlyweight header = new DataHeaderFlyweight(new UnsafeBuffer(segment.read(offset, HEADER)));
            return header.headerType() == HeaderFlyweight.HDR_TYPE_DATA
                            && header.termId() == segment.recording().termIdAt(segment.base() + offset)
                    ? header
                    : null;
        } catch (IOException _) {
            return null;
        }
    }

    /** The copy's bytes from {@code sharedEnd} are this member's own. */
    private void download(int member, Segment segment, int sharedEnd, Path copy) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(copy.toFile(), "rw")) {
            file.setLength(0);
            for (int at = 0; at < sharedEnd; at = (int) file.getFilePointer()) {
                file.write(fetch(
                        member, segment, segment.base() + at, Math.min(SegmentSource.MAX_LENGTH, sharedEnd - at)));
            }
            for (int at = sharedEnd; at < segment.end(); at = (int) file.getFilePointer()) {
                file.write(segment.read(at, Math.min(SegmentSource.MAX_LENGTH, segment.end() - at)));
            }
            file.setLength(segment.recording().segmentLength());
            if (!segment.isOfLog()) {
                segment.verify(copy, FrameScan.FULL_SPEED);
                adoptTerms(segment, file);
            }
        }
    }

    /** Each member publishes its snapshots with its own term ids, which a replay compares with the catalog. */
    private static void adoptTerms(Segment segment, RandomAccessFile file) throws IOException {
        final byte[] bytes = new byte[HEADER];
        final DataHeaderFlyweight header = new DataHeaderFlyweight(new UnsafeBuffer(bytes));
        for (int at = 0; at < segment.end(); at += BitUtil.align(header.frameLength(), HEADER)) {
            file.seek(at);
            file.readFully(bytes);
            header.termId(segment.recording().termIdAt(segment.base() + at))
                    .streamId(segment.recording().streamId());
            file.seek(at);
            file.write(bytes);
        }
    }

    private static void install(Segment segment, Path copy) throws IOException {
        final Path plain = SegmentNames.plain(segment.file());
        if (Files.exists(segment.file())) {
            Files.setLastModifiedTime(copy, Files.getLastModifiedTime(segment.file())); // retention depends on it
            keep(segment.file());
        }
        final Recording present =
                Recording.all(segment.archive()).get(segment.recording().id());
        if (present != null && segment.base() < present.compressedEnd()) {
            DurableFiles.move(CompressedSegment.compress(copy), SegmentNames.compressed(plain));
            if (Files.exists(plain)) { // expanded for a replay
                DurableFiles.move(copy, plain);
            }
        } else if (segment.isOfLog() && !segment.isFull()) {
            overwrite(plain, copy, segment.end());
        } else {
            DurableFiles.move(copy, plain);
        }
    }

    /** The archive may be appending to this file. */
    private static void overwrite(Path file, Path copy, int end) throws IOException {
        try (FileChannel from = FileChannel.open(copy);
                FileChannel to = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            for (long at = 0; at < end; ) {
                at += from.transferTo(at, end - at, to);
            }
        }
        DurableFiles.forceCreated(file);
    }

    /** An unreadable file must not prevent its own repair. */
    static void keep(Path file) {
        try {
            Files.copy(file, Path.of(file + KEPT), StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            LOG.warn("cannot keep a copy of the damaged {}: {}", file, e.toString());
        }
    }
}
