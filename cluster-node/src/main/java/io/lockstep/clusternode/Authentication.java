package io.lockstep.clusternode;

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
import java.util.function.Predicate;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets in who can prove a principal's secret: a name, a challenge that was never used before, and its keyed hash. Runs outside
 * the replicated state; what the log has of it is the principal. Clients ask the leader, a {@link LiveCopy} any member.
 */
final class Authentication implements Authenticator {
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

    private final Principals principals;
    private final long sessionTimeoutMs;
    private final Predicate<byte[]> mayEnter;
    private final SecureRandom random = new SecureRandom();
    private final Long2ObjectHashMap<Begun> handshakes = new Long2ObjectHashMap<>();

    /**
     * @param sessionTimeoutNs after which Aeron drops a session that says nothing
     * @param mayEnter whether a principal is let in now; who is not has to come again
     */
    Authentication(Principals principals, long sessionTimeoutNs, Predicate<byte[]> mayEnter) {
        this.principals = principals;
        this.sessionTimeoutMs = TimeUnit.NANOSECONDS.toMillis(sessionTimeoutNs);
        this.mayEnter = mayEnter;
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
        final Begun begun = handshakes.get(sessionProxy.sessionId());
        if (sessionProxy.sessionId() == COPIES) {
            if (begun == null || begun.timeMs < nowMs - sessionTimeoutMs) {
                challengeNextCopy(sessionProxy, nowMs);
            }
        } else if (begun != null) {
            sessionProxy.challenge(begun.challenge);
        }
    }

    /**
     * Copies cannot be told apart, so only one is challenged at a time, until it is let in, refused or timed out. Its name is not known:
     * its answer is checked against every principal.
     */
    private void challengeNextCopy(SessionProxy sessionProxy, long nowMs) {
        final Begun next = begin(principals.names(), nowMs);
        if (sessionProxy.challenge(next.challenge)) {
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
        for (String name : begun.names) {
            final Principals.@Nullable Principal principal = principals.find(name);
            if (principal != null && isProof(principal, begun.challenge, answer)) {
                return principal.encoded();
            }
        }
        return NOBODY;
    }

    private static boolean isProof(Principals.Principal principal, byte[] challenge, byte[] answer) {
        return MessageDigest.isEqual(Handshake.answer(principal.name(), principal.secret(), challenge), answer);
    }

    @Override
    public void onChallengedSession(SessionProxy sessionProxy, long nowMs) {
        final Begun begun = handshakes.get(sessionProxy.sessionId());
        final byte[] principal = begun == null ? null : begun.principal;
        if (principal == null || (principal.length > 0 && !mayEnter.test(principal))) {
            return;
        }
        handshakes.remove(sessionProxy.sessionId());
        if (principal.length == 0) {
            LOG.warn("session {} refused: its secret is not the one in the principals file", sessionProxy.sessionId());
            sessionProxy.reject();
        } else {
            sessionProxy.authenticate(Arrays.copyOf(principal, principal.length));
        }
    }
}
