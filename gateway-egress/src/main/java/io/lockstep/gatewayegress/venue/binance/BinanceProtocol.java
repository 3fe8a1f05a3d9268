package io.lockstep.gatewayegress.venue.binance;

import io.lockstep.gatewayegress.venue.protocol.AddressLimits;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import io.lockstep.gatewayegress.venue.protocol.RequestBudget;
import io.lockstep.gatewayegress.venue.protocol.RequestSigner;
import io.lockstep.gatewayegress.venue.protocol.RequestText;
import io.lockstep.gatewayegress.venue.protocol.SessionLife;
import io.lockstep.gatewayegress.venue.protocol.TimeQuestions;
import io.lockstep.gatewayegress.venue.protocol.VenueKey;
import io.lockstep.gatewayegress.venue.protocol.VenueProtocol;
import io.lockstep.gatewayegress.venue.protocol.VenueWire.Channel;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * How a connection to Binance begins and lasts. Spot sends the account's events over the connection of the orders; USD-M
 * has a stream for them, under a key that must be kept alive.
 */
final class BinanceProtocol implements VenueProtocol {
    /** The venue cuts a connection off after 24 hours. */
    private static final long OLD_NS = TimeUnit.HOURS.toNanos(23);

    /** Requests wait until the venue's minute is over. */
    private static final Pace PACE = new Pace(
            TimeUnit.MILLISECONDS.toNanos(250),
            TimeUnit.SECONDS.toNanos(4),
            TimeUnit.SECONDS.toNanos(5),
            OLD_NS,
            OLD_NS + TimeUnit.MINUTES.toNanos(50),
            TimeUnit.SECONDS.toNanos(70));

    private static final String LOGON = "logon";
    private static final String SUBSCRIPTION = "subscription";
    private static final String KEEP_ALIVE = "keep-alive";
    private static final String SIGN_OF_LIFE = "sign-of-life";
    private static final int OK = 200;

    /** USD-M sends only the event types that the stream's URL lists. */
    private static final String EVENTS =
            "ORDER_TRADE_UPDATE/ALGO_UPDATE/ACCOUNT_UPDATE/ACCOUNT_CONFIG_UPDATE/listenKeyExpired";

    private final BinanceDialect dialect;
    private final VenueKey key;

    BinanceProtocol(BinanceDialect dialect, VenueKey key) {
        this.dialect = dialect;
        this.key = key;
    }

    @Override
    public Pace pace() {
        return PACE;
    }

    @Override
    public RequestBudget budget(boolean areLimitsDocumented, AddressLimits address) {
        return dialect.budget(areLimitsDocumented, address);
    }

    @Override
    public TimeQuestions.Question timeQuestion() {
        return dialect.timeQuestion();
    }

    @Override
    public String path() {
        return dialect.webSocketPath();
    }

    /** Only with an Ed25519 key. */
    @Override
    public @Nullable String logOn(long venueMs) {
        final boolean canLogOn = key.signer().scheme() == RequestSigner.Scheme.ED25519;
        return canLogOn ? RequestText.json(LOGON, "session.logon", signed(venueMs)) : null;
    }

    @Override
    public String subscribe(long venueMs, boolean isLoggedOn) {
        if (dialect == BinanceDialect.USDM) {
            return RequestText.json(SUBSCRIPTION, "userDataStream.start", Map.of("apiKey", key.apiKey()));
        }
        return isLoggedOn
                ? RequestText.json(SUBSCRIPTION, "userDataStream.subscribe", Map.of())
                : RequestText.json(SUBSCRIPTION, "userDataStream.subscribe.signature", signed(venueMs));
    }

    private Map<String, String> signed(long venueMs) {
        final Map<String, String> params = new LinkedHashMap<>();
        params.put("apiKey", key.apiKey());
        params.put("timestamp", Long.toString(venueMs));
        if (key.signer().isSigning()) {
            params.put("signature", key.signer().sign(RequestText.sorted(params)));
        }
        return params;
    }

    @Override
    public String ping(Channel channel) {
        return channel == Channel.ORDERS
                ? RequestText.json(SIGN_OF_LIFE, "ping", Map.of())
                : "{\"method\":\"LIST_SUBSCRIPTIONS\",\"id\":1}";
    }

    @Override
    public String keepStream() {
        return RequestText.json(KEEP_ALIVE, "userDataStream.ping", Map.of("apiKey", key.apiKey()));
    }

    @Override
    public int weight() {
        return 2;
    }

    /** An answer on the orders' channel. @return whether it was to one of these messages */
    boolean onAnswer(SessionLife life, long nowNs, String id, FlatJson json) throws IOException {
        switch (id) {
            case LOGON -> life.onLogon(nowNs, isOk(json) ? null : refusal(json));
            case SUBSCRIPTION -> onSubscription(life, nowNs, json);
            case KEEP_ALIVE -> {
                if (!isOk(json)) {
                    life.onStreamLost(nowNs, "the listen key of the user data stream is no longer valid");
                }
            }
            case SIGN_OF_LIFE -> {}
            default -> {
                return false;
            }
        }
        return true;
    }

    private static boolean isOk(FlatJson json) throws IOException {
        return json.number("status") == OK;
    }

    private static String refusal(FlatJson json) {
        return String.valueOf(json.find("error.msg"));
    }

    private void onSubscription(SessionLife life, long nowNs, FlatJson json) throws IOException {
        if (!isOk(json)) {
            life.onSubscriptionRefused(nowNs, refusal(json));
        } else if (dialect == BinanceDialect.SPOT) {
            life.onSubscribed(nowNs);
        } else {
            final String listenKey = json.text("result.listenKey");
            if (!listenKey.matches("[0-9A-Za-z_-]+")) {
                throw new IOException("the listen key contains invalid characters");
            }
            life.onSubscribed(nowNs, "/private/ws?listenKey=" + listenKey + "&events=" + EVENTS);
        }
    }

    /** An event by its type; most are not about the connection. */
    static void onEvent(SessionLife life, long nowNs, String type) {
        switch (type) {
            case "serverShutdown" -> life.onNotice(nowNs);
            case "listenKeyExpired", "eventStreamTerminated" ->
                life.onStreamLost(nowNs, "the venue ended the user data stream");
            default -> {}
        }
    }
}
