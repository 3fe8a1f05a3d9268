package io.lockstep.gatewayegress.venue.protocol;

import io.lockstep.gatewayegress.venue.protocol.RequestBudget.Use;
import io.lockstep.gatewayegress.venue.protocol.RequestBudget.Verdict;
import io.lockstep.gatewayegress.venue.protocol.VenueWire.Channel;
import io.lockstep.process.WaitLog;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.Object2LongHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The life of a connection to a venue, from the first look at its clock to the end: log on, subscribe, keep the account's
 * stream alive, hear when it falls silent, and begin anew before the venue cuts it off. It is up while orders can be sent
 * and the account's events come in. What a venue wants to be told is in its {@link VenueProtocol}.
 */
public final class SessionLife {
    /** Told of it; asked whether now is a good moment to go. */
    interface Owner {
        void onUp();

        /** @param answersAreLost whether the connection is gone, or only the account's events */
        void onDown(String why, boolean answersAreLost);

        /** Whether nothing waits for an answer. */
        boolean isIdle();
    }

    private enum State {
        DOWN,
        OPENING,
        LOGGING_ON,
        SUBSCRIBING,
        OPENING_STREAM,
        UP
    }

    private static final Logger LOG = LoggerFactory.getLogger(SessionLife.class);
    private static final long CONNECT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long KEEP_STREAM_NS = TimeUnit.MINUTES.toNanos(30);

    /** Orders: after so long without a sign something is asked, and at twice that it is over. */
    private static final long SILENT_NS = TimeUnit.SECONDS.toNanos(10);

    /** The account's own stream: it has nothing to say for hours, and is pinged every three minutes. */
    private static final long STREAM_SILENT_NS = TimeUnit.MINUTES.toNanos(2);

    private final VenueProtocol protocol;
    private final VenueProtocol.Pace pace;
    private final VenueClock clock;
    private final RequestBudget budget;
    private final VenueWire wire;
    private final Owner owner;
    private final Object2LongHashMap<Channel> heardNs = new Object2LongHashMap<>(Long.MIN_VALUE);
    private final Map<Channel, Long> askedNs = new EnumMap<>(Channel.class);
    private State state = State.DOWN;
    private String condition = "not connected yet";
    private long changedNs = Long.MIN_VALUE / 2;
    private long retryNs;
    private long openedNs;
    private boolean hasStream;
    private long streamKeptNs;
    private long streamRenewedNs = Long.MIN_VALUE / 2;
    private long leaveByNs = Long.MAX_VALUE;
    private String leaveReason = "";
    private boolean isLoggedOn;
    private final WaitLog failures = new WaitLog(LOG);
    private long ends;
    private long renewals;

    SessionLife(VenueProtocol protocol, VenueClock clock, RequestBudget budget, VenueWire wire, Owner owner) {
        this.protocol = protocol;
        pace = protocol.pace();
        retryNs = pace.retryNs();
        this.clock = clock;
        this.budget = budget;
        this.wire = wire;
        this.owner = owner;
    }

    public boolean isUp() {
        return state == State.UP;
    }

    /** Whether requests on this connection need neither key nor signature. */
    public boolean isLoggedOn() {
        return isLoggedOn;
    }

    /** For people: how it is, and why. */
    String condition() {
        return condition;
    }

    /** How many connections have ended. */
    long ends() {
        return ends;
    }

    /** How often the account's events were subscribed anew on the same connection. */
    long renewals() {
        return renewals;
    }

    void onTimer(long nowNs) {
        switch (state) {
            case DOWN -> openIfPossible(nowNs);
            case UP -> watch(nowNs);
            default -> {
                if (nowNs - changedNs > CONNECT_NS) {
                    end(nowNs, "the venue did not respond in time");
                }
            }
        }
    }

    private void openIfPossible(long nowNs) {
        if (nowNs - changedNs <= retryNs || isToldToWait(nowNs)) {
            return;
        }
        if (!clock.isMeasured(nowNs)) {
            condition = clock.whyUnmeasured();
        } else if (!clock.isGood(nowNs)) {
            condition = clock.describe();
        } else {
            enter(nowNs, State.OPENING, "connecting");
            wire.open(Channel.ORDERS, protocol.path());
        }
    }

    private boolean isToldToWait(long nowNs) {
        return budget.ask(clock.venueNs(nowNs), Use.CANCEL, 1) == Verdict.TOLD_TO_WAIT;
    }

    private void watch(long nowNs) {
        final long ageNs = nowNs - openedNs;
        if (!clock.isGood(nowNs)) {
            end(nowNs, clock.isMeasured(nowNs) ? clock.describe() : clock.whyUnmeasured());
        } else if (nowNs >= leaveByNs || (leaveByNs != Long.MAX_VALUE && owner.isIdle())) {
            leave(nowNs, leaveReason);
        } else if (ageNs >= pace.tooOldNs() || (ageNs >= pace.oldNs() && owner.isIdle())) {
            leave(nowNs, "the connection is near the venue's maximum age");
        } else if (!isToldToWait(nowNs)) {
            keepAlive(nowNs);
        }
        if (state == State.UP && nowNs - changedNs > SILENT_NS) {
            retryNs = pace.retryNs(); // it holds
        }
    }

    private void keepAlive(long nowNs) {
        if (hasStream && nowNs - streamKeptNs >= KEEP_STREAM_NS) {
            streamKeptNs = nowNs;
            send(nowNs, protocol.keepStream());
        }
        if (isSilent(nowNs, Channel.ORDERS, SILENT_NS)) {
            end(nowNs, "heartbeat timeout on the order connection");
        } else if (hasStream
                && isSilent(
                        nowNs,
                        Channel.USER,
                        protocol.authenticatedStreamPath() == null ? STREAM_SILENT_NS : SILENT_NS)) {
            renewStream(nowNs, "heartbeat timeout on the user data stream");
        }
    }

    /** Asks for a sign of life where there was none for so long. @return whether it was asked for in vain */
    private boolean isSilent(long nowNs, Channel channel, long silentNs) {
        final long heard = heardNs.getOrDefault(channel, nowNs);
        if (nowNs - heard >= 2 * silentNs) {
            return true;
        }
        if (nowNs - heard >= silentNs && askedNs.getOrDefault(channel, 0L) <= heard) {
            askedNs.put(channel, nowNs);
            if (channel == Channel.ORDERS) {
                send(nowNs, protocol.ping(channel));
            } else {
                wire.send(channel, protocol.ping(channel));
            }
        }
        return false;
    }

    // What the wire tells

    void onOpened(long nowNs, Channel channel) {
        onHeard(nowNs, channel);
        if (channel == Channel.USER && state == State.OPENING_STREAM) {
            onStreamOpened(nowNs);
        } else if (channel == Channel.ORDERS && state == State.OPENING) {
            openedNs = nowNs;
            leaveByNs = Long.MAX_VALUE;
            final String logon = protocol.logOn(clock.venueMs(nowNs));
            if (logon == null) {
                subscribe(nowNs);
            } else {
                enter(nowNs, State.LOGGING_ON, "logging on");
                send(nowNs, logon);
            }
        }
    }

    private void onStreamOpened(long nowNs) {
        final String logon = protocol.authenticatedStreamPath() == null ? null : protocol.logOn(clock.venueMs(nowNs));
        if (logon == null) {
            up(nowNs);
        } else {
            wire.send(Channel.USER, logon);
        }
    }

    /** Any frame, a ping too. */
    void onHeard(long nowNs, Channel channel) {
        heardNs.put(channel, nowNs);
    }

    /** A web socket failed. While the session is up, the close that follows handles it. */
    void onFailed(long nowNs, int status, String cause) {
        if (state == State.UP || state == State.DOWN) {
            return;
        }
        end(nowNs, "cannot open the WebSocket: " + Rejections.explain(status, cause));
        if (Rejections.isBlocked(status)) {
            retryNs = Rejections.BLOCKED_PAUSE_NS;
        }
        failures.onFailure(protocol.path() + ": " + condition);
    }

    void onClosed(long nowNs, Channel channel) {
        if (channel == Channel.USER && state == State.UP) {
            renewStream(nowNs, "the user data stream was closed");
        } else if (state != State.DOWN) {
            end(nowNs, channel + " was closed");
        }
    }

    // What the venue's protocol reads in its answers. One that comes late, of an earlier connection, changes nothing.

    /** @param refusal null where the venue accepts it */
    public void onLogon(long nowNs, @Nullable String refusal) {
        if (state != State.LOGGING_ON) {
            return;
        }
        if (refusal != null) {
            end(nowNs, "logon refused: " + refusal);
            return;
        }
        isLoggedOn = true;
        subscribe(nowNs);
    }

    /** The venue has accepted the logon of an authenticated stream. */
    public void onStreamLogon(long nowNs) {
        if (state == State.OPENING_STREAM) {
            enter(nowNs, State.SUBSCRIBING, "subscribing");
            wire.send(Channel.USER, protocol.subscribe(clock.venueMs(nowNs), true));
        }
    }

    /** The account's events come over the connection that subscribed. */
    public void onSubscribed(long nowNs) {
        if (state == State.SUBSCRIBING) {
            up(nowNs);
        }
    }

    /** The account's events come over a web socket of their own. */
    public void onSubscribed(long nowNs, String streamPath) {
        if (state == State.SUBSCRIBING) {
            hasStream = true;
            streamKeptNs = nowNs;
            enter(nowNs, State.OPENING_STREAM, "opening the user data stream");
            wire.open(Channel.USER, streamPath);
        }
    }

    public void onSubscriptionRefused(long nowNs, String why) {
        if (state == State.SUBSCRIBING) {
            end(nowNs, "subscription refused: " + why);
        }
    }

    /** Something that the session needs before it is up was refused, and the venue does not say what. */
    public void onRefused(long nowNs, String why) {
        if (state != State.DOWN && state != State.UP) {
            end(nowNs, "refused: " + why);
        }
    }

    /** The venue sends no more events of the account, or soon will not. */
    public void onStreamLost(long nowNs, String why) {
        if (state == State.UP) {
            renewStream(nowNs, why);
        }
    }

    /** The venue announced that it will close the connection. */
    public void onNotice(long nowNs) {
        reconnectSoon(nowNs, "the venue announced that it will close the connection");
    }

    /** Reconnects as soon as no request is pending, and at the latest after the venue's notice period. */
    void reconnectSoon(long nowNs, String reason) {
        leaveByNs = Math.min(leaveByNs, nowNs + pace.noticeNs());
        leaveReason = reason;
    }

    // What happens

    private void subscribe(long nowNs) {
        enter(nowNs, State.SUBSCRIBING, "subscribing");
        final String streamPath = protocol.authenticatedStreamPath();
        if (streamPath == null) {
            send(nowNs, protocol.subscribe(clock.venueMs(nowNs), isLoggedOn));
        } else {
            onSubscribed(nowNs, streamPath);
        }
    }

    private void up(long nowNs) {
        enter(nowNs, State.UP, "up");
        failures.onSuccess();
        owner.onUp();
    }

    /** These are never held back: without them there is no session. */
    private void send(long nowNs, String message) {
        if (protocol.weight() > 0) {
            budget.spend(clock.venueNs(nowNs), Use.QUERY, protocol.weight());
        }
        wire.send(Channel.ORDERS, message);
    }

    /** The account's events are lost, requests and their answers go on. A stream that ends at once again is given up. */
    private void renewStream(long nowNs, String why) {
        if (nowNs - streamRenewedNs < CONNECT_NS) {
            end(nowNs, why);
            return;
        }
        streamRenewedNs = nowNs;
        renewals++;
        closeStream();
        subscribe(nowNs);
        owner.onDown(why, false);
    }

    /** Ends a good connection, to begin another at once. */
    private void leave(long nowNs, String why) {
        end(nowNs, why);
        retryNs = pace.retryNs();
        changedNs = nowNs - retryNs;
    }

    /** Ends it, whatever it is about to do; the next one begins after a pause. */
    public void end(long nowNs, String why) {
        enter(nowNs, State.DOWN, why);
        ends++;
        retryNs = Math.min(pace.longestRetryNs(), retryNs * 2);
        isLoggedOn = false;
        heardNs.clear();
        askedNs.clear();
        wire.close(Channel.ORDERS);
        closeStream();
        owner.onDown(why, true);
    }

    private void closeStream() {
        if (hasStream) {
            hasStream = false;
            wire.close(Channel.USER);
        }
    }

    private void enter(long nowNs, State newState, String newCondition) {
        state = newState;
        condition = newCondition;
        changedNs = nowNs;
    }
}
