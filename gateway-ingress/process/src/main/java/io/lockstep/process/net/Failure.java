package io.lockstep.process.net;

import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponse;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import org.jspecify.annotations.Nullable;

/**
 * Why a venue could not be asked or listened to.
 *
 * @param status the HTTP status by which it refused; 0 where it did not answer
 * @param retryAfterSeconds for how long it wants to hear nothing; -1 where it does not say
 * @param reason for people
 * @param isUntrusted whether its certificate is not good, or not its own
 */
public record Failure(int status, long retryAfterSeconds, String reason, boolean isUntrusted) {
    private static final String RETRY_AFTER = "Retry-After";

    Failure(int status, long retryAfterSeconds, String reason) {
        this(status, retryAfterSeconds, reason, false);
    }

    static Failure of(@Nullable HttpResponse response) {
        if (response == null) {
            return new Failure(0, -1, "the server does not speak the WebSocket protocol");
        }
        final int status = response.status().code();
        return new Failure(status, number(response.headers(), RETRY_AFTER), "it answers " + status);
    }

    static Failure of(Throwable cause) {
        final String message = cause.getMessage();
        return new Failure(0, -1, message == null ? cause.getClass().getSimpleName() : message, isOfTrust(cause));
    }

    private static boolean isOfTrust(Throwable cause) {
        for (Throwable each = cause; each != null; each = each.getCause()) {
            if (each instanceof CertificateException || each instanceof CertPathValidatorException) {
                return true;
            }
        }
        return false;
    }

    /** @return -1 where there is no such header, or it is no number of a sensible length */
    static long number(HttpHeaders headers, String name) {
        final String value = headers.get(name);
        return value != null && value.matches("[0-9]{1,18}") ? Long.parseLong(value) : -1;
    }
}
