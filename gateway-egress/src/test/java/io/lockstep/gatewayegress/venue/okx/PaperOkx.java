package io.lockstep.gatewayegress.venue.okx;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.outbox.OrderType;
import io.lockstep.codecs.outbox.PositionSide;
import io.lockstep.codecs.outbox.Side;
import io.lockstep.codecs.outbox.TimeInForce;
import io.lockstep.codecs.outbox.Venue;
import io.lockstep.codecs.wire.WireChannel;
import io.lockstep.codecs.wire.WireKind;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.PlaceRequest;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueBalance;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.VenuePosition;
import io.lockstep.gatewayegress.venue.VenueSession;
import io.lockstep.gatewayegress.venue.VenueTrade;
import io.lockstep.gatewayegress.venue.VenueTransfer;
import io.lockstep.gatewayegress.venue.protocol.NettyVenueWire;
import io.lockstep.gatewayegress.venue.protocol.RequestSigner;
import io.lockstep.gatewayegress.venue.protocol.SessionSettings;
import io.lockstep.gatewayegress.venue.protocol.VenueHosts;
import io.lockstep.gatewayegress.venue.protocol.VenueKey;
import io.lockstep.gatewayegress.venue.protocol.VenueWire.RestAnswer;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.net.Mailbox;
import io.lockstep.process.net.Route;
import io.lockstep.venue.VenueConfig;
import io.lockstep.venue.VenueProcess;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.json.JSONObject;
import org.jspecify.annotations.Nullable;

/** The paper venue, and the gateway's session with an account there that signs; both driven by the test's thread. */
final class PaperOkx implements VenueSession.Listener, AutoCloseable {
    static final String KEY = "sub-account";
    static final String PASSPHRASE = "open sesame";
    private static final String SECRET = "secret";
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(20);
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    final List<String> told = new ArrayList<>();

    /** What the session found that is in no document. */
    final List<String> anomalies = new ArrayList<>();

    /** The executed quantity of each order that was reported as FILLED. */
    final List<String> filledQuantities = new ArrayList<>();

    /** Applies to the orders that are placed from now on. */
    boolean isReduceOnly;

    final VenueShard shard;
    private final EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final HttpClient http = HttpClient.newHttpClient();
    private final Mailbox mailbox = new Mailbox(1_024);
    private final VenueProcess venue;
    private @Nullable OkxSession session;
    private long lastOrder;

    PaperOkx(Path directory, Venue kind, String... settings) throws IOException, GeneralSecurityException {
        final List<String> all = new ArrayList<>(List.of(
                "port=0",
                "http-port=0",
                "data-dir=" + directory,
                "strangers=false",
                "keys=[{api-key=" + KEY + ",secret=" + SECRET + ",passphrase=\"" + PASSPHRASE + "\"}]"));
        all.addAll(List.of(settings));
        venue = new VenueProcess(VenueConfig.load(null, all));
        shard = kind == Venue.OKX_SPOT
                ? new VenueShard(0, 0, kind, "BTC-USDT", -2, -5, PositionSide.NET, "BTC", "USDT", "USDT", 0)
                : new VenueShard(0, 0, kind, "BTC-USDT-SWAP", -1, -1, PositionSide.NET, "BTC", "USDT", "USDT", 0);
        open();
    }

    /** As a gateway does that comes after another. */
    OkxSession open() throws GeneralSecurityException {
        final RequestSigner signer = RequestSigner.hmac(SECRET.getBytes(StandardCharsets.US_ASCII));
        final OkxSession opened = new OkxSession(
                new SessionSettings(shard.venue(), 1, 2 * SECOND_NS, SECOND_NS, false, false),
                new VenueKey(KEY, signer, PASSPHRASE),
                listener -> new NettyVenueWire(
                        group,
                        VenueHosts.at(URI.create("http://127.0.0.1:" + venue.port())),
                        Route.direct(),
                        mailbox,
                        listener),
                this::journal,
                this);
        session = opened;
        opened.shards(List.of(shard));
        await(opened::isReady);
        return opened;
    }

    private void journal(long timeNs, WireKind kind, WireChannel channel, long requestId, RestAnswer answer) {
        if (kind == WireKind.ANOMALY) {
            anomalies.add(answer.body());
        }
    }

    OkxSession session() {
        return Objects.requireNonNull(session);
    }

    void await(BooleanSupplier condition) {
        final long untilNs = System.nanoTime() + PATIENCE_NS;
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).as("waited in vain, told " + told).isLessThan(untilNs);
            poll();
        }
    }

    private void poll() {
        final int work = venue.poll() + mailbox.drain(100);
        if (session != null) {
            session.onTimer(ProcessClock.epochNs());
        }
        if (work == 0) {
            LockSupport.parkNanos(TimeUnit.MICROSECONDS.toNanos(200));
        }
    }

    /** Asks the session something, and waits for the answer. */
    <T> VenueAnswer<T> ask(Consumer<Consumer<VenueAnswer<T>>> question) {
        final List<VenueAnswer<T>> answers = new ArrayList<>();
        question.accept(answers::add);
        await(() -> !answers.isEmpty());
        return answers.getFirst();
    }

    <T> T get(Consumer<Consumer<VenueAnswer<T>>> question) {
        final VenueAnswer<T> answer = ask(question);
        assertThat(answer).isInstanceOf(VenueAnswer.Ok.class);
        return ((VenueAnswer.Ok<T>) answer).value();
    }

    /** Where the last order stands. */
    VenueAnswer<VenueOrder> status() {
        return ask(then -> session().query(now(), id(), shard, then));
    }

    /** Cancels the last order. */
    VenueAnswer<VenueOrder> cancel() {
        return ask(then -> session().cancel(now(), id(), shard, then));
    }

    /** The best price of a side, in ticks; side is bid or ask. */
    long bestTicks(String side) {
        final JSONObject ticker = rest("/api/v5/market/ticker?instId=" + shard.symbol());
        return ticker.getJSONArray("data")
                .getJSONObject(0)
                .getBigDecimal(side + "Px")
                .movePointLeft(shard.priceExponent())
                .longValueExact();
    }

    JSONObject rest(String path) {
        final CompletableFuture<HttpResponse<String>> answer = http.sendAsync(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + venue.port() + path))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        await(answer::isDone);
        return new JSONObject(answer.join().body());
    }

    /** Places an order; the session is asked again while it does not know the instrument's number yet. */
    VenueAnswer<VenueOrder> place(Side side, TimeInForce timeInForce, boolean isPostOnly, long priceTicks, long lots) {
        VenueAnswer<VenueOrder> answer = ask(
                then -> session().place(now(), order(side, timeInForce, isPostOnly, priceTicks, lots), shard, then));
        final long untilNs = System.nanoTime() + PATIENCE_NS;
        while (isNotSent(answer) && System.nanoTime() < untilNs) {
            poll();
            answer = ask(then ->
                    session().place(now(), order(side, timeInForce, isPostOnly, priceTicks, lots), shard, then));
        }
        return answer;
    }

    private static long now() {
        return ProcessClock.epochNs();
    }

    private static boolean isNotSent(VenueAnswer<VenueOrder> answer) {
        return answer instanceof VenueAnswer.Refused<VenueOrder> refused && VenueSession.isNotSent(refused.code());
    }

    PlaceRequest order(Side side, TimeInForce timeInForce, boolean isPostOnly, long priceTicks, long lots) {
        lastOrder++;
        final long nowNs = ProcessClock.epochNs();
        return new PlaceRequest(
                id(),
                1,
                side,
                priceTicks == 0 ? OrderType.MARKET : OrderType.LIMIT,
                timeInForce,
                isPostOnly,
                isReduceOnly,
                priceTicks,
                lots,
                nowNs,
                nowNs + SECOND_NS,
                0);
    }

    /** Of the last order. */
    private AttemptId id() {
        return new AttemptId(0, lastOrder, 1);
    }

    /** The same in the log. */
    String name() {
        return id().clientOrderId(1);
    }

    @Override
    public void onReady() {}

    @Override
    public void onDown() {
        told.add("down");
    }

    @Override
    public void onTrade(VenueShard of, VenueTrade trade) {
        told.add("trade " + trade.clientOrderId() + " " + trade.quantityLots());
    }

    @Override
    public void onOrder(VenueShard of, VenueOrder order, long venueTimeNs) {
        told.add("order " + order.clientOrderId() + " " + order.status());
        if (order.status() == VenueOrder.Status.FILLED) {
            filledQuantities.add(order.filledQuantity());
        }
    }

    @Override
    public void onBalance(VenueBalance balance) {}

    @Override
    public void onPosition(VenuePosition position) {}

    @Override
    public void onTransfer(VenueTransfer transfer) {}

    @Override
    public void onUnclear(VenueShard of, String clientOrderId) {
        throw new AssertionError("the venue made no sense of " + clientOrderId);
    }

    @Override
    public void close() {
        session().close();
        http.shutdownNow();
        venue.close();
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
    }
}
