package io.lockstep.venue.okx;

import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.common.VenueError;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.request.Caller;
import io.lockstep.venue.exchange.request.Parameters;
import io.lockstep.venue.exchange.request.RequestSignature;
import io.lockstep.venue.face.Args;
import io.lockstep.venue.server.Connection;
import io.lockstep.venue.server.Face;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Who asks, and over what.
 *
 * @param apiKey empty where none was sent
 */
record Asker(Connection connection, String apiKey, RequestSignature proof) {
    /** A request or a log-on is good for so long. */
    private static final long GOOD_MS = TimeUnit.SECONDS.toMillis(30);

    /** OKX signs time, method, path and body. */
    static Asker of(Connection connection, Face.Request request, Passphrases passphrases, long nowMs) throws Refusal {
        final Map<String, String> headers = request.headers();
        final String apiKey = headers.getOrDefault("ok-access-key", "");
        final String time = headers.getOrDefault("ok-access-timestamp", "");
        if (apiKey.isEmpty()) {
            throw new Refusal(OkxErrors.NO_KEY);
        }
        if (!time.isEmpty()) {
            checkTime(millis(time), nowMs);
        }
        if (passphrases.isWrong(apiKey, headers.getOrDefault("ok-access-passphrase", ""))) {
            throw new Refusal(OkxErrors.WRONG_PASSPHRASE);
        }
        final String payload = time + request.method() + request.target() + request.body();
        return new Asker(
                connection,
                apiKey,
                new RequestSignature(payload, hexadecimal(headers.getOrDefault("ok-access-sign", "")), false));
    }

    /** One that logs a web socket on. */
    static Asker of(Connection connection, Args logOn, Passphrases passphrases, long nowMs) throws Refusal {
        final String time = logOn.text("timestamp");
        final String apiKey = logOn.require("apiKey");
        if (!time.matches("[0-9]{1,13}(\\.[0-9]{1,9})?")) {
            throw new Refusal(OkxErrors.WRONG_TIMESTAMP);
        }
        checkTime(TimeUnit.SECONDS.toMillis(Long.parseLong(time.replaceFirst("\\..*", ""))), nowMs);
        if (passphrases.isWrong(apiKey, logOn.text("passphrase"))) {
            throw new Refusal(OkxErrors.WRONG_PASSPHRASE);
        }
        return new Asker(
                connection,
                apiKey,
                new RequestSignature(time + "GET/users/self/verify", hexadecimal(logOn.text("sign")), false));
    }

    /** When the signature of a request expires, in milliseconds; null if it has no time. */
    static @Nullable String expiry(Face.Request request) throws Refusal {
        final String time = request.headers().getOrDefault("ok-access-timestamp", "");
        return time.isEmpty() ? null : Long.toString(millis(time) + GOOD_MS);
    }

    private static long millis(String time) throws Refusal {
        try {
            return Instant.parse(time).toEpochMilli();
        } catch (DateTimeException | ArithmeticException _) {
            throw new Refusal(OkxErrors.WRONG_TIMESTAMP);
        }
    }

    private static void checkTime(long timeMs, long nowMs) throws Refusal {
        if (Math.abs(nowMs - timeMs) > GOOD_MS) {
            throw new Refusal(OkxErrors.TIMESTAMP_EXPIRED);
        }
    }

    /** The exchange compares digits. */
    private static String hexadecimal(String base64) {
        try {
            return HexFormat.of().formatHex(Base64.getDecoder().decode(base64));
        } catch (IllegalArgumentException _) {
            return "none";
        }
    }

    Caller on(Market market) {
        return new Caller(connection.lane(), market, apiKey, proof);
    }

    /** What each question to the exchange says: that it is asked now. */
    static Parameters now(PaperVenue venue) {
        final Parameters parameters = new Parameters();
        put(parameters, "timestamp", Long.toString(venue.time().epochMs()));
        return parameters;
    }

    /** Puts in something of which it is known that it is good. */
    static void put(Parameters parameters, String name, String value) {
        try {
            parameters.put(name, value);
        } catch (Refusal refusal) {
            throw new IllegalStateException(name, refusal);
        }
    }

    /** What a web socket is told where its log-on fails. */
    static VenueError logOnError(VenueError error) {
        return switch (OkxErrors.of(error).code()) {
            case 50102 -> new VenueError(60006, "Timestamp request expired", 0);
            case 50105 -> new VenueError(60024, "Wrong passphrase", 0);
            case 50106, 50113 -> new VenueError(60007, "Invalid sign", 0);
            case 50111 -> new VenueError(60005, "Invalid apiKey", 0);
            case 50112 -> new VenueError(60004, "Invalid timestamp", 0);
            case 50119 -> new VenueError(60032, "API key doesn't exist.", 0);
            default -> new VenueError(60009, "Login failure", 0);
        };
    }
}
