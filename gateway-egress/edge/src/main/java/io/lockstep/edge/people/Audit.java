package io.lockstep.edge.people;

import io.lockstep.codecs.DurableFiles;
import io.lockstep.edge.model.AuditEntry;
import io.lockstep.edge.model.Json;
import io.lockstep.process.ProcessClock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The audit log: one line of JSON for each change and each denied request. The latest entries are in memory; the file is rotated.
 */
public final class Audit {
    /** The user of an unauthenticated request. */
    public static final String NOBODY = "nobody";

    private static final Logger LOG = LoggerFactory.getLogger(Audit.class);
    private static final int REMEMBERED = 1_000;
    private static final int OLDER_FILES = 9;
    private static final long USUAL_BYTES = 10_000_000;
    private static final long STRANGERS_NS = TimeUnit.SECONDS.toNanos(1);

    private final @Nullable Path file;
    private final long fileBytes;
    private final ArrayDeque<byte[]> latest = new ArrayDeque<>();
    private long strangerNs = System.nanoTime() - STRANGERS_NS;

    /** @param file null keeps them in memory only */
    public Audit(@Nullable Path file) {
        this(file, USUAL_BYTES);
    }

    Audit(@Nullable Path file, long fileBytes) {
        this.file = file;
        this.fileBytes = fileBytes;
        if (file != null && Files.exists(file)) {
            try {
                read(file);
            } catch (IOException e) {
                LOG.error("cannot read the audit log {}: {}", file, e.toString());
            }
        }
    }

    /** Skips and terminates a partial line, which a power failure may leave. */
    private void read(Path from) throws IOException {
        final String text = new String(Files.readAllBytes(from), StandardCharsets.UTF_8);
        text.lines()
                .map(line -> line.getBytes(StandardCharsets.UTF_8))
                .filter(line -> parse(line).isPresent())
                .forEach(this::remember);
        if (!text.isEmpty() && !text.endsWith("\n")) {
            Files.writeString(from, "\n", StandardOpenOption.APPEND);
        }
    }

    private void remember(byte[] line) {
        latest.addFirst(line);
        if (latest.size() > REMEMBERED) {
            latest.removeLast();
        }
    }

    /**
     * Records a request.
     *
     * @param who a user, or {@link #NOBODY}
     * @param result done, or why it was refused
     */
    public void add(String who, String from, String what, String result) {
        add(who, from, what, result, "");
    }

    /** Records a request with its fields. */
    public synchronized void add(String who, String from, String what, String result, String details) {
        final byte[] line = Json.bytes(new AuditEntry(
                Json.time(ProcessClock.epochNs()), who, from, what, result, details.isEmpty() ? null : details));
        remember(line);
        if (file != null) {
            try {
                if (Files.exists(file) && Files.size(file) >= fileBytes) {
                    rotate(file);
                }
                DurableFiles.append(
                        file, (new String(line, StandardCharsets.UTF_8) + "\n").getBytes(StandardCharsets.UTF_8));
            } catch (IOException e) {
                LOG.error("cannot write the audit log {}: {}", file, e.toString());
            }
        }
    }

    private static void rotate(Path file) throws IOException {
        for (int age = OLDER_FILES; age > 0; age--) {
            final Path younger = age == 1 ? file : older(file, age - 1);
            if (Files.exists(younger)) {
                Files.move(younger, older(file, age), StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    private static Path older(Path file, int age) {
        return file.resolveSibling(file.getFileName() + "." + age);
    }

    /** Records a denied unauthenticated request, at most one a second. */
    public synchronized void addStranger(String from, String what, String result) {
        final long nowNs = System.nanoTime();
        if (nowNs - strangerNs >= STRANGERS_NS) {
            strangerNs = nowNs;
            add(NOBODY, from, what, result);
        }
    }

    private static Optional<AuditEntry> parse(byte[] line) {
        try {
            return Optional.ofNullable(Json.MAPPER.readValue(line, AuditEntry.class));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** The latest entries, newest first. */
    public List<AuditEntry> entries(int max) {
        return latest(max).stream().flatMap(line -> parse(line).stream()).toList();
    }

    /** The latest lines as the file has them, newest first. */
    public synchronized List<byte[]> latest(int most) {
        return latest.stream().limit(most).toList();
    }
}
