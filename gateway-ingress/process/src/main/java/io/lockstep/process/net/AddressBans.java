package io.lockstep.process.net;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.agrona.SystemUtil;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Until when a venue wants to hear nothing from this machine's address. Venues count requests by address, so what one process
 * was told counts for all: they share a directory with a file for each of the venue's hosts.
 */
public final class AddressBans {
    private static final Logger LOG = LoggerFactory.getLogger(AddressBans.class);
    private static final long LONGEST_MS = TimeUnit.DAYS.toMillis(3);
    private static final long READ_MS = TimeUnit.SECONDS.toMillis(1);

    private record Known(long untilMs, long readMs) {}

    private final Path directory;
    private final Map<String, Known> known = new ConcurrentHashMap<>();

    /** @param directory that the processes share; made when it is needed */
    public AddressBans(Path directory) {
        this.directory = directory;
    }

    /** @return milliseconds since the epoch, or 0; a file is looked at once a second */
    public long untilMs(URI venue, long nowMs) {
        final Known last = known.get(venue.getHost());
        if (last != null && Math.abs(nowMs - last.readMs) < READ_MS) {
            return last.untilMs;
        }
        final long untilMs = Math.min(read(file(venue)), nowMs + LONGEST_MS);
        known.put(venue.getHost(), new Known(untilMs, nowMs));
        return untilMs;
    }

    public boolean isBanned(URI venue, long nowMs) {
        return nowMs < untilMs(venue, nowMs);
    }

    /** The venue does not want to hear anything for so long; an earlier ban that is longer stays. */
    public void ban(URI venue, long nowMs, long seconds) {
        final long untilMs = nowMs + Math.min(TimeUnit.SECONDS.toMillis(seconds), LONGEST_MS);
        if (untilMs <= untilMs(venue, nowMs)) {
            return;
        }
        known.put(venue.getHost(), new Known(untilMs, nowMs));
        LOG.warn("{} has banned this IP address until {}", venue.getHost(), Instant.ofEpochMilli(untilMs));
        try {
            Files.createDirectories(directory);
            final Path draft = directory.resolve(venue.getHost() + "." + SystemUtil.getPid());
            Files.writeString(draft, untilMs + "\n");
            Files.move(draft, file(venue), StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            LOG.warn(
                    "cannot share the ban with other processes, because {} cannot be written: {}",
                    directory,
                    e.getMessage());
        }
    }

    private Path file(URI venue) {
        return directory.resolve(venue.getHost().replaceAll("[^A-Za-z0-9.-]", "_"));
    }

    private static long read(Path file) {
        try {
            final String text = Files.exists(file) ? Files.readString(file).strip() : "";
            return text.matches("[0-9]{1,15}") ? Long.parseLong(text) : 0;
        } catch (IOException e) {
            return 0;
        }
    }
}
