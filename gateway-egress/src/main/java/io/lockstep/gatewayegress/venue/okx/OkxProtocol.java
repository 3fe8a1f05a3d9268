package io.lockstep.gatewayegress.venue.okx;

import io.lockstep.gatewayegress.venue.protocol.AddressLimits;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import io.lockstep.gatewayegress.venue.protocol.RequestBudget;
import io.lockstep.gatewayegress.venue.protocol.SessionLife;
import io.lockstep.gatewayegress.venue.protocol.TimeQuestions;
import io.lockstep.gatewayegress.venue.protocol.VenueKey;
import io.lockstep.gatewayegress.venue.protocol.VenueProtocol;
import io.lockstep.gatewayegress.venue.protocol.VenueWire.Channel;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/** How a connection to OKX begins and lasts: orders and the account's events share it. */
final class OkxProtocol implements VenueProtocol {
    /** The venue closes a connection a minute after it said so, and none for its age. */
    private static final Pace PACE = new Pace(
            TimeUnit.MILLISECONDS.toNanos(500),
            TimeUnit.SECONDS.toNanos(8),
            TimeUnit.SECONDS.toNanos(30),
            Long.MAX_VALUE,
            Long.MAX_VALUE,
            TimeUnit.SECONDS.toNanos(10));

    private static final String CLOSES_SOON = "64008";

    private final OkxDialect dialect;
    private final VenueKey key;

    OkxProtocol(OkxDialect dialect, VenueKey key) {
        this.dialect = dialect;
        this.key = key;
    }

    @Override
    public Pace pace() {
        return PACE;
    }

    @Override
    public RequestBudget budget(boolean areLimitsDocumented, AddressLimits address) {
        return OkxDialect.budget(areLimitsDocumented);
    }

    @Override
    public TimeQuestions.Question timeQuestion() {
        return OkxDialect.TIME;
    }

    @Override
    public String path() {
        return "/ws/v5/private";
    }

    @Override
    public String logOn(long venueMs) {
        final String seconds = Long.toString(TimeUnit.MILLISECONDS.toSeconds(venueMs));
        return "{\"op\":\"login\",\"args\":[{\"apiKey\":\"" + key.apiKey() + "\",\"passphrase\":\""
                + quoted(key.passphrase()) + "\",\"timestamp\":\"" + seconds + "\",\"sign\":\""
                + key.signer().signBase64(seconds + "GET/users/self/verify") + "\"}]}";
    }

    private static String quoted(String text) {
        return text.replace("\\", "\\\\").replace("\"", "\\\"");
    }

    @Override
    public String subscribe(long venueMs, boolean isLoggedOn) {
        return "{\"op\":\"subscribe\",\"args\":[{\"channel\":\"orders\",\"instType\":\"" + dialect.name() + "\"}]}";
    }

    @Override
    public String ping(Channel channel) {
        return "ping";
    }

    @Override
    public boolean isPong(CharSequence text) {
        return "pong".contentEquals(text);
    }

    @Override
    public int weight() {
        return 0;
    }

    /** An event about the connection. @return whether it is understood */
    static boolean onEvent(SessionLife life, long nowNs, FlatJson json) throws IOException {
        switch (json.text("event")) {
            case "login" -> life.onLogon(nowNs, json.number("code") == 0 ? null : refusal(json));
            case "subscribe" -> {
                if (json.text("arg.channel").equals("orders")) {
                    life.onSubscribed(nowNs);
                }
            }
            case "error" -> {
                if (life.isUp()) {
                    return false;
                }
                life.onRefused(nowNs, refusal(json));
            }
            case "notice" -> {
                if (CLOSES_SOON.equals(json.find("code"))) {
                    life.onNotice(nowNs);
                }
            }
            case "channel-conn-count" -> {}
            case "channel-conn-count-error" -> life.end(nowNs, "too many connections of this account");
            default -> {
                return false;
            }
        }
        return true;
    }

    private static String refusal(FlatJson json) {
        return json.find("code") + " " + json.find("msg");
    }
}
