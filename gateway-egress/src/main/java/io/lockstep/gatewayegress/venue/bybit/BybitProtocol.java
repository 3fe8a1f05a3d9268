package io.lockstep.gatewayegress.venue.bybit;

import io.lockstep.gatewayegress.venue.protocol.AddressLimits;
import io.lockstep.gatewayegress.venue.protocol.FieldList;
import io.lockstep.gatewayegress.venue.protocol.RequestBudget;
import io.lockstep.gatewayegress.venue.protocol.RequestBudget.Counted;
import io.lockstep.gatewayegress.venue.protocol.TimeQuestions;
import io.lockstep.gatewayegress.venue.protocol.VenueKey;
import io.lockstep.gatewayegress.venue.protocol.VenueProtocol;
import io.lockstep.gatewayegress.venue.protocol.VenueWire.Channel;
import java.util.concurrent.TimeUnit;

/** Bybit's two authenticated web sockets: one for orders, and one for the account's events. */
record BybitProtocol(BybitDialect dialect, VenueKey key) implements VenueProtocol {
    private static final Pace PACE = new Pace(
            TimeUnit.MILLISECONDS.toNanos(500),
            TimeUnit.SECONDS.toNanos(8),
            TimeUnit.SECONDS.toNanos(1),
            Long.MAX_VALUE,
            Long.MAX_VALUE,
            TimeUnit.SECONDS.toNanos(10));
    private static final long LOGON_VALID_MS = 10_000;

    /** The request limit of an IP address, which is banned above 600 in any 5 s. */
    private static final int REQUESTS_PER_SECOND = 100;

    @Override
    public Pace pace() {
        return PACE;
    }

    @Override
    public long banNs() {
        return TimeUnit.MINUTES.toNanos(10);
    }

    @Override
    public RequestBudget budget(boolean areLimitsDocumented, AddressLimits address) {
        final long secondNs = TimeUnit.SECONDS.toNanos(1);
        return new RequestBudget(address)
                .limit(Counted.WEIGHT, secondNs, areLimitsDocumented ? REQUESTS_PER_SECOND : Integer.MAX_VALUE)
                .limit(Counted.ORDERS, secondNs, areLimitsDocumented ? dialect.ordersPerSecond : Integer.MAX_VALUE);
    }

    @Override
    public TimeQuestions.Question timeQuestion() {
        return new TimeQuestions.Question(
                "/v5/market/time", "time", new FieldList("retCode retMsg time result.timeSecond result.timeNano"));
    }

    @Override
    public String path() {
        return "/v5/trade";
    }

    @Override
    public String authenticatedStreamPath() {
        return "/v5/private";
    }

    @Override
    public String logOn(long venueMs) {
        final long expiresMs = venueMs + LOGON_VALID_MS;
        return "{\"op\":\"auth\",\"args\":[\"" + key.apiKey() + "\"," + expiresMs + ",\""
                + key.signer().sign("GET/realtime" + expiresMs) + "\"]}";
    }

    @Override
    public String subscribe(long venueMs, boolean isLoggedOn) {
        return "{\"op\":\"subscribe\",\"args\":[\"execution.%1$s\",\"order.%1$s\"]}".formatted(dialect.category);
    }

    @Override
    public String ping(Channel channel) {
        return "{\"op\":\"ping\"}";
    }

    @Override
    public int weight() {
        return 0;
    }
}
