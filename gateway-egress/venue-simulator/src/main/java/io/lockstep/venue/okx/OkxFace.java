package io.lockstep.venue.okx;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.common.Json;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.common.VenueError;
import io.lockstep.venue.exchange.entry.AlgoRequest;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.service.Outcome;
import io.lockstep.venue.face.Args;
import io.lockstep.venue.face.Row;
import io.lockstep.venue.face.TradeFaults;
import io.lockstep.venue.faults.FaultPlan;
import io.lockstep.venue.server.Connection;
import io.lockstep.venue.server.EventFaults;
import io.lockstep.venue.server.Face;
import io.lockstep.venue.server.Restrictions;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Takes what comes to the exchange in OKX's words, and finds who answers it. */
final class OkxFace implements Face {
    static final String REST = "/api/v5/";
    static final String STREAMS = "/ws/v5/";
    private static final String TRADE = "trade/";
    private static final List<String> COUNTED_OPS = List.of("login", "subscribe", "unsubscribe");

    /** What a text on a web socket says. */
    private record Request(String id, String op, List<Args> args, String expTime) {}

    private final PaperVenue venue;
    private final Passphrases passphrases;
    private final boolean hasRateLimits;
    private final EndpointLimits limits = new EndpointLimits();
    private final Sessions sessions;
    private final PublicApi publicApi;
    private final AccountApi accountApi;
    private final TradeDesk trades;
    private final AlgoDesk algos;
    private final PublicChannels publicChannels;
    private final PrivateChannels privateChannels;

    /**
     * Speaks for the exchange from now on.
     *
     * @param onListener runs when somebody listens to the market
     */
    OkxFace(PaperVenue venue, FaultPlan plan, OkxSettings settings, Restrictions restrictions, Runnable onListener) {
        hasRateLimits = settings.hasRateLimits();
        this.venue = venue;
        passphrases = settings.passphrases();
        final Instruments instruments = new Instruments(venue.listings().all());
        final AccountModes modes = new AccountModes(venue, restrictions, settings.quoteCurrencies());
        final OrderRows orders = new OrderRows(venue, modes);
        final AccountRows accounts = new AccountRows(venue, instruments, modes);
        final MarketRows market = new MarketRows(venue);
        sessions = new Sessions(venue, plan);
        publicApi = new PublicApi(venue, instruments, market);
        final TradeFaults faults =
                new TradeFaults(venue, plan, OkxErrors.TIMED_OUT, OkxErrors.UNAVAILABLE, OkxErrors.BUSY);
        algos = new AlgoDesk(venue, instruments, modes, faults);
        accountApi = new AccountApi(venue, instruments, modes, orders, accounts, publicApi, algos);
        trades = new TradeDesk(venue, instruments, modes, orders, faults);
        publicChannels = new PublicChannels(venue, instruments, market, onListener);
        privateChannels = new PrivateChannels(venue, instruments, orders, accounts, new EventFaults(venue, plan));
    }

    @Override
    public boolean has(String path) {
        return path.startsWith(REST) || path.startsWith(STREAMS);
    }

    // REST

    @Override
    public void onRequest(Connection connection, Face.Request request) {
        final Reply reply = Reply.overHttp(venue, connection, request.method().equals("POST"));
        try {
            final QueryStringDecoder target = new QueryStringDecoder(request.target());

            final String path = target.path()
                    .substring(Math.min(REST.length(), target.path().length()));
            ask(connection, request, path, Args.ofQuery(target), reply);
        } catch (Refusal refusal) {
            reply.refuse(OkxErrors.of(refusal.error()));
        } catch (IOException | IllegalArgumentException _) {
            reply.refuse(OkxErrors.JSON);
        }
    }

    private void ask(Connection connection, Face.Request request, String path, Args query, Reply reply)
            throws Refusal, IOException {
        final String name = request.method() + " " + path;
        final List<? extends Json.Body> data = publicApi.ask(name, query);
        if (data != null) {
            reply.send(data);
            return;
        }
        final Asker asker =
                Asker.of(connection, request, passphrases, venue.time().epochMs());
        if (hasRateLimits) {
            limits.admit(asker.apiKey(), name, venue.time().monotonicNs() / 1_000_000);
        }
        final boolean isPost = request.method().equals("POST");
        final List<Args> body = isPost ? Args.parse(request.body()) : List.of(query);
        final Args first = body.isEmpty() ? Args.NONE : body.getFirst();
        if (name.equals("GET trade/order")) {
            trades.status(asker, query, reply);
        } else if (name.equals("POST trade/cancel-all-after")) {
            trades.countDown(asker, first, reply);
        } else if (name.equals("POST trade/order-algo")) {
            algos.change(asker, AlgoRequest.PLACE, body, Asker.expiry(request), reply);
        } else if (name.equals("POST trade/cancel-algos")) {
            algos.change(asker, AlgoRequest.CANCEL, body, Asker.expiry(request), reply);
        } else if (isPost && path.startsWith(TRADE)) {
            final String expiry = request.headers().getOrDefault("exptime", first.text("expTime"));
            if (!trades.ask(asker, path.substring(TRADE.length()), body, expiry, reply)) {
                reply.refuse(OkxErrors.UNSUPPORTED_PATH);
            }
        } else if (!accountApi.ask(asker, name, first, reply)) {
            reply.refuse(OkxErrors.UNSUPPORTED_PATH);
        }
    }

    // Web sockets

    @Override
    public void onWebSocket(Connection connection, String path) {
        sessions.onOpened(connection, path);
    }

    @Override
    public void onClosed(Connection connection) {
        final Session session = sessions.of(connection);
        publicChannels.onClosed(session);
        privateChannels.onClosed(session);
        sessions.onClosed(connection);
    }

    @Override
    public void onText(Connection connection, byte[] text) {
        final Session session = sessions.of(connection);
        final String said = new String(text, StandardCharsets.UTF_8);
        if (said.equals("ping")) {
            connection.sendText("pong".getBytes(StandardCharsets.US_ASCII));
            return;
        }
        try {
            ask(session, parse(text));
        } catch (IOException _) {
            session.refuse("", new VenueError(60012, "Invalid request: " + said, 0));
        }
    }

    private static Request parse(byte[] text) throws IOException {
        final Map<String, String> values = new LinkedHashMap<>();
        List<Args> args = List.of();
        try (JsonParser json = Json.FACTORY.createParser(text)) {
            if (json.nextToken() != JsonToken.START_OBJECT) {
                throw new IOException("not an object");
            }
            while (json.nextToken() == JsonToken.FIELD_NAME) {
                final String name = json.currentName();
                final JsonToken value = json.nextToken();
                if (name.equals("args") && value == JsonToken.START_ARRAY) {
                    args = Args.array(json);
                } else if (value.isScalarValue()) {
                    values.put(name, json.getText());
                } else {
                    throw new IOException(name + " is nested");
                }
            }
            if (json.nextToken() != null) {
                throw new IOException("trailing data after the JSON");
            }
        }
        return new Request(
                values.getOrDefault("id", ""), values.getOrDefault("op", ""), args, values.getOrDefault("expTime", ""));
    }

    private void ask(Session session, Request request) {
        final boolean isCounted = hasRateLimits && COUNTED_OPS.contains(request.op);
        if (isCounted && !session.admit(venue.time().monotonicNs())) {
            session.refuse(request.id, new VenueError(60014, "Requests too frequent.", 0));
            return;
        }
        switch (request.op) {
            case "login" -> logOn(session, request);
            case "subscribe", "unsubscribe" -> request.args.forEach(arg -> subscribe(session, request, arg));
            default -> trade(session, request);
        }
    }

    private void trade(Session session, Request request) {
        final Reply reply = new Reply(
                venue,
                session.connection(),
                request.id,
                request.op,
                true,
                venue.time().epochNs());
        if (!session.isFor("private")) {
            session.refuse(
                    request.id,
                    new VenueError(
                            60028,
                            "The current operation is not supported by this URL. Please use the correct WebSocket URL for the"
                                    + " operation.",
                            0));
        } else if (!session.isLoggedOn()) {
            session.refuse(request.id, new VenueError(60011, "Please log in", 0));
        } else if (request.id.isEmpty()) {
            session.refuse("", new VenueError(60027, "Parameter id can not be empty.", 0));
        } else if (!trades.ask(session.asker(), request.op, request.args, request.expTime, reply)) {
            session.refuse(request.id, new VenueError(60019, "Invalid op: " + request.op, 0));
        }
    }

    private void logOn(Session session, Request request) {
        if (session.isLoggedOn()) {
            session.refuse(
                    "", new VenueError(60031, "The WebSocket endpoint does not allow multiple or repeated logins.", 0));
            return;
        }
        try {
            final Args said = request.args.isEmpty() ? Args.NONE : request.args.getFirst();
            final Asker asker = Asker.of(
                    session.connection(), said, passphrases, venue.time().epochMs());
            venue.unified()
                    .ask(
                            asker.on(Market.SPOT),
                            Asker.now(venue),
                            outcome -> {
                                if (outcome instanceof Outcome.Refused(var error)) {
                                    return () -> session.refuse("", Asker.logOnError(error));
                                }
                                return () -> {
                                    session.logOn(asker.apiKey());
                                    session.tell(new Row()
                                            .put("event", "login")
                                            .put("code", "0")
                                            .put("msg", ""));
                                };
                            },
                            _ -> new Outcome.Done());
        } catch (Refusal refusal) {
            session.refuse("", Asker.logOnError(refusal.error()));
        }
    }

    private void subscribe(Session session, Request request, Args arg) {
        final String channel = arg.text("channel");
        final boolean isPrivate = PrivateChannels.NAMES.contains(channel);
        if (!isPrivate && !PublicChannels.NAMES.contains(channel)) {
            session.refuse(
                    request.id,
                    new VenueError(
                            60018,
                            "Wrong URL or channel:" + channel
                                    + " doesn't exist. Please use the correct URL, channel and parameters referring to API"
                                    + " document.",
                            0));
            return;
        }
        if (isPrivate != session.isFor("private")) {
            session.refuse(
                    request.id,
                    new VenueError(
                            60008,
                            "The current WebSocket endpoint does not support subscribing to " + channel
                                    + " channels. Please check the WebSocket URL",
                            0));
            return;
        }
        if (isPrivate && !session.isLoggedOn()) {
            session.refuse(request.id, new VenueError(60011, "Please log in", 0));
            return;
        }
        final Row answer = request.id.isEmpty() ? new Row() : new Row().put("id", request.id);
        final Row told = new Row();
        arg.values().forEach(told::put);
        try {
            if (request.op.equals("unsubscribe")) {
                publicChannels.unsubscribe(session, arg);
                privateChannels.unsubscribe(session, arg);
                session.tell(answer.put("event", "unsubscribe").object("arg", told));
                return;
            }
            final Runnable begin =
                    isPrivate ? privateChannels.subscribe(session, arg) : publicChannels.subscribe(session, arg);
            session.tell(answer.put("event", "subscribe").object("arg", told));
            begin.run();
        } catch (Refusal refusal) {
            final VenueError error = OkxErrors.of(refusal.error());
            session.refuse(request.id, new VenueError(60018, error.message(), 0));
        }
    }
}
