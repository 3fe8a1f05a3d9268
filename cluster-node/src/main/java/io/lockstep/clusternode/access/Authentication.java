package io.lockstep.clusternode.access;

import io.aeron.Aeron;
import io.aeron.security.Authenticator;
import io.aeron.security.SessionProxy;
import io.lockstep.codecs.Handshake;
import io.lockstep.codecs.Principals;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets in who can prove a principal's secret: a name, a challenge that was never used before, and its keyed hash. Runs outside
 * the replicated state; what the log has of it is the principal. Clients ask the leader, a backup any member.
 */
public final class Authentication implements Authenticator {
    private static final Logger LOG = LoggerFactory.getLogger(Authentication.class);

    /** Longer than a handshake may last: the leader has given it up by then. */
    private static final long FORGET_MS = TimeUnit.MINUTES.toMillis(1);

    /** Aeron gives this one session id to all copies. */
    private static final long COPIES = Aeron.NULL_VALUE;

    private static final byte[] NOBODY = {};

    /** One that is not over. */
    private static final class Begun {
        /** The principals whose secret is accepted. */
        private final List<String> names;

        private final byte[] challenge;
        private long timeMs;
        private byte @Nullable [] principal;

        private Begun(List<String> names, byte[] challenge, long timeMs) {
            this.names = names;
            this.challenge = challenge;
            this.timeMs = timeMs;
        }
    }

    private final AccessPolicy policy;
    private final long sessionTimeoutMs;

    private final SecureRandom random = new SecureRandom();
    private final Long2ObjectHashMap<Begun> handshakes = new Long2ObjectHashMap<>();

    /**
     * @param sessionTimeoutNs after which Aeron drops a session that says nothing
     *
     */
    public Authentication(AccessPolicy policy, long sessionTimeoutNs) {
        this.policy = policy;
        this.sessionTimeoutMs = TimeUnit.NANOSECONDS.toMillis(sessionTimeoutNs);
    }

    /** How many are not over: those whose clients went away are forgotten when others come. */
    int unfinished() {
        return handshakes.size();
    }

    @Override
    public void onConnectRequest(long sessionId, byte[] encodedCredentials, long nowMs) {
        handshakes.values().removeIf(begun -> begun.timeMs < nowMs - FORGET_MS);
        if (sessionId != COPIES) {
            handshakes.put(sessionId, begin(List.of(Handshake.name(encodedCredentials)), nowMs));
        }
    }

    private Begun begin(List<String> names, long nowMs) {
        final byte[] challenge = new byte[Handshake.CHALLENGE_LENGTH];
        random.nextBytes(challenge);
        return new Begun(names, challenge, nowMs);
    }

    /** A name that does not exist is challenged like one that does. */
    @Override
    public void onConnectedSession(SessionProxy sessionProxy, long nowMs) {
        if (!policy.isReady()) {
            return;
        }
        final Begun begun = handshakes.get(sessionProxy.sessionId());
        if (sessionProxy.sessionId() == COPIES) {
            if (begun == null || begun.timeMs < nowMs - sessionTimeoutMs) {
                challengeNextCopy(sessionProxy, nowMs);
            }
        } else if (begun != null) {
            sessionProxy.challenge(Handshake.challenge(begun.challenge, policy.cellIdentity()));
        }
    }

    /**
     * Copies cannot be told apart, so only one is challenged at a time, until it is let in, refused or timed out. Its name is not known:
     * its answer is checked against every principal.
     */
    private void challengeNextCopy(SessionProxy sessionProxy, long nowMs) {
        final Begun next = begin(policy.principals().names(), nowMs);
        if (sessionProxy.challenge(Handshake.challenge(next.challenge, policy.cellIdentity()))) {
            handshakes.put(COPIES, next);
        }
    }

    /** A challenge is answered once. */
    @Override
    public void onChallengeResponse(long sessionId, byte[] encodedCredentials, long nowMs) {
        final Begun begun = handshakes.computeIfAbsent(sessionId, id -> new Begun(List.of(), NOBODY, nowMs));
        begun.principal = begun.principal == null ? proven(begun, encodedCredentials) : NOBODY;
        begun.timeMs = nowMs;
    }

    private byte[] proven(Begun begun, byte[] answer) {
        for (Principals.Principal principal : policy.principals().all()) {
            if (begun.names.contains(principal.name()) && isProof(principal, begun.challenge, answer)) {
                return policy.encode(principal);
            }
        }
        return NOBODY;
    }

    /** A client chooses its name, so only a name from the file is logged. */
    private String claimedName(Begun begun) {
        return begun.names.size() == 1 && policy.principals().find(begun.names.getFirst()) != null
                ? begun.names.getFirst()
                : "an unknown name or a backup";
    }

    private static boolean isProof(Principals.Principal principal, byte[] challenge, byte[] answer) {
        return MessageDigest.isEqual(Handshake.answer(principal.name(), principal.secret(), challenge), answer);
    }

    @Override
    public void onChallengedSession(SessionProxy sessionProxy, long nowMs) {
        final Begun begun = handshakes.get(sessionProxy.sessionId());
        final byte[] principal = begun == null ? null : begun.principal;
        if (begun == null || principal == null || (principal.length > 0 && !policy.mayEnter(principal))) {
            return;
        }
        handshakes.remove(sessionProxy.sessionId());
        if (principal.length == 0) {
            LOG.warn("authentication failed for {}: the principals file does not have its secret", claimedName(begun));
            sessionProxy.reject();
        } else {
            sessionProxy.authenticate(Arrays.copyOf(principal, principal.length));
        }
    }
}
