package io.lockstep.gatewayingress.feed.binance;

import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FrameKind;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.gatewayingress.feed.LiveListener;
import io.lockstep.gatewayingress.feed.Refusals;
import io.lockstep.gatewayingress.feed.live.KeyedEndpoint;
import io.lockstep.gatewayingress.feed.live.LiveSettings;
import io.lockstep.gatewayingress.feed.live.LiveStream;
import io.lockstep.gatewayingress.feed.protocol.UnknownFields;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.net.Mailbox;
import io.lockstep.process.net.VenueBodies;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks Binance for the rules of the wanted instruments; a market of which none is wanted is not asked. */
public final class BinanceRules {
    private static final Logger LOG = LoggerFactory.getLogger(BinanceRules.class);
    private static final String SPOT = "/api/v3/exchangeInfo";

    /** With more, the address is longer than what stands before the exchange lets pass: 8,192 characters. */
    private static final int MOST_NAMES = 200;

    /** USD-M lists all symbols, whatever it is asked. */
    private static final String USDM = "/fapi/v1/exchangeInfo";

    private static final String FUNDING = "/fapi/v1/fundingInfo";

    private final VenueBodies venues;
    private final Mailbox mailbox;
    private final LiveSettings settings;
    private final List<InstrumentKey> keys;
    private final LiveListener listener;
    private final Refusals refusals = new Refusals();
    private final DelistSchedule delistings = new DelistSchedule();
    private final Map<Venue, Integer> weights = new ConcurrentHashMap<>();
    private final Set<InstrumentKey> unlisted = ConcurrentHashMap.newKeySet();

    /** @param listener is told the bodies as they came, through the mailbox */
    public BinanceRules(
            LiveStream.Place place, LiveSettings settings, List<InstrumentKey> keys, LiveListener listener) {
        venues = place.venues();
        mailbox = place.mailbox();
        this.settings = settings;
        this.keys = keys;
        this.listener = listener;
    }

    /**
     * Asks, and waits for the answers.
     *
     * @param unknown where fields are counted that no document has
     * @return those that are listed, market by market
     */
    public List<FeedInstrument> load(UnknownFields unknown) throws IOException {
        final List<FeedInstrument> found = new ArrayList<>();
        final List<String> spot = symbols(Venue.BINANCE_SPOT);
        if (!spot.isEmpty()) {
            found.addAll(parse(Venue.BINANCE_SPOT, spotBody(spot), unknown));
            final KeyedEndpoint schedule = settings.delistings().get(Venue.BINANCE_SPOT);
            if (schedule != null) {
                delistings.refresh(venues, schedule);
            }
        }
        if (!symbols(Venue.BINANCE_USDM).isEmpty()) {
            final URI rest = settings.hosts(Venue.BINANCE_USDM).rest();
            final List<FeedInstrument> usdm = parse(Venue.BINANCE_USDM, venues.get(rest, USDM), unknown);
            found.addAll(FundingInfo.apply(venues.get(rest, FUNDING), usdm, unknown));
        }
        found.replaceAll(each -> delistings.apply(each, System.currentTimeMillis()));
        return found;
    }

    /** As {@link #load}, without funding intervals. The responses are not recorded, because they may lack the other symbols. */
    List<FeedInstrument> probe(List<InstrumentKey> some, UnknownFields unknown) throws IOException {
        // An unlisted symbol fails its whole request, so those are asked for separately.
        final var requests =
                some.stream().collect(Collectors.groupingBy(key -> Map.entry(key.venue(), unlisted.contains(key))));
        final List<FeedInstrument> found = new ArrayList<>();
        for (final List<InstrumentKey> group : requests.values()) {
            final Venue venue = group.getFirst().venue();
            final String path = venue == Venue.BINANCE_SPOT
                    ? spotPath(group.stream().map(InstrumentKey::symbol).toList())
                    : USDM;
            try {
                final byte[] body = venues.get(settings.hosts(venue).rest(), path);
                found.addAll(ExchangeInfo.parse(venue, body, body.length, group, unknown, refusals));
            } catch (VenueBodies.BadRequestException e) {
                LOG.debug("{} does not list all of {}: {}", venue, group, e.getMessage());
            }
        }
        found.replaceAll(each -> delistings.apply(each, System.currentTimeMillis()));
        return found;
    }

    Refusals refusals() {
        return refusals;
    }

    /** How much weight of requests a market allows an address in a minute, as it said last; 0 for one that was not asked. */
    int weightPerMinute(Venue venue) {
        return weights.getOrDefault(venue, 0);
    }

    private List<String> symbols(Venue venue) {
        return keys.stream()
                .filter(key -> key.venue() == venue)
                .map(InstrumentKey::symbol)
                .toList();
    }

    /** A symbol that is not listed makes spot refuse all that were asked for with it: then it is asked for all there are. */
    private byte[] spotBody(List<String> symbols) throws IOException {
        final URI rest = settings.hosts(Venue.BINANCE_SPOT).rest();
        try {
            return venues.get(rest, spotPath(symbols));
        } catch (VenueBodies.BadRequestException e) {
            LOG.warn("{}; requesting the trading rules of all symbols instead", e.getMessage());
            return venues.get(rest, SPOT);
        }
    }

    /** Asks for some symbols, or for all where they are many. */
    static String spotPath(List<String> symbols) {
        if (symbols.size() > MOST_NAMES) {
            return SPOT;
        }
        final String names = symbols.stream().map(each -> '"' + each + '"').collect(Collectors.joining(",", "[", "]"));
        return SPOT + "?symbols=" + URLEncoder.encode(names, StandardCharsets.UTF_8);
    }

    private List<FeedInstrument> parse(Venue venue, byte[] body, UnknownFields unknown) throws IOException {
        weights.put(venue, RequestLimits.weightPerMinute(venue, body));
        final long nowNs = ProcessClock.epochNs();
        mailbox.put(() -> listener.onFrame(FrameKind.EXCHANGE_INFO, venue, "", body, nowNs));
        final List<FeedInstrument> listed = ExchangeInfo.parse(venue, body, body.length, keys, unknown, refusals);
        final Set<Integer> refused = refusals.reasons().keySet();
        unlisted.removeIf(key -> key.venue() == venue);
        for (final InstrumentKey key : keys) {
            if (key.venue() == venue
                    && !refused.contains(key.instrumentId())
                    && listed.stream().noneMatch(each -> each.instrumentId() == key.instrumentId())) {
                LOG.error("{} is not listed at {}: it gets no market data", key.symbol(), venue);
                unlisted.add(key);
            }
        }
        return listed;
    }
}
