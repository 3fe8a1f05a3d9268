package io.lockstep.gatewayegress.venue.okx;

import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.PlaceRequest;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.AccountQueries;
import io.lockstep.gatewayegress.venue.AccountReview;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.protocol.Anomalies;
import io.lockstep.gatewayegress.venue.protocol.ConditionalOrder;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import io.lockstep.gatewayegress.venue.protocol.ProtocolSession;
import io.lockstep.gatewayegress.venue.protocol.RequestBudget.Use;
import io.lockstep.gatewayegress.venue.protocol.RequestLine;
import io.lockstep.gatewayegress.venue.protocol.SessionSettings;
import io.lockstep.gatewayegress.venue.protocol.VenueKey;
import io.lockstep.gatewayegress.venue.protocol.VenueWire;
import io.lockstep.gatewayegress.venue.protocol.VenueWire.Channel;
import io.lockstep.gatewayegress.venue.protocol.WireJournal;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * An OKX account, one kind of its instruments: orders and the account's events over the private web socket, queries over
 * REST. An order carries the time after which the venue must not carry it out.
 */
public final class OkxSession extends ProtocolSession {
    private static final long MIN_COUNTDOWN_SECONDS = 10;
    private static final long MAX_COUNTDOWN_SECONDS = 120;

    /** Marks the cell's ordinary orders on this market, which are all that its countdown cancels. */
    private final String tag;

    private final OkxRest rest;
    private final OkxDialect dialect;
    private final int cell;
    private final OkxRequests requests;
    private final AccountEvents events;
    private final OkxQueries queries;
    private final InstrumentCodes codes;
    private final AccountMode mode;
    private final OkxStops stops;
    private final Listener listener;
    private final StringBuilder text = new StringBuilder();

    public OkxSession(
            SessionSettings settings, VenueKey key, VenueWire.Opener wires, WireJournal journal, Listener listener) {
        final OkxDialect dialect = OkxDialect.of(settings.venue());
        super(settings, new OkxProtocol(dialect, key), key, wires, journal, listener);
        this.dialect = dialect;
        cell = settings.cell();
        requests = new OkxRequests(pending, this::onTooMany);
        final MarginModes modes = new MarginModes(listener::onMarginChanged);
        events = new AccountEvents(cell, listener, anomalies, fields, modes);
        final RestHeaders headers = new RestHeaders(key, clock, settings.isTestnet());
        tag = "L" + cell + dialect.name();
        rest = new OkxRest(this, headers, requests, fields, wire);
        queries = new OkxQueries(dialect, rest, modes);
        stops = new OkxStops(rest, requests, cell);
        this.listener = listener;
        codes = new InstrumentCodes(dialect, rest);
        mode = new AccountMode(queries::accountMode);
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
        return new OkxReview(dialect, queries);
    }

    /** The venue counts in intervals of two seconds. */
    private void onTooMany(long code) {
        final long venueNs = clock.venueNs(nowNs());
        budget.onStop(venueNs, venueNs + TimeUnit.SECONDS.toNanos(2), false);
    }

    @Override
    public void shards(List<VenueShard> shards) {
        events.shards(shards);
        codes.shards(shards);
    }

    /** The session asks for it before it sends the first order. */
    @Override
    public long contractUnits(VenueShard shard) {
        final InstrumentCodes.Told instrument = codes.find(shard.symbol());
        return instrument == null ? 0 : instrument.contractUnits();
    }

    @Override
    public void useMarginMode(VenueShard shard, boolean isIsolated) {
        queries.modes().use(shard.symbol(), isIsolated);
    }

    @Override
    public int unknownOrderCode() {
        return OkxDialect.UNKNOWN_ORDER;
    }

    @Override
    protected boolean isUnlisted(int code) {
        return code == OkxDialect.UNLISTED;
    }

    @Override
    public boolean isKeyRejected(int code) {
        return OkxDialect.KEY_REJECTED.contains(code);
    }

    @Override
    public void onTimer(long atNs) {
        super.onTimer(atNs);
        if (!life.isUp()) {
            mode.forget();
            return;
        }
        codes.onTimer(atNs);
        if (dialect == OkxDialect.SPOT) {
            mode.onTimer(atNs);
        }
    }

    @Override
    protected void onDocuments(long atNs, Channel channel, List<FlatJson> documents) throws IOException {
        onDocument(atNs, FlatJson.only(documents));
    }

    private void onDocument(long atNs, FlatJson json) {
        final String id = json.find("id");
        final String channel = json.find("arg.channel");
        if (json.has("event")) {
            onEvent(atNs, json);
        } else if (id != null) {
            fields.look(OkxFields.TAKEN, json, "");
            pending.onAnswer(id, 0, json);
        } else if (channel == null) {
            anomalies.add(Anomalies.Kind.UNASKED, "the message is neither a response nor an event");
            secondLook.want();
        } else if (!events.onPush(json, channel)) {
            secondLook.want();
        }
    }

    private void onEvent(long atNs, FlatJson json) {
        fields.look(OkxFields.CONNECTION, json, "");
        try {
            if (!OkxProtocol.onEvent(life, atNs, json)) {
                anomalies.add(Anomalies.Kind.UNKNOWN_EVENT, json.find("event") + " " + json.find("code"));
                secondLook.want();
            }
        } catch (IOException e) {
            anomalies.add(Anomalies.Kind.SENSELESS, "an event: " + e.getMessage());
        }
    }

    // What the gateway asks over web socket

    @Override
    public void place(long atNs, PlaceRequest request, VenueShard shard, Consumer<VenueAnswer<VenueOrder>> then) {
        at(atNs);
        final InstrumentCodes.Told instrument = codes.find(shard.symbol());
        final String tradeMode = dialect == OkxDialect.SPOT
                ? mode.spotMode()
                : MarginModes.name(queries.modes().isIsolated(shard.symbol()));
        final boolean isPrepared = instrument != null
                && tradeMode != null
                && (request.id().isStop() || instrument.code() != InstrumentCodes.NO_CODE);
        final VenueAnswer<VenueOrder> refusal = line.refusal(atNs, life.isUp() && isPrepared, 0);
        if (refusal != null || instrument == null || tradeMode == null) {
            then.accept(refusal);
            return;
        }
        final Map<String, String> args = new LinkedHashMap<>();
        final Consumer<VenueAnswer<VenueOrder>> counted = answer -> {
            budget.answeredOrder();
            then.accept(answer);
        };
        if (request.id().isStop()) {
            dialect.describe(request, shard, tradeMode, args);
            stops.place(request, shard, args, counted);
            return;
        }
        args.put("clOrdId", OrderNames.atVenue(request.id(), cell));
        dialect.describe(request, shard, tradeMode, args);
        args.put("tag", tag);
        final String expiry = Long.toString(TimeUnit.NANOSECONDS.toMillis(request.deadlineNs()));
        send(atNs, "order", "\"expTime\":\"" + expiry + "\",", instrument.code(), args, counted);
    }

    @Override
    public void cancel(long atNs, AttemptId id, VenueShard shard, Consumer<VenueAnswer<VenueOrder>> then) {
        at(atNs);
        final InstrumentCodes.Told instrument = codes.find(shard.symbol());
        if (instrument == null || (!id.isStop() && instrument.code() == InstrumentCodes.NO_CODE)) {
            then.accept(RequestLine.notConnected());
            return;
        }
        ask(atNs, Use.CANCEL, 1, then, sentNs -> {
            if (id.isStop()) {
                cancelStop(id, shard, then);
                return;
            }
            final Map<String, String> args = new LinkedHashMap<>();
            args.put("clOrdId", OrderNames.atVenue(id, cell));
            send(sentNs, "cancel-order", "", instrument.code(), args, then);
        });
    }

    /** No event reports the cancellation, and the response only means that it was accepted. */
    private void cancelStop(AttemptId id, VenueShard shard, Consumer<VenueAnswer<VenueOrder>> then) {
        stops.cancel(id, shard, answer -> {
            then.accept(answer);
            if (answer instanceof VenueAnswer.Ok<VenueOrder>) {
                stops.query(nowNs(), id, state -> onStopCancelled(id, shard, state));
            }
        });
    }

    private void onStopCancelled(AttemptId id, VenueShard shard, VenueAnswer<ConditionalOrder> state) {
        if (state instanceof VenueAnswer.Ok(ConditionalOrder(var stop, var triggeredIds))
                && stop.status() == VenueOrder.Status.CANCELLED
                && triggeredIds.isEmpty()) {
            listener.onOrder(shard, stop, nowNs());
        } else {
            listener.onUnclear(shard, id.clientOrderId(cell));
        }
    }

    private void send(
            long atNs,
            String op,
            String expiry,
            long instrumentCode,
            Map<String, String> args,
            Consumer<VenueAnswer<VenueOrder>> then) {
        final long id = requests.add(atNs, then);
        text.setLength(0);
        text.append("{\"id\":\"")
                .append(id)
                .append("\",\"op\":\"")
                .append(op)
                .append("\",")
                .append(expiry);
        text.append("\"args\":[{\"instIdCode\":").append(instrumentCode);
        OkxDialect.appendArguments(text, args);
        wire.send(Channel.ORDERS, text.append("}]}"));
    }

    // … and the rest over REST

    @Override
    public void query(long atNs, AttemptId id, VenueShard shard, Consumer<VenueAnswer<VenueOrder>> then) {
        if (id.isStop()) {
            stops.query(atNs, id, VenueAnswer.onOk(stop -> stop.resolve(this, shard, then), then));
        } else {
            queries.order(atNs, shard, "clOrdId", OrderNames.atVenue(id, cell), orUnknown(then));
        }
    }

    @Override
    public boolean renamesTriggeredStops() {
        return true;
    }

    @Override
    public void triggeredOrders(long atNs, AttemptId id, Consumer<VenueAnswer<List<Long>>> then) {
        stops.query(atNs, id, VenueAnswer.onOk(stop -> then.accept(new VenueAnswer.Ok<>(stop.triggeredIds())), then));
    }

    @Override
    public void query(long atNs, long venueOrderId, VenueShard shard, Consumer<VenueAnswer<VenueOrder>> then) {
        queries.order(atNs, shard, "ordId", Long.toString(venueOrderId), orUnknown(then));
    }

    @Override
    public boolean hasDeadManSwitch() {
        return true;
    }

    @Override
    public String countdownScope(VenueShard shard) {
        return tag;
    }

    @Override
    public long maxCountdownNs() {
        return TimeUnit.SECONDS.toNanos(MAX_COUNTDOWN_SECONDS);
    }

    @Override
    public boolean countdownSparesStops() {
        return true;
    }

    @Override
    public void countDown(long atNs, VenueShard shard, long lengthNs, Consumer<VenueAnswer<Long>> then) {
        final long seconds = lengthNs == 0
                ? 0
                : Math.clamp(TimeUnit.NANOSECONDS.toSeconds(lengthNs), MIN_COUNTDOWN_SECONDS, MAX_COUNTDOWN_SECONDS);
        final String body = "{\"timeOut\":\"" + seconds + "\",\"tag\":\"" + tag + "\"}";
        ask(
                atNs,
                Use.CANCEL,
                1,
                then,
                sentNs -> rest.post(
                        requests.addRest(sentNs, then, _ -> TimeUnit.SECONDS.toNanos(seconds)),
                        Long.MAX_VALUE,
                        "/api/v5/trade/cancel-all-after",
                        body));
    }
}
