package io.lockstep.offsite;

import io.lockstep.codecs.segment.SegmentNames;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Uploads the chunks of files that the bucket lacks. */
final class FileUploader {
    /** Small for a file that changes, so that each upload is small; large otherwise, so that the manifest is. */
    private static final int SMALL_CHUNK = 1 << 20;

    private static final int LARGE_CHUNK = 64 << 20;
    private static final int BLOCK = 64 << 10;
    private static final long SETTLED_AFTER_MS = 2_000;

    private final Chunks chunks;
    private final Set<String> stored;

    @FunctionalInterface
    interface Verifier {
        void verify(Path file) throws IOException;
    }

    /** @param stored the chunks that the bucket has; each uploaded one is added */
    FileUploader(Chunks chunks, Set<String> stored) {
        this.chunks = chunks;
        this.stored = stored;
    }

    /** For a file that Aeron maps into memory, whose modification time is unreliable, or that still grows. */
    Manifest.Entry uploadChanging(Path file) throws IOException {
        return uploadUpTo(file, Long.MAX_VALUE);
    }

    /** For the log's last segment, most of which is still empty. The bytes from {@code end} on are stored as zeros. */
    Manifest.Entry uploadUpTo(Path file, long end) throws IOException {
        return upload(file, end, SMALL_CHUNK, 0);
    }

    /** Skips a segment that has not changed since the previous upload, and refuses a damaged one. */
    Manifest.Entry uploadComplete(Path file, Manifest.@Nullable Entry previous, Verifier verifier) throws IOException {
        final long modifiedMs = Files.getLastModifiedTime(file).toMillis();
        if (previous != null && previous.modifiedMs() == modifiedMs && previous.length() == Files.size(file)) {
            return previous;
        }
        verifier.verify(file);
        return upload(
                file,
                Long.MAX_VALUE,
                LARGE_CHUNK,
                System.currentTimeMillis() - modifiedMs > SETTLED_AFTER_MS ? modifiedMs : 0);
    }

    /** Reads from the end, so that a file that is appended to meanwhile has no gap before its last chunk. */
    private Manifest.Entry upload(Path file, long limit, int chunkLength, long modifiedMs) throws IOException {
        final Map<Long, String> parts = new TreeMap<>();
        try (FileChannel channel = FileChannel.open(file)) {
            final long length = channel.size();
            final long end = contentEnd(channel, Math.min(length, limit));
            for (long offset = (end - 1) / chunkLength * chunkLength; offset >= 0; offset -= chunkLength) {
                final byte[] content = read(channel, offset, Math.min(chunkLength, end - offset));
                if (!isZero(content)) {
                    final String sha256 = Chunks.sha256(content);
                    if (!stored.contains(sha256)) {
                        chunks.put(sha256, content);
                        stored.add(sha256);
                    }
                    parts.put(offset, sha256);
                }
            }
            return new Manifest.Entry(length, modifiedMs, parts, SegmentNames.isCompressed(file));
        }
    }

    /** A snapshot fills little of its segment. Hashing and compressing the zeros after it would delay the log's upload by seconds. */
    private static long contentEnd(FileChannel channel, long limit) throws IOException {
        long end = limit;
        while (end > 0) {
            final long blockStart = (end - 1) / BLOCK * BLOCK;
            if (!isZero(read(channel, blockStart, end - blockStart))) {
                break;
            }
            end = blockStart;
        }
        return end;
    }

    private static byte[] read(FileChannel channel, long offset, long length) throws IOException {
        return Channels.newInputStream(channel.position(offset)).readNBytes((int) length);
    }

    private static boolean isZero(byte[] content) {
        return content.length == 0
                || (content[0] == 0 && Arrays.equals(content, 0, content.length - 1, content, 1, content.length));
    }
}
