package io.lockstep.gatewayingress.record;

import io.lockstep.codecs.DurableFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The list of a folder's files, in JSON: a recording that goes on after a crash goes on where the list ends. While it is open
 * nobody else records into the folder.
 */
final class Manifest implements AutoCloseable {
    static final String FILE_NAME = "manifest.json";
    private static final String LOCK_NAME = ".recording";
    private static final Pattern ENTRY = Pattern.compile(
            "\\{\"file\":\"([^\"]+)\",\"frames\":(\\d+),\"bytes\":(\\d+),\"from\":\"([^\"]+)\",\"to\":\"([^\"]+)\"}");

    private final Path directory;
    private final FileChannel lock;
    private final Map<String, Written> files = new TreeMap<>();

    /** @throws IOException that says what is wrong with the folder */
    Manifest(Path directory) throws IOException {
        this.directory = directory;
        Files.createDirectories(directory);
        lock = FileChannel.open(directory.resolve(LOCK_NAME), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (!isOurs(lock)) {
            lock.close();
            throw new IOException("another process is recording into " + directory);
        }
        final Path file = directory.resolve(FILE_NAME);
        if (Files.exists(file)) {
            final Matcher entry = ENTRY.matcher(Files.readString(file));
            while (entry.find()) {
                add(new Written(
                        entry.group(1),
                        Long.parseLong(entry.group(2)),
                        Long.parseLong(entry.group(3)),
                        ns(entry.group(4)),
                        ns(entry.group(5))));
            }
        }
    }

    private static boolean isOurs(FileChannel channel) throws IOException {
        try {
            final FileLock taken = channel.tryLock();
            return taken != null;
        } catch (OverlappingFileLockException e) {
            return false;
        }
    }

    private static long ns(String time) {
        final Instant instant = Instant.parse(time);
        return instant.getEpochSecond() * 1_000_000_000L + instant.getNano();
    }

    private void add(Written written) {
        files.put(written.file(), written);
    }

    /** What is in a file; one that is not listed must not be there yet. */
    Written find(String file) throws IOException {
        final Written known = files.get(file);
        if (known == null && Files.exists(directory.resolve(file))) {
            throw new IOException(directory.resolve(file) + " already exists, but " + FILE_NAME
                    + " does not list it: record into another folder");
        }
        return known == null ? Written.nothing(file) : known;
    }

    /** Lists what is in files now, beside the others. */
    void write(Collection<Written> news) throws IOException {
        news.stream().filter(written -> written.frames() > 0).forEach(this::add);
        final String text = files.values().stream()
                .map(Manifest::entry)
                .collect(Collectors.joining(",\n  ", "{\"files\":[\n  ", "\n]}\n"));
        final Path draft = directory.resolve(FILE_NAME + ".new");
        Files.writeString(draft, text);
        DurableFiles.move(draft, directory.resolve(FILE_NAME));
    }

    private static String entry(Written written) {
        return "{\"file\":\"" + written.file() + "\",\"frames\":" + written.frames() + ",\"bytes\":" + written.bytes()
                + ",\"from\":\"" + Instant.ofEpochSecond(0, written.fromNs()) + "\",\"to\":\""
                + Instant.ofEpochSecond(0, written.toNs()) + "\"}";
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
