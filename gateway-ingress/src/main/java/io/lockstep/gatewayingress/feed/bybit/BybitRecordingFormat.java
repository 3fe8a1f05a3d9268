package io.lockstep.gatewayingress.feed.bybit;

import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.gatewayingress.feed.Symbols;
import io.lockstep.gatewayingress.feed.file.StreamRecordingFormat;
import io.lockstep.gatewayingress.feed.protocol.RulesException;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/** The rules file has a line for each page of an instrument list. */
final class BybitRecordingFormat extends StreamRecordingFormat {
    BybitRecordingFormat() {
        super(
                List.of(Venue.BYBIT_SPOT, Venue.BYBIT_LINEAR),
                "BYBIT_V5.0.gz",
                Pattern.compile("\"topic\":\"[\\w.]{1,32}\\." + SYMBOL + "\""));
    }

    @Override
    public String rulesUrl(Venue venue) {
        return "https://api.bybit.com/v5/market/instruments-info?category=" + Symbols.market(venue);
    }

    @Override
    public List<FeedInstrument> parseRules(Venue venue, byte[] body, int length, List<InstrumentKey> wanted)
            throws RulesException {
        return InstrumentsInfo.parsePage(venue, Arrays.copyOf(body, length), wanted);
    }
}
