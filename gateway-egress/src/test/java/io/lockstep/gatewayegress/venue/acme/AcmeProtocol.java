package io.lockstep.gatewayegress.venue.acme;

import io.lockstep.gatewayegress.venue.protocol.AddressLimits;
import io.lockstep.gatewayegress.venue.protocol.FieldList;
import io.lockstep.gatewayegress.venue.protocol.RequestBudget;
import io.lockstep.gatewayegress.venue.protocol.RequestText;
import io.lockstep.gatewayegress.venue.protocol.TimeQuestions;
import io.lockstep.gatewayegress.venue.protocol.VenueKey;
import io.lockstep.gatewayegress.venue.protocol.VenueProtocol;
import io.lockstep.gatewayegress.venue.protocol.VenueWire;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The messages that open and keep an Acme session. */
record AcmeProtocol(VenueKey key) implements VenueProtocol {
    static final String LOGIN = "login";
    static final String SUBSCRIBE = "subscribe";
    static final String PING = "ping";

    @Override
    public Pace pace() {
        final long secondNs = TimeUnit.SECONDS.toNanos(1);
        final long dayNs = TimeUnit.DAYS.toNanos(1);
        return new Pace(secondNs / 10, secondNs, secondNs, dayNs, dayNs, secondNs);
    }

    @Override
    public RequestBudget budget(boolean areLimitsDocumented, AddressLimits address) {
        return new RequestBudget(address).limit(RequestBudget.Counted.WEIGHT, TimeUnit.MINUTES.toNanos(1), 6_000);
    }

    @Override
    public TimeQuestions.Question timeQuestion() {
        return new TimeQuestions.Question("/time", "time", new FieldList("time"));
    }

    @Override
    public String path() {
        return "/ws";
    }

    @Override
    public String logOn(long venueMs) {
        final String time = Long.toString(venueMs);
        return RequestText.json(
                LOGIN,
                LOGIN,
                Map.of(
                        "apiKey",
                        key.apiKey(),
                        "time",
                        time,
                        "signature",
                        key.signer().sign(time)));
    }

    @Override
    public String subscribe(long venueMs, boolean isLoggedOn) {
        return RequestText.json(SUBSCRIBE, SUBSCRIBE, Map.of());
    }

    @Override
    public String ping(VenueWire.Channel channel) {
        return RequestText.json(PING, PING, Map.of());
    }

    @Override
    public String keepStream() {
        throw new UnsupportedOperationException("events arrive on the order connection");
    }

    @Override
    public int weight() {
        return 0;
    }
}
