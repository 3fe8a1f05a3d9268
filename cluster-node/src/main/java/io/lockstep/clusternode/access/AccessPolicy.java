package io.lockstep.clusternode.access;

import io.lockstep.codecs.Principals;

/** What the {@link Authentication} handshake needs from a running member. Called on the thread of the port that it protects. */
public interface AccessPolicy {
    Principals principals();

    /** False postpones the challenge, while the member does not know its cell's identity yet. */
    default boolean isReady() {
        return true;
    }

    /** Sent with the challenge, so that clients can refuse a different cell. */
    long cellIdentity();

    /** The bytes that identify an authenticated session. */
    default byte[] encode(Principals.Principal principal) {
        return principal.encodedWithFingerprint();
    }

    /** False leaves an authenticated client waiting until it times out and retries. */
    default boolean mayEnter(byte[] encodedPrincipal) {
        return true;
    }
}
