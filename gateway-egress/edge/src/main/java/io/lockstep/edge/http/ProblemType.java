package io.lockstep.edge.http;

import java.util.Locale;

/** The kinds of API error, each with its status, its title and a default remedy. Each has a page, to which responses link. */
public enum ProblemType {
    MALFORMED_REQUEST(
            400, "Malformed request", "Check the URL and its encoding, and any proxy between the client and the edge."),
    MALFORMED_JSON(400, "Malformed JSON", "Send one flat JSON object, such as {\"price\": \"100.5\"}."),
    UNKNOWN_FIELD(
            400, "Unknown field", "Remove the field or correct its spelling. GET /v1 lists the fields of each route."),
    MISSING_FIELD(400, "Missing field", "Add the field. GET /v1 lists the required fields of each route."),
    INVALID_VALUE(400, "Invalid value", "Correct the value and send the request again."),
    NOT_SIGNED_IN(
            401,
            "Authentication required",
            "Sign in (lockstep sign-in prints a link), or send an API key in the header Authorization: Bearer KEY."),
    CODE_REQUIRED(401, "Second factor required", "Add the code from your authenticator app, or a recovery code."),
    NOT_ALLOWED(403, "Permission denied", "Ask an administrator for a role that has this right."),
    FOREIGN_PAGE(403, "Cross-origin request rejected", "Open the dashboard at the address that the edge printed."),
    NOT_FOUND(404, "Not found", "Check the URL. GET /v1 lists all routes."),
    WRONG_METHOD(405, "Method not allowed", "Use one of the methods in the Allow header."),
    TOO_SLOW(408, "Request timeout", "Send the whole request within 10 s."),
    REFUSED(409, "Command rejected", "Resolve the reason, then send the command again with a new Idempotency-Key."),
    CONFLICT(409, "Conflict with the current state", "Resolve the cause, then send the request again."),
    KEY_REUSED(409, "Idempotency-Key already used", "Use a new Idempotency-Key for each command."),
    TOO_LARGE(
            413,
            "Request body too large",
            "Send a smaller body. Only a bot's package, with the right push, may exceed 64 KB."),
    HEAD_TOO_LARGE(431, "Request headers too large", "Shorten the URL, or send fewer cookies and headers."),
    TOO_MANY(429, "Too many attempts", "Wait for the number of seconds in the Retry-After header, then try again."),
    BROKEN(500, "Internal error", "Report the error together with the edge's log."),
    NOT_READY(503, "Service unavailable", "Try again in a few seconds.");

    private final int status;
    private final String title;
    private final String remedy;

    ProblemType(int status, String title, String remedy) {
        this.status = status;
        this.title = title;
        this.remedy = remedy;
    }

    public int status() {
        return status;
    }

    public String title() {
        return title;
    }

    public String remedy() {
        return remedy;
    }

    /** Its name in URLs. */
    public String slug() {
        return slug(name());
    }

    static String slug(String name) {
        return name.toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
