package io.lockstep.clusternode.storage;

import io.aeron.protocol.DataHeaderFlyweight;
import io.lockstep.clusternode.aeron.FrameScan;
import io.lockstep.clusternode.aeron.Recording;
import io.lockstep.codecs.segment.SegmentFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The header of one log frame, whose checksum covers the frame's timestamp in nanoseconds. It is equal on all members of a
 * cell at the same position, and differs between cells. A member serves it at {@code /log-sample/POSITION}.
 *
 * @param header in hex; empty where the log has no frame there
 */
public record LogFingerprint(long position, String header) {
    public static final String ROUTE = "/log-sample/";

    /** @param position where a frame begins */
    public static LogFingerprint at(long position, @Nullable Recording log) throws IOException {
        final Map.Entry<Long, Path> segment =
                log == null ? null : log.segments().floorEntry(position);
        final ByteBuffer header = ByteBuffer.allocate(DataHeaderFlyweight.HEADER_LENGTH);
        if (segment != null) {
            header.put(SegmentFile.read(segment.getValue(), position - segment.getKey(), header.capacity()));
        }
        return new LogFingerprint(
                position, header.getInt(0) == 0 ? "" : HexFormat.of().formatHex(header.array()));
    }

    /** From the last file that has something in it: who can go on with this log has that file, too. */
    public static LogFingerprint nearEnd(Recording log) throws IOException {
        final LogFingerprint last = at(log.lastBut(0), log);
        return last.header.isEmpty() ? at(log.lastBut(1), log) : last;
    }

    /** The last frame with something in it: members may differ in what fills up a term. */
    public static LogFingerprint last(Recording log) throws IOException {
        for (Map.Entry<Long, Path> segment : log.segments().descendingMap().entrySet()) {
            final int offset = FrameScan.of(segment.getValue()).lastDataFrame();
            if (offset >= 0) {
                return at(segment.getKey() + offset, log);
            }
        }
        return at(log.segments().firstKey(), log);
    }

    /** What a member answers to a position as somebody wrote it. */
    public static String answer(String position, DataDirectory data) throws IOException {
        return position.matches("[0-9]{1,18}") ? at(Long.parseLong(position), data.log()).header : "";
    }
}
