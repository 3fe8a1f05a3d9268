package io.lockstep.simulation.world;

import io.lockstep.edge.view.Channel;
import io.lockstep.gatewayegress.venue.protocol.VenueWire;
import io.lockstep.venue.server.VenueHandlers;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpMethod;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** The wire of one session, to the modelled venue. The gateway dies here when it is its time. */
public final class ModelledWire implements VenueWire {
    static final String API_KEY = "paper";

    /** The requests with fail points, in the protocols of all exchanges. */
    private static final Pattern PLACE = Pattern.compile("(algoOrder|order)\\.place|order|order\\.create");

    private static final Pattern CANCEL = Pattern.compile("(algoOrder|order)\\.cancel|cancel-order");
    private static final Pattern QUERY = Pattern.compile("order\\.status|/trade/order\\?|/realtime\\?.*orderLinkId");
    private static final Pattern TRADES = Pattern.compile("(Trades|/fills|/execution/list)\\?");
    private static final Pattern OPEN_ORDERS = Pattern.compile("(/openOrders|/orders-pending)\\?|/realtime\\?.*limit");

    private final VenueHandlers handlers;
    private final Network network;
    private final Node node;
    private final Node venue;
    private final VirtualTime time;
    private final LongSupplier clockNs;
    private final SplittableRandom random;
    private final FailPoints points;
    private final Listener session;
    private final Map<Channel, VenueConnection> channels = new EnumMap<>(Channel.class);
    private final List<VenueConnection> requests = new ArrayList<>();
    private final Set<String> placed = new HashSet<>();

    /** Applies to every response and event. */
    public UnaryOperator<String> damage = UnaryOperator.identity();

    /** A wire without partitions or fail points. */
    public static ModelledWire reliable(
            VenueHandlers handlers, VirtualTime time, SplittableRandom random, Listener session) {
        return new ModelledWire(
                handlers,
                Node.VENUE,
                new Network(),
                Node.GATEWAY_1,
                time,
                time::nowNs,
                random,
                new FailPoints(random),
                session);
    }

    /** @param session what is told */
    ModelledWire(
            VenueHandlers handlers,
            Node venue,
            Network network,
            Node node,
            VirtualTime time,
            LongSupplier clockNs,
            SplittableRandom random,
            FailPoints points,
            Listener session) {
        this.handlers = handlers;
        this.network = network;
        this.node = node;
        this.venue = venue;
        this.time = time;
        this.clockNs = clockNs;
        this.random = random;
        this.points = points;
        this.session = session;
    }

    @Override
    public void open(Channel channel, String path) {
        close(channel);
        points.at(FailPoint.WHILE_CONNECTING);
        channels.put(
                channel, VenueConnection.webSocket(handlers, time, random.split(), path, new ChannelListener(channel)));
    }

    @Override
    public void send(Channel channel, CharSequence request) {
        final String text = request.toString();
        final VenueConnection connection = channels.get(channel);
        final String method = value(text, "method") + value(text, "op");
        final boolean isPlace = PLACE.matcher(method).matches();
        if (isPlace) {
            points.at(FailPoint.IN_JOURNAL);
            points.at(FailPoint.BEFORE_SEND);
            placed.add(requestId(text));
        }
        if (connection != null) {
            connection.send(text);
        }
        if (isPlace) {
            points.at(FailPoint.AFTER_SEND);
        } else if (CANCEL.matcher(method).matches()) {
            points.at(FailPoint.AFTER_CANCEL);
        } else if (QUERY.matcher(method).matches()) {
            points.at(FailPoint.AFTER_QUERY);
        }
    }

    private static String requestId(String json) {
        return value(json, json.startsWith("{\"id\":") ? "id" : "reqId");
    }

    /** Of a text member near the beginning; empty where there is none. */
    private static String value(String json, String name) {
        final String start = "\"" + name + "\":\"";
        final int from = json.indexOf(start);
        final int to = json.indexOf('"', from + start.length());
        return from < 0 || to < 0 ? "" : json.substring(from + start.length(), to);
    }

    @Override
    public void close(Channel channel) {
        final VenueConnection connection = channels.remove(channel);
        if (connection != null) {
            connection.close();
        }
    }

    @Override
    public void get(long requestId, String pathAndQuery, Map<String, String> headers) {
        ask(requestId, HttpMethod.GET, pathAndQuery, headers, "");
        if (QUERY.matcher(pathAndQuery).find()) {
            points.at(FailPoint.AFTER_QUERY);
        }
    }

    @Override
    public void post(long requestId, String pathAndQuery, Map<String, String> headers, String body) {
        ask(requestId, HttpMethod.POST, pathAndQuery, headers, body);
    }

    private void ask(long requestId, HttpMethod method, String pathAndQuery, Map<String, String> headers, String body) {
        final boolean isOfTrades = TRADES.matcher(pathAndQuery).find();
        final boolean isOfOrders = OPEN_ORDERS.matcher(pathAndQuery).find();
        if (isOfTrades) {
            points.at(FailPoint.BEFORE_TRADES);
        } else if (isOfOrders) {
            points.at(FailPoint.BEFORE_OPEN_ORDERS);
        }
        requests.add(VenueConnection.ask(
                handlers,
                time,
                random.split(),
                method,
                pathAndQuery,
                headers,
                body,
                new RestListener(requestId, damage, answer -> {
                    session.onRest(clockNs.getAsLong(), requestId, answer);
                    if (isOfTrades) {
                        points.at(FailPoint.AFTER_TRADES);
                    } else if (isOfOrders) {
                        points.at(FailPoint.AFTER_OPEN_ORDERS);
                    }
                })));
    }

    /** What is on its way arrives, as far as the network lets it; the gateway may sleep meanwhile. */
    public void carry() {
        if (!network.isCut(node, venue)) {
            connections().forEach(VenueConnection::pollVenue);
        }
    }

    /** Tells the session what has come. */
    public void poll() {
        if (!network.isCut(venue, node)) {
            connections().forEach(VenueConnection::poll);
            requests.removeIf(VenueConnection::isOver);
        }
    }

    private List<VenueConnection> connections() {
        final List<VenueConnection> all = new ArrayList<>(channels.values());
        all.addAll(requests);
        return all;
    }

    /** The process is gone. */
    public void die() {
        channels.values().forEach(VenueConnection::die);
        requests.forEach(VenueConnection::die);
        channels.clear();
        requests.clear();
    }

    private final class ChannelListener implements VenueConnection.Listener {
        private final Channel channel;

        ChannelListener(Channel channel) {
            this.channel = channel;
        }

        @Override
        public void onOpened() {
            session.onOpened(clockNs.getAsLong(), channel);
        }

        @Override
        public void onText(String text) {
            final boolean isOfOrder = placed.remove(requestId(text));
            if (isOfOrder) {
                points.at(FailPoint.BEFORE_ANSWER);
            }
            session.onText(clockNs.getAsLong(), channel, damage.apply(text));
            if (isOfOrder) {
                points.at(FailPoint.AFTER_ANSWER);
            }
        }

        @Override
        public void onPinged() {
            session.onPinged(clockNs.getAsLong(), channel);
        }

        @Override
        public void onAnswer(FullHttpResponse answer) {
            throw new IllegalStateException("unexpected response on a WebSocket, status " + answer.status());
        }

        @Override
        public void onClosed() {
            channels.remove(channel);
            session.onClosed(clockNs.getAsLong(), channel);
        }
    }

    private interface Then {
        void onAnswer(RestAnswer answer);
    }

    private record RestListener(long requestId, UnaryOperator<String> damage, Then then)
            implements VenueConnection.Listener {
        @Override
        public void onOpened() {}

        @Override
        public void onText(String text) {}

        @Override
        public void onPinged() {}

        @Override
        public void onAnswer(FullHttpResponse answer) {
            then.onAnswer(new RestAnswer(
                    answer.status().code(),
                    answer.headers().getInt("X-MBX-USED-WEIGHT-1M", -1),
                    answer.headers().getInt("Retry-After", -1),
                    damage.apply(answer.content().toString(StandardCharsets.UTF_8))));
        }

        @Override
        public void onClosed() {
            then.onAnswer(RestAnswer.of(0, ""));
        }
    }
}
