package io.lockstep.venue.bybit;

import com.typesafe.config.Config;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.Exchange;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.gatewayingress.feed.Symbols;
import io.lockstep.venue.FrontEnd;
import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.server.Face;
import io.lockstep.venue.server.ServerSettings;
import java.util.List;

/** Bybit's protocol at the paper venue. Its symbols and quantities are the paper venue's own. */
public final class BybitFrontEnd implements FrontEnd {
    record Configured(boolean hasRateLimits, boolean rejectsLate, boolean hasLastPageCursor) implements Server {
        @Override
        public Face open(PaperVenue venue, ServerSettings settings, Runnable onListener) {
            return new BybitFace(venue, settings, this, onListener);
        }

        @Override
        public String endpoints(String hostAndPort) {
            return "Bybit: REST http://%1$s  requests ws://%1$s/v5/trade  streams ws://%1$s/v5/public/spot"
                    .formatted(hostAndPort);
        }
    }

    @Override
    public boolean serves(String path) {
        return path.startsWith(BybitFace.ROOT);
    }

    @Override
    public Server configure(Config settings) {
        return new Configured(
                settings.getBoolean("restrictions.bybit-rate-limits"),
                settings.getBoolean("restrictions.bybit-late-rejections"),
                settings.getBoolean("restrictions.bybit-last-page-cursor"));
    }

    @Override
    public List<InstrumentKey> parseSymbols(List<String> names) {
        return Symbols.parse(
                names.stream()
                        .map(name -> name.replaceFirst("(?i)usdm:", "linear:"))
                        .toList(),
                List.of(Venue.BYBIT_SPOT, Venue.BYBIT_LINEAR));
    }

    @Override
    public InstrumentKey toPaper(InstrumentKey key) {
        final Exchange paper = VenueRegistry.DEFAULT;
        return new InstrumentKey(
                key.instrumentId(), key.venue() == Venue.BYBIT_SPOT ? paper.spot() : paper.perpetual(), key.symbol());
    }

    @Override
    public FeedInstrument toPaper(FeedInstrument instrument) {
        return instrument;
    }
}
