package io.lockstep.gatewayegress.venue.protocol;

import java.util.concurrent.TimeUnit;

/** Explains why a venue cannot be reached, and how long to wait before the next try. */
public final class Rejections {
    /** A firewall may extend its block while requests keep coming. */
    static final long BLOCKED_PAUSE_NS = TimeUnit.MINUTES.toNanos(1);

    static final int FORBIDDEN = 403;
    private static final int UNAVAILABLE_FOR_LEGAL_REASONS = 451;

    private Rejections() {}

    static boolean isBlocked(int status) {
        return status == FORBIDDEN || status == UNAVAILABLE_FOR_LEGAL_REASONS;
    }

    /**
     * @param status the HTTP status, or 0 if there was no response
     * @param cause why there was no response
     */
    public static String explain(int status, String cause) {
        return switch (status) {
            case 0 -> cause.isEmpty() ? "no response" : cause;
            case FORBIDDEN ->
                "HTTP 403: the venue's firewall blocks this IP address, possibly for too many requests. Stop other clients on"
                        + " this address, or use another one";
            case UNAVAILABLE_FOR_LEGAL_REASONS ->
                "HTTP 451: the venue does not serve the region of this IP address. Run the gateway in a region that it serves";
            default -> "HTTP " + status;
        };
    }
}
