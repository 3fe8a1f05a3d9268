package io.lockstep.simulation.exchange;

import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.FrameSource;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** The exchange's server: everything happens on its one thread. */
final class StandIn implements AutoCloseable {
    private static final int REQUEST_BYTES = 64 * 1024;
    private static final long TICK_MS = 5;
    private static final int SYMBOLS = 4;

    private final EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final Certificate certificate;
    private final ExchangeMarket market;
    private final PublicRest rest;
    private volatile Faults faults;
    private final List<Session> sessions = new ArrayList<>();
    private final List<String> violations = new CopyOnWriteArrayList<>();
    private final Map<String, Long> struckNs = new HashMap<>();
    private final List<String> gaps = new ArrayList<>();
    private final Channel channel;
    private final AtomicInteger connects = new AtomicInteger();
    private final AtomicInteger strikes = new AtomicInteger();

    /**
     * Plays from now on.
     *
     * @param port 0 is any free one
     * @param source of both markets, with BTCUSDT and ETHUSDT
     */
    StandIn(Path directory, int port, FrameSource source, Faults faults) throws IOException {
        this.faults = faults;
        certificate = new Certificate(directory);
        market = new ExchangeMarket(source);
        rest = new PublicRest(market);
        market.start(System.nanoTime(), SYMBOLS);
        final SslContext tls = certificate.server();
        final ChannelFuture bound = new ServerBootstrap()
                .group(group)
                .channel(NioServerSocketChannel.class)
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel socket) {
                        socket.pipeline()
                                .addLast(tls.newHandler(socket.alloc()))
                                .addLast(new HttpServerCodec())
                                .addLast(new HttpObjectAggregator(REQUEST_BYTES))
                                .addLast(new RequestHandler(StandIn.this, rest));
                    }
                })
                .bind("localhost", port)
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            group.shutdownGracefully();
            throw new IOException("the stand-in exchange cannot listen on port " + port, bound.cause());
        }
        channel = bound.channel();
        final var _ = channel.eventLoop().scheduleAtFixedRate(this::tick, 0, TICK_MS, TimeUnit.MILLISECONDS);
    }

    /** What a feed is given instead of the exchange's addresses. */
    String url() {
        return "https://localhost:" + ((InetSocketAddress) channel.localAddress()).getPort();
    }

    /** What a feed must trust. */
    Path certificate() {
        return certificate.pem();
    }

    /** What was asked of REST, and how it was answered. */
    PublicRest rest() {
        return rest;
    }

    /** What clients did that the documents do not allow. */
    List<String> violations() {
        final List<String> all = new ArrayList<>(violations);
        all.addAll(rest.violations());
        return all;
    }

    /** Web sockets that were opened. */
    int connects() {
        return connects.get();
    }

    /** How often a fault struck. */
    int strikes() {
        return strikes.get();
    }

    /** The best levels of a symbol's book after one of its updates; null where that is not known. */
    @Nullable
    String book(Venue venue, String symbol, long id) {
        final ExchangeBook book = market.find(venue, symbol);
        return book == null ? null : book.at(id);
    }

    // On the server's thread

    Session open(Session.Place place, Channel socket) {
        connects.incrementAndGet();
        final Session session = new Session(place, socket, System.nanoTime(), violations::add);
        sessions.add(session);
        socket.closeFuture().addListener(_ -> sessions.remove(session));
        return session;
    }

    private void tick() {
        final long nowNs = System.nanoTime();
        try {
            market.poll(nowNs, this::onEvent);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        List.copyOf(sessions).forEach(session -> session.tend(nowNs));
        if (connects.get() > 0) { // a ban before that would fail the start of a slow feed
            strike(nowNs);
        }
    }

    /** A ban that has begun stays. */
    void endFaults() {
        faults = Faults.NONE;
    }

    private void onEvent(Venue venue, String stream, String data) {
        if (gaps.remove(venue + stream)) {
            return;
        }
        for (final Session session : List.copyOf(sessions)) {
            if (session.place.venue == venue) {
                session.onEvent(stream, data);
            }
        }
    }

    private void strike(long nowNs) {
        if (isDue("cut", faults.cut(), nowNs)) {
            List.copyOf(sessions).forEach(Session::close);
        }
        if (isDue("gap", faults.gap(), nowNs)) {
            for (final String book : market.names()) {
                gaps.add(book.replace(" ", "") + "@depth");
            }
        }
        if (isDue("silence", faults.silence(), nowNs) && !sessions.isEmpty()) {
            sessions.getFirst().mute();
        }
        if (isDue("ban", faults.ban(), nowNs)) {
            rest.ban(nowNs + faults.banFor().toNanos());
        }
        if (isDue("farewell", faults.farewell(), nowNs)) {
            final List<Session> leaving = List.copyOf(sessions);
            leaving.forEach(
                    session -> session.send("{\"stream\":\"!serverShutdown\",\"data\":{\"e\":\"serverShutdown\",\"E\":"
                            + System.currentTimeMillis() + "}}"));
            final var _ = channel.eventLoop()
                    .schedule(
                            () -> leaving.forEach(Session::close),
                            faults.notice().toMillis(),
                            TimeUnit.MILLISECONDS);
        }
    }

    private boolean isDue(String fault, Duration every, long nowNs) {
        final long sinceNs = struckNs.computeIfAbsent(fault, _ -> nowNs);
        if (every.isZero() || nowNs - sinceNs < every.toNanos()) {
            return false;
        }
        struckNs.put(fault, nowNs);
        strikes.incrementAndGet();
        return true;
    }

    @Override
    public void close() {
        channel.close().awaitUninterruptibly(2, TimeUnit.SECONDS);
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
    }
}
