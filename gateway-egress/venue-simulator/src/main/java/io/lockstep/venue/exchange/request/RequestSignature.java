package io.lockstep.venue.exchange.request;

/**
 * A request's proof of authentication.
 *
 * @param payload what was signed, as it was sent
 * @param signature empty where there is none
 * @param isLoggedOn whether it comes over a web socket that was logged on
 */
public record RequestSignature(String payload, String signature, boolean isLoggedOn) {
    public static final RequestSignature NONE = new RequestSignature("", "", false);
    public static final RequestSignature LOGGED_ON = new RequestSignature("", "", true);
}
