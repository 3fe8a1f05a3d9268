package io.lockstep.venue.okx;

import io.lockstep.venue.exchange.common.VenueError;
import io.lockstep.venue.exchange.request.RequestSignature;
import io.lockstep.venue.face.Row;
import io.lockstep.venue.server.Connection;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/** An open web socket: which it is, who is logged on, and when anything was said on it. */
final class Session {
    /** OKX's limit on the login, subscribe and unsubscribe requests of one connection. */
    private static final int REQUESTS_PER_HOUR = 480;

    private final Deque<Long> requestsNs = new ArrayDeque<>();
    private final Connection connection;
    private final String path;
    private final String id;
    private String apiKey = "";
    private long saidNs;

    /** @param id that OKX gives it */
    Session(Connection connection, String path, String id, long nowNs) {
        this.connection = connection;
        this.path = path;
        this.id = id;
        saidNs = nowNs;
    }

    Connection connection() {
        return connection;
    }

    /** Whether it is for accounts, or for candles and the like, or for the market. */
    boolean isFor(String name) {
        return path.endsWith("/" + name);
    }

    String id() {
        return id;
    }

    boolean isLoggedOn() {
        return !apiKey.isEmpty();
    }

    void logOn(String account) {
        apiKey = account;
    }

    /** Empty while nobody is logged on. */
    String account() {
        return apiKey;
    }

    /** Counts a login, subscribe or unsubscribe request. @return false if it exceeds the limit */
    boolean admit(long nowNs) {
        requestsNs.removeIf(timeNs -> nowNs - timeNs >= TimeUnit.HOURS.toNanos(1));
        return requestsNs.size() < REQUESTS_PER_HOUR && requestsNs.add(nowNs);
    }

    Asker asker() {
        return new Asker(connection, apiKey, RequestSignature.LOGGED_ON);
    }

    /** Something was said, by either side. */
    void touch(long nowNs) {
        saidNs = nowNs;
    }

    long saidNs() {
        return saidNs;
    }

    /** Something about the connection itself. */
    void tell(Row row) {
        connection.sendText(row.put("connId", id).bytes());
    }

    void refuse(String requestId, VenueError error) {
        final Row row = requestId.isEmpty() ? new Row() : new Row().put("id", requestId);
        tell(row.put("event", "error").put("code", error.code()).put("msg", error.message()));
    }
}
