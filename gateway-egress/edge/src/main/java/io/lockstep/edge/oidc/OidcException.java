package io.lockstep.edge.oidc;

/** A failed single sign-on. The message and the remedy are shown to the user. */
final class OidcException extends Exception {
    private static final long serialVersionUID = 1;

    private final int status;
    private final String remedy;

    private OidcException(int status, String message, String remedy) {
        super(message, null, false, false);
        this.status = status;
        this.remedy = remedy;
    }

    /** The user is not authenticated. */
    static OidcException rejected(String message, String remedy) {
        return new OidcException(401, message, remedy);
    }

    /** The user is authenticated, but has no access. */
    static OidcException denied(String message, String remedy) {
        return new OidcException(403, message, remedy);
    }

    /** The provider is unreachable, or does not fit the settings. */
    static OidcException unavailable(String message) {
        return new OidcException(
                502, message, "Try again, or ask the edge's operator to check the section oidc of its settings.");
    }

    int status() {
        return status;
    }

    String remedy() {
        return remedy;
    }
}
