package io.lockstep.gatewayingress.feed.okx;

import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FrameSource;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.gatewayingress.feed.file.RecordingFormat;
import io.lockstep.gatewayingress.feed.protocol.RulesException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** One file for each WebSocket, {@code OKX.ws.1.0.gz}, and the instrument lists in {@code OKX.0.gz}. It is only read. */
final class OkxRecordingFormat implements RecordingFormat {
    private static final Pattern FRAMES = Pattern.compile("OKX\\.ws\\.\\d+\\.\\d+\\.gz");
    private static final Pattern RULES = Pattern.compile("OKX\\.\\d+\\.gz");
    private static final String RULES_URL = "https://www.okx.com/api/v5/public/instruments?instType=";

    @Override
    public boolean isFramesFile(String fileName) {
        return FRAMES.matcher(fileName).matches();
    }

    @Override
    public FrameSource openFrames(Path file) throws IOException {
        return OkxRecording.open(file);
    }

    @Override
    public boolean isRulesFile(String fileName) {
        return RULES.matcher(fileName).matches();
    }

    @Override
    public List<String> rulesFiles() {
        return List.of("OKX.0.gz");
    }

    @Override
    public @Nullable Venue venueOfRulesUrl(String url) {
        return Dialect.VENUES.stream()
                .filter(venue -> url.equals(RULES_URL + Dialect.instType(venue)))
                .findFirst()
                .orElse(null);
    }

    @Override
    public List<FeedInstrument> parseRules(Venue venue, byte[] body, int length, List<InstrumentKey> wanted)
            throws RulesException {
        return ExchangeInfo.parse(venue, body, length, wanted);
    }
}
