package io.lockstep.edge.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpUtil;
import org.jspecify.annotations.Nullable;

/** Aggregates a request, and responds with a problem if its body is too large. */
final class RequestAggregator extends HttpObjectAggregator {
    RequestAggregator(int limit) {
        super(limit, true);
    }

    /** An oversized request that expects 100 Continue gets the same problem as any other, not an empty response. */
    @Override
    protected @Nullable Object newContinueResponse(HttpMessage start, int maxContentLength, ChannelPipeline pipeline) {
        return HttpUtil.getContentLength(start, 0L) > maxContentLength
                ? null
                : super.newContinueResponse(start, maxContentLength, pipeline);
    }

    @Override
    protected void handleOversizedMessage(ChannelHandlerContext context, HttpMessage oversized) {
        final Problem problem = new Problem(ProblemType.TOO_LARGE, "the body exceeds " + maxContentLength() + " bytes");
        HttpHandler.writeAndClose(context, problem.answer(""));
    }
}
