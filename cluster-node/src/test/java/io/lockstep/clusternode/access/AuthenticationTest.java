package io.lockstep.clusternode.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.Aeron;
import io.aeron.security.SessionProxy;
import io.lockstep.codecs.Principals;
import io.lockstep.process.log.Login;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AuthenticationTest {
    private static final long SESSION_TIMEOUT_MS = 3_000;
    private static final String REFUSED = "refused";

    @TempDir
    private Path directory;

    private Principals principals;
    private Authentication authentication;

    /** The session of a copy, as Aeron's SessionManager leads it through a handshake. */
    private final class Copy implements SessionProxy {
        private final Login login;
        private boolean hasAsked;
        private byte @Nullable [] challenge;
        private boolean hasAnswered;
        private @Nullable String outcome;

        private Copy(Principals.Principal principal) {
            login = new Login(principal);
        }

        private void step(long nowMs) {
            if (!hasAsked) {
                hasAsked = true;
                authentication.onConnectRequest(sessionId(), login.encodedCredentials(), nowMs);
            } else if (challenge == null) {
                authentication.onConnectedSession(this, nowMs);
            } else if (!hasAnswered) {
                hasAnswered = true;
                authentication.onChallengeResponse(sessionId(), login.onChallenge(challenge), nowMs);
            } else if (outcome == null) {
                authentication.onChallengedSession(this, nowMs);
            }
        }

        private void steps(int count, long nowMs) {
            for (int step = 0; step < count; step++) {
                step(nowMs);
            }
        }

        @Override
        public long sessionId() {
            return Aeron.NULL_VALUE;
        }

        @Override
        public boolean challenge(byte[] encodedChallenge) {
            challenge = encodedChallenge;
            return true;
        }

        @Override
        public boolean authenticate(byte[] encodedPrincipal) {
            outcome = Principals.name(encodedPrincipal);
            return true;
        }

        @Override
        public void reject() {
            outcome = REFUSED;
        }
    }

    @BeforeEach
    void begin() throws IOException {
        final Path file = directory.resolve("principals");
        Principals.create(file, List.of("operator", "member-0", "member-1"));
        principals = Principals.read(file);
        authentication =
                new Authentication(new FixedPolicy(principals, 7), TimeUnit.MILLISECONDS.toNanos(SESSION_TIMEOUT_MS));
    }

    @Test
    void shouldForgetWhoWentAway() {
        for (int session = 0; session < 1_000; session++) {
            authentication.onConnectRequest(session, new byte[0], TimeUnit.SECONDS.toMillis(session));
            if (session % 2 == 0) {
                authentication.onChallengeResponse(session, new byte[0], TimeUnit.SECONDS.toMillis(session));
            }
        }
        assertThat(authentication.unfinished()).isLessThan(100);
    }

    @Test
    void shouldGiveEachCopyItsOwnAnswerHoweverTheyOverlap() throws IOException {
        final Principals.Principal first = principals.require("member-0");
        final Principals.Principal impostor = new Principals.Principal(first.name(), first.role(), new byte[32]);
        for (int seed = 0; seed < 200; seed++) {
            final Random random = new Random(seed);
            final List<Copy> copies = new ArrayList<>();
            List.of(first, impostor, principals.require("member-1"), first).forEach(who -> copies.add(new Copy(who)));
            for (int step = 0; step < 500; step++) {
                copies.get(random.nextInt(copies.size())).step(0);
                assertThat(copies.stream().filter(copy -> copy.challenge != null && copy.outcome == null))
                        .as("challenged at once, of which Aeron would pick one for an answer; seed " + seed)
                        .hasSizeLessThan(2);
            }
            assertThat(copies.stream().map(copy -> copy.outcome))
                    .as("seed " + seed)
                    .containsExactly("member-0", REFUSED, "member-1", "member-0");
        }
    }

    @Test
    void shouldWaitForASilentCopyUntilAeronHasDroppedIt() throws IOException {
        new Copy(principals.require("member-0")).steps(2, 0);
        final Copy next = new Copy(principals.require("member-1"));
        next.steps(4, SESSION_TIMEOUT_MS);
        assertThat(next.challenge).isNull();
        next.steps(3, SESSION_TIMEOUT_MS + 1);
        assertThat(next.outcome).isEqualTo("member-1");
    }
}
