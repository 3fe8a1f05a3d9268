package io.lockstep.clusternode.service;

import io.aeron.security.CredentialsSupplier;
import java.util.function.LongSupplier;

/**
 * Lets a member that catches up skip each snapshot in the log that a later one replaces. It applies every input, and takes the latest
 * snapshot as usual.
 *
 * <p>A service declines a snapshot by throwing, and Aeron then continues with the log. Aeron's first step in a snapshot is to connect to
 * the archive, so the exception is thrown there: from {@code onTakeSnapshot} it would leave an incomplete recording behind.
 */
public final class SupersededSnapshots implements CredentialsSupplier {
    private final CredentialsSupplier credentials;
    private final LongSupplier logPosition;
    private final LongSupplier latestSnapshot;

    /** Reports a skipped snapshot to the member's error handler. It is not a failure. */
    public static final class SkippedException extends RuntimeException {
        private SkippedException(long position, long latest) {
            super(
                    "skipping the snapshot at position " + position + ": a later one follows at " + latest,
                    null,
                    false,
                    false);
        }
    }

    /**
     * @param credentials for the archive connections of the engine's thread
     * @param logPosition of the log entry that the engine's thread is processing; {@link Long#MAX_VALUE} while it loads a snapshot
     * @param latestSnapshot position of the latest snapshot that another member has completed; 0 if unknown
     */
    public SupersededSnapshots(CredentialsSupplier credentials, LongSupplier logPosition, LongSupplier latestSnapshot) {
        this.credentials = credentials;
        this.logPosition = logPosition;
        this.latestSnapshot = latestSnapshot;
    }

    @Override
    public byte[] encodedCredentials() {
        final long position = logPosition.getAsLong();
        final long latest = latestSnapshot.getAsLong();
        if (position < latest) {
            throw new SkippedException(position, latest);
        }
        return credentials.encodedCredentials();
    }

    @Override
    public byte[] onChallenge(byte[] challenge) {
        return credentials.onChallenge(challenge);
    }
}
