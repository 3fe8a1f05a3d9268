package io.lockstep.bots.runner;

import io.lockstep.edge.bots.BotLogLine;
import io.lockstep.process.ProcessClock;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One bot's output: the latest lines in memory, for the edge, and all of them in a file that is rotated once. */
final class BotLog {
    private static final Logger LOG = LoggerFactory.getLogger(BotLog.class);
    private static final long FILE_BYTES = 10_000_000;
    private static final int JSON_OVERHEAD = 50;

    private final Path file;
    private final ArrayDeque<BotLogLine> latest = new ArrayDeque<>();
    private boolean isFileFailing;

    BotLog(Path file) {
        this.file = file;
    }

    /** Adds a process's output until it ends. A longer line is split, so that a bot cannot exhaust the runner's memory. */
    void copy(Reader output) {
        final StringBuilder line = new StringBuilder();
        try (output) {
            for (int c = output.read(); c >= 0; c = output.read()) {
                if (c == '\n' || line.length() == BotLogLine.MAX_LENGTH) {
                    add(line.toString());
                    line.setLength(0);
                }
                if (c != '\n' && c != '\r') {
                    line.append((char) c);
                }
            }
        } catch (IOException e) {
            LOG.debug("the output for {} ended: {}", file, e.toString());
        }
        if (!line.isEmpty()) {
            add(line.toString());
        }
    }

    synchronized void add(String text) {
        final BotLogLine line = new BotLogLine(Math.max(lastMicros() + 1, ProcessClock.epochNs() / 1_000), text);
        latest.add(line);
        if (latest.size() > BotLogLine.KEPT) {
            latest.removeFirst();
        }
        try {
            append(line);
            isFileFailing = false;
        } catch (IOException e) {
            if (!isFileFailing) {
                LOG.warn("cannot write the log {}: {}", file, e.toString());
            }
            isFileFailing = true;
        }
    }

    private void append(BotLogLine line) throws IOException {
        if (Files.notExists(file)) {
            Files.createDirectories(file.getParent());
        } else if (Files.size(file) > FILE_BYTES) {
            Files.move(file, file.resolveSibling(file.getFileName() + ".1"), StandardCopyOption.REPLACE_EXISTING);
        }
        Files.writeString(file, line.withTime() + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    /** The oldest lines after a time, up to about this many bytes of JSON, but at least one. */
    synchronized List<BotLogLine> after(long micros, int maxBytes) {
        final List<BotLogLine> lines = new ArrayList<>();
        int bytes = 0;
        for (final BotLogLine line : latest) {
            if (line.timeMicros() > micros) {
                bytes += size(line);
                if (bytes > maxBytes && !lines.isEmpty()) {
                    break;
                }
                lines.add(line);
            }
        }
        return lines;
    }

    /** The time of the last line; 0 if there is none. */
    synchronized long lastMicros() {
        return latest.isEmpty() ? 0 : latest.getLast().timeMicros();
    }

    /** An upper bound: escaping at most triples a character's UTF-8 bytes. */
    static int size(BotLogLine line) {
        final boolean isPlain = line.text().chars().allMatch(c -> c < 128 && c != '"' && c != '\\');
        return JSON_OVERHEAD + line.text().getBytes(StandardCharsets.UTF_8).length * (isPlain ? 1 : 3);
    }
}
