package io.lockstep.gatewayegress.venue.bybit;

import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import io.lockstep.gatewayegress.venue.protocol.PendingRequests;
import java.io.IOException;
import java.util.Set;

/** Classifies responses by their {@code retCode}, which is reported with a minus sign. */
final class Responses {
    static final int UNKNOWN_ORDER = -110001;
    static final int UNLISTED = -170121;

    /** The order service is restarting, and a new connection reaches another instance. */
    static final int RESTARTING = -10019;

    /** The only code that Bybit sends with a minus sign. */
    private static final int SPOT_KEY_EXPIRED = -2015;

    private static final int INVALID_PARAMETER = 10001;
    private static final int SERVER_ERROR = 500;

    /** Timeouts, internal errors, and duplicate ids, which show that an earlier request arrived. */
    private static final Set<Integer> UNKNOWN_OUTCOME = Set.of(
            10000, 10014, 10016, 20006, 110072, 110079, 170001, 170007, 170032, 170141, 170146, 170147, 170149, 170150,
            170234, 3400214);

    private static final Set<Integer> RATE_LIMITED = Set.of(429, 10006, 10018, 10403, 10429, 20003, 170005, 170222);

    static final Set<Integer> KEY_REJECTED = Set.of(-2015, -10003, -10004, -10005, -10007, -10010, -33004);

    /** Reads a successful response. */
    interface Reader<T> {
        T read(FlatJson body) throws IOException;
    }

    private Responses() {}

    static <T> PendingRequests.Reader<T> of(Reader<T> reader) {
        return (status, documents) -> {
            final FlatJson body = FlatJson.only(documents);
            final long number = body.number("retCode");
            if ((number < 0 && number != SPOT_KEY_EXPIRED) || number > Integer.MAX_VALUE) {
                throw new IOException("invalid retCode " + number);
            }
            final int code = Math.abs((int) number);
            final String message = body.optional("retMsg");
            if (status >= SERVER_ERROR || UNKNOWN_OUTCOME.contains(code)) {
                return new VenueAnswer.Unknown<>(code + " " + message);
            }
            if (code == INVALID_PARAMETER && message.matches("(?i).*symbol (is )?invalid.*")) {
                return new VenueAnswer.Refused<>(UNLISTED, message);
            }
            return code == 0 ? new VenueAnswer.Ok<>(reader.read(body)) : new VenueAnswer.Refused<>(-code, message);
        };
    }

    static boolean isRateLimited(VenueAnswer<?> answer) {
        return answer instanceof VenueAnswer.Refused<?> refused && RATE_LIMITED.contains(-refused.code());
    }
}
