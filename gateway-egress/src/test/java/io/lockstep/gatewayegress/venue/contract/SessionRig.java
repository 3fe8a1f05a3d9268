package io.lockstep.gatewayegress.venue.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.outbox.OrderType;
import io.lockstep.codecs.outbox.Side;
import io.lockstep.codecs.outbox.TimeInForce;
import io.lockstep.codecs.wire.WireKind;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.PlaceRequest;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.VenueAdapter;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueBalance;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.VenuePosition;
import io.lockstep.gatewayegress.venue.VenueSession;
import io.lockstep.gatewayegress.venue.VenueTrade;
import io.lockstep.gatewayegress.venue.VenueTransfer;
import io.lockstep.gatewayegress.venue.protocol.NettyVenueWire;
import io.lockstep.gatewayegress.venue.protocol.ProtocolSession;
import io.lockstep.gatewayegress.venue.protocol.RequestSigner;
import io.lockstep.gatewayegress.venue.protocol.SessionSettings;
import io.lockstep.gatewayegress.venue.protocol.VenueHosts;
import io.lockstep.gatewayegress.venue.protocol.VenueKey;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.net.Mailbox;
import io.lockstep.process.net.Route;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/** An adapter's order session over real sockets, and the events that it has reported. */
public class SessionRig implements VenueSession.Listener, AutoCloseable {
    private static final int CELL = 1;
    private static final AtomicLong ORDER_IDS = new AtomicLong();

    /** "ready", "down", "order ID STATUS" and "trade ID LOTS", in order. */
    public final List<String> events = new ArrayList<>();

    public final List<VenueTrade> trades = new ArrayList<>();

    /** The executed quantity of each order that was reported as FILLED. */
    public final List<String> filledQuantities = new ArrayList<>();

    /** Undocumented fields and values that the session found. */
    public final List<String> anomalies = new ArrayList<>();

    /** Everything in the wire journal. */
    public final List<String> journal = new ArrayList<>();

    public final VenueShard shard;

    /** Applies to the orders that are placed from now on. */
    public boolean isReduceOnly;

    private final TestLoop loop;
    private final VenueAdapter adapter;
    private final URI url;
    private final long windowNs;
    private final EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final Mailbox mailbox = new Mailbox(1_024);
    private final IntSupplier worker = this::poll;
    private @Nullable ProtocolSession session;
    private long lastOrderId;

    /** @param window the receive window of orders; the response timeout is twice as long */
    public SessionRig(TestLoop loop, VenueAdapter adapter, URI url, VenueShard shard, Duration window) {
        this.loop = loop;
        this.adapter = adapter;
        this.url = url;
        this.shard = shard;
        windowNs = window.toNanos();
        loop.add(worker);
    }

    static VenueKey key(String secret) {
        try {
            return new VenueKey(
                    TestVenue.API_KEY,
                    RequestSigner.hmac(secret.getBytes(StandardCharsets.US_ASCII)),
                    TestVenue.PASSPHRASE);
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    /** Opens a new session, as a gateway does that takes over, and waits until it is ready. */
    public final ProtocolSession open() {
        final ProtocolSession opened = connect(TestVenue.SECRET);
        await(opened::isReady);
        return opened;
    }

    final ProtocolSession connect(String secret) {
        final ProtocolSession opened = adapter.openSession(
                new SessionSettings(shard.venue(), CELL, 2 * windowNs, windowNs, false, false),
                key(secret),
                listener -> new NettyVenueWire(group, VenueHosts.at(url), Route.direct(), mailbox, listener),
                (_, kind, _, _, message) -> {
                    journal.add(message.body());
                    if (kind == WireKind.ANOMALY) {
                        anomalies.add(message.body());
                    }
                },
                this);
        session = opened;
        opened.shards(List.of(shard));
        return opened;
    }

    public final ProtocolSession session() {
        return Objects.requireNonNull(session);
    }

    private int poll() {
        final int work = mailbox.drain(100);
        if (session != null) {
            session.onTimer(ProcessClock.epochNs());
        }
        return work;
    }

    public final void await(BooleanSupplier condition) {
        loop.await(events, condition);
    }

    /** Sends a request, and waits for the response. */
    public final <T> VenueAnswer<T> ask(Consumer<Consumer<VenueAnswer<T>>> request) {
        final List<VenueAnswer<T>> answers = new ArrayList<>();
        request.accept(answers::add);
        await(() -> !answers.isEmpty());
        assertThat(answers).hasSize(1);
        return answers.getFirst();
    }

    /** As {@link #ask}, for a request that must succeed. */
    public final <T> T get(Consumer<Consumer<VenueAnswer<T>>> request) {
        return value(ask(request));
    }

    static <T> T value(VenueAnswer<T> answer) {
        assertThat(answer).isInstanceOf(VenueAnswer.Ok.class);
        return ((VenueAnswer.Ok<T>) answer).value();
    }

    /** Queries the last order. */
    public final VenueAnswer<VenueOrder> status() {
        return ask(then -> session().query(ProcessClock.epochNs(), id(), shard, then));
    }

    /** Cancels the last order. */
    public final VenueAnswer<VenueOrder> cancel() {
        return ask(then -> session().cancel(ProcessClock.epochNs(), id(), shard, then));
    }

    /** Places an order; a price of 0 means a market order. */
    public final VenueAnswer<VenueOrder> place(
            Side side, TimeInForce timeInForce, boolean isPostOnly, long priceTicks, long lots) {
        final List<VenueAnswer<VenueOrder>> answers =
                send(() -> order(side, timeInForce, isPostOnly, priceTicks, lots));
        await(() -> !answers.isEmpty());
        return answers.getFirst();
    }

    /**
     * Sends an order. Like the engine, it makes a new attempt while the session reports that it sent nothing, which OKX's does until
     * it has the instrument's code.
     *
     * @return receives the responses
     */
    final List<VenueAnswer<VenueOrder>> send(Supplier<PlaceRequest> attempts) {
        final List<VenueAnswer<VenueOrder>> answers = new ArrayList<>();
        await(() -> {
            answers.clear();
            session().place(ProcessClock.epochNs(), attempts.get(), shard, answers::add);
            return answers.stream()
                    .noneMatch(answer -> answer instanceof VenueAnswer.Refused<VenueOrder>(int code, String _)
                            && VenueSession.isNotSent(code));
        });
        return answers;
    }

    /** A new order, which becomes the last one. */
    public final PlaceRequest order(
            Side side, TimeInForce timeInForce, boolean isPostOnly, long priceTicks, long lots) {
        return order(ProcessClock.epochNs(), side, timeInForce, isPostOnly, priceTicks, lots);
    }

    final PlaceRequest order(
            long committedNs, Side side, TimeInForce timeInForce, boolean isPostOnly, long priceTicks, long lots) {
        lastOrderId = ORDER_IDS.incrementAndGet();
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
                committedNs,
                committedNs + windowNs,
                0);
    }

    final AttemptId id() {
        return new AttemptId(shard.shardId(), lastOrderId, 1);
    }

    /** The client order id of the last order. */
    public final String name() {
        return id().clientOrderId(CELL);
    }

    @Override
    public final void onReady() {
        events.add("ready");
    }

    @Override
    public final void onDown() {
        events.add("down");
    }

    @Override
    public final void onTrade(VenueShard of, VenueTrade trade) {
        assertThat(of).isEqualTo(shard);
        trades.add(trade);
        events.add("trade " + trade.clientOrderId() + " " + trade.quantityLots());
    }

    @Override
    public final void onOrder(VenueShard of, VenueOrder order, long venueTimeNs) {
        assertThat(of).isEqualTo(shard);
        events.add("order " + order.clientOrderId() + " " + order.status());
        if (order.status() == VenueOrder.Status.FILLED) {
            filledQuantities.add(order.filledQuantity());
        }
    }

    @Override
    public final void onBalance(VenueBalance balance) {}

    @Override
    public final void onPosition(VenuePosition position) {}

    @Override
    public final void onTransfer(VenueTransfer transfer) {}

    @Override
    public final void onUnclear(VenueShard of, String clientOrderId) {
        throw new AssertionError("the session could not interpret an event of " + clientOrderId);
    }

    @Override
    public void close() {
        loop.remove(worker);
        CloseHelper.close(session);
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
    }
}
