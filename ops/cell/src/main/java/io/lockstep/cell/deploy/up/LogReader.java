package io.lockstep.cell.deploy.up;

import io.lockstep.process.supervision.LogFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Reads the end of a log file, and then what is appended. The file need not exist yet. */
final class LogReader {
    private static final int BLOCK = 1 << 16;

    /** @param time that of the previous line if it has none, so that a stack trace stays together */
    record Entry(Instant time, String name, String text) {}

    private final String name;
    private LogFile file;
    private Instant time = Instant.MIN;

    LogReader(String name, Path path) throws IOException {
        this.name = name;
        file = LogFile.readFrom(path, 0);
    }

    List<Entry> last(int lines) throws IOException {
        file = LogFile.readFrom(file.path(), Files.notExists(file.path()) ? 0 : startOfLast(lines));
        return next();
    }

    List<Entry> next() throws IOException {
        final List<Entry> entries = new ArrayList<>();
        long before;
        do {
            before = file.position();
            file.echo(text -> {
                time = Objects.requireNonNullElse(LogLine.parse(text).time(), time);
                entries.add(new Entry(time, name, text));
            });
        } while (file.position() != before);
        if (!entries
                .isEmpty()) { // a process's last words often have no time, and can be much later than the line before
            final Instant modified = Instant.ofEpochMilli(file.path().toFile().lastModified());
            for (int i = entries.size() - 1;
                    i >= 0
                            && modified.isAfter(time)
                            && LogLine.parse(entries.get(i).text()).time() == null;
                    i--) {
                entries.set(i, new Entry(modified, name, entries.get(i).text()));
            }
        }
        return entries;
    }

    private long startOfLast(int lines) throws IOException {
        try (FileChannel channel = FileChannel.open(file.path())) {
            final ByteBuffer block = ByteBuffer.allocate(BLOCK);
            int breaks = 0;
            for (long end = channel.size(); end > 0; end -= BLOCK) {
                final long start = Math.max(0, end - BLOCK);
                for (int i = channel.read(block.clear().limit((int) (end - start)), start) - 1; i >= 0; i--) {
                    if (block.get(i) == '\n' && ++breaks > lines) {
                        return start + i + 1;
                    }
                }
            }
            return 0;
        }
    }
}
