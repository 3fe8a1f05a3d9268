package io.lockstep.venue.bybit;

import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.common.VenueError;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.request.Caller;
import io.lockstep.venue.exchange.request.Parameters;
import io.lockstep.venue.exchange.request.RequestSignature;
import io.lockstep.venue.exchange.service.Outcome;
import io.lockstep.venue.face.Args;
import io.lockstep.venue.face.Row;
import io.lockstep.venue.faults.Fault;
import io.lockstep.venue.faults.FaultPlan;
import io.lockstep.venue.server.Connection;
import io.lockstep.venue.server.EventFaults;
import io.lockstep.venue.server.Face;
import io.lockstep.venue.server.ServerSettings;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** Routes Bybit's REST requests and web socket messages, and authenticates the sockets. */
final class BybitFace implements Face {
    static final String ROOT = "/v5/";
    private static final String TRADE = "/v5/trade";
    private static final String PRIVATE = "/v5/private";
    private static final Map<String, Market> PUBLIC =
            Map.of("/v5/public/spot", Market.SPOT, "/v5/public/linear", Market.USDM);
    private static final int SPOT_TOPICS_PER_REQUEST = 10;

    /** @param apiKey empty until it is authenticated */
    private record Socket(Connection connection, String path, String apiKey) {}

    private final PaperVenue venue;
    private final FaultPlan faults;
    private final MarketApi market;
    private final AccountApi accounts;
    private final OrderApi orders;
    private final PublicTopics publicTopics;
    private final PrivateTopics privateTopics;
    private final Map<Connection, Socket> sockets = new LinkedHashMap<>();

    BybitFace(PaperVenue venue, ServerSettings settings, BybitFrontEnd.Configured options, Runnable onListener) {
        this.venue = venue;
        faults = settings.faults();
        market = new MarketApi(venue);
        accounts = new AccountApi(venue, settings.restrictions(), options.hasLastPageCursor());
        publicTopics = new PublicTopics(venue, market, faults, onListener);
        privateTopics = new PrivateTopics(venue, accounts, new EventFaults(venue, faults));
        orders = new OrderApi(venue, settings, options, privateTopics);
        injectConnectionFaults();
    }

    private void injectConnectionFaults() {
        venue.later(TimeUnit.SECONDS.toNanos(1), this::injectConnectionFaults);
        for (final Connection connection : List.copyOf(sockets.keySet())) {
            if (faults.strikes(Fault.CONNECTION_CUT)) {
                connection.cut();
            } else if (faults.strikes(Fault.SILENT_STREAM)) {
                connection.fallSilent();
            }
        }
    }

    @Override
    public boolean has(String path) {
        return path.startsWith(ROOT);
    }

    @Override
    public void onRequest(Connection connection, Request request) {
        Call call = Call.overRest(venue, connection, Map.of(), "", Args.NONE);
        try {
            final QueryStringDecoder target = new QueryStringDecoder(request.target());
            final String endpoint = target.path().substring(ROOT.length());
            if (request.method().equals("POST")) {
                call = Call.overRest(
                        venue,
                        connection,
                        request.headers(),
                        request.body(),
                        Args.parse(request.body()).stream().findFirst().orElse(Args.NONE));
                final Call.Query setting = accounts.setting(endpoint, call);
                if (setting == null) {
                    orders.post(endpoint, call);
                } else {
                    call.answer(setting);
                }
            } else {
                call = Call.overRest(venue, connection, request.headers(), target.rawQuery(), Args.ofQuery(target));
                if (endpoint.startsWith("market/")) {
                    call.send(Outcome.OK, call.success(market.get(endpoint, call)));
                } else {
                    call.answer(accounts.query(endpoint, call));
                }
            }
        } catch (Refusal refusal) {
            call.refuse(refusal.error());
        } catch (IOException | IllegalArgumentException _) {
            call.refuse(BybitErrors.invalid("request").error());
        }
    }

    @Override
    public void onWebSocket(Connection connection, String path) {
        sockets.put(connection, new Socket(connection, path, ""));
    }

    @Override
    public void onClosed(Connection connection) {
        sockets.remove(connection);
        publicTopics.onClosed(connection);
        privateTopics.onClosed(connection);
    }

    @Override
    public void onText(Connection connection, byte[] text) {
        final Socket socket = Objects.requireNonNull(sockets.get(connection));
        SocketRequest request = new SocketRequest(Map.of(), List.of(), Args.NONE);
        try {
            request = SocketRequest.parse(text);
            switch (request.field("op")) {
                case "ping" ->
                    connection.sendText(acknowledgement(socket, request, 0, "pong")
                            .put("op", PUBLIC.containsKey(socket.path) ? "ping" : "pong")
                            .bytes());
                case "auth" -> authenticate(socket, request);
                case "subscribe", "unsubscribe" -> subscribe(socket, request);
                default -> trade(socket, request);
            }
        } catch (Refusal refusal) {
            reject(socket, request, refusal.error());
        } catch (IOException _) {
            reject(socket, request, BybitErrors.invalid("request").error());
        }
    }

    private void trade(Socket socket, SocketRequest request) throws Refusal {
        final String op = request.field("op");
        if (!socket.path.equals(TRADE)
                || !List.of("order.create", "order.amend", "order.cancel").contains(op)) {
            throw BybitErrors.invalid("op");
        }
        orders.post(
                op.replace('.', '/'),
                new Call(
                        venue,
                        socket.connection,
                        account(socket),
                        RequestSignature.LOGGED_ON,
                        request.fields(),
                        request.order(),
                        op,
                        request.field("reqid")));
    }

    private static String account(Socket socket) throws Refusal {
        if (socket.apiKey.isEmpty()) {
            throw new Refusal(BybitErrors.NOT_LOGGED_ON);
        }
        return socket.apiKey;
    }

    /** The arguments are the key, an expiry time, and a signature of that time. */
    private void authenticate(Socket socket, SocketRequest request) throws Refusal {
        final List<String> words = request.words();
        if (words.size() != 3 || !words.get(1).matches("[0-9]{1,18}") || !socket.apiKey.isEmpty()) {
            throw BybitErrors.invalid("args");
        }
        if (Long.parseLong(words.get(1)) < venue.time().epochMs()) {
            throw new Refusal(BybitErrors.EXPIRED);
        }
        final Parameters now = new Parameters();
        now.put("timestamp", Long.toString(venue.time().epochMs()));
        final Caller caller = new Caller(
                socket.connection.lane(),
                Market.SPOT,
                words.getFirst(),
                new RequestSignature("GET/realtime" + words.get(1), words.get(2), false));
        final Outcome.Answer answer = outcome -> () -> {
            if (outcome instanceof Outcome.Refused(var error)) {
                reject(socket, request, error);
            } else {
                sockets.replace(socket.connection, new Socket(socket.connection, socket.path, caller.apiKey()));
                socket.connection.sendText(acknowledgement(socket, request, 0, socket.path.equals(TRADE) ? "OK" : "")
                        .bytes());
            }
        };
        venue.unified().ask(caller, now, answer, _ -> new Outcome.Done());
    }

    private void subscribe(Socket socket, SocketRequest request) throws Refusal {
        final Market category = PUBLIC.get(socket.path);
        if (category == null
                ? !socket.path.equals(PRIVATE)
                : category == Market.SPOT && request.words().size() > SPOT_TOPICS_PER_REQUEST) {
            throw BybitErrors.invalid("args");
        }
        final boolean isOn = request.field("op").equals("subscribe");
        final List<Runnable> changes = new ArrayList<>();
        for (final String topic : request.words()) {
            changes.add(
                    category == null
                            ? privateTopics.change(socket.connection, account(socket), topic, isOn)
                            : publicTopics.change(socket.connection, category, topic, isOn));
        }
        socket.connection.sendText(acknowledgement(socket, request, 0, "").bytes());
        changes.forEach(Runnable::run);
    }

    private static void reject(Socket socket, SocketRequest request, VenueError refusal) {
        final VenueError error =
                BybitErrors.of(refusal, request.order().text("category").equals("spot"));
        socket.connection.sendText(
                acknowledgement(socket, request, error.code(), error.message()).bytes());
    }

    /** The trade socket has other field names than the streams. */
    private static Row acknowledgement(Socket socket, SocketRequest request, int code, String message) {
        final Row row = socket.path.equals(TRADE)
                ? new Row()
                        .put("reqId", request.field("reqid"))
                        .number("retCode", code)
                        .put("retMsg", message)
                        .put("connId", "paper")
                : new Row()
                        .flag("success", code == 0)
                        .put("ret_msg", message)
                        .put("conn_id", "paper")
                        .put("req_id", request.field("req_id"));
        return row.put("op", request.field("op"));
    }
}
