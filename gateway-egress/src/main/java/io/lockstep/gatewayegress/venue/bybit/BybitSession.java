package io.lockstep.gatewayegress.venue.bybit;

import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.PlaceRequest;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.AccountQueries;
import io.lockstep.gatewayegress.venue.AccountReview;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.protocol.Anomalies;
import io.lockstep.gatewayegress.venue.protocol.EndpointLimit;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import io.lockstep.gatewayegress.venue.protocol.ProtocolSession;
import io.lockstep.gatewayegress.venue.protocol.RequestBudget.Use;
import io.lockstep.gatewayegress.venue.protocol.SessionSettings;
import io.lockstep.gatewayegress.venue.protocol.VenueKey;
import io.lockstep.gatewayegress.venue.protocol.VenueWire;
import io.lockstep.gatewayegress.venue.protocol.VenueWire.Channel;
import io.lockstep.gatewayegress.venue.protocol.WireJournal;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One category of a unified account: orders and events over web sockets, queries over REST. */
final class BybitSession extends ProtocolSession {
    private static final long WINDOW_MS = 5_000;
    private static final int RETRIES = 3;

    /** Limits are per second; requests that were sent that far apart may arrive closer together. */
    private static final long LIMIT_WINDOW_NS = TimeUnit.MILLISECONDS.toNanos(1_100);

    private static final int QUERIES_PER_SECOND = 50;
    private static final int SETTINGS_PER_SECOND = 5;
    private static final Map<String, Integer> LOWER_LIMITS =
            Map.of("account/transaction-log", 25, "account/fee-rate", 5, "user/query-api", 10);

    private final SessionSettings settings;
    private final BybitDialect dialect;
    private final VenueKey key;
    private final Map<Integer, VenueShard> shards = new TreeMap<>();
    private final Map<String, EndpointLimit> limits = new HashMap<>();
    private final StopReceipts receipts = new StopReceipts();
    private final AccountEvents events;
    private final BybitQueries queries;
    private final StringBuilder text = new StringBuilder();

    BybitSession(
            SessionSettings settings, VenueKey key, VenueWire.Opener wires, WireJournal journal, Listener listener) {
        super(settings, new BybitProtocol(BybitDialect.of(settings.venue()), key), key, wires, journal, listener);
        this.settings = settings;
        this.key = key;
        dialect = BybitDialect.of(settings.venue());
        events = new AccountEvents(shards.values(), listener, receipts);
        queries = new BybitQueries(dialect, this, shards.values());
    }

    @Override
    public boolean listsOwnTrades() {
        return true;
    }

    @Override
    protected AccountQueries queries() {
        return queries;
    }

    @Override
    public AccountReview review() {
        return new BybitReview(dialect, this);
    }

    @Override
    public void shards(List<VenueShard> added) {
        added.forEach(shard -> shards.put(shard.shardId(), shard));
    }

    @Override
    public boolean sharesMarginMode() {
        return true;
    }

    @Override
    public int unknownOrderCode() {
        return Responses.UNKNOWN_ORDER;
    }

    @Override
    protected boolean isUnlisted(int code) {
        return code == Responses.UNLISTED;
    }

    @Override
    public boolean isKeyRejected(int code) {
        return Responses.KEY_REJECTED.contains(code);
    }

    @Override
    public void onTimer(long atNs) {
        super.onTimer(atNs);
        events.onTimer(atNs);
        receipts.onTimer(atNs);
    }

    @Override
    protected void onDocuments(long atNs, Channel channel, List<FlatJson> documents) throws IOException {
        final FlatJson json = FlatJson.only(documents);
        switch (json.optional("op")) {
            case "ping", "pong" -> {}
            case "auth", "subscribe" -> onHandshake(atNs, channel, json);
            default -> {
                if (json.has("reqId")) {
                    pending.onAnswer(json.text("reqId"), 0, json);
                } else {
                    onPush(atNs, json);
                }
            }
        }
    }

    /** The two sockets report success in different fields. */
    private void onHandshake(long atNs, Channel channel, FlatJson json) {
        if (!json.optional("success").equals("true")
                && !json.optional("retCode").equals("0")) {
            life.onRefused(
                    atNs,
                    (json.optional("retCode") + " " + json.optional("retMsg") + json.optional("ret_msg")).strip());
        } else if (channel == Channel.ORDERS) {
            life.onLogon(atNs, null);
        } else if (json.optional("op").equals("auth")) {
            life.onStreamLogon(atNs);
        } else {
            life.onSubscribed(atNs);
        }
    }

    private void onPush(long atNs, FlatJson json) {
        try {
            events.onPush(atNs, json);
        } catch (IOException e) {
            anomalies.add(Anomalies.Kind.SENSELESS, "an event: " + e.getMessage());
            secondLook.want();
        }
    }

    /** The order carries the log's time and its own window, so the venue rejects it after its deadline. */
    @Override
    public void place(long atNs, PlaceRequest request, VenueShard shard, Consumer<VenueAnswer<VenueOrder>> then) {
        at(atNs);
        final VenueAnswer<VenueOrder> refusal = line.refusal(atNs, life.isUp(), 0);
        if (refusal != null) {
            then.accept(refusal);
            return;
        }
        final Consumer<VenueAnswer<VenueOrder>> onResponse =
                request.id().isStop() ? receipts.expect(request.id().clientOrderId(settings.cell()), then) : then;
        send(
                "order.create",
                TimeUnit.NANOSECONDS.toMillis(request.committedTimeNs()),
                TimeUnit.NANOSECONDS.toMillis(request.deadlineNs() - request.committedTimeNs()),
                dialect.describe(request, settings.cell(), shard),
                answer -> {
                    budget.answeredOrder();
                    backOffIfLimited(answer, true);
                    onResponse.accept(answer);
                });
    }

    @Override
    public void cancel(long atNs, AttemptId id, VenueShard shard, Consumer<VenueAnswer<VenueOrder>> then) {
        ask(
                atNs,
                Use.CANCEL,
                0,
                limit("order.cancel", dialect.ordersPerSecond),
                then,
                _ -> send("order.cancel", venueMs(), WINDOW_MS, dialect.identify(id, settings.cell(), shard), then));
    }

    private void send(
            String op, long timestampMs, long windowMs, CharSequence members, Consumer<VenueAnswer<VenueOrder>> then) {
        final Consumer<VenueAnswer<VenueOrder>> onAnswer = answer -> {
            if (answer instanceof VenueAnswer.Refused<VenueOrder> refused && refused.code() == Responses.RESTARTING) {
                life.onNotice(nowNs());
            }
            then.accept(answer);
        };
        final long id = pending.add(nowNs(), onAnswer, Responses.of(BybitDialect::acknowledged));
        text.setLength(0);
        text.append("{\"reqId\":\"").append(id).append("\",\"op\":\"").append(op);
        text.append("\",\"header\":{\"X-BAPI-TIMESTAMP\":\"").append(timestampMs);
        text.append("\",\"X-BAPI-RECV-WINDOW\":\"").append(windowMs);
        wire.send(Channel.ORDERS, text.append("\"},\"args\":[{").append(members).append("}]}"));
    }

    @Override
    public void query(long atNs, AttemptId id, VenueShard shard, Consumer<VenueAnswer<VenueOrder>> then) {
        at(atNs);
        queries.order(shard, id.clientOrderId(settings.cell()), orUnknown(then));
    }

    @Override
    public void query(long atNs, long venueOrderId, VenueShard shard, Consumer<VenueAnswer<VenueOrder>> then) {
        then.accept(BybitQueries.notByNumber());
    }

    /** Bybit offers cancel-on-disconnect to institutions only. */
    @Override
    public boolean hasDeadManSwitch() {
        return false;
    }

    @Override
    public void countDown(long atNs, VenueShard shard, long lengthNs, Consumer<VenueAnswer<Long>> then) {
        then.accept(new VenueAnswer.Refused<>(NOT_CONNECTED, "the venue has no dead-man switch: nothing was sent"));
    }

    long venueMs() {
        return clock.venueMs(nowNs());
    }

    /** Sends a signed GET request. Another program can use up the account's rate limit, so such a rejection is retried. */
    <T> void get(String endpoint, String query, Responses.Reader<T> reader, Consumer<VenueAnswer<T>> then) {
        get(endpoint, query, reader, then, RETRIES);
    }

    private <T> void get(
            String endpoint, String query, Responses.Reader<T> reader, Consumer<VenueAnswer<T>> then, int retries) {
        final Consumer<VenueAnswer<T>> retrying = answer -> {
            if (backOffIfLimited(answer, false) && retries > 0) {
                get(endpoint, query, reader, then, retries - 1);
            } else {
                then.accept(answer);
            }
        };
        final EndpointLimit limit = limit(endpoint, LOWER_LIMITS.getOrDefault(endpoint, QUERIES_PER_SECOND));
        final String target = "/v5/" + endpoint + (query.isEmpty() ? "" : "?" + query);
        ask(
                nowNs(),
                Use.QUERY,
                1,
                limit,
                then,
                sentNs -> wire.get(pending.add(sentNs, retrying, Responses.of(reader)), target, headers(query)));
    }

    /** Changes a setting of the account. */
    void set(String endpoint, String body, Consumer<VenueAnswer<Boolean>> then) {
        ask(nowNs(), Use.QUERY, 1, limit(endpoint, SETTINGS_PER_SECOND), then, sentNs -> {
            final Map<String, String> headers = new TreeMap<>(headers(body));
            headers.put("Content-Type", "application/json");
            wire.post(pending.add(sentNs, then, Responses.of(_ -> true)), "/v5/" + endpoint, headers, body);
        });
    }

    private Map<String, String> headers(String query) {
        final String time = Long.toString(venueMs());
        return Map.of(
                "X-BAPI-API-KEY",
                key.apiKey(),
                "X-BAPI-TIMESTAMP",
                time,
                "X-BAPI-RECV-WINDOW",
                Long.toString(WINDOW_MS),
                "X-BAPI-SIGN",
                key.signer().sign(time + key.apiKey() + WINDOW_MS + query));
    }

    private @Nullable EndpointLimit limit(String endpoint, int perSecond) {
        return settings.areLimitsDocumented()
                ? limits.computeIfAbsent(endpoint, _ -> new EndpointLimit(perSecond, LIMIT_WINDOW_NS))
                : null;
    }

    private boolean backOffIfLimited(VenueAnswer<?> answer, boolean onlyOrders) {
        final boolean isLimited = Responses.isRateLimited(answer);
        if (isLimited) {
            final long venueNs = clock.venueNs(nowNs());
            budget.onStop(venueNs, venueNs + LIMIT_WINDOW_NS, onlyOrders);
        }
        return isLimited;
    }
}
