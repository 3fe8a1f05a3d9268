package io.lockstep.process.log;

import io.aeron.security.CredentialsSupplier;
import io.lockstep.codecs.Handshake;
import io.lockstep.codecs.Principals;
import java.util.function.LongConsumer;

/**
 * The client's side of the {@link Handshake} with a cluster or an archive.
 *
 * @param cellCheck receives the identity of the cell that sent the challenge, and throws to abort the handshake
 */
public record Login(Principals.Principal principal, LongConsumer cellCheck) implements CredentialsSupplier {
    /** Accepts any cell. */
    public Login(Principals.Principal principal) {
        this(principal, _ -> {});
    }

    @Override
    public byte[] encodedCredentials() {
        return Handshake.hello(principal.name());
    }

    @Override
    public byte[] onChallenge(byte[] challenge) {
        cellCheck.accept(Handshake.cellIdentity(challenge));
        return Handshake.answer(principal.name(), principal.secret(), challenge);
    }
}
