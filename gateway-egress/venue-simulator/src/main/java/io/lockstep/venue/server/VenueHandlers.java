package io.lockstep.venue.server;

import io.lockstep.process.net.Mailbox;
import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.faults.FaultPlan;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.flush.FlushConsolidationHandler;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** All that answers the venue's clients, behind whatever carries their bytes: HTTP and web sockets on one connection. */
public final class VenueHandlers {
    private static final int REQUEST_BYTES = 64 * 1024;

    /** So many texts at most go to a socket with one system call. */
    private static final int FLUSHES = 256;

    private final Mailbox mailbox;
    private final RestApi restApi;
    private final WebSocketApi webSocketApi;
    private final WebSocketSessions sessions;
    private final StreamApi streamApi;
    private final UserStreams userStreams;
    private final MarketStreams marketStreams;
    private final RateLimits limits;
    private final Connections webSockets;
    private final Restrictions restrictions;
    private final Set<Channel> channels = ConcurrentHashMap.newKeySet();
    private volatile boolean isInMaintenance;
    private volatile List<Face> faces = List.of();

    /**
     * Has nobody to answer yet.
     *
     * @param settings how it treats its clients
     * @param mailbox drained by the venue's thread: there all requests are handled
     */
    public VenueHandlers(PaperVenue venue, ServerSettings settings, Mailbox mailbox) {
        this.mailbox = mailbox;
        restrictions = settings.restrictions();
        final FaultPlan faults = settings.faults();
        final ListenKeys keys = new ListenKeys(settings.listenKeyLifeMs());
        marketStreams = new MarketStreams(faults);
        userStreams = new UserStreams(venue, new EventFaults(venue, faults), restrictions.requiresStreamEvents());
        sessions = new WebSocketSessions(venue, userStreams);
        streamApi = new StreamApi(venue, marketStreams, userStreams, keys);
        webSockets = new Connections(venue, faults, settings.connectionLifeNs());
        limits = new RateLimits(settings.limits());
        final RequestFaults requestFaults = new RequestFaults(venue, faults);
        final AccountRequests accounts = new AccountRequests(venue, limits, requestFaults, restrictions);
        final PublicApi publicApi = new PublicApi(venue, limits);
        final ListenKeyApi listenKeyApi = new ListenKeyApi(venue, keys, userStreams);
        restApi = new RestApi(venue, publicApi, listenKeyApi, accounts, limits, settings);
        webSocketApi = new WebSocketApi(venue, publicApi, listenKeyApi, accounts, limits, sessions);
        final DerivedStreams derived = new DerivedStreams(venue, marketStreams);
        venue.listen(execution -> {
            limits.onExecution(execution);
            requestFaults.onExecution(execution);
            userStreams.onExecution(execution);
            derived.onExecution(execution);
        });
        venue.listenToFunding(userStreams);
        venue.accounts().transfers().listen(userStreams::onTransfer);
        venue.listenToAlgos(userStreams);
        venue.listenToMargins(userStreams);
        venue.listenToLists(userStreams);
        venue.listenToTape(derived);
        derived.start();
        listenKeyApi.start();
        webSockets.start();
    }

    /** From here on what comes over a connection is answered there. */
    public void serve(Channel channel) {
        track(channel);
        serve(channel, (_, _) -> this);
    }

    static void serve(Channel channel, MarketRouter router) {
        channel.pipeline()
                .addLast(new FlushConsolidationHandler(FLUSHES, true))
                .addLast(new HttpServerCodec())
                .addLast(new HttpObjectAggregator(REQUEST_BYTES))
                .addLast(new RequestHandler(router, new Connection(channel)));
    }

    /** Maintenance cuts the connections that have used this market. */
    void track(Channel channel) {
        if (channels.add(channel)) {
            channel.closeFuture().addListener(_ -> channels.remove(channel));
        }
    }

    /** From here on another protocol is spoken as well. */
    public void add(Face face) {
        faces = Stream.concat(faces.stream(), Stream.of(face)).toList();
    }

    /** Maintenance cuts all connections, and rejects new ones. Orders stay, and still trade. */
    public void setMaintenance(boolean isOn) {
        isInMaintenance = isOn;
        if (isOn) {
            List.copyOf(channels).forEach(channel -> new Connection(channel).cut());
        }
    }

    public MarketStreams marketStreams() {
        return marketStreams;
    }

    /** Requests that were refused for being too many. */
    public long limited() {
        return limits.refused();
    }

    public int userStreams() {
        return userStreams.size();
    }

    // From Netty's thread

    /** The HTTP status with which every request is rejected, or 0. */
    int blockedStatus() {
        return isInMaintenance ? HttpResponseStatus.SERVICE_UNAVAILABLE.code() : restrictions.blockedStatus();
    }

    /** @return false where there is too much to do: the connection is to be cut */
    boolean onRequest(Connection connection, RestApi.Request request) {
        return mailbox.offer(() -> restApi.ask(connection, request));
    }

    /** @return who else speaks at a path; null where nobody does */
    @Nullable
    Face face(String path) {
        return faces.stream().filter(face -> face.has(path)).findFirst().orElse(null);
    }

    /** @return false where there is too much to do: the connection is to be cut */
    boolean onRequest(Face face, Connection connection, Face.Request request) {
        return mailbox.offer(() -> face.onRequest(connection, request));
    }

    /** Who hears a web socket that is opened at a path. @return null for an address that is none */
    WebSocketHandler.@Nullable Target target(Connection connection, String uri) {
        final String path = new QueryStringDecoder(uri).path();
        final Face face = face(path);
        if (face != null) {
            return new OfFace(face, connection, path);
        }
        final WebSocketPath parsed = WebSocketPath.parse(uri);
        return parsed == null ? null : new OfBinance(connection, parsed);
    }

    private final class OfFace implements WebSocketHandler.Target {
        private final Face face;
        private final Connection connection;
        private final String path;

        OfFace(Face face, Connection connection, String path) {
            this.face = face;
            this.connection = connection;
            this.path = path;
        }

        @Override
        public void onOpened() {
            mailbox.put(() -> face.onWebSocket(connection, path));
        }

        @Override
        public boolean onText(byte[] text) {
            return mailbox.offer(() -> face.onText(connection, text));
        }

        @Override
        public void onClosed() {
            mailbox.put(() -> face.onClosed(connection));
        }
    }

    private final class OfBinance implements WebSocketHandler.Target {
        private final Connection connection;
        private final WebSocketPath path;

        OfBinance(Connection connection, WebSocketPath path) {
            this.connection = connection;
            this.path = path;
        }

        /** One for requests waits for them, any other listens from now on. */
        @Override
        public void onOpened() {
            mailbox.put(() -> {
                webSockets.onOpened(connection, path.market());
                if (path.kind() == WebSocketPath.Kind.REQUESTS) {
                    sessions.onOpened(connection, path.hidesLimits());
                } else {
                    streamApi.open(connection, path);
                }
            });
        }

        @Override
        public boolean onText(byte[] text) {
            return mailbox.offer(() -> {
                if (path.kind() == WebSocketPath.Kind.REQUESTS) {
                    webSocketApi.ask(connection, path.market(), text);
                } else {
                    streamApi.onText(connection, text);
                }
            });
        }

        @Override
        public void onClosed() {
            mailbox.put(() -> {
                webSockets.onClosed(connection);
                sessions.onClosed(connection);
                streamApi.onClosed(connection);
                marketStreams.onClosed(connection);
                userStreams.onClosed(connection);
            });
        }
    }
}
