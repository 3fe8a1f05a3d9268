package io.lockstep.edge.people;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Codes, tokens and sessions in virtual time. */
final class ExpiryTest {
    private static final Person TINA = new Person("tina", Set.of(Role.TRADER), "operator", null);

    private Instant now = Instant.parse("2026-03-01T12:00:00Z");

    private SignIn signIn(People people) {
        return new SignIn(people, () -> now, 10);
    }

    private String code(String secret, int steps) {
        return Totp.code(secret, Totp.step(now) + steps);
    }

    /** The SHA-1 test vectors of RFC 6238, appendix B, cut to six digits. */
    @ParameterizedTest
    @CsvSource({
        "59,287082",
        "1111111109,081804",
        "1111111111,050471",
        "1234567890,005924",
        "2000000000,279037",
        "20000000000,353130"
    })
    void shouldComputeTheCodesOfTheStandard(long second, String code) {
        assertThat(Totp.code("GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ", Totp.step(Instant.ofEpochSecond(second))))
                .isEqualTo(code);
    }

    @Test
    void shouldAcceptEachCodeOnceAndWithinOneStep(@TempDir Path directory) throws IOException {
        final Path file = directory.resolve("people");
        final SecondFactors factors = signIn(People.in(file, List.of(TINA))).secondFactors();
        final String secret = factors.begin("tina");
        final List<String> recovery = factors.confirm("tina", code(secret, 0));
        now = now.plusSeconds(300);
        for (final int steps : new int[] {-2, 2}) {
            assertThatThrownBy(() -> factors.verify("tina", code(secret, steps)))
                    .hasMessage("WRONG_CODE");
        }
        factors.verify("tina", code(secret, -1));
        factors.verify("tina", code(secret, 1));
        factors.verify("tina", recovery.getFirst());

        final SecondFactors restarted = signIn(People.in(file, List.of())).secondFactors();
        for (final String used : List.of(code(secret, 0), code(secret, 1), recovery.getFirst())) {
            assertThatThrownBy(() -> restarted.verify("tina", used)).hasMessage("WRONG_CODE");
        }
        restarted.verify("tina", recovery.getLast());
        assertThat(Files.readString(file)).doesNotContain(recovery.get(1).replace("-", ""));
    }

    @Test
    void shouldLockOutWrongCodesDespiteACorrectPassword() {
        final SignIn signIn = signIn(new People(List.of(TINA)));
        signIn.setPassword("tina", "correct horse battery");
        final String secret = signIn.secondFactors().begin("tina");
        signIn.secondFactors().confirm("tina", code(secret, 0));
        for (int i = 0; i < 5; i++) {
            assertThatThrownBy(() -> signIn.accept("tina", "correct horse battery", "x", "here"))
                    .hasMessage("WRONG_CODE");
        }
        assertThatThrownBy(() -> signIn.accept("tina", "correct horse battery", code(secret, 1), "here"))
                .hasMessage("LOCKED");
        now = now.plusSeconds(30);
        assertThat(signIn.find(signIn.accept("tina", "correct horse battery", code(secret, 0), "here")))
                .isNotNull();
    }

    @Test
    void shouldExpireAnAccessToken() throws IOException {
        final SignIn signIn = signIn(new People(List.of(TINA)));
        final AccessTokens tokens =
                new AccessTokens(signIn, new SigningKey(null), () -> "issuer", Duration.ofMinutes(15));
        final Session caller =
                Objects.requireNonNull(signIn.ofKey(String.valueOf(signIn.newKey("bot", "tina", TINA.scopes()))));
        final String token =
                tokens.issue(caller, caller.scopes(), AccessTokens.AUDIENCE).token();
        final Random random = new Random(1);
        for (int i = 0; i < 300; i++) {
            final int at = random.nextInt(token.lastIndexOf('.'));
            final String damaged = token.substring(0, at) + (char) random.nextInt(128) + token.substring(at + 1);
            assertThat(tokens.verify(damaged) != null)
                    .as(damaged)
                    .isEqualTo(damaged.strip().equals(token));
        }
        now = now.plusSeconds(899);
        assertThat(tokens.verify(token)).isNotNull();
        now = now.plusSeconds(1);
        assertThat(tokens.verify(token)).isNull();
    }

    @Test
    void shouldEndAnActiveSingleSignOnSessionAfterARestart(@TempDir Path directory) throws IOException {
        final Path file = directory.resolve("people");
        final String session = signIn(People.in(file, List.of(TINA))).acceptSingleSignOn("tina", Duration.ofHours(1));
        now = now.plusSeconds(3_599);
        final SignIn restarted = signIn(People.in(file, List.of()));
        assertThat(restarted.find(session)).isNotNull();
        now = now.plusSeconds(2);
        assertThat(restarted.find(session)).isNull();
    }

    @Test
    void shouldSuspendTheKeysOfASingleSignOnUserUntilTheNextSignIn(@TempDir Path directory) throws IOException {
        final Path file = directory.resolve("people");
        final People before = People.in(file, List.of(new Person("local", TINA.roles(), "operator", null)));
        before.expireRolesAfter(Duration.ofDays(30), () -> now);
        before.putSubject("subject", TINA);
        final String key = String.valueOf(signIn(before).newKey("bot", "tina", TINA.scopes()));

        now = now.plus(Duration.ofDays(30));
        final People people = People.in(file, List.of());
        people.expireRolesAfter(Duration.ofDays(30), () -> now);
        assertThat(Objects.requireNonNull(signIn(people).ofKey(key)).scopes()).isEqualTo(TINA.scopes());
        now = now.plusSeconds(1);
        assertThat(Objects.requireNonNull(signIn(people).ofKey(key)).scopes()).isEmpty();
        assertThat(people.all()).extracting(Person::roles).containsExactly(TINA.roles(), Set.of());

        people.putSubject("subject", TINA);
        assertThat(Objects.requireNonNull(signIn(people).ofKey(key)).scopes()).isEqualTo(TINA.scopes());
    }

    @Test
    void shouldEndAnIdleSession() {
        final SignIn signIn = signIn(new People(List.of(TINA)));
        final String session = String.valueOf(signIn.accept(signIn.invite("tina")));
        for (int i = 0; i < 3; i++) {
            now = now.plus(Duration.ofMinutes(119));
            assertThat(signIn.find(session)).isNotNull();
        }
        now = now.plus(Duration.ofMinutes(121));
        assertThat(signIn.find(session)).isNull();
    }
}
