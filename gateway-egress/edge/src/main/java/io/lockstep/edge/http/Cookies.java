package io.lockstep.edge.http;

/** Values of the header Set-Cookie. Names include the port, because browsers share cookies among all ports of a host. */
public final class Cookies {
    private static final int SIGN_IN_SECONDS = 600;

    private Cookies() {}

    /** @param secret empty deletes the cookie */
    public static String session(Request request, String secret, boolean isSecure) {
        return Request.cookie(request.port()) + "=" + secret + "; Path=/; HttpOnly; SameSite=Strict"
                + (isSecure ? "; Secure" : "") + (secret.isEmpty() ? "; Max-Age=0" : "");
    }

    /** It is Lax, because the browser must send it when the identity provider's site redirects back. */
    public static String signInAttempt(Request request, String secret, boolean isSecure) {
        return signInAttemptName(request.port()) + "=" + secret + "; Path=/oidc/; HttpOnly; SameSite=Lax; Max-Age="
                + SIGN_IN_SECONDS + (isSecure ? "; Secure" : "");
    }

    public static String signInAttemptName(int port) {
        return "lockstep-oidc-" + port;
    }
}
