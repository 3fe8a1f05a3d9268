package io.lockstep.gatewayingress.feed.file;

import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FrameSource;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.gatewayingress.feed.protocol.RulesException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The names and contents of an exchange's raw recordings: files of frames, and files of REST responses with trading rules. */
public interface RecordingFormat {
    /** What {@code ./lockstep record} needs to write this format. */
    interface Writer {
        /** The symbol of a stream frame; empty if the frame is not market data. */
        String symbol(byte[] frame);

        /** @param day as {@code yyyyMMdd} */
        String framesFile(Venue venue, String symbol, String day);

        String rulesFile(Venue venue);

        /** The URL that identifies a market's responses in the rules file. */
        String rulesUrl(Venue venue);
    }

    boolean isFramesFile(String fileName);

    /** Opens a file whose name {@link #isFramesFile} accepts. */
    FrameSource openFrames(Path file) throws IOException;

    /** @return null unless the file holds the frames of exactly one instrument */
    default @Nullable RecordingName instrumentOf(String fileName) {
        return null;
    }

    boolean isRulesFile(String fileName);

    /** The rules files to look for next to a recording. */
    List<String> rulesFiles();

    /** @return null unless the URL is that of a market's trading rules */
    @Nullable
    Venue venueOfRulesUrl(String url);

    /** The wanted instruments that a recorded response lists. */
    List<FeedInstrument> parseRules(Venue venue, byte[] body, int length, List<InstrumentKey> wanted)
            throws RulesException;

    /** Responses that are used for a recording without a rules file. */
    default Map<Venue, byte[]> builtInRules() {
        return Map.of();
    }

    /** @return null if this format is only read */
    default @Nullable Writer writer() {
        return null;
    }
}
