package io.lockstep.gatewayingress.feed.live;

import io.lockstep.process.ProcessClock;
import io.lockstep.process.Transition;
import io.lockstep.process.net.Failure;
import io.lockstep.process.net.Mailbox;
import io.lockstep.process.net.VenueBodies;
import io.lockstep.process.net.WebSocketLink;
import io.netty.channel.EventLoopGroup;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Listens to an exchange for ever, while web sockets come and go. One that was lost is opened again, after longer and longer
 * pauses. One that the exchange is about to close is replaced while it still speaks: for a moment both are heard, and what
 * comes twice is for the protocol to tell.
 */
public abstract class LiveStream {
    private static final Logger LOG = LoggerFactory.getLogger(LiveStream.class);

    /** Exchanges close a connection after a day; streams that began together do not move together. */
    private static final long LIFE_NS = TimeUnit.HOURS.toNanos(23);

    private static final long LIFE_JITTER_NS = TimeUnit.MINUTES.toNanos(30);

    /** Both are heard for so long after the new one said its first word. */
    private static final long OVERLAP_NS = TimeUnit.SECONDS.toNanos(3);

    /** A connection that lived so long was a good one. */
    private static final long GOOD_NS = TimeUnit.SECONDS.toNanos(10);

    private static final long PING_NS = TimeUnit.MILLISECONDS.toNanos(1_500);

    /** Binance cuts whoever says more than five things in a second, pongs included. */
    private static final long BETWEEN_TEXTS_NS = TimeUnit.MILLISECONDS.toNanos(350);

    private static final long REMINDER_NS = TimeUnit.SECONDS.toNanos(30);

    /** Where it listens, and by what. */
    public record Place(EventLoopGroup group, VenueBodies venues, Mailbox mailbox) {}

    private final class Socket implements WebSocketLink.Listener {
        private final WebSocketLink link;
        private final Deque<String> toSay = new ArrayDeque<>();
        private @Nullable Failure failure;
        private boolean isOpen;
        private long openedNs;
        private long heardNs;
        private long firstWordNs;
        private long pingedNs;
        private long saidNs;

        Socket() {
            link = new WebSocketLink(place.group, uri, place.venues.route(), place.mailbox, this);
        }

        @Override
        public void onOpened() {
            isOpen = true;
            openedNs = ProcessClock.epochNs();
            heardNs = openedNs;
            toSay.addAll(subscriptions());
            if (this == current) {
                onUp(openedNs);
            }
        }

        @Override
        public void onText(byte[] text) {
            heardNs = ProcessClock.epochNs();
            if (firstWordNs == 0) {
                firstWordNs = heardNs;
                logRecovery(heardNs);
            }
            LiveStream.this.onText(text, heardNs);
        }

        @Override
        public void onPinged() {
            onPulse(ProcessClock.epochNs());
        }

        @Override
        public void onPonged() {
            onPulse(ProcessClock.epochNs());
        }

        @Override
        public void onFailed(Failure failure) {
            this.failure = failure;
            place.venues.noteBan(uri, failure);
            tellOnce(VenueBodies.explain(uri, failure));
        }

        @Override
        public void onClosed() {
            LiveStream.this.onClosed(this, ProcessClock.epochNs());
        }

        private int tend(long nowNs) {
            if (!isOpen) {
                return 0;
            }
            if (!toSay.isEmpty() && Math.abs(nowNs - saidNs) >= BETWEEN_TEXTS_NS) {
                saidNs = nowNs;
                link.send(toSay.removeFirst());
                return 1;
            }
            if (Math.abs(nowNs - heardNs) >= PING_NS && Math.abs(nowNs - pingedNs) >= PING_NS) {
                pingedNs = nowNs;
                ping(link);
                return 1;
            }
            return 0;
        }

        /** Whether it can do without another one. */
        private boolean isSettled(long nowNs) {
            return isOpen && toSay.isEmpty() && firstWordNs > 0 && nowNs - firstWordNs > OVERLAP_NS;
        }
    }

    private final Place place;
    private final ConnectPace pace;
    private final URI uri;
    private final long lifeNs;
    private final Pauses pauses;
    private @Nullable Socket current;
    private @Nullable Socket next;
    private boolean mustMove;
    private long nextTryNs;
    private String told = "";

    /** When the current outage began; 0 if there is none. */
    private long downNs;

    private long remindedNs;
    private int attempts;

    /**
     * Opens with the first poll.
     *
     * @param pace shared by all streams that count against one limit of the exchange
     * @param connections how many streams its market has
     */
    protected LiveStream(Place place, ConnectPace pace, int connections, URI uri) {
        this.place = place;
        this.pace = pace;
        this.uri = uri;
        pauses = new Pauses(ThreadLocalRandom.current(), connections);
        lifeNs = LIFE_NS + ThreadLocalRandom.current().nextLong(LIFE_JITTER_NS);
    }

    /** What is to be said to a connection that is open, so that it speaks. */
    protected abstract List<String> subscriptions();

    /** Something is heard from now on. */
    protected abstract void onUp(long nowNs);

    /** Nothing is heard any more. */
    protected abstract void onDown(long nowNs);

    protected abstract void onText(byte[] text, long nowNs);

    /** The exchange is there, even if it has nothing to say. */
    protected abstract void onPulse(long nowNs);

    /** Whether the connection should be given up. */
    protected abstract boolean isSilent(long nowNs);

    /** Asks for a sign of life. */
    protected void ping(WebSocketLink link) {
        link.ping();
    }

    /** The exchange is about to close the connection. */
    protected final void move() {
        mustMove = true;
    }

    /** Says something over the connection that is heard; without one it is lost. */
    protected final void say(String text) {
        if (current != null) {
            current.toSay.addLast(text);
        }
    }

    /** One round of work, without waiting. @return how many things it did */
    public final int poll(long nowNs) {
        final Socket heard = current;
        if (heard == null) {
            if (!mayOpen(nowNs)) {
                return 0;
            }
            attempts++;
            current = new Socket();
            return 1;
        }
        if (heard.isOpen && isSilent(nowNs)) {
            tellOnce(uri + ": no data within silence-timeout; reconnecting");
            heard.link.close();
            return 1;
        }
        final Socket successor = next;
        if (successor == null) {
            final boolean isDue = heard.isOpen && (mustMove || nowNs - heard.openedNs > lifeNs);
            if (isDue && mayOpen(nowNs)) {
                LOG.info("{}: replacing the connection before the venue closes it", uri);
                next = new Socket();
            }
            return heard.tend(nowNs);
        }
        if (successor.isSettled(nowNs)) {
            current = successor;
            next = null;
            mustMove = false;
            heard.link.close();
            return 1;
        }
        return heard.tend(nowNs) + successor.tend(nowNs);
    }

    private boolean mayOpen(long nowNs) {
        final boolean isDue =
                nowNs >= nextTryNs && !place.venues.bans().isBanned(uri, TimeUnit.NANOSECONDS.toMillis(nowNs));
        return isDue && pace.ask(nowNs);
    }

    private void onClosed(Socket socket, long nowNs) {
        if (socket != current && socket != next) {
            return; // it was replaced
        }
        if (socket.isOpen && nowNs - socket.openedNs > GOOD_NS) {
            pauses.reset();
            told = "";
        }
        final long pauseNs = pauses.next(socket.failure);
        nextTryNs = nowNs + pauseNs;
        if (socket == next) {
            next = null;
            return;
        }
        current = next;
        next = null;
        mustMove = false;
        final boolean isHeard = current != null && current.isOpen;
        if (isHeard && isSilent(nowNs)) {
            onUp(nowNs);
        }
        if (socket.isOpen && !isHeard) {
            LOG.atLevel(Transition.level(Transition.isStopping()))
                    .log("{}: connection lost; reconnecting in {} ms", uri, TimeUnit.NANOSECONDS.toMillis(pauseNs));
            onDown(nowNs);
        }
        if (!isHeard) {
            logOutage(nowNs);
        }
    }

    private void logOutage(long nowNs) {
        if (downNs == 0) {
            downNs = nowNs;
            remindedNs = nowNs;
            attempts = 0;
        } else if (nowNs - remindedNs >= REMINDER_NS) {
            remindedNs = nowNs;
            LOG.warn(
                    "{}: still disconnected after {} s; reconnect attempt {} failed",
                    uri,
                    downSeconds(nowNs),
                    attempts);
        }
    }

    private void logRecovery(long nowNs) {
        if (downNs != 0) {
            LOG.info("{}: reconnected after {} s, at attempt {}", uri, downSeconds(nowNs), attempts);
            downNs = 0;
        }
    }

    private long downSeconds(long nowNs) {
        return TimeUnit.NANOSECONDS.toSeconds(nowNs - downNs);
    }

    /** What goes on going wrong is told once. */
    private void tellOnce(String what) {
        if (!told.equals(what)) {
            told = what;
            LOG.atLevel(Transition.level(Transition.isStopping())).log("{}", what);
        }
    }
}
