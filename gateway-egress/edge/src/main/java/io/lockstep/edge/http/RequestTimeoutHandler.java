package io.lockstep.edge.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Closes idle connections and those of slow clients. The timeout applies to a whole request, not to the gap between two bytes. */
final class RequestTimeoutHandler extends ChannelInboundHandlerAdapter {
    private static final long REQUEST_MS = 10_000;
    private static final long IDLE_MS = 60_000;

    private @Nullable ScheduledFuture<?> end;
    private boolean isReading;

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        start(context, REQUEST_MS);
    }

    private void start(ChannelHandlerContext context, long millis) {
        stop();
        end = context.executor().schedule(() -> context.fireUserEventTriggered(this), millis, TimeUnit.MILLISECONDS);
    }

    private void stop() {
        if (end != null) {
            end.cancel(false);
            end = null;
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (!isReading) {
            isReading = true;
            start(context, REQUEST_MS);
        }
        context.fireChannelRead(message);
    }

    /** The request is complete, so no timeout runs until the response is sent. */
    void onRequest() {
        stop();
    }

    /** Starts the idle timeout. */
    void onAnswered(ChannelHandlerContext context) {
        isReading = false;
        start(context, IDLE_MS);
    }

    /** Whether part of a request has arrived. */
    boolean isReading() {
        return isReading;
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        stop();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        stop();
        context.fireChannelInactive();
    }
}
