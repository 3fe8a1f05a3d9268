package io.lockstep.venue.okx;

import com.typesafe.config.Config;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.Exchange;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.venue.FrontEnd;
import java.util.List;

/** OKX's protocol at the paper venue. */
public final class OkxFrontEnd implements FrontEnd {
    @Override
    public boolean serves(String path) {
        return path.startsWith(OkxFace.REST) || path.startsWith(OkxFace.STREAMS);
    }

    @Override
    public Server configure(Config settings) {
        return OkxSettings.of(settings);
    }

    @Override
    public List<InstrumentKey> parseSymbols(List<String> names) {
        return OkxMarket.keys(names);
    }

    /** BTC-USDT-SWAP is the perpetual BTCUSDT. Dated futures are not simulated. */
    @Override
    public InstrumentKey toPaper(InstrumentKey key) {
        if (key.venue() == Venue.OKX_FUTURES) {
            return key;
        }
        final Exchange paper = VenueRegistry.DEFAULT;
        return new InstrumentKey(
                key.instrumentId(),
                key.venue() == Venue.OKX_SPOT ? paper.spot() : paper.perpetual(),
                key.symbol().replace("-SWAP", "").replace("-", ""));
    }

    @Override
    public FeedInstrument toPaper(FeedInstrument instrument) {
        return OkxMarket.listed(instrument);
    }
}
