package io.lockstep.venue.server;

import io.lockstep.venue.exchange.request.Lane;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;

/** A client's connection. What is sent to one that is closed, or that does not read, goes nowhere. */
public final class Connection {
    private static final DateTimeFormatter HTTP_DATE = DateTimeFormatter.ofPattern(
                    "EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.US)
            .withZone(ZoneOffset.UTC);

    /** So much unread, and the connection is cut, as the venue does. */
    static final int UNREAD_BYTES_MAX = 8 * 1024 * 1024;

    /** So much unread, and a market that has no clock of its own waits. */
    private static final int UNREAD_BYTES_EASY = 256 * 1024;

    private static final String JSON = "application/json;charset=UTF-8";

    private final Channel channel;
    private final String address;
    private final Lane lane = new Lane();
    private boolean isSilent;

    Connection(Channel channel) {
        this.channel = channel;
        address = channel.remoteAddress() instanceof InetSocketAddress remote
                ? remote.getAddress().getHostAddress()
                : "";
    }

    public Lane lane() {
        return lane;
    }

    /** The client's, by which its requests are counted. */
    public String address() {
        return address;
    }

    public void sendText(byte[] text) {
        write(Unpooled.wrappedBuffer(text));
        flush();
    }

    private void write(ByteBuf text) {
        if (!channel.isWritable()) {
            text.release();
            channel.close();
            return;
        }
        channel.write(new TextWebSocketFrame(text), channel.voidPromise());
    }

    void flush() {
        channel.flush();
    }

    /** An event; a connection that fell silent tells none any more. */
    public void sendEvent(byte[] text) {
        if (!isSilent) {
            sendText(text);
        }
    }

    /** Takes ownership of an event, which is sent at the next {@link #flush}. */
    void writeEvent(ByteBuf text) {
        if (isSilent) {
            text.release();
        } else {
            write(text);
        }
    }

    /** From here on it tells no events. */
    public void fallSilent() {
        isSilent = true;
    }

    void ping() {
        channel.writeAndFlush(new PingWebSocketFrame(), channel.voidPromise());
    }

    public void answer(int status, byte[] json) {
        answer(status, json, JSON, Map.of());
    }

    void answer(int status, byte[] body, String contentType, Map<String, String> headers) {
        final FullHttpResponse response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status), Unpooled.wrappedBuffer(body));
        headers.forEach((name, value) -> response.headers().set(name, value));
        response.headers()
                .set(HttpHeaderNames.DATE, HTTP_DATE.format(Instant.now()))
                .set(HttpHeaderNames.CONTENT_TYPE, contentType)
                .setInt(HttpHeaderNames.CONTENT_LENGTH, body.length);
        channel.writeAndFlush(response, channel.voidPromise());
    }

    void answer(int status, byte[] json, Map<String, String> headers) {
        answer(status, json, JSON, headers);
    }

    /** The last answer: the connection ends with it. */
    void refuse(int status, byte[] json) {
        answer(status, json);
        channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    }

    public void cut() {
        channel.close();
    }

    boolean isKeepingUp() {
        return channel.bytesBeforeUnwritable() > UNREAD_BYTES_MAX - UNREAD_BYTES_EASY;
    }
}
