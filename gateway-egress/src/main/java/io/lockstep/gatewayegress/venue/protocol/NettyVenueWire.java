package io.lockstep.gatewayegress.venue.protocol;

import io.lockstep.process.ProcessClock;
import io.lockstep.process.net.Failure;
import io.lockstep.process.net.Mailbox;
import io.lockstep.process.net.RestLink;
import io.lockstep.process.net.Route;
import io.lockstep.process.net.WebSocketLink;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.util.AsciiString;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The sockets of a session: web sockets and REST. */
public final class NettyVenueWire implements VenueWire {
    private static final TextFormat NUMBER = new TextFormat("[0-9]{1,18}");

    private final EventLoopGroup group;
    private final @Nullable EventLoop workLoop;
    private final VenueHosts hosts;
    private final Route route;
    private final Mailbox mailbox;
    private final RestLink rest;
    private final Listener session;
    private final Map<Channel, WebSocketLink> links = new EnumMap<>(Channel.class);

    /**
     * Opens nothing yet.
     *
     * @param route the proxy, and the certificates to trust
     * @param session what is told
     */
    public NettyVenueWire(EventLoopGroup group, VenueHosts hosts, Route route, Mailbox mailbox, Listener session) {
        this(group, null, hosts, route, mailbox, session);
    }

    /** @param workLoop of the mailbox's thread, which takes over each open web socket. REST stays in the group, because its responses can be large */
    public NettyVenueWire(
            EventLoopGroup group,
            @Nullable EventLoop workLoop,
            VenueHosts hosts,
            Route route,
            Mailbox mailbox,
            Listener session) {
        this.group = group;
        this.workLoop = workLoop;
        this.hosts = hosts;
        this.route = route;
        this.mailbox = mailbox;
        this.session = session;
        rest = new RestLink(hosts.rest(), route, mailbox, group);
    }

    @Override
    public void open(Channel channel, String path) {
        close(channel);
        final URI base = channel == Channel.ORDERS ? hosts.orders() : hosts.user();
        final WebSocketLink[] self = new WebSocketLink[1];
        self[0] = new WebSocketLink(group, base.resolve(path), route, mailbox, new WebSocketLink.Listener() {
            @Override
            public void onOpened() {
                if (workLoop != null) {
                    self[0].moveTo(workLoop);
                }
                session.onOpened(ProcessClock.epochNs(), channel);
            }

            @Override
            public void onText(byte[] text) {
                session.onText(ProcessClock.epochNs(), channel, decode(text));
            }

            @Override
            public void onPinged() {
                session.onPinged(ProcessClock.epochNs(), channel);
            }

            @Override
            public void onFailed(Failure failure) {
                session.onFailed(ProcessClock.epochNs(), channel, failure.status(), failure.reason());
            }

            @Override
            public void onClosed() {
                if (links.remove(channel, self[0])) {
                    session.onClosed(ProcessClock.epochNs(), channel);
                }
            }
        });
        links.put(channel, self[0]);
    }

    /** Decodes UTF-8, without a copy if it is ASCII. */
    static CharSequence decode(byte[] text) {
        for (final byte each : text) {
            if (each < 0) {
                return new String(text, StandardCharsets.UTF_8);
            }
        }
        return new AsciiString(text, false);
    }

    @Override
    public void send(Channel channel, CharSequence text) {
        final @Nullable WebSocketLink link = links.get(channel);
        if (link != null) {
            link.send(text);
        }
    }

    /** The session that asks for it need not be told. */
    @Override
    public void close(Channel channel) {
        final @Nullable WebSocketLink link = links.remove(channel);
        if (link != null) {
            link.close();
        }
    }

    @Override
    public void get(long requestId, String pathAndQuery, Map<String, String> headers) {
        rest.get(pathAndQuery, headers, answer(requestId));
    }

    @Override
    public void post(long requestId, String pathAndQuery, Map<String, String> headers, String body) {
        rest.post(pathAndQuery, headers, body, answer(requestId));
    }

    private RestLink.Answer answer(long requestId) {
        return (status, answerHeaders, body) -> session.onRest(
                ProcessClock.epochNs(),
                requestId,
                new RestAnswer(
                        status,
                        number(answerHeaders, "X-MBX-USED-WEIGHT-1M"),
                        number(answerHeaders, "Retry-After"),
                        body));
    }

    /** @return -1 where there is no such header, or it is no number of a sensible length */
    public static long number(Map<String, String> headers, String name) {
        final String value = headers.getOrDefault(name, "");
        return NUMBER.matches(value) ? Long.parseLong(value) : -1;
    }

    @Override
    public void close() {
        close(Channel.ORDERS);
        close(Channel.USER);
        rest.close();
    }
}
