package io.lockstep.edge.http;

import io.netty.channel.ChannelHandler;

/** The application behind the web server. */
public interface Endpoint {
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
