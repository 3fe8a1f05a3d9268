package io.lockstep.venue;

import com.typesafe.config.Config;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.server.Face;
import io.lockstep.venue.server.ServerSettings;
import java.util.List;
import java.util.Optional;

/**
 * An optional part of a venue adapter: the exchange's protocol at the paper venue. The protocol of {@link VenueRegistry#DEFAULT}
 * is built in (package {@code server}), and the paper venue lists all instruments under that exchange's symbols.
 */
public interface FrontEnd {
    /** A front end with its settings. */
    interface Server {
        /** @param onListener to be run when a client subscribes to market data */
        Face open(PaperVenue venue, ServerSettings settings, Runnable onListener);

        /** One log line with its endpoints. */
        String endpoints(String hostAndPort);
    }

    /** The symbol and market under which the paper venue lists an exchange's instrument. */
    static InstrumentKey listedKey(InstrumentKey key) {
        return of(key.venue()).map(frontEnd -> frontEnd.toPaper(key)).orElse(key);
    }

    /** The trading rules under which the paper venue lists an exchange's instrument. */
    static FeedInstrument listedRules(FeedInstrument instrument) {
        return of(instrument.venue())
                .map(frontEnd -> frontEnd.toPaper(instrument))
                .orElse(instrument);
    }

    private static Optional<FrontEnd> of(Venue venue) {
        return VenueRegistry.exchange(venue).find(FrontEnd.class);
    }

    /** Whether a request's path belongs to this exchange's protocol. */
    boolean serves(String path);

    /** @param settings all of {@code venue.conf} */
    Server configure(Config settings);

    /** Parses the setting {@code symbols} when this exchange is the paper venue's live source. */
    List<InstrumentKey> parseSymbols(List<String> names);

    InstrumentKey toPaper(InstrumentKey key);

    /** Quantities become amounts of the base asset. */
    FeedInstrument toPaper(FeedInstrument instrument);
}
