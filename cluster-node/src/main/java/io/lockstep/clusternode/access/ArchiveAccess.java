package io.lockstep.clusternode.access;

import io.aeron.archive.codecs.ArchiveIdRequestDecoder;
import io.aeron.archive.codecs.BoundedReplayRequestDecoder;
import io.aeron.archive.codecs.FindLastMatchingRecordingRequestDecoder;
import io.aeron.archive.codecs.KeepAliveRequestDecoder;
import io.aeron.archive.codecs.ListRecordingRequestDecoder;
import io.aeron.archive.codecs.ListRecordingsForUriRequestDecoder;
import io.aeron.archive.codecs.ListRecordingsRequestDecoder;
import io.aeron.archive.codecs.MaxRecordedPositionRequestDecoder;
import io.aeron.archive.codecs.RecordingPositionRequestDecoder;
import io.aeron.archive.codecs.ReplayRequestDecoder;
import io.aeron.archive.codecs.StartPositionRequestDecoder;
import io.aeron.archive.codecs.StopPositionRequestDecoder;
import io.aeron.archive.codecs.StopReplayRequestDecoder;
import io.aeron.security.Authenticator;
import io.aeron.security.AuthorisationService;
import io.aeron.security.CredentialsSupplier;
import io.aeron.security.SessionProxy;
import io.lockstep.codecs.Principals;
import io.lockstep.codecs.snapshot.Role;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Protects a member's archive. The member's own components present a token that never leaves the process, and may do everything.
 * Remote clients, including other members, authenticate as principals and may only list and replay.
 */
public final class ArchiveAccess implements Authenticator, AuthorisationService {
    private static final Logger LOG = LoggerFactory.getLogger(ArchiveAccess.class);
    private static final byte[] LOCAL = "local".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] ANONYMOUS = "anonymous".getBytes(StandardCharsets.US_ASCII);
    private static final int TOKEN_LENGTH = 32;
    private static final Set<Integer> REPLAYS =
            Set.of(ReplayRequestDecoder.TEMPLATE_ID, BoundedReplayRequestDecoder.TEMPLATE_ID);
    private static final Set<Integer> OTHER_READS = Set.of(
            ArchiveIdRequestDecoder.TEMPLATE_ID,
            FindLastMatchingRecordingRequestDecoder.TEMPLATE_ID,
            KeepAliveRequestDecoder.TEMPLATE_ID,
            ListRecordingRequestDecoder.TEMPLATE_ID,
            ListRecordingsForUriRequestDecoder.TEMPLATE_ID,
            ListRecordingsRequestDecoder.TEMPLATE_ID,
            MaxRecordedPositionRequestDecoder.TEMPLATE_ID,
            RecordingPositionRequestDecoder.TEMPLATE_ID,
            StartPositionRequestDecoder.TEMPLATE_ID,
            StopPositionRequestDecoder.TEMPLATE_ID,
            StopReplayRequestDecoder.TEMPLATE_ID);

    private final byte[] token = new byte[TOKEN_LENGTH];
    private final Authentication remote;
    private final BooleanSupplier allowsAnonymous;
    private final BooleanSupplier hasRoomForReader;

    /** Sessions that need no challenge, until they are answered. */
    private final Long2ObjectHashMap<byte[]> unchallenged = new Long2ObjectHashMap<>();

    /**
     * @param allowsAnonymous whether a client without credentials may read
     * @param hasRoomForReader whether a client that is not a member may start another replay
     */
    public ArchiveAccess(Authentication remote, BooleanSupplier allowsAnonymous, BooleanSupplier hasRoomForReader) {
        this.remote = remote;
        this.allowsAnonymous = allowsAnonymous;
        this.hasRoomForReader = hasRoomForReader;
        new SecureRandom().nextBytes(token);
    }

    /** For clients in the member's own process. */
    public CredentialsSupplier localCredentials() {
        return new CredentialsSupplier() {
            @Override
            public byte[] encodedCredentials() {
                return token.clone();
            }

            @Override
            public byte[] onChallenge(byte[] challenge) {
                throw new IllegalStateException(
                        "internal error: the archive sent an authentication challenge to its own member");
            }
        };
    }

    @Override
    public void onConnectRequest(long sessionId, byte[] encodedCredentials, long nowMs) {
        if (MessageDigest.isEqual(token, encodedCredentials)) {
            unchallenged.put(sessionId, LOCAL);
        } else if (encodedCredentials.length == 0) {
            unchallenged.put(sessionId, ANONYMOUS);
        } else {
            remote.onConnectRequest(sessionId, encodedCredentials, nowMs);
        }
    }

    @Override
    public void onConnectedSession(SessionProxy session, long nowMs) {
        final byte[] principal = unchallenged.get(session.sessionId());
        if (principal == null) {
            remote.onConnectedSession(session, nowMs);
        } else if (Arrays.equals(principal, ANONYMOUS) && !allowsAnonymous.getAsBoolean()) {
            LOG.warn("rejected an archive client without credentials: give it a principals file");
            unchallenged.remove(session.sessionId());
            session.reject();
        } else if (session.authenticate(principal)) {
            unchallenged.remove(session.sessionId());
        }
    }

    @Override
    public void onChallengeResponse(long sessionId, byte[] encodedCredentials, long nowMs) {
        remote.onChallengeResponse(sessionId, encodedCredentials, nowMs);
    }

    @Override
    public void onChallengedSession(SessionProxy session, long nowMs) {
        remote.onChallengedSession(session, nowMs);
    }

    @Override
    public boolean isAuthorised(
            int protocolId, int actionId, @Nullable Object type, byte @Nullable [] encodedPrincipal) {
        if (encodedPrincipal == null) {
            return false; // Aeron also passes on requests of sessions that have not authenticated
        }
        if (Arrays.equals(encodedPrincipal, LOCAL)) {
            return true;
        }
        if (REPLAYS.contains(actionId)) {
            return Principals.role(encodedPrincipal) == Role.MEMBER || hasRoomForReader.getAsBoolean();
        }
        return OTHER_READS.contains(actionId);
    }
}
