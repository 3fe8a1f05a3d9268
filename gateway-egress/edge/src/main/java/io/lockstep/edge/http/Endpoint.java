package io.lockstep.edge.http;

import io.netty.channel.ChannelHandler;

/** The application behind the web server. */
public interface Endpoint {
    int BODY_LIMIT = 64 * 1024;

    /** The longest body, in bytes, for a request whose headers have arrived. It runs on the event loop, and must not block. */
    default int bodyLimit(Request head) {
        return BODY_LIMIT;
    }

    /** Handles a request for anything but a static file, and may block. An exception becomes a problem response. */
    Response answer(Request request);

    /**
     * Creates the handler of a WebSocket client.
     *
     * @param isCompressed whether the client negotiated {@link PerMessageDeflate}
     * @throws Problem if the client may not read
     */
    ChannelHandler stream(Request request, boolean isCompressed);
}
