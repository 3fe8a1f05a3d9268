package io.lockstep.process.log;

import io.aeron.security.CredentialsSupplier;
import io.lockstep.codecs.Handshake;
import io.lockstep.codecs.Principals;

/** A client's part of the {@link Handshake}, as Aeron asks for it. */
public record Login(Principals.Principal principal) implements CredentialsSupplier {
    @Override
    public byte[] encodedCredentials() {
        return Handshake.hello(principal.name());
    }

    @Override
    public byte[] onChallenge(byte[] challenge) {
        return Handshake.answer(principal.name(), principal.secret(), challenge);
    }
}
