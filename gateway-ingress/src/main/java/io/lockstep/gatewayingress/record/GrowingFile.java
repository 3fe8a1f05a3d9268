package io.lockstep.gatewayingress.record;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.GZIPOutputStream;

/**
 * A gzip file of lines that is written for days. It grows by whole members, so whoever reads it gets all that was written,
 * whenever that is, and whatever became of the process that wrote it.
 */
final class GrowingFile implements AutoCloseable {
    /** Of plain text: the larger a member, the better it is compressed, and the more may be lost. */
    private static final int MEMBER_BYTES = 1 << 20;

    private final FileChannel channel;
    private final ByteArrayOutputStream lines = new ByteArrayOutputStream(MEMBER_BYTES + MEMBER_BYTES / 4);
    private Written written;
    private long waiting;
    private long firstNs;
    private long lastNs;

    /** @param written what is in the file; what is behind that, from a process that was killed, is cut off */
    GrowingFile(Path directory, Written written) throws IOException {
        this.written = written;
        firstNs = written.fromNs();
        channel = FileChannel.open(
                directory.resolve(written.file()), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (channel.size() < written.bytes()) {
            channel.close();
            throw new IOException(directory.resolve(written.file()) + " is shorter than " + Manifest.FILE_NAME
                    + " specifies: record into another folder");
        }
        channel.truncate(written.bytes()).position(written.bytes());
    }

    /** @param prefix stands before the frame in its line */
    void add(String prefix, byte[] frame, long timeNs) throws IOException {
        lines.writeBytes(prefix.getBytes(StandardCharsets.US_ASCII));
        for (final byte each : frame) {
            lines.write(each == '\n' || each == '\r' ? ' ' : each); // the same to whoever reads JSON
        }
        lines.write('\n');
        firstNs = firstNs == 0 ? timeNs : firstNs;
        lastNs = timeNs;
        waiting++;
        if (lines.size() >= MEMBER_BYTES) {
            flush();
        }
    }

    /** Writes what was added; all of it, or nothing. */
    void flush() throws IOException {
        if (waiting == 0) {
            return;
        }
        final ByteArrayOutputStream member = new ByteArrayOutputStream(lines.size() / 4);
        try (GZIPOutputStream packed = new GZIPOutputStream(member)) {
            lines.writeTo(packed);
        }
        final ByteBuffer bytes = ByteBuffer.wrap(member.toByteArray());
        try {
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
        } catch (IOException e) {
            channel.truncate(written.bytes());
            throw e;
        }
        written = new Written(
                written.file(), written.frames() + waiting, written.bytes() + member.size(), firstNs, lastNs);
        lines.reset();
        waiting = 0;
    }

    /** What is in the file, without what waits. */
    Written written() {
        return written;
    }

    @Override
    public void close() throws IOException {
        try (channel) {
            flush();
        }
    }
}
