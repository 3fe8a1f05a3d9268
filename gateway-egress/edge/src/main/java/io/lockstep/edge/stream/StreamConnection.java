package io.lockstep.edge.stream;

import io.lockstep.edge.api.Fields;
import io.lockstep.edge.http.Packing;
import io.lockstep.edge.http.Problem;
import io.lockstep.edge.http.Trouble;
import io.lockstep.edge.people.Scope;
import io.lockstep.edge.people.Session;
import io.lockstep.edge.view.Channel;
import io.lockstep.edge.view.Cursor;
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
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One client of the stream. What it follows is kept as places in the channels and not as messages: a client that reads slowly
 * costs no memory, gets every event later, and only the latest figures.
 */
public final class StreamConnection extends SimpleChannelInboundHandler<WebSocketFrame> {
    private static final int MOST_FIGURES = 20;
    private static final long HEARTBEAT_MS = 1_000;
    private static final long USUAL_MS = 500;

    /** Of a message from a client. */
    private static final int LONGEST = 16 * 1024;

    /** A client that takes nothing for so long is gone. */
    private static final int STALLED_BEATS = 30;

    private static final int SESSION_OVER = 4001;
    private static final int STALLED = 4008;

    private static final class Figures {
        private final long everyMs;
        private long waitedMs;

        private Figures(long everyMs) {
            this.everyMs = everyMs;
            waitedMs = everyMs;
        }
    }

    private final StreamHub hub;
    private final Supplier<@Nullable Session> session;
    private final @Nullable Packing packing;
    private final Map<Channel, Cursor> events = new EnumMap<>(Channel.class);
    private final Map<String, Figures> figures = new HashMap<>();
    private @Nullable ChannelHandlerContext client;
    private long sinceBeatMs;
    private int stalledBeats;

    /** @param packing null for a client who takes messages only plain */
    StreamConnection(StreamHub hub, Supplier<@Nullable Session> session, @Nullable Packing packing) {
        this.hub = hub;
        this.session = session;
        this.packing = packing;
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
            refuse(new Problem(Trouble.MALFORMED_REQUEST, "the stream accepts only unfragmented text frames")
                    .withRemedy("Send each request as one JSON text frame."));
        }
    }

    private void onText(WebSocketFrame frame) {
        try {
            final Fields fields = Fields.parse(
                    frame.rsv() == Packing.PACKED
                            ? Packing.unpack(frame.content(), LONGEST)
                            : ByteBufUtil.getBytes(frame.content()));
            final String left = fields.optional("unsubscribe");
            if (left == null) {
                subscribe(fields);
            } else {
                fields.end();
                figures.remove(left);
                final Channel channel = Channel.find(left);
                if (channel != null) {
                    events.remove(channel);
                }
            }
        } catch (Problem e) {
            refuse(e);
        }
        flush();
    }

    private void subscribe(Fields fields) {
        final String name = fields.text("subscribe");
        final Channel channel = Channel.find(name);
        if (channel == null) {
            final long everyMs = fields.decimal("everyMillis", 0);
            fields.end();
            if (!hub.hasFigures(name)) {
                throw Problem.invalid(
                        "subscribe",
                        "names the unknown channel \"" + name + '"',
                        "Use an event channel such as fills, a list such as positions, or book/ID.");
            } else if (figures.size() >= MOST_FIGURES) {
                throw Problem.invalid(
                        "subscribe",
                        "exceeds the limit of " + MOST_FIGURES + " state channels",
                        "Unsubscribe from a channel, or open a second connection.");
            }
            figures.put(name, new Figures(Math.max(StreamHub.TICK_MS, everyMs == 0 ? USUAL_MS : everyMs)));
            sendFigures();
            return;
        }
        final String after = fields.optional("after");
        fields.end();
        final Cursor place = after == null ? null : Cursor.parse(after);
        if (after != null && place == null) {
            throw Problem.invalid(
                    "after",
                    "must be an event cursor, but is \"" + after + '"',
                    "Use the field at of the last event that you received.");
        }
        if (place == null) {
            begin(channel, false);
        } else {
            events.put(channel, place);
            sendEvents();
        }
    }

    private void refuse(Problem problem) {
        write(new Message(problem.answer("/v1/stream").body()));
        flush();
    }

    private void begin(Channel channel, boolean hasMissed) {
        tell(channel, hub.begin(channel, hasMissed));
    }

    private void tell(Channel channel, Part part) {
        events.put(channel, part.last());
        if (part.message() != null) {
            write(part.message());
        }
    }

    private boolean isWritable() {
        return client != null && client.channel().isWritable();
    }

    /** Is sent with all that comes until the next {@link #flush}. */
    private void write(Message message) {
        if (client != null) {
            client.write(message.frame(packing));
        }
    }

    private void flush() {
        if (client != null) {
            client.flush();
        }
    }

    /** All that is new, as far as the client takes it. */
    void tellEvents() {
        sendEvents();
        flush();
    }

    private void sendEvents() {
        for (final Channel channel : List.copyOf(events.keySet())) {
            boolean hasMore = true;
            while (hasMore && isWritable()) {
                hasMore = sendEvents(channel, events.getOrDefault(channel, Cursor.START));
            }
        }
    }

    /** @return whether there may be more */
    private boolean sendEvents(Channel channel, Cursor after) {
        final Part part = hub.events(channel, after);
        if (part == null) {
            begin(channel, true);
            return false;
        }
        tell(channel, part);
        return part.hasMore();
    }

    private void sendFigures() {
        figures.forEach((name, wanted) -> {
            wanted.waitedMs += StreamHub.TICK_MS;
            if (wanted.waitedMs >= wanted.everyMs && isWritable()) {
                wanted.waitedMs = 0;
                write(hub.figures(name));
            }
        });
    }

    void tick() {
        sendEvents();
        sendFigures();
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

    void cutOff() {
        if (client != null) {
            client.close();
        }
    }

    /** Whoever does not read is not heard either: answers would pile up. Whoever reads again gets what is next at once. */
    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        context.channel().config().setAutoRead(context.channel().isWritable());
        if (context.channel().isWritable()) {
            tellEvents();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        context.close();
    }
}
