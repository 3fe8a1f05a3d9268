package io.lockstep.gatewayegress.venue.bybit;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.outbox.OrderType;
import io.lockstep.codecs.outbox.PositionSide;
import io.lockstep.codecs.outbox.Side;
import io.lockstep.codecs.outbox.TimeInForce;
import io.lockstep.codecs.outbox.Venue;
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
import io.lockstep.gatewayegress.venue.protocol.SessionSettings;
import io.lockstep.gatewayegress.venue.protocol.VenueKey;
import io.lockstep.gatewayegress.venue.protocol.VenueWire;
import io.lockstep.gatewayegress.venue.protocol.VenueWire.RestAnswer;
import io.lockstep.gatewayegress.venue.protocol.WireJournal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** A connected session in virtual time, whose venue is the test. Texts may have apostrophes for quotes. */
final class ScriptedVenue implements VenueWire, VenueSession.Listener {
    static final long SECOND = 1_000_000_000;
    static final long START_MS = 1_800_000_000_000L;
    static final AttemptId ID = new AttemptId(0, 7, 1);
    static final VenueShard SHARD = shard(0, "BTCUSDT", PositionSide.NET);

    final List<String> sent = new ArrayList<>();
    final List<String> events = new ArrayList<>();
    final List<VenueTrade> trades = new ArrayList<>();
    final BybitSession session;
    long nowNs = START_MS * 1_000_000;

    /** The body of the response to a REST request. HTML has the status 403. */
    UnaryOperator<String> rest = _ -> list("");

    private final Deque<Runnable> responses = new ArrayDeque<>();

    ScriptedVenue(VenueShard... shards) {
        session = new BybitSession(
                new SessionSettings(Venue.BYBIT_LINEAR, 1, 5 * SECOND, SECOND, true, false),
                VenueKey.unsigned("paper"),
                _ -> this,
                WireJournal.NONE,
                this);
        session.shards(List.of(shards));
        pass(1);
        session.onOpened(nowNs, Channel.ORDERS);
        respond("{'op':'auth','retCode':0}");
        session.onOpened(nowNs, Channel.USER);
        push("{'op':'auth','success':true}");
        push("{'op':'subscribe','success':true}");
        assertThat(events).containsExactly("ready");
        events.clear();
        sent.clear();
    }

    static VenueShard shard(int id, String symbol, PositionSide side) {
        return new VenueShard(id, 0, Venue.BYBIT_LINEAR, symbol, -4, -3, side, "BTC", "USDT", "USDT", 0);
    }

    static String list(String rows) {
        return "{'retCode':0,'result':{'nextPageCursor':'','list':[" + rows + "]}}";
    }

    void pass(int seconds) {
        for (int i = 0; i < 10 * seconds; i++) {
            nowNs += SECOND / 10;
            session.onTimer(nowNs);
            while (!responses.isEmpty()) {
                responses.remove().run();
            }
        }
    }

    <T> VenueAnswer<T> ask(Consumer<Consumer<VenueAnswer<T>>> request) {
        final List<VenueAnswer<T>> answers = new ArrayList<>();
        request.accept(answers::add);
        for (int i = 0; i < 30 && answers.isEmpty(); i++) {
            pass(1);
        }
        assertThat(answers).hasSize(1);
        return answers.getFirst();
    }

    <T> T value(Consumer<Consumer<VenueAnswer<T>>> request) {
        final VenueAnswer<T> answer = ask(request);
        assertThat(answer).isInstanceOf(VenueAnswer.Ok.class);
        return ((VenueAnswer.Ok<T>) answer).value();
    }

    void place(Consumer<VenueAnswer<VenueOrder>> then) {
        place(ID, then);
    }

    void place(AttemptId id, Consumer<VenueAnswer<VenueOrder>> then) {
        session.place(
                nowNs,
                new PlaceRequest(
                        id,
                        1,
                        Side.BUY,
                        OrderType.LIMIT,
                        TimeInForce.GTC,
                        true,
                        false,
                        1_000_000,
                        5,
                        nowNs,
                        nowNs + SECOND,
                        0),
                SHARD,
                then);
    }

    void respond(String text) {
        session.onText(nowNs, Channel.ORDERS, text.replace('\'', '"'));
    }

    void push(String text) {
        session.onText(nowNs, Channel.USER, text.replace('\'', '"'));
    }

    @Override
    public void get(long id, String target, Map<String, String> headers) {
        if (id > 0) {
            sent.add(target);
        }
        final String body = id < 0 ? "{'time':" + nowNs / 1_000_000 + "}" : rest.apply(target);
        responses.add(() ->
                session.onRest(nowNs, id, RestAnswer.of(body.startsWith("<") ? 403 : 200, body.replace('\'', '"'))));
    }

    @Override
    public void post(long id, String target, Map<String, String> headers, String body) {
        throw new AssertionError(target);
    }

    @Override
    public void send(Channel channel, CharSequence text) {
        sent.add(text.toString());
    }

    @Override
    public void open(Channel channel, String path) {}

    @Override
    public void close(Channel channel) {}

    @Override
    public void onReady() {
        events.add("ready");
    }

    @Override
    public void onDown() {
        events.add("down");
    }

    @Override
    public void onTrade(VenueShard shard, VenueTrade trade) {
        trades.add(trade);
        events.add("fill on " + shard.shardId());
    }

    @Override
    public void onOrder(VenueShard shard, VenueOrder order, long venueTimeNs) {
        events.add(order.status().name());
    }

    @Override
    public void onUnclear(VenueShard shard, String clientOrderId) {
        events.add("unclear");
    }

    @Override
    public void onBooked() {
        events.add("booked");
    }

    @Override
    public void onBalance(VenueBalance balance) {}

    @Override
    public void onPosition(VenuePosition position) {}

    @Override
    public void onTransfer(VenueTransfer transfer) {}
}
