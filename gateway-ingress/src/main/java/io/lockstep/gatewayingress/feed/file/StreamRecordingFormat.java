package io.lockstep.gatewayingress.feed.file;

import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.FrameSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The recordings of an exchange whose streams include the book snapshots: {@code <exchange>_<market>_<symbol>_<day>.ws.gz} for each
 * instrument and day, and one file with the trading rules of all markets.
 */
public abstract class StreamRecordingFormat implements RecordingFormat, RecordingFormat.Writer {
    /** It becomes part of a file name. */
    protected static final String SYMBOL = "([\\p{L}\\p{N}_-]{1,64})";

    private static final Pattern FRAMES = Pattern.compile("([a-z]+_[a-z]+)_" + SYMBOL + "_\\d{8}\\.ws\\.gz");

    private final List<Venue> venues;
    private final String rulesFile;
    private final Pattern symbolInFrame;

    /** @param symbolInFrame is found only in market data, with the symbol as its first group */
    protected StreamRecordingFormat(List<Venue> venues, String rulesFile, Pattern symbolInFrame) {
        this.venues = venues;
        this.rulesFile = rulesFile;
        this.symbolInFrame = symbolInFrame;
    }

    @Override
    public boolean isFramesFile(String fileName) {
        return instrumentOf(fileName) != null;
    }

    @Override
    public FrameSource openFrames(Path file) throws IOException {
        return new InstrumentRecording(RecordingName.of(file), file);
    }

    @Override
    public final @Nullable RecordingName instrumentOf(String fileName) {
        final Matcher parts = FRAMES.matcher(fileName);
        return venues.stream()
                .filter(venue -> parts.matches() && venue.name().equalsIgnoreCase(parts.group(1)))
                .findFirst()
                .map(venue -> new RecordingName(venue, parts.group(2).toUpperCase(Locale.ROOT), 1))
                .orElse(null);
    }

    @Override
    public boolean isRulesFile(String fileName) {
        return fileName.equals(rulesFile);
    }

    @Override
    public final List<String> rulesFiles() {
        return List.of(rulesFile);
    }

    @Override
    public final @Nullable Venue venueOfRulesUrl(String url) {
        return venues.stream()
                .filter(venue -> url.equals(rulesUrl(venue)))
                .findFirst()
                .orElse(null);
    }

    @Override
    public final RecordingFormat.Writer writer() {
        return this;
    }

    @Override
    public final String symbol(byte[] frame) {
        final Matcher found = symbolInFrame.matcher(new String(frame, StandardCharsets.UTF_8));
        return found.find() ? found.group(1) : "";
    }

    @Override
    public final String framesFile(Venue venue, String symbol, String day) {
        return (venue.name() + "_" + symbol).toLowerCase(Locale.ROOT) + "_" + day + ".ws.gz";
    }

    @Override
    public final String rulesFile(Venue venue) {
        return rulesFile;
    }
}
