package io.lockstep.gatewayegress;

import io.lockstep.gatewayegress.GatewayConfig.Account;
import io.lockstep.gatewayegress.GatewayConfig.Environment;
import io.lockstep.gatewayegress.venue.VenueSession;
import io.lockstep.gatewayegress.venue.protocol.AddressLimits;
import io.lockstep.gatewayegress.venue.protocol.NettyVenueWire;
import io.lockstep.gatewayegress.venue.protocol.ProtocolSession;
import io.lockstep.gatewayegress.venue.protocol.SessionSettings;
import io.lockstep.gatewayegress.venue.protocol.VenueKey;
import io.lockstep.gatewayegress.venue.protocol.VenueWire;
import io.lockstep.gatewayegress.venue.protocol.WireJournal;
import io.lockstep.process.net.Mailbox;
import io.lockstep.process.net.Route;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Opens accounts' sessions over real sockets, each in the protocol of its venue. */
final class VenueSessions {
    private final GatewayConfig config;
    private final EventLoopGroup group;
    private final @Nullable EventLoop workLoop;
    private final Mailbox mailbox;

    /** Markets that share their hosts share the limits of an address. */
    private final Map<String, AddressLimits> addresses;

    /**
     * @param workLoop drives the open web sockets; null leaves them in the group
     * @param mailbox delivers the venues' messages to the sessions
     */
    VenueSessions(GatewayConfig config, EventLoopGroup group, @Nullable EventLoop workLoop, Mailbox mailbox) {
        this(config, group, workLoop, mailbox, new HashMap<>());
    }

    private VenueSessions(
            GatewayConfig config,
            EventLoopGroup group,
            @Nullable EventLoop workLoop,
            Mailbox mailbox,
            Map<String, AddressLimits> addresses) {
        this.addresses = addresses;
        this.config = config;
        this.group = group;
        this.workLoop = workLoop;
        this.mailbox = mailbox;
    }

    /** With newer settings, and the same limits of each address. */
    VenueSessions with(GatewayConfig next) {
        return new VenueSessions(next, group, workLoop, mailbox, addresses);
    }

    ProtocolSession open(
            Account account, VenueKey key, WireJournal journal, Route route, VenueSession.Listener listener) {
        final SessionSettings settings = new SessionSettings(
                account.venue(),
                config.cell(),
                config.answerTimeoutNs(),
                config.maxClockDifferenceNs(),
                config.environment() != Environment.PAPER,
                config.environment() == Environment.TESTNET,
                addresses.computeIfAbsent(account.adapter().defaultHosts(account.venue()), _ -> new AddressLimits()));
        final VenueWire.Opener wires =
                session -> new NettyVenueWire(group, workLoop, config.hosts(account), route, mailbox, session);
        return account.adapter().openSession(settings, key, wires, journal, listener);
    }
}
