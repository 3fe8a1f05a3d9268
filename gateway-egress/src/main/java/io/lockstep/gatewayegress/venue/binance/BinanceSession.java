package io.lockstep.gatewayegress.venue.binance;

import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.PlaceRequest;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.AccountQueries;
import io.lockstep.gatewayegress.venue.AccountReview;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.protocol.Anomalies;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import io.lockstep.gatewayegress.venue.protocol.JsonRequest;
import io.lockstep.gatewayegress.venue.protocol.ProtocolSession;
import io.lockstep.gatewayegress.venue.protocol.RequestBudget.Use;
import io.lockstep.gatewayegress.venue.protocol.SessionSettings;
import io.lockstep.gatewayegress.venue.protocol.VenueKey;
import io.lockstep.gatewayegress.venue.protocol.VenueWire;
import io.lockstep.gatewayegress.venue.protocol.VenueWire.Channel;
import io.lockstep.gatewayegress.venue.protocol.VenueWire.RestAnswer;
import io.lockstep.gatewayegress.venue.protocol.WireJournal;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A Binance account, spot or USD-M: orders over the web socket API, queries over REST, events over the user stream.
 * Orders carry the committed time and a short receive window, so that the venue refuses what comes late; queries carry the
 * venue's own time. All are signed where the account has a key.
 */
public final class BinanceSession extends ProtocolSession {
    private static final BinanceOrderParameters PARAMETERS = new BinanceOrderParameters();
    private static final int UNKNOWN_ORDER = -2013;

    /** Unknown, or closed for good. */
    private static final Set<Integer> UNLISTED = Set.of(-1121, -4141);

    private static final Set<Integer> KEY_REJECTED = Set.of(-1002, -1022, -2014, -2015);

    private final BinanceDialect dialect;
    private final int cell;

    /** Only the live spot host serves {@code /sapi}. */
    private final boolean hasWalletApi;

    private final VenueKey key;
    private final BinanceProtocol protocol;
    private final RateLimitWords limits;
    private final BinanceRequests requests;
    private final LimitQuestions limitQuestions;
    private final AccountEvents events;
    private final BinanceQueries queries;
    private final JsonRequest reusedRequest = new JsonRequest();

    public BinanceSession(
            SessionSettings settings, VenueKey key, VenueWire.Opener wires, WireJournal journal, Listener listener) {
        final BinanceDialect dialect = BinanceDialect.of(settings.venue());
        final BinanceProtocol protocol = new BinanceProtocol(dialect, key);
        super(settings, protocol, key, wires, journal, listener);
        this.dialect = dialect;
        this.protocol = protocol;
        cell = settings.cell();
        hasWalletApi = dialect == BinanceDialect.SPOT && !settings.isTestnet();
        this.key = key;
        limits = new RateLimitWords(budget);
        requests = new BinanceRequests(dialect, fields, pending);
        limitQuestions = new LimitQuestions(dialect, clock, budget, limits, fields, wire, anomalies);
        events = new AccountEvents(dialect, cell, listener, budget, anomalies, fields);
        queries = new BinanceQueries(this, dialect, key, clock, requests, fields, wire, events.outside());
    }

    @Override
    protected AccountQueries queries() {
        return queries;
    }

    @Override
    public AccountReview review() {
        return new BinanceReview(dialect, queries, hasWalletApi);
    }

    @Override
    public void shards(List<VenueShard> shards) {
        events.shards(shards);
        shards.forEach(shard -> limitQuestions.symbol(shard.symbol()));
    }

    @Override
    public int unknownOrderCode() {
        return UNKNOWN_ORDER;
    }

    @Override
    public void onTimer(long nowNs) {
        at(nowNs);
        limitQuestions.onTimer(nowNs);
        super.onTimer(nowNs);
    }

    @Override
    protected boolean isUnlisted(int code) {
        return UNLISTED.contains(code);
    }

    @Override
    public boolean isKeyRejected(int code) {
        return KEY_REJECTED.contains(code);
    }

    @Override
    public boolean hasTransferHistory() {
        return hasWalletApi;
    }

    @Override
    public boolean listsOwnTrades() {
        return dialect != BinanceDialect.SPOT;
    }

    @Override
    public void onEventsMissed() {
        events.outside().onEventsMissed();
    }

    @Override
    public boolean isStatementComplete() {
        return dialect != BinanceDialect.SPOT || events.outside().isComplete();
    }

    // What the wire tells

    @Override
    public void onOpened(long nowNs, Channel channel) {
        if (channel == Channel.ORDERS) {
            limitQuestions.onConnected();
        }
        super.onOpened(nowNs, channel);
    }

    @Override
    protected void onDocuments(long nowNs, Channel channel, List<FlatJson> documents) {
        for (int i = 0; i < documents.size(); i++) {
            onDocument(nowNs, channel, documents.get(i));
        }
    }

    private void onDocument(long nowNs, Channel channel, FlatJson json) {
        final String id = json.find("id");
        final String type = events.type(json);
        if (id != null && channel == Channel.ORDERS) {
            onAnswer(nowNs, id, json);
        } else if (type == null) {
            if (id == null && !(channel == Channel.USER && json.has("result"))) {
                anomalies.add(Anomalies.Kind.UNASKED, "the message is neither a response nor an event");
                secondLook.want();
            }
        } else {
            BinanceProtocol.onEvent(life, nowNs, type);
            if (!events.onEvent(json, type)) {
                secondLook.want();
            }
        }
    }

    private void onAnswer(long nowNs, String id, FlatJson json) {
        try {
            limits.onAnswer(clock.venueNs(nowNs), json);
        } catch (IOException e) {
            anomalies.add(Anomalies.Kind.SENSELESS, "limits: " + e.getMessage());
        }
        fields.look(BinanceFields.ANSWER, json, "");
        try {
            if (protocol.onAnswer(life, nowNs, id, json)) {
                fields.look(BinanceFields.SESSION, json, "result.");
                return;
            }
        } catch (IOException e) {
            anomalies.add(Anomalies.Kind.SENSELESS_ANSWER, id + ": " + e.getMessage());
            return; // it will not become ready, and begins anew
        }
        fields.look(json.has("result.algoId") ? BinanceFields.ALGO_ORDER : BinanceFields.ORDER, json, "result.");
        requests.onAnswer(id, json);
    }

    /** Of the answer that tells the limits only a few lines count. */
    @Override
    public void onRest(long nowNs, long requestId, RestAnswer answer) {
        final boolean isOfLimits = LimitQuestions.isAsked(requestId);
        final RestAnswer kept = isOfLimits ? LimitQuestions.kept(answer) : answer;
        limits.onRest(clock.venueNs(nowNs), kept);
        super.onRest(nowNs, requestId, kept);
        if (isOfLimits) {
            limitQuestions.onRest(nowNs, requestId, kept);
        }
    }

    // What the gateway asks over web socket

    @Override
    public void place(long nowNs, PlaceRequest request, VenueShard shard, Consumer<VenueAnswer<VenueOrder>> then) {
        at(nowNs);
        final VenueAnswer<VenueOrder> refusal = line.refusal(nowNs, life.isUp(), dialect.placeWeight());
        if (refusal != null) {
            then.accept(refusal);
            return;
        }
        final JsonRequest params = newRequest();
        PARAMETERS.place(cell, request, shard, params);
        send(nowNs, dialect.isAlgo(request.id()) ? "algoOrder.place" : "order.place", params, answer -> {
            budget.answeredOrder();
            then.accept(answer);
        });
    }

    @Override
    public void cancel(long nowNs, AttemptId id, VenueShard shard, Consumer<VenueAnswer<VenueOrder>> then) {
        ask(nowNs, Use.CANCEL, 1, then, atNs -> {
            if (dialect.isAlgo(id)) {
                final JsonRequest params = newRequest();
                params.putNumber("timestamp", clock.venueMs(atNs));
                params.put("clientAlgoId", id.clientOrderId(cell));
                send(atNs, "algoOrder.cancel", params, then);
                return;
            }
            final JsonRequest params = params(shard, clock.venueNs(atNs));
            params.put("origClientOrderId", id.clientOrderId(cell));
            send(atNs, "order.cancel", params, then);
        });
    }

    @Override
    public void query(long nowNs, AttemptId id, VenueShard shard, Consumer<VenueAnswer<VenueOrder>> then) {
        if (dialect.isAlgo(id)) {
            queries.algoOrder(
                    nowNs, id.clientOrderId(cell), VenueAnswer.onOk(stop -> stop.resolve(this, shard, then), then));
        } else {
            query(nowNs, shard, "origClientOrderId", id.clientOrderId(cell), then);
        }
    }

    @Override
    public boolean renamesTriggeredStops() {
        return dialect == BinanceDialect.USDM;
    }

    @Override
    public void triggeredOrders(long nowNs, AttemptId id, Consumer<VenueAnswer<List<Long>>> then) {
        queries.algoOrder(
                nowNs,
                id.clientOrderId(cell),
                VenueAnswer.onOk(stop -> then.accept(new VenueAnswer.Ok<>(stop.triggeredIds())), then));
    }

    @Override
    public void query(long nowNs, long venueOrderId, VenueShard shard, Consumer<VenueAnswer<VenueOrder>> then) {
        query(nowNs, shard, "orderId", Long.toString(venueOrderId), then);
    }

    private void query(long nowNs, VenueShard shard, String by, String value, Consumer<VenueAnswer<VenueOrder>> then) {
        ask(nowNs, Use.QUERY, dialect.queryWeight(), then, atNs -> {
            final JsonRequest params = params(shard, clock.venueNs(atNs));
            params.put(by, value);
            send(atNs, "order.status", params, orUnknown(then));
        });
    }

    private JsonRequest params(VenueShard shard, long timeNs) {
        final JsonRequest params = newRequest();
        PARAMETERS.about(shard, timeNs, params);
        return params;
    }

    /** The result must be sent before the next call. */
    private JsonRequest newRequest() {
        reusedRequest.clear();
        if (!life.isLoggedOn()) {
            reusedRequest.put("apiKey", key.apiKey());
        }
        return reusedRequest;
    }

    private void send(long nowNs, String method, JsonRequest params, Consumer<VenueAnswer<VenueOrder>> then) {
        if (key.signer().isSigning() && !life.isLoggedOn()) {
            params.sign(key.signer());
        }
        wire.send(Channel.ORDERS, params.json(requests.add(nowNs, then), method));
    }

    @Override
    public boolean hasDeadManSwitch() {
        return dialect == BinanceDialect.USDM;
    }

    @Override
    public void countDown(long nowNs, VenueShard shard, long lengthNs, Consumer<VenueAnswer<Long>> then) {
        queries.countDown(nowNs, shard, lengthNs, then);
    }
}
