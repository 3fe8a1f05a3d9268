package io.lockstep.process.supervision;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.function.Consumer;

/** A child's log file, which the supervisor echoes and rotates. Unlike a pipe, it keeps working if the supervisor dies. */
public final class LogFile {
    private static final int MAX_READ = 1 << 20;

    private final Path path;
    private final long maxLength;
    private long position;

    public LogFile(Path path, long maxLength) throws IOException {
        this.path = path;
        this.maxLength = maxLength;
        position = Files.exists(path) ? Files.size(path) : 0;
    }

    /** For a reader beside the supervisor, which never rotates the file. */
    public static LogFile readFrom(Path path, long position) throws IOException {
        final LogFile log = new LogFile(path, Long.MAX_VALUE);
        log.position = position;
        return log;
    }

    /** The end of the lines that were passed on. */
    public long position() {
        return position;
    }

    public Path path() {
        return path;
    }

    /** Passes on the complete lines that were appended since the last call. */
    public void echo(Consumer<String> lines) throws IOException {
        if (Files.notExists(path) || Files.size(path) == position) {
            return;
        }
        try (FileChannel file = FileChannel.open(path)) {
            position = file.size() < position ? 0 : position;
            final ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(MAX_READ, file.size() - position));
            int end = Math.max(0, file.read(bytes, position));
            while (end > 0 && bytes.get(end - 1) != '\n') {
                end--;
            }
            end = end == 0 && bytes.position() == MAX_READ ? MAX_READ : end;
            new String(bytes.array(), 0, end, StandardCharsets.UTF_8).lines().forEach(lines);
            position += end;
            if (position > maxLength) { // the child keeps its descriptor, so the file is copied and truncated
                Files.copy(path, path.resolveSibling(path.getFileName() + ".1"), StandardCopyOption.REPLACE_EXISTING);
                Files.write(path, new byte[0]);
                position = 0;
            }
        }
    }
}
