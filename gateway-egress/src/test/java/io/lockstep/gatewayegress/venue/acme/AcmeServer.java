package io.lockstep.gatewayegress.venue.acme;

import io.lockstep.gatewayegress.venue.contract.TestVenue;
import io.lockstep.gatewayegress.venue.protocol.RequestSigner;
import io.lockstep.process.ProcessClock;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketServerProtocolHandler;
import java.math.BigDecimal;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.json.JSONArray;
import org.json.JSONObject;

/** The test exchange Acme: one account, and one spot market with fixed prices. Its state belongs to its event loop. */
final class AcmeServer implements TestVenue {
    static final String SYMBOL = "BTC_EUR";

    private static final BigDecimal BID = new BigDecimal("99.90");
    private static final BigDecimal ASK = new BigDecimal("100.10");
    private static final BigDecimal MAX_SIZE = new BigDecimal("1000");

    private final EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final Channel server;
    private final Set<Channel> loggedIn = new HashSet<>();
    private final Set<Channel> subscribers = new HashSet<>();
    private final List<JSONObject> orders = new ArrayList<>();
    private final List<JSONObject> trades = new ArrayList<>();
    private BigDecimal base = BigDecimal.TEN;
    private BigDecimal quote = new BigDecimal("100000");

    AcmeServer() {
        server = new ServerBootstrap()
                .group(group)
                .channel(NioServerSocketChannel.class)
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        channel.pipeline()
                                .addLast(new HttpServerCodec())
                                .addLast(new HttpObjectAggregator(64 * 1024))
                                .addLast(new WebSocketServerProtocolHandler("/ws"))
                                .addLast(new Handler());
                    }
                })
                .bind("127.0.0.1", 0)
                .syncUninterruptibly()
                .channel();
    }

    private final class Handler extends SimpleChannelInboundHandler<Object> {
        @Override
        protected void channelRead0(ChannelHandlerContext context, Object message) {
            if (message instanceof FullHttpRequest request) {
                final byte[] body = rest(request.uri()).toString().getBytes(StandardCharsets.UTF_8);
                final DefaultFullHttpResponse response = new DefaultFullHttpResponse(
                        HttpVersion.HTTP_1_1, HttpResponseStatus.OK, Unpooled.wrappedBuffer(body));
                response.headers().set(HttpHeaderNames.CONTENT_LENGTH, body.length);
                context.writeAndFlush(response);
            } else if (message instanceof TextWebSocketFrame frame) {
                final JSONObject request = new JSONObject(frame.text());
                final JSONObject response =
                        respond(context.channel(), request.getString("method"), request.optJSONObject("params"));
                send(context.channel(), response.put("id", request.getString("id")));
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            context.close();
        }
    }

    private static Object rest(String path) {
        return switch (path) {
            case "/time" -> new JSONObject().put("time", ProcessClock.epochMs());
            case "/ticker" -> new JSONObject().put("last", ASK.toPlainString());
            default ->
                new JSONArray()
                        .put(new JSONObject(Map.of("symbol", SYMBOL, "base", "BTC", "quote", "EUR"))
                                .put("priceDecimals", 2)
                                .put("sizeDecimals", 3)
                                .put("maxSize", MAX_SIZE.movePointRight(3).longValue()));
        };
    }

    private JSONObject respond(Channel client, String method, JSONObject params) {
        if (method.equals("books")) {
            return new JSONObject(Map.of("symbol", SYMBOL, "bid", BID.toPlainString(), "ask", ASK.toPlainString()))
                    .put("size", MAX_SIZE.toPlainString())
                    .put("sequence", 1);
        }
        if (method.equals("login") && isSigned(params)) {
            loggedIn.add(client);
        }
        if (!loggedIn.contains(client)) {
            return error(401, "invalid key or signature");
        }
        final String argument = params.optString("argument");
        return switch (method) {
            case "subscribe" -> {
                subscribers.add(client);
                yield rows(List.of());
            }
            case "place" -> place(params);
            case "cancel" -> cancel(argument);
            case "query" -> find(argument).map(order -> rows(List.of(order))).orElse(error(404, "unknown order"));
            case "open" -> rows(orders.stream().filter(AcmeServer::isOpen).toList());
            case "orders" -> from(orders, "orderId", argument);
            case "trades" -> from(trades, "tradeId", argument);
            case "balances" ->
                rows(List.of(
                        new JSONObject(Map.of("asset", "BTC", "amount", base.toPlainString())),
                        new JSONObject(Map.of("asset", "EUR", "amount", quote.toPlainString()))));
            case "account" -> rows(List.of(new JSONObject(Map.of("trade", true, "withdraw", false, "fee", "0"))));
            default -> rows(List.of());
        };
    }

    private static boolean isSigned(JSONObject params) {
        try {
            final RequestSigner signer = RequestSigner.hmac(SECRET.getBytes(StandardCharsets.US_ASCII));
            return params.getString("apiKey").equals(API_KEY)
                    && params.getString("signature").equals(signer.sign(params.getString("time")));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private JSONObject place(JSONObject order) {
        final BigDecimal size = order.getBigDecimal("size");
        if (order.getLong("deadline") < ProcessClock.epochMs()) {
            return error(408, "the deadline has passed");
        }
        if (size.compareTo(MAX_SIZE) > 0) {
            return error(400, "the size exceeds the maximum");
        }
        if (find(order.getString("clientId")).isPresent()) {
            return error(409, "the client id is in use");
        }
        orders.add(order.put("orderId", 1_000 + orders.size()).put("status", "OPEN"));
        final boolean isBuy = order.getString("side").equals("BUY");
        final BigDecimal best = isBuy ? ASK : BID;
        final boolean crosses = order.getBigDecimal("price").compareTo(best) * (isBuy ? 1 : -1) >= 0;
        if (order.getString("type").equals("MARKET") || (order.getString("type").equals("LIMIT") && crosses)) {
            base = base.add(isBuy ? size : size.negate());
            quote = quote.add(best.multiply(isBuy ? size.negate() : size));
            trades.add(new JSONObject(order.toMap())
                    .put("tradeId", 1 + trades.size())
                    .put("price", best.toPlainString())
                    .put("time", ProcessClock.epochMs()));
            publish("trade", trades.getLast());
            order.put("status", "FILLED");
        } else if (order.getString("timeInForce").equals("IOC")) {
            order.put("status", "EXPIRED");
        }
        publish("order", order);
        return rows(List.of(order));
    }

    private JSONObject cancel(String id) {
        final JSONObject order = find(id).filter(AcmeServer::isOpen).orElse(null);
        if (order == null) {
            return error(409, "no such open order");
        }
        publish("order", order.put("status", "CANCELLED"));
        return rows(List.of(order));
    }

    private Optional<JSONObject> find(String id) {
        return orders.stream()
                .filter(order -> id.equals(order.getString("clientId")) || id.equals(order.optString("orderId")))
                .findFirst();
    }

    private static boolean isOpen(JSONObject order) {
        return order.getString("status").equals("OPEN");
    }

    private void publish(String kind, JSONObject row) {
        subscribers.forEach(client -> send(client, rows(List.of(row)).put("id", kind)));
    }

    private static void send(Channel client, JSONObject message) {
        client.writeAndFlush(new TextWebSocketFrame(message.toString()));
    }

    private static JSONObject from(List<JSONObject> all, String idField, String firstId) {
        return rows(all.stream()
                .filter(row -> row.getLong(idField) >= Long.parseLong(firstId))
                .toList());
    }

    private static JSONObject rows(List<JSONObject> rows) {
        return new JSONObject().put("rows", rows);
    }

    private static JSONObject error(int code, String message) {
        return new JSONObject().put("code", code).put("error", message);
    }

    @Override
    public int port() {
        return ((InetSocketAddress) server.localAddress()).getPort();
    }

    @Override
    public void close() {
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
    }
}
