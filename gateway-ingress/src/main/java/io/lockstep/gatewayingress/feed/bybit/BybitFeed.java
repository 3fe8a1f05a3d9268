package io.lockstep.gatewayingress.feed.bybit;

import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.gatewayingress.feed.MarketData;
import io.lockstep.gatewayingress.feed.Refusals;
import io.lockstep.gatewayingress.feed.SnapshotRequests;
import io.lockstep.gatewayingress.feed.Symbols;
import io.lockstep.gatewayingress.feed.live.LiveSettings;
import io.lockstep.gatewayingress.feed.live.SubscribedFeed;
import io.lockstep.gatewayingress.feed.protocol.FeedProtocol;
import io.lockstep.gatewayingress.feed.protocol.FeedSettings;
import io.lockstep.process.net.VenueBodies;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Bybit's public endpoints. */
final class BybitFeed implements SubscribedFeed.Api {
    private static final String BOOK = "orderbook.200.";
    private static final int SPOT_TOPICS_PER_REQUEST = 10;
    private static final int LINEAR_TOPICS_PER_REQUEST = 200;
    private static final int MAX_PONG_BYTES = 200;

    private final SubscribedFeed.RulesPages pages;

    BybitFeed(SubscribedFeed.RulesPages pages) {
        this.pages = pages;
    }

    @Override
    public List<FeedInstrument> rules(
            VenueBodies venues, LiveSettings settings, List<InstrumentKey> keys, Refusals refusals) throws IOException {
        final Map<Venue, List<byte[]>> bodies = new EnumMap<>(Venue.class);
        final List<FeedInstrument> found = InstrumentsInfo.load(
                keys,
                (venue, path) -> {
                    final byte[] body = venues.get(settings.hosts(venue).rest(), path);
                    bodies.computeIfAbsent(venue, _ -> new ArrayList<>()).add(body);
                    return body;
                },
                refusals);
        bodies.forEach(pages::accept);
        return found;
    }

    @Override
    public FeedProtocol<?> protocol(
            List<FeedInstrument> instruments, FeedSettings settings, MarketData out, SnapshotRequests requests) {
        return new BybitProtocol(instruments, settings, out, requests);
    }

    @Override
    public String path(Venue venue) {
        return "/v5/public/" + Symbols.market(venue);
    }

    @Override
    public List<String> subscribe(List<FeedInstrument> instruments) {
        final boolean isSpot = instruments.getFirst().venue() == Venue.BYBIT_SPOT;
        final List<String> topics = new ArrayList<>();
        for (final FeedInstrument instrument : instruments) {
            final String symbol = instrument.symbol();
            topics.addAll(List.of(BOOK + symbol, Topic.QUOTE.prefix + symbol, Topic.TRADE.prefix + symbol));
            if (!isSpot) {
                topics.add(Topic.TICKER.prefix + symbol);
            }
        }
        return topics.stream()
                .gather(Gatherers.windowFixed(isSpot ? SPOT_TOPICS_PER_REQUEST : LINEAR_TOPICS_PER_REQUEST))
                .map(some -> request("subscribe", some))
                .toList();
    }

    @Override
    public List<String> resubscribeBook(FeedInstrument instrument) {
        final List<String> book = List.of(BOOK + instrument.symbol());
        return List.of(request("unsubscribe", book), request("subscribe", book));
    }

    /** A ticker is a snapshot followed by changes too. */
    @Override
    public List<String> renew(List<FeedInstrument> instruments) {
        return instruments.stream()
                .flatMap(each -> (each.venue() == Venue.BYBIT_SPOT
                                ? Stream.of(BOOK)
                                : Stream.of(BOOK, Topic.TICKER.prefix))
                        .map(prefix -> prefix + each.symbol()))
                .gather(Gatherers.windowFixed(SPOT_TOPICS_PER_REQUEST))
                .flatMap(some -> Stream.of(request("unsubscribe", some), request("subscribe", some)))
                .toList();
    }

    private static String request(String op, List<String> topics) {
        return "{\"op\":\"" + op + "\",\"args\":[\"" + String.join("\",\"", topics) + "\"]}";
    }

    @Override
    public String ping() {
        return "{\"op\":\"ping\"}";
    }

    /** Market data starts with its topic, so the third byte spares most frames the search. */
    @Override
    public boolean isPong(byte[] frame) {
        return frame.length > 2
                && frame.length < MAX_PONG_BYTES
                && frame[2] != 't'
                && new String(frame, StandardCharsets.US_ASCII).contains("\"pong\"");
    }
}
