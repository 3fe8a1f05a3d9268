package io.lockstep.edge.stream;

import io.lockstep.codecs.Decimals;
import io.lockstep.edge.http.PerMessageDeflate;
import io.lockstep.edge.http.Problem;
import io.lockstep.edge.http.ProblemType;
import io.lockstep.edge.http.RequestBody;
import io.lockstep.edge.people.Scope;
import io.lockstep.edge.people.Session;
import io.lockstep.edge.view.Channel;
import io.lockstep.edge.view.ResumeToken;
import io.lockstep.process.ProcessClock;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One client of the stream. It holds a cursor for each channel instead of a queue, so a slow client costs no memory: it receives
 * every event later, and only the latest state.
 */
public final class StreamConnection extends SimpleChannelInboundHandler<WebSocketFrame> {
    private static final int MAX_STATE_CHANNELS = 20;
    private static final long HEARTBEAT_MS = 1_000;
    private static final long DEFAULT_INTERVAL_MS = 500;

    private static final int MAX_REQUEST_LENGTH = 16 * 1024;

    /** A client that reads nothing for this many heartbeats is disconnected. */
    private static final int STALLED_BEATS = 30;

    private static final int SESSION_OVER = 4001;
    private static final int STALLED = 4008;

    private static final class StateSubscription {
        private final long everyMs;
        private long waitedMs;

        private StateSubscription(long everyMs) {
            this.everyMs = everyMs;
            waitedMs = everyMs;
        }
    }

    private final StreamHub hub;
    private final Supplier<@Nullable Session> session;
    private final @Nullable PerMessageDeflate deflate;
    private final Map<Channel, ResumeToken> events = new EnumMap<>(Channel.class);
    private final Map<String, StateSubscription> states = new HashMap<>();
    private @Nullable ChannelHandlerContext client;
    private long subscribedNs = ProcessClock.epochNs();
    private long sinceBeatMs;
    private int stalledBeats;

    /** @param deflate null for a client without compression */
    StreamConnection(StreamHub hub, Supplier<@Nullable Session> session, @Nullable PerMessageDeflate deflate) {
        this.hub = hub;
        this.session = session;
        this.deflate = deflate;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        client = context;
        hub.add(this);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        client = null;
        hub.remove(this);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, WebSocketFrame frame) {
        if (frame instanceof PingWebSocketFrame) {
            context.writeAndFlush(new PongWebSocketFrame(frame.content().retain()));
        } else if (frame instanceof CloseWebSocketFrame) {
            context.writeAndFlush(frame.retain()).addListener(done -> context.close());
        } else if (frame instanceof TextWebSocketFrame && frame.isFinalFragment()) {
            onText(frame);
        } else if (!(frame instanceof PongWebSocketFrame)) {
            reject(new Problem(ProblemType.MALFORMED_REQUEST, "the stream accepts only unfragmented text frames")
                    .withRemedy("Send each request as one JSON text frame."));
        }
    }

    private void onText(WebSocketFrame frame) {
        try {
            final Messages.Subscription request = RequestBody.parse(
                            frame.rsv() == PerMessageDeflate.COMPRESSED
                                    ? PerMessageDeflate.decompress(frame.content(), MAX_REQUEST_LENGTH)
                                    : ByteBufUtil.getBytes(frame.content()))
                    .as(Messages.Subscription.class);
            final String left = request.unsubscribe();
            if (left == null) {
                subscribe(request);
            } else {
                requireAbsent("subscribe", request.subscribe(), "unsubscribe");
                requireAbsent("after", request.after(), "unsubscribe");
                requireAbsent("everyMillis", request.everyMillis(), "unsubscribe");
                states.remove(left);
                final Channel channel = Channel.find(left);
                if (channel != null) {
                    events.remove(channel);
                }
            }
        } catch (Problem e) {
            reject(e);
        }
        flush();
    }

    private static void requireAbsent(String field, @Nullable Object value, String context) {
        if (value != null) {
            throw Problem.of(ProblemType.UNKNOWN_FIELD, field, "this field does not apply to " + context);
        }
    }

    /** 0 if the client leaves it to the edge. */
    private static long intervalMs(Messages.Subscription request) {
        final String text = Objects.toString(request.everyMillis(), "0");
        final long intervalMs = Decimals.parse(text, 0);
        if (intervalMs < 0) {
            throw Problem.invalid(
                    "everyMillis",
                    "must be a whole number that is not negative, but is \"" + text + '"',
                    "Send milliseconds, such as 500.");
        }
        return intervalMs;
    }

    private void subscribe(Messages.Subscription request) {
        final String name = request.subscribe();
        if (name == null) {
            throw Problem.missing("subscribe");
        }
        final Channel channel = Channel.find(name);
        if (channel == null) {
            final long everyMs = intervalMs(request);
            requireAbsent("after", request.after(), "a state channel");
            if (!hub.isStateChannel(name)) {
                throw Problem.invalid(
                        "subscribe",
                        "names the unknown channel \"" + name + '"',
                        "Use an event channel such as fills, a list such as positions, or book/ID.");
            } else if (states.size() >= MAX_STATE_CHANNELS) {
                throw Problem.invalid(
                        "subscribe",
                        "exceeds the limit of " + MAX_STATE_CHANNELS + " state channels",
                        "Unsubscribe from a channel, or open a second connection.");
            }
            states.put(
                    name,
                    new StateSubscription(Math.max(StreamHub.TICK_MS, everyMs == 0 ? DEFAULT_INTERVAL_MS : everyMs)));
            sendStates();
            return;
        }
        final String after = request.after();
        requireAbsent("everyMillis", request.everyMillis(), "an event channel");
        final ResumeToken cursor = after == null ? null : ResumeToken.parse(after);
        if (after != null && cursor == null) {
            throw Problem.invalid(
                    "after",
                    "must be an event cursor, but is \"" + after + '"',
                    "Use the field at of the last event that you received.");
        }
        if (cursor == null) {
            begin(channel, false);
        } else {
            subscribedNs = ProcessClock.epochNs();
            events.put(channel, cursor);
            sendEvents();
        }
    }

    private void reject(Problem problem) {
        write(new Message(problem.answer("/v1/stream").body()));
        flush();
    }

    private void begin(Channel channel, boolean hasMissed) {
        deliver(channel, hub.begin(channel, hasMissed));
    }

    private void deliver(Channel channel, Delivery delivery) {
        events.put(channel, delivery.last());
        if (delivery.message() != null) {
            write(delivery.message());
        }
    }

    private boolean isWritable() {
        return client != null && client.channel().isWritable();
    }

    /** Buffers the message until the next {@link #flush}. */
    private void write(Message message) {
        if (client != null) {
            client.write(message.frame(deflate));
        }
    }

    private void flush() {
        if (client != null) {
            client.flush();
        }
    }

    /** Sends new events while the connection is writable. */
    void publishEvents() {
        sendEvents();
        flush();
    }

    private void sendEvents() {
        for (final Channel channel : List.copyOf(events.keySet())) {
            boolean hasMore = true;
            while (hasMore && isWritable()) {
                hasMore = sendEvents(channel, Objects.requireNonNull(events.get(channel)));
            }
        }
    }

    /** @return whether there may be more */
    private boolean sendEvents(Channel channel, ResumeToken after) {
        final Delivery delivery = hub.events(channel, after, subscribedNs);
        if (delivery == null) {
            begin(channel, true);
            return false;
        }
        deliver(channel, delivery);
        return delivery.hasMore();
    }

    private void sendStates() {
        states.forEach((name, wanted) -> {
            wanted.waitedMs += StreamHub.TICK_MS;
            if (wanted.waitedMs >= wanted.everyMs && isWritable()) {
                wanted.waitedMs = 0;
                write(hub.state(name));
            }
        });
    }

    void tick() {
        sendEvents();
        sendStates();
        sinceBeatMs += StreamHub.TICK_MS;
        if (sinceBeatMs >= HEARTBEAT_MS) {
            sinceBeatMs = 0;
            beat();
        }
        flush();
    }

    private void beat() {
        final Session now = session.get();
        stalledBeats = isWritable() ? 0 : stalledBeats + 1;
        if (stalledBeats > STALLED_BEATS) {
            end(STALLED, "the client has not read for 30 s");
        } else if (now == null || !now.may(Scope.READ)) {
            end(SESSION_OVER, "the session has ended");
        } else if (stalledBeats == 0) {
            write(hub.heartbeat());
        }
    }

    private void end(int code, String reason) {
        if (client != null) {
            final ChannelHandlerContext ending = client;
            ending.writeAndFlush(new CloseWebSocketFrame(code, reason)).addListener(done -> ending.close());
            if (code == STALLED) {
                ending.close(); // it would not read this either
            }
        }
    }

    void disconnect() {
        if (client != null) {
            client.close();
        }
    }

    /** Stops reading from a client that does not read, because responses would pile up. */
    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        context.channel().config().setAutoRead(context.channel().isWritable());
        if (context.channel().isWritable()) {
            publishEvents();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        context.close();
    }
}
