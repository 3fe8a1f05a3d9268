package io.lockstep.process.net;

import io.lockstep.process.NotThereYetException;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** What venues tell everybody over REST. Nothing is asked of one that wants to hear nothing. */
public final class VenueBodies {
    private static final long TIMEOUT_SECONDS = 30;
    private static final int BAD_REQUEST = 400;
    private static final int TOO_MANY = 429;
    /** Binance's word for a ban. */
    private static final int BANNED = 418;

    private static final long BAN_SECONDS = 120;

    /** A firewall's response to a region, or to too many requests. */
    private static final int FORBIDDEN = 403;

    private static final int BLOCKED_REGION = 451;
    private static final int FIRST_SERVER_ERROR = 500;

    /** The venue does not know something that it was asked for. */
    public static final class BadRequestException extends IOException {
        private static final long serialVersionUID = 1L;

        private BadRequestException(String message) {
            super(message);
        }
    }

    private final EventLoopGroup group;
    private final Route route;
    private final AddressBans bans;
    private final Map<String, String> headers;

    public VenueBodies(EventLoopGroup group, Route route, AddressBans bans) {
        this(group, route, bans, Map.of());
    }

    private VenueBodies(EventLoopGroup group, Route route, AddressBans bans, Map<String, String> headers) {
        this.headers = headers;
        this.group = group;
        this.route = route;
        this.bans = bans;
    }

    /** A copy that sends these headers with every request. */
    public VenueBodies withHeaders(Map<String, String> added) {
        return new VenueBodies(group, route, bans, added);
    }

    /**
     * Asks, and waits for the answer: for what nothing goes without.
     *
     * @throws NotThereYetException if the failure can be transient
     * @throws BadRequestException when it does not know something that is asked for
     * @throws IOException if the server is not trusted, or excludes this region
     */
    public byte[] get(URI url, String path) throws IOException {
        final CompletableFuture<Download.Answer> coming = new CompletableFuture<>();
        ask(url, path, coming::complete);
        try {
            final Download.Answer answer = coming.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            if (answer.isGood()) {
                return answer.body();
            }
            throw refusal(url, path, answer.failure());
        } catch (TimeoutException e) {
            throw new NotThereYetException(url.resolve(path) + " does not respond", e);
        } catch (ExecutionException e) {
            throw new IOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /** @param taker is told once, on any thread */
    public void ask(URI url, String path, Consumer<Download.Answer> taker) {
        final long nowMs = System.currentTimeMillis();
        if (bans.isBanned(url, nowMs)) {
            final Instant until = Instant.ofEpochMilli(bans.untilMs(url, nowMs));
            final Failure failure = new Failure(BANNED, -1, "the venue has banned this IP address until " + until);
            taker.accept(new Download.Answer(new byte[0], failure, -1));
            return;
        }
        Download.start(group, route, url.resolve(path), headers, answer -> {
            noteBan(url, answer.failure());
            taker.accept(answer);
        });
    }

    /** Of a web socket that was refused, too. */
    public void noteBan(URI url, Failure failure) {
        final boolean isBan = failure.status() == BANNED;
        if (isBan || (failure.status() == TOO_MANY && failure.retryAfterSeconds() > 0)) {
            final long seconds = failure.retryAfterSeconds() > 0 ? failure.retryAfterSeconds() : BAN_SECONDS;
            bans.ban(url, System.currentTimeMillis(), seconds);
        }
    }

    /** How to get to venues. */
    public Route route() {
        return route;
    }

    /** For how long venues want to hear nothing. */
    public AddressBans bans() {
        return bans;
    }

    /** What a refusal means and what can be done, where that is known. */
    public static String explain(URI url, Failure failure) {
        final String told = url + ": " + failure.reason();
        final String blocked = "does not serve this machine's region or network. Use a machine that it serves,"
                + " or another source: another exchange, a recording (file:PATH) or synthetic";
        return switch (failure.status()) {
            case FORBIDDEN ->
                told + ". This can be a temporary ban for too many requests. If it lasts, the exchange " + blocked;
            case BLOCKED_REGION ->
                told + ". The exchange " + blocked + ". Regional sites and market data hosts: ops/config/network.conf";
            default -> told;
        };
    }

    private static IOException refusal(URI url, String path, Failure failure) {
        if (failure.status() == 0) {
            return failure.isUntrusted()
                    ? new IOException(url + " is not trusted: " + failure.reason())
                    : new NotThereYetException(
                            "cannot reach " + url + ": " + failure.reason()
                                    + (Route.isHere(url.getHost())
                                            ? ". Is it running? lockstep venue-simulator starts the paper venue"
                                            : ". Is this machine online? A proxy is set with live.proxy"),
                            null);
        }
        final String told = explain(url.resolve(path), failure);
        return switch (failure.status()) {
            case BAD_REQUEST -> new BadRequestException(told);
            case BLOCKED_REGION -> new IOException(told);
            case BANNED -> new NotThereYetException(told, null); // no request is sent until the ban ends
            default ->
                failure.status() >= FIRST_SERVER_ERROR
                        ? new NotThereYetException(told, null)
                        : NotThereYetException.rejected(told, null);
        };
    }
}
