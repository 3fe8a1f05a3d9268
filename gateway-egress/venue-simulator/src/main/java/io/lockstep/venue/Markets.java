package io.lockstep.venue;

import io.lockstep.codecs.DurableFiles;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.feed.FeedFactory;
import io.lockstep.gatewayingress.feed.LiveFeeds;
import io.lockstep.gatewayingress.feed.SyntheticSource;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.net.Download;
import io.lockstep.process.wake.Bell;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.common.VenueError;
import io.lockstep.venue.server.MarketRouter;
import io.lockstep.venue.server.VenueHandlers;
import io.netty.channel.Channel;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import org.agrona.CloseHelper;

/** The markets of a paper venue: one for each exchange, or a single one for all protocols. */
final class Markets implements MarketRouter, AutoCloseable {
    /** Names the exchange that owns the ledger in the data directory itself, so that no change of settings gives it to another. */
    static final String FIRST_EXCHANGE_FILE = "first-exchange";

    private static final int UNAVAILABLE = 503;

    private final Path dataDir;
    private final boolean isDeployed;
    private final LongSupplier epochNs;
    private final Bell bell;
    private final SyntheticSource.Exchanges synthetic;
    private final Map<String, FrontEnd> frontEnds = new HashMap<>();
    private final List<MarketSlot> slots = new CopyOnWriteArrayList<>();

    /** The connections that have used a stand-in, by the exchange of their protocol. */
    private final Map<String, ChannelGroup> standInClients = new HashMap<>();

    /** Waits for a single market's source, but for no live source of an entry in {@code exchanges}. */
    Markets(VenueConfig config, LongSupplier epochNs, Bell bell) throws IOException {
        this.epochNs = epochNs;
        this.bell = bell;
        dataDir = config.dataDir();
        isDeployed = config.isDeployed();
        synthetic = SyntheticSource.load().exchanges(config.seed());
        VenueRegistry.EXCHANGES.forEach(
                exchange -> exchange.find(FrontEnd.class).ifPresent(found -> frontEnds.put(exchange.name(), found)));
        validate(config);
        final String first = firstExchange(config);
        try {
            for (final Map.Entry<String, VenueConfig> entry : config.markets().entrySet()) {
                final MarketSlot slot = add(entry.getKey(), entry.getValue(), first);
                if (config.exchanges().isEmpty() || !LiveFeeds.isLive(slot.source())) {
                    slot.open();
                } else {
                    slot.openInBackground();
                }
            }
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private static void validate(VenueConfig config) throws IOException {
        for (final VenueConfig market : config.markets().values()) {
            if (LiveFeeds.isLive(market.source())) {
                LiveFeeds.validate(market.source(), market.live());
            } else if (SyntheticSource.is(market.source())) {
                SyntheticSource.extra(market.source());
            }
        }
    }

    private String firstExchange(VenueConfig config) throws IOException {
        if (config.exchanges().isEmpty()) {
            return "";
        }
        final Path file = dataDir.resolve(FIRST_EXCHANGE_FILE);
        if (!Files.exists(file)) {
            DurableFiles.replace(file, (config.firstExchange() + "\n").getBytes(StandardCharsets.UTF_8));
        }
        final String name = new String(Files.readAllBytes(file), StandardCharsets.UTF_8).strip();
        if (VenueRegistry.find(name) == null) {
            throw new IOException(file + " must contain one of " + VenueRegistry.names() + ", but has \"" + name
                    + "\". Write the exchange of the ledger beside it there");
        }
        return name;
    }

    private Path directory(String exchange, String first) {
        return exchange.equals(first) ? dataDir : dataDir.resolve(exchange);
    }

    private synchronized MarketSlot add(String exchange, VenueConfig config, String first) {
        final List<String> names = VenueRegistry.names();
        final int number = Math.floorMod(names.indexOf(exchange) - names.indexOf(first), names.size());
        final OpenMarket.FrameOpener frames = played -> SyntheticSource.is(played.source())
                ? synthetic.frames(
                        number, SyntheticSource.extra(played.source()), played.seed(), ProcessClock.epochNs())
                : FeedFactory.frames(FeedFactory.ofOneExchange(played.source(), exchange), played.seed());
        final Path directory = directory(exchange, first);
        final MarketSlot slot = new MarketSlot(
                exchange,
                config,
                directory,
                current -> new OpenMarket(exchange, current, directory, frames, epochNs, bell));
        slots.add(slot);
        Optional.ofNullable(standInClients.remove(exchange)).ifPresent(ChannelGroup::close);
        return slot;
    }

    /** Adds the markets and instruments that the settings have gained. A market that they have lost stays until the next start. */
    void update(VenueConfig config) throws IOException {
        validate(config);
        final String first = firstExchange(config);
        config.markets()
                .forEach((exchange, market) -> slots.stream()
                        .filter(slot -> slot.directory().equals(directory(exchange, first)))
                        .findFirst()
                        .ifPresentOrElse(
                                slot -> slot.update(exchange, market),
                                () -> add(exchange, market, first).openInBackground()));
    }

    List<MarketSlot> slots() {
        return slots;
    }

    Optional<MarketSlot> find(String exchange) {
        return slots.stream()
                .filter(slot -> slot.exchange().equals(exchange))
                .findFirst()
                .or(() ->
                        slots.stream().filter(slot -> slot.exchange().isEmpty()).findFirst());
    }

    @Override
    public synchronized VenueHandlers route(HttpRequest request, Channel channel) throws Refusal {
        final String exchange = frontEnds.entrySet().stream()
                .filter(each -> each.getValue().serves(request.uri()))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(VenueRegistry.DEFAULT.name());
        final MarketSlot slot = find(exchange)
                .or(() -> standIn(exchange, request, channel))
                .orElseThrow(() ->
                        unavailable("the paper venue has no market of " + exchange + ". Add it to venue.exchanges"));
        final OpenMarket market = slot.market();
        if (market == null) {
            throw unavailable(slot + " is not open: " + slot.problem());
        }
        return market.handlers();
    }

    /**
     * A deployment's first market serves the protocols that have no market. It never serves them to Lockstep's own processes: a feed can
     * learn of a new exchange before the paper venue does, and would define the instruments with the stand-in's rules.
     */
    private Optional<MarketSlot> standIn(String exchange, HttpRequest request, Channel channel) {
        if (!isDeployed || Download.USER_AGENT.equals(request.headers().get(HttpHeaderNames.USER_AGENT))) {
            return Optional.empty();
        }
        standInClients
                .computeIfAbsent(exchange, _ -> new DefaultChannelGroup(channel.eventLoop()))
                .add(channel);
        return slots.stream()
                .filter(slot -> slot.directory().equals(dataDir))
                .findFirst()
                .or(() -> slots.stream().findFirst());
    }

    private static Refusal unavailable(String reason) {
        return new Refusal(new VenueError(0, reason, UNAVAILABLE));
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(slots);
    }
}
