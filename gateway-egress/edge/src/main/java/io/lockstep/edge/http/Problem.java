package io.lockstep.edge.http;

import io.lockstep.edge.view.Json;
import io.lockstep.statemachine.engine.RejectReason;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An API error, reported as an RFC 9457 problem. */
public final class Problem extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final Trouble trouble;
    private final @Nullable RejectReason reason;
    private final @Nullable String field;
    private final transient Map<String, String> headers = new HashMap<>();
    private String remedy;

    private Problem(Trouble trouble, String detail, @Nullable RejectReason reason, @Nullable String field) {
        super(detail, null, false, false);
        this.trouble = trouble;
        this.reason = reason;
        this.field = field;
        remedy = reason == null ? trouble.remedy() : Remedies.of(reason);
        if (trouble == Trouble.NOT_SIGNED_IN) {
            headers.put("WWW-Authenticate", "Bearer realm=\"lockstep\"");
        }
    }

    public Problem(Trouble trouble, String detail) {
        this(trouble, detail, null, null);
    }

    /** An error in one body field or query parameter. */
    public static Problem of(Trouble trouble, String field, String detail) {
        return new Problem(trouble, field + ": " + detail, null, field);
    }

    /**
     * A field whose value breaks a rule.
     *
     * @param rule continues the field's name, as in: must be positive, but is "-1"
     */
    public static Problem invalid(String field, String rule, String remedy) {
        return new Problem(Trouble.INVALID_VALUE, field + " " + rule, null, field).withRemedy(remedy);
    }

    /** A field whose value cannot be parsed; the exception's message names the value and the rule. */
    public static Problem invalid(String field, IllegalArgumentException cause, String remedy) {
        return new Problem(Trouble.INVALID_VALUE, String.valueOf(cause.getMessage()), null, field).withRemedy(remedy);
    }

    /**
     * A command that the engine rejected.
     *
     * @param details the limit and the value, if they are known; otherwise empty
     */
    public static Problem refused(RejectReason reason, String details) {
        return new Problem(
                Trouble.REFUSED, reason.meaning() + (details.isEmpty() ? "" : " (" + details + ")"), reason, null);
    }

    /** Replaces the default remedy. */
    public Problem withRemedy(String newRemedy) {
        remedy = newRemedy;
        return this;
    }

    /** Adds a response header. */
    public Problem withHeader(String name, String value) {
        headers.put(name, value);
        return this;
    }

    public Trouble trouble() {
        return trouble;
    }

    /** The response to a request for this path. */
    public Answer answer(String path) {
        final String slug = reason == null ? trouble.slug() : Trouble.slug(reason.name());
        final byte[] body = Json.object(json -> {
            json.writeStringField("type", "/problems/" + slug);
            json.writeStringField("title", trouble.title());
            json.writeNumberField("status", trouble.status());
            json.writeStringField("detail", String.valueOf(getMessage()));
            json.writeStringField("instance", path);
            if (reason != null) {
                json.writeStringField("reason", reason.name());
            }
            if (field != null) {
                json.writeStringField("field", field);
            }
            json.writeStringField("remedy", remedy);
        });
        return new Answer(trouble.status(), "application/problem+json", body, headers);
    }
}
