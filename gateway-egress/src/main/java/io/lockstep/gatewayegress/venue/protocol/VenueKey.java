package io.lockstep.gatewayegress.venue.protocol;

/**
 * An account's credentials at the venue. All parts of a session share one instance, which the session updates when the key is
 * rotated, so they must not cache its values.
 */
public final class VenueKey {
    private String apiKey;
    private RequestSigner signer;
    private String passphrase;

    /** @param passphrase empty if the venue has none */
    public VenueKey(String apiKey, RequestSigner signer, String passphrase) {
        this.apiKey = apiKey;
        this.signer = signer;
        this.passphrase = passphrase;
    }

    public VenueKey(String apiKey, RequestSigner signer) {
        this(apiKey, signer, "");
    }

    /** An account of the paper venue that has no secret. */
    public static VenueKey unsigned(String apiKey) {
        return new VenueKey(apiKey, RequestSigner.unsigned());
    }

    /** Sent with every request, but kept out of journals and logs. */
    public String apiKey() {
        return apiKey;
    }

    public RequestSigner signer() {
        return signer;
    }

    public String passphrase() {
        return passphrase;
    }

    void replaceWith(VenueKey next) {
        apiKey = next.apiKey;
        signer = next.signer;
        passphrase = next.passphrase;
    }

    @Override
    public String toString() {
        return "VenueKey[" + signer + "]";
    }
}
