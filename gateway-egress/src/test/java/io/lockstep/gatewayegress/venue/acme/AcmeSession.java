package io.lockstep.gatewayegress.venue.acme;

import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.log.Side;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.PlaceRequest;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.AccountQueries;
import io.lockstep.gatewayegress.venue.AccountReview;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueBalance;
import io.lockstep.gatewayegress.venue.VenueBooking;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.VenuePosition;
import io.lockstep.gatewayegress.venue.VenueTrade;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import io.lockstep.gatewayegress.venue.protocol.ProtocolSession;
import io.lockstep.gatewayegress.venue.protocol.RequestBudget.Use;
import io.lockstep.gatewayegress.venue.protocol.RequestText;
import io.lockstep.gatewayegress.venue.protocol.SessionSettings;
import io.lockstep.gatewayegress.venue.protocol.VenueKey;
import io.lockstep.gatewayegress.venue.protocol.VenueWire;
import io.lockstep.gatewayegress.venue.protocol.VenueWire.Channel;
import io.lockstep.gatewayegress.venue.protocol.WireJournal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** An Acme account with one shard: all requests and events use one WebSocket, and each response is a list of rows. */
final class AcmeSession extends ProtocolSession {
    private static final int UNKNOWN_ORDER = -404;

    private interface RowReader<T> {
        T read(FlatJson json, String prefix) throws IOException;
    }

    private final int cell;
    private final Listener listener;
    private final Queries queries = new Queries();
    private List<VenueShard> shards = List.of();

    AcmeSession(
            SessionSettings settings, VenueKey key, VenueWire.Opener wires, WireJournal journal, Listener listener) {
        super(settings, new AcmeProtocol(key), key, wires, journal, listener);
        cell = settings.cell();
        this.listener = listener;
    }

    @Override
    public void shards(List<VenueShard> newShards) {
        shards = newShards;
    }

    @Override
    protected void onDocuments(long nowNs, Channel channel, List<FlatJson> documents) throws IOException {
        final FlatJson json = FlatJson.only(documents);
        final String id = json.text("id");
        switch (id) {
            case AcmeProtocol.LOGIN -> life.onLogon(nowNs, json.find("error"));
            case AcmeProtocol.SUBSCRIBE -> life.onSubscribed(nowNs);
            case AcmeProtocol.PING -> {}
            case "trade" -> listener.onTrade(shards.getFirst(), trade(json, "rows.0."));
            case "order" -> listener.onOrder(shards.getFirst(), order(json, "rows.0."), nowNs);
            default -> pending.onAnswer(id, 0, json);
        }
    }

    @Override
    public void place(long nowNs, PlaceRequest request, VenueShard shard, Consumer<VenueAnswer<VenueOrder>> then) {
        at(nowNs);
        final VenueAnswer<VenueOrder> notSent = line.refusal(nowNs, life.isUp(), 1);
        if (notSent != null) {
            then.accept(notSent);
            return;
        }
        final Map<String, String> params = Map.of(
                "clientId",
                request.id().clientOrderId(cell),
                "type",
                request.type().name(),
                "side",
                request.side().name(),
                "timeInForce",
                request.timeInForce().name(),
                "price",
                Decimals.text(request.priceTicks(), shard.priceExponent()),
                "size",
                Decimals.text(request.quantityLots(), shard.quantityExponent()),
                "deadline",
                Long.toString(TimeUnit.NANOSECONDS.toMillis(request.deadlineNs())));
        send(nowNs, "place", params, AcmeSession::order, first(then));
    }

    @Override
    public void cancel(long nowNs, AttemptId id, VenueShard shard, Consumer<VenueAnswer<VenueOrder>> then) {
        request(nowNs, "cancel", id.clientOrderId(cell), AcmeSession::order, first(then));
    }

    @Override
    public void query(long nowNs, AttemptId id, VenueShard shard, Consumer<VenueAnswer<VenueOrder>> then) {
        request(nowNs, "query", id.clientOrderId(cell), AcmeSession::order, first(then));
    }

    @Override
    public void query(long nowNs, long venueOrderId, VenueShard shard, Consumer<VenueAnswer<VenueOrder>> then) {
        request(nowNs, "query", venueOrderId, AcmeSession::order, first(then));
    }

    private <T> void request(
            long nowNs, String method, Object argument, RowReader<T> reader, Consumer<VenueAnswer<List<T>>> then) {
        final Use use = method.equals("cancel") ? Use.CANCEL : Use.QUERY;
        ask(nowNs, use, 1, then, atNs -> send(atNs, method, Map.of("argument", argument.toString()), reader, then));
    }

    private <T> void send(
            long nowNs,
            String method,
            Map<String, String> params,
            RowReader<T> reader,
            Consumer<VenueAnswer<List<T>>> then) {
        final long id = pending.add(nowNs, then, (_, documents) -> {
            final FlatJson json = FlatJson.only(documents);
            if (json.has("error")) {
                return new VenueAnswer.Refused<>((int) -json.number("code"), json.text("error"));
            }
            final List<T> rows = new ArrayList<>();
            for (int i = 0; i < json.size("rows"); i++) {
                rows.add(reader.read(json, "rows." + i + "."));
            }
            return new VenueAnswer.Ok<>(rows);
        });
        wire.send(Channel.ORDERS, RequestText.json(Long.toString(id), method, params));
    }

    private static <T> Consumer<VenueAnswer<List<T>>> first(Consumer<VenueAnswer<T>> then) {
        return VenueAnswer.onOk(rows -> then.accept(new VenueAnswer.Ok<>(rows.getFirst())), then);
    }

    private static VenueOrder order(FlatJson json, String p) throws IOException {
        return new VenueOrder(
                json.text(p + "clientId"),
                json.number(p + "orderId"),
                VenueOrder.Status.valueOf(json.text(p + "status")));
    }

    private VenueTrade trade(FlatJson json, String p) throws IOException {
        return new VenueTrade(
                json.text(p + "clientId"),
                json.number(p + "orderId"),
                json.number(p + "tradeId"),
                Side.valueOf(json.text(p + "side")),
                Decimals.parse(json.text(p + "price"), shards.getFirst().priceExponent()),
                Decimals.parse(json.text(p + "size"), shards.getFirst().quantityExponent()),
                0,
                "",
                false,
                json.timeNs(p + "time"));
    }

    private static VenueBalance balance(FlatJson json, String p) throws IOException {
        final long units = VenueBalance.units(json.text(p + "amount"));
        return new VenueBalance(json.text(p + "asset"), units, units, 0);
    }

    @Override
    public boolean hasDeadManSwitch() {
        return false;
    }

    @Override
    public void countDown(long nowNs, VenueShard shard, long lengthNs, Consumer<VenueAnswer<Long>> then) {
        then.accept(new VenueAnswer.Unknown<>("Acme has no dead-man switch"));
    }

    @Override
    public int unknownOrderCode() {
        return UNKNOWN_ORDER;
    }

    @Override
    protected boolean isUnlisted(int code) {
        return false;
    }

    @Override
    protected AccountQueries queries() {
        return queries;
    }

    @Override
    public AccountReview review() {
        return queries;
    }

    private final class Queries implements AccountQueries, AccountReview {
        @Override
        public void openOrders(long nowNs, VenueShard shard, Consumer<VenueAnswer<List<VenueOrder>>> then) {
            request(nowNs, "open", "", AcmeSession::order, then);
        }

        @Override
        public void trades(long nowNs, VenueShard shard, long fromId, Consumer<VenueAnswer<List<VenueTrade>>> then) {
            request(nowNs, "trades", fromId, AcmeSession.this::trade, then);
        }

        @Override
        public void orders(long nowNs, VenueShard shard, long fromId, Consumer<VenueAnswer<List<VenueOrder>>> then) {
            request(nowNs, "orders", fromId, AcmeSession::order, then);
        }

        @Override
        public void bookings(long nowNs, long fromNs, Consumer<VenueAnswer<List<VenueBooking>>> then) {
            then.accept(new VenueAnswer.Ok<>(List.of()));
        }

        @Override
        public void balances(long nowNs, Consumer<VenueAnswer<List<VenueBalance>>> then) {
            request(nowNs, "balances", "", AcmeSession::balance, then);
        }

        @Override
        public void positions(long nowNs, Consumer<VenueAnswer<List<VenuePosition>>> then) {
            then.accept(new VenueAnswer.Ok<>(List.of()));
        }

        @Override
        public int tradesAtOnce() {
            return Integer.MAX_VALUE;
        }

        @Override
        public void rights(long nowNs, Consumer<VenueAnswer<Rights>> then) {
            final RowReader<Rights> reader =
                    (json, p) -> new Rights(true, json.flag(p + "trade"), json.flag(p + "withdraw"), false);
            request(nowNs, "account", "", reader, first(then));
        }

        @Override
        public void terms(long nowNs, VenueShard shard, Consumer<VenueAnswer<Terms>> then) {
            final RowReader<Terms> reader = (json, p) -> new Terms(json.text(p + "fee"), json.text(p + "fee"), "", "");
            request(nowNs, "account", "", reader, first(then));
        }
    }
}
