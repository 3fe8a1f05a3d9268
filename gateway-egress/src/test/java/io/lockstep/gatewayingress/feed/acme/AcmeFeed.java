package io.lockstep.gatewayingress.feed.acme;

import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.Feed;
import io.lockstep.gatewayingress.feed.FrameKind;
import io.lockstep.gatewayingress.feed.live.ConnectPace;
import io.lockstep.gatewayingress.feed.live.LiveStream;
import io.lockstep.gatewayingress.feed.protocol.FeedProtocol;
import io.lockstep.process.net.Mailbox;
import java.net.URI;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Acme's public WebSocket. {@link LiveStream} reconnects it. */
final class AcmeFeed extends LiveStream implements Feed {
    private final Mailbox mailbox;
    private final Venue venue;
    private final FeedProtocol<?> protocol;

    AcmeFeed(Place place, URI streams, Venue venue, FeedProtocol<?> protocol) {
        super(place, new ConnectPace(10, TimeUnit.SECONDS.toNanos(1)), 1, streams.resolve("/ws"));
        mailbox = place.mailbox();
        this.venue = venue;
        this.protocol = protocol;
    }

    @Override
    protected List<String> subscriptions() {
        return List.of("{\"id\":\"books\",\"method\":\"books\"}");
    }

    @Override
    protected void onUp(long nowNs) {
        protocol.onConnected(venue, nowNs);
    }

    @Override
    protected void onDown(long nowNs) {
        protocol.onDisconnected(venue, nowNs);
    }

    @Override
    protected void onText(byte[] text, long nowNs) {
        protocol.onFrame(FrameKind.STREAM, venue, "", text, text.length, nowNs);
    }

    @Override
    protected void onPulse(long nowNs) {
        protocol.onPulse(venue, 0, nowNs);
    }

    @Override
    protected boolean isSilent(long nowNs) {
        return protocol.isSilent(venue);
    }

    @Override
    public int poll(long nowNs, boolean hasRoom) {
        return mailbox.drain(100) + poll(nowNs);
    }

    @Override
    public boolean isFinished() {
        return false;
    }

    @Override
    public void close() {}
}
