package io.lockstep.gatewayingress.record;

import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.feed.FrameKind;
import io.lockstep.gatewayingress.feed.file.RecordingFormat;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.agrona.CloseHelper;

/**
 * Appends each frame to the file of its instrument and day (UTC), as a line {@code <receive time in ns> <JSON>}, and the trading
 * rules to the rules file of their market.
 */
final class FrameRecorder implements AutoCloseable {
    private static final DateTimeFormatter DAY =
            DateTimeFormatter.ofPattern("yyyyMMdd", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final int NANOS_EXPONENT = 9;

    /** The list of instruments that the exchange told last. */
    private record Rules(List<byte[]> pages, long timeNs) {}

    private final Path directory;
    private final Map<Venue, RecordingFormat.Writer> formats = new EnumMap<>(Venue.class);
    private final Manifest manifest;
    private final Map<String, GrowingFile> files = new HashMap<>();
    private final Map<Venue, Rules> rules = new EnumMap<>(Venue.class);
    private String day = "";
    private long frames;

    /** @throws IOException that says what is wrong with the folder */
    FrameRecorder(Path directory) throws IOException {
        this.directory = directory;
        manifest = new Manifest(directory);
    }

    /** @return whether other files were begun, of a new day: they need a depth snapshot of each book */
    boolean add(FrameKind kind, Venue venue, String symbol, byte[] frame, long timeNs) throws IOException {
        if (kind == FrameKind.EXCHANGE_INFO) {
            onRules(venue, List.of(frame), timeNs);
            return false;
        }
        final String of =
                kind == FrameKind.DEPTH_SNAPSHOT ? symbol : format(venue).symbol(frame);
        if (of.isEmpty()) {
            return false; // an answer to a subscription
        }
        final String today = DAY.format(Instant.ofEpochSecond(0, timeNs));
        final boolean isNextDay = !day.isEmpty() && !today.equals(day);
        if (isNextDay) {
            closeFiles();
        }
        day = today;
        frames++;
        file(format(venue).framesFile(venue, of, day)).add(timeNs + " ", frame, timeNs);
        return isNextDay;
    }

    void onRules(Venue venue, List<byte[]> pages, long timeNs) throws IOException {
        if (rules.put(venue, new Rules(pages, timeNs)) == null) {
            addRules(venue);
        }
    }

    private RecordingFormat.Writer format(Venue venue) {
        return formats.computeIfAbsent(
                venue, _ -> RecordConfig.writer(VenueRegistry.exchange(venue)).orElseThrow());
    }

    /** Writes the list of instruments that came last: the first one, and one by which rules changed. */
    void addRules(Venue venue) throws IOException {
        final Rules last = rules.get(venue);
        if (last != null) {
            final String seconds =
                    BigDecimal.valueOf(last.timeNs, NANOS_EXPONENT).toPlainString();
            for (final byte[] page : last.pages) {
                file(format(venue).rulesFile(venue))
                        .add(format(venue).rulesUrl(venue) + " -> " + seconds + ": ", page, last.timeNs);
            }
        }
    }

    private GrowingFile file(String name) throws IOException {
        GrowingFile file = files.get(name);
        if (file == null) {
            file = new GrowingFile(directory, manifest.find(name));
            files.put(name, file);
        }
        return file;
    }

    /** Writes what came until now. */
    void flush() throws IOException {
        for (final GrowingFile file : files.values()) {
            file.flush();
        }
        manifest.write(files.values().stream().map(GrowingFile::written).toList());
    }

    private void closeFiles() throws IOException {
        flush();
        CloseHelper.closeAll(files.values());
        files.clear();
    }

    /** Frames of markets that were added. */
    long frames() {
        return frames;
    }

    @Override
    public void close() throws IOException {
        try (manifest) {
            closeFiles();
        }
    }
}
