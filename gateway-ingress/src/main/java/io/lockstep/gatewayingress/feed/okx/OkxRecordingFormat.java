package io.lockstep.gatewayingress.feed.okx;

import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FrameSource;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.gatewayingress.feed.file.RecordingName;
import io.lockstep.gatewayingress.feed.file.StreamRecordingFormat;
import io.lockstep.gatewayingress.feed.protocol.RulesException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Also reads one file for each WebSocket, {@code OKX.ws.1.0.gz}, as other recorders write it. */
final class OkxRecordingFormat extends StreamRecordingFormat {
    private static final Pattern FRAMES = Pattern.compile("OKX\\.ws\\.\\d+\\.\\d+\\.gz");
    private static final Pattern RULES = Pattern.compile("OKX\\.\\d+\\.gz");
    private static final String RULES_URL = "https://www.okx.com/api/v5/public/instruments?instType=";

    OkxRecordingFormat() {
        super(Dialect.VENUES, "OKX.0.gz", Pattern.compile("^\\{\"arg\":\\{[^}]{0,100}\"instId\":\"" + SYMBOL + "\""));
    }

    @Override
    public boolean isFramesFile(String fileName) {
        return super.isFramesFile(fileName) || FRAMES.matcher(fileName).matches();
    }

    @Override
    public FrameSource openFrames(Path file) throws IOException {
        return RecordingName.isMarket(file) ? super.openFrames(file) : OkxRecording.open(file);
    }

    @Override
    public boolean isRulesFile(String fileName) {
        return RULES.matcher(fileName).matches();
    }

    @Override
    public String rulesUrl(Venue venue) {
        return RULES_URL + Dialect.instType(venue);
    }

    @Override
    public List<FeedInstrument> parseRules(Venue venue, byte[] body, int length, List<InstrumentKey> wanted)
            throws RulesException {
        return FundingInfo.applyAttached(body, length, ExchangeInfo.parse(venue, body, length, wanted));
    }
}
