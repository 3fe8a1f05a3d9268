package io.lockstep.gatewayegress;

import io.lockstep.codecs.outbox.Venue;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.AccountInspector;
import io.lockstep.gatewayegress.venue.SessionFigures;
import io.lockstep.gatewayegress.venue.SilentListener;
import io.lockstep.gatewayegress.venue.Skipping;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.protocol.ProtocolSession;
import io.lockstep.gatewayegress.venue.protocol.Rejections;
import io.lockstep.gatewayegress.venue.protocol.VenueKey;
import io.lockstep.gatewayegress.venue.protocol.WireJournal;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.net.Mailbox;
import io.lockstep.process.net.RestLink;
import io.lockstep.process.net.Route;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** A gateway's session with a venue, for a tool that sends one request at a time and waits for the response. */
public final class BlockingSession implements AutoCloseable, AccountInspector.Client {
    /** Sends one request. */
    @FunctionalInterface
    public interface Request<T> {
        void ask(ProtocolSession session, long nowNs, Consumer<VenueAnswer<T>> then);
    }

    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(15);

    private static final int DRAIN = 100;
    private static final int OK = 200;
    private static final int ATTEMPTS = 3;

    /** A REST response; status 0 means that there was none. */
    private record Response(int status, String body) {
        private static final Response NONE = new Response(0, "");
    }

    private final EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final Mailbox mailbox = new Mailbox(1_024);
    private final GatewayConfig config;
    private final GatewayConfig.Account account;
    private final VenueKey key;
    private final Route route;
    private final Map<URI, RestLink> links = new HashMap<>();
    private final ProtocolSession session;

    public BlockingSession(GatewayConfig config, GatewayConfig.Account account) throws IOException {
        this.config = config;
        this.account = account;
        key = account.credentials().load();
        route = config.route().to(config.hosts(account));

        session = new VenueSessions(config, group, null, mailbox)
                .open(account, key, WireJournal.NONE, route, new SilentListener());
    }

    @Override
    public Venue venue() {
        return account.venue();
    }

    @Override
    public boolean isTestnet() {
        return config.environment() == GatewayConfig.Environment.TESTNET;
    }

    @Override
    public VenueKey key() {
        return key;
    }

    @Override
    public URI host() {
        return config.hosts(account).rest();
    }

    @Override
    public URI host(String name) {
        return config.addresses().get(name, config.environment()).rest();
    }

    @Override
    public long venueTimeMs() {
        return TimeUnit.NANOSECONDS.toMillis(ProcessClock.epochNs() + figures().clockOffsetNs());
    }

    /** Retries if there is no response, which is safe because the request changes nothing. */
    @Override
    public String get(URI host, String pathAndQuery, Map<String, String> headers) throws IOException {
        final RestLink link = links.computeIfAbsent(host, _ -> new RestLink(host, route, mailbox, group));
        String cause = "";
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            final List<Response> responses = new ArrayList<>();
            link.get(pathAndQuery, headers, (status, _, body) -> responses.add(new Response(status, body)));
            await(() -> !responses.isEmpty());
            final Response response = responses.isEmpty() ? Response.NONE : responses.getFirst();
            if (response.status() == OK) {
                return response.body();
            } else if (response.status() != 0) {
                throw new IOException("the venue rejected " + pathAndQuery.replaceFirst("[?]timestamp=.*", "")
                        + " with " + Rejections.explain(response.status(), "")
                        + (response.body().startsWith("{")
                                ? " " + response.body().replaceAll("\\s+", " ")
                                : ""));
            }
            cause = response.body();
        }
        throw new IOException("cannot reach the venue (" + Rejections.explain(0, cause)
                + "): check its address, and the settings proxy and certificates");
    }

    public void skipUnreadable(Skipping.Listener listener) {
        session.skipUnreadable(listener);
    }

    /** @throws IOException if the session does not become ready, with the reason */
    public void connect(List<VenueShard> shards) throws IOException {
        session.shards(shards);
        if (!await(session::isReady)) {
            throw new IOException(
                    "cannot open a session at the venue: " + figures().condition());
        }
    }

    /** @throws IOException on a timeout or a rejection, with the venue's message */
    public <T> T ask(String what, Request<T> request) throws IOException {
        final List<VenueAnswer<T>> answers = new ArrayList<>();
        request.ask(session, ProcessClock.epochNs(), answers::add);
        await(() -> !answers.isEmpty());
        if (answers.isEmpty()) {
            throw new IOException(what + ": no response within 15 s");
        }
        return switch (answers.getFirst()) {
            case VenueAnswer.Ok<T>(var value) -> value;
            case VenueAnswer.Refused<T>(var code, var message) ->
                throw new IOException(what + ": rejected by the venue with " + code + " " + message);
            case VenueAnswer.Unknown<T>(var why) -> throw new IOException(what + ": " + why);
        };
    }

    /** Keeps the connection alive for a while. An interrupt ends the wait. */
    public void pause(Duration duration) {
        final long untilNs = System.nanoTime() + duration.toNanos();
        while (System.nanoTime() < untilNs && !Thread.currentThread().isInterrupted()) {
            if (mailbox.drain(DRAIN) == 0) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
            }
            session.onTimer(ProcessClock.epochNs());
        }
    }

    public SessionFigures figures() {
        return session.figures(ProcessClock.epochNs());
    }

    private boolean await(BooleanSupplier condition) {
        final long untilNs = System.nanoTime() + TIMEOUT_NS;
        while (!condition.getAsBoolean() && System.nanoTime() < untilNs) {
            final int work = mailbox.drain(DRAIN);
            session.onTimer(ProcessClock.epochNs());
            if (work == 0) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
            }
        }
        return condition.getAsBoolean();
    }

    @Override
    public void close() {
        session.close();
        links.values().forEach(RestLink::close);
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
    }
}
