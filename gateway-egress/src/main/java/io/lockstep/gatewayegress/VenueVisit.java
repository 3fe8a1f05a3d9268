package io.lockstep.gatewayegress;

import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.AccountReview.Rights;
import io.lockstep.gatewayegress.venue.SessionFigures;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueBalance;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.VenuePosition;
import io.lockstep.gatewayegress.venue.VenueSession;
import io.lockstep.gatewayegress.venue.VenueTrade;
import io.lockstep.gatewayegress.venue.VenueTransfer;
import io.lockstep.gatewayegress.venue.binance.KeyPermissions;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The same session with a venue that a gateway has, asked one question after the other by a thread that waits. */
public final class VenueVisit implements AutoCloseable, VenueSession.Listener {
    /** Asks a session something. */
    @FunctionalInterface
    public interface Question<T> {
        void ask(ProtocolSession session, long nowNs, Consumer<VenueAnswer<T>> then);
    }

    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(15);

    /** A key is sent to the spot host only if the account is at Binance itself, never from a replacement of this host. */
    private static final String USDM_HOST = "fapi.binance.com";

    private static final int DRAIN = 100;
    private static final int OK = 200;
    private static final int ATTEMPTS = 3;

    /** What came back; status 0 is no answer. */
    private record Page(int status, String body) {
        private static final Page NONE = new Page(0, "");
    }

    private final EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final Mailbox mailbox = new Mailbox(1_024);
    private final GatewayConfig config;
    private final GatewayConfig.Account account;
    private final VenueKey key;
    private final Route route;
    private final RestLink rest;
    private final ProtocolSession session;

    /** To an account of a gateway's settings. */
    public VenueVisit(GatewayConfig config, GatewayConfig.Account account) throws IOException {
        this.config = config;
        this.account = account;
        key = account.key();
        route = config.route().to(config.hosts(account));
        rest = new RestLink(config.hosts(account).rest(), route, mailbox, group);
        session = new VenueSessions(config, group, mailbox).open(account, key, WireJournal.NONE, route, this);
    }

    /** Reads the permissions of a Binance API key; the session must be connected. */
    public Rights binanceKeyRights() throws IOException {
        final URI own = config.hosts(account).rest();
        final URI host = USDM_HOST.equals(own.getHost())
                ? config.addresses().get("binance-spot", config.environment()).rest()
                : own;
        final long venueMs =
                TimeUnit.NANOSECONDS.toMillis(ProcessClock.epochNs() + figures().clockOffsetNs());
        try (RestLink wallet = new RestLink(host, route, mailbox, group)) {
            return KeyPermissions.read(
                    account.venue(), get(wallet, KeyPermissions.request(key, venueMs), KeyPermissions.headers(key)));
        }
    }

    /** What anybody may ask; again where there was no answer, since nothing changes by it. */
    public String get(String pathAndQuery, Map<String, String> headers) throws IOException {
        return get(rest, pathAndQuery, headers);
    }

    private String get(RestLink link, String pathAndQuery, Map<String, String> headers) throws IOException {
        String cause = "";
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            final List<Page> pages = new ArrayList<>();
            link.get(pathAndQuery, headers, (status, _, body) -> pages.add(new Page(status, body)));
            await(() -> !pages.isEmpty());
            final Page page = pages.isEmpty() ? Page.NONE : pages.getFirst();
            if (page.status() == OK) {
                return page.body();
            } else if (page.status() != 0) {
                throw new IOException("the venue rejected " + pathAndQuery.replaceFirst("[?]timestamp=.*", "")
                        + " with " + Rejections.explain(page.status(), "")
                        + (page.body().startsWith("{") ? " " + page.body().replaceAll("\\s+", " ") : ""));
            }
            cause = page.body();
        }
        throw new IOException("cannot reach the venue (" + Rejections.explain(0, cause)
                + "): check its address, and the settings proxy and certificates");
    }

    /** @throws IOException where the session does not come up, with what the venue said */
    public void connect(List<VenueShard> shards) throws IOException {
        session.shards(shards);
        if (!await(session::isReady)) {
            throw new IOException("no session with the venue: " + figures().condition());
        }
    }

    /** @throws IOException where there is no answer, or a refusal, with the venue's words */
    public <T> T ask(String what, Question<T> question) throws IOException {
        final List<VenueAnswer<T>> answers = new ArrayList<>();
        question.ask(session, ProcessClock.epochNs(), answers::add);
        await(() -> !answers.isEmpty());
        if (answers.isEmpty()) {
            throw new IOException(what + ": no answer");
        }
        return switch (answers.getFirst()) {
            case VenueAnswer.Ok<T>(var value) -> value;
            case VenueAnswer.Refused<T>(var code, var message) ->
                throw new IOException(what + ": refused with " + code + " " + message);
            case VenueAnswer.Unknown<T>(var why) -> throw new IOException(what + ": " + why);
        };
    }

    /** How the session stands. */
    public SessionFigures figures() {
        return session.figures(ProcessClock.epochNs());
    }

    private boolean await(BooleanSupplier condition) {
        final long untilNs = System.nanoTime() + PATIENCE_NS;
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
    public void onReady() {}

    @Override
    public void onDown() {}

    @Override
    public void onTrade(VenueShard shard, VenueTrade trade) {}

    @Override
    public void onOrder(VenueShard shard, VenueOrder order, long venueTimeNs) {}

    @Override
    public void onBalance(VenueBalance balance) {}

    @Override
    public void onPosition(VenuePosition position) {}

    @Override
    public void onTransfer(VenueTransfer transfer) {}

    @Override
    public void onUnclear(VenueShard shard, String clientOrderId) {}

    @Override
    public void close() {
        session.close();
        rest.close();
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
    }
}
