package io.lockstep.edge.people;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.edge.model.AuditEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PeopleTest {
    private static final Person FIRST = new Person("operator", Set.of(Role.TRADER, Role.RISK), "operator", null);

    private static void assertWrongPassword(SignIn signIn, String name, String address) {
        assertThatThrownBy(() -> signIn.accept(name, "wrong", null, address)).hasMessage("WRONG_PASSWORD");
    }

    @Test
    void shouldComeBackAsTheyWere(@TempDir Path directory) throws IOException {
        final Path file = directory.resolve("data").resolve("people");
        final People people = People.in(file, List.of(FIRST));
        final SignIn signIn = new SignIn(people);
        signIn.setPassword(FIRST.name(), "correct horse battery");
        final String key = signIn.newKey("bot", FIRST.name(), Set.of(Scope.READ));

        final People again = People.in(file, List.of());
        assertThat(again.all()).isEqualTo(people.all());
        final SignIn other = new SignIn(again);
        assertThat(other.accept("operator", "correct horse battery", null, "here"))
                .isNotNull();
        assertWrongPassword(other, "operator", "here");
        assertWrongPassword(other, "nobody", "here");
        assertThat(key).isNotNull();
        assertThat(other.ofKey(String.valueOf(key)))
                .extracting(Session::person, Session::scopes)
                .containsExactly(again.all().getFirst(), Set.of(Scope.READ));
        assertThat(other.ofKey(key + "x")).isNull();
        assertThat(Files.readString(file))
                .doesNotContain("correct", String.valueOf(key).substring(4));
    }

    /** Somebody who was kept out, and asked in again, has to come in anew. */
    @Test
    void shouldEndSessionsAndLinksOfWhoeverIsKeptOut() {
        final People people = new People(List.of(FIRST));
        final SignIn signIn = new SignIn(people);
        final String session = String.valueOf(signIn.accept(signIn.invite(FIRST.name())));
        final String link = signIn.invite(FIRST.name());
        assertThat(signIn.find(session)).isNotNull();
        signIn.remove(FIRST.name());
        people.put(FIRST);
        assertThat(signIn.find(session)).isNull();
        assertThat(signIn.isOpen(link)).isFalse();
    }

    @Test
    void shouldMakeGuessersWaitLongerAndForgetThemAfterAnHour() {
        final long[] nowNs = {0};
        final LoginThrottle tries = new LoginThrottle(() -> nowNs[0]);
        final List<Long> waits = new ArrayList<>();
        for (int i = 0; i < 7; i++) {
            tries.failed("address");
            waits.add(tries.secondsToWait("address"));
        }
        assertThat(waits).containsExactly(0L, 0L, 0L, 0L, 9L, 17L, 33L);
        nowNs[0] += TimeUnit.MINUTES.toNanos(61);
        tries.failed("address");
        assertThat(tries.secondsToWait("address")).isZero();
    }

    @Test
    void shouldKeepALockWhenTheThrottleIsFull() {
        final LoginThrottle throttle = new LoginThrottle(() -> 0);
        for (int i = 0; i < 5; i++) {
            throttle.failed("tina");
        }
        for (int i = 0; i < 10_050; i++) {
            throttle.failed("name-" + i);
        }
        assertThat(throttle.secondsToWait("tina")).isPositive();
        for (int i = 0; i < 5; i++) {
            throttle.failed("tom");
        }
        assertThat(throttle.secondsToWait("tom")).isPositive();
    }

    @Test
    void shouldEndOnlyOneSessionWhenThereAreTooMany() {
        final SignIn signIn = new SignIn(new People(List.of(FIRST)), InstantSource.system(), 3);
        final List<String> sessions = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            sessions.add(String.valueOf(signIn.accept(signIn.invite(FIRST.name()))));
        }
        assertThat(sessions).map(token -> signIn.find(token) != null).containsExactly(false, true, true, true);
    }

    /** Through a tunnel all have the address of the edge's own machine. */
    @Test
    void shouldNotLetOneGuesserKeepAllOthersOut() {
        final SignIn signIn = new SignIn(new People(List.of(FIRST)));
        for (int i = 0; i < 5; i++) {
            assertWrongPassword(signIn, "somebody", "127.0.0.1");
            assertWrongPassword(signIn, "somebody-else", "192.0.2.1");
        }
        assertThat(signIn.secondsToWait("somebody", "127.0.0.1")).isPositive();
        assertThat(signIn.secondsToWait(FIRST.name(), "127.0.0.1")).isZero();
        assertThat(signIn.secondsToWait(FIRST.name(), "192.0.2.1")).isPositive();
    }

    /** A first start may fail when the file is written already: the next one must let somebody in. */
    @Test
    void shouldKnowWhetherAnybodyCanComeIn(@TempDir Path directory) throws IOException {
        final Path file = Files.createFile(directory.resolve("people")); // as a power cut may leave it
        assertThat(People.in(file, List.of(FIRST)).isClosedToAll()).isTrue();
        final People people = People.in(file, List.of());
        assertThat(people.isClosedToAll()).isTrue();
        final SignIn signIn = new SignIn(people);
        final String session = String.valueOf(signIn.accept(signIn.invite(FIRST.name())));
        assertThat(people.isClosedToAll()).isFalse();
        signIn.end(session);
        assertThat(people.isClosedToAll()).isTrue();
        signIn.setPassword(FIRST.name(), "correct horse battery");
        assertThat(people.isClosedToAll()).isFalse();
    }

    @Test
    void shouldReadWhatAPowerCutLeft(@TempDir Path directory) throws IOException {
        final Path file = directory.resolve("audit");
        new Audit(file).add("tina", "here", "before", "done");
        Files.writeString(file, "\0\0\0{\"time\":\"2026-12-2", StandardOpenOption.APPEND);
        final Audit audit = new Audit(file);
        audit.add("tina", "here", "after", "done");
        for (final Audit each : List.of(audit, new Audit(file))) {
            assertThat(each.entries(10)).extracting(AuditEntry::what).containsExactly("after", "before");
        }
    }

    @Test
    void shouldNotWriteDownWhateverStrangersTry() {
        final Audit audit = new Audit(null);
        for (int i = 0; i < 1_000; i++) {
            audit.addStranger("here", "POST /v1/halts", "no");
        }
        assertThat(audit.latest(1_000)).isNotEmpty().hasSizeLessThan(1_000);
    }

    /** An edge that was away does not make everybody sign in again. */
    @Test
    void shouldKnowWhoIsSignedInAfterARestart(@TempDir Path directory) throws IOException {
        final Path file = directory.resolve("people");
        final SignIn before = new SignIn(People.in(file, List.of(FIRST)));
        final String session = String.valueOf(before.accept(before.invite(FIRST.name())));
        final String left = String.valueOf(before.accept(before.invite(FIRST.name())));
        before.end(left);
        final SignIn after = new SignIn(People.in(file, List.of()));
        assertThat(after.find(session)).isEqualTo(before.find(session)).isNotNull();
        assertThat(after.find(left)).isNull();
        assertThat(Files.readString(file)).doesNotContain(session);
    }

    @Test
    void shouldBeginANewFileWhenOneIsFull(@TempDir Path directory) throws IOException {
        final Path file = directory.resolve("audit");
        final Audit audit = new Audit(file, 1_000);
        for (int i = 0; i < 1_000; i++) {
            audit.add("tina", "here", "deed " + i, "done");
        }
        try (Stream<Path> files = Files.list(directory)) {
            assertThat(files)
                    .hasSize(10)
                    .allSatisfy(each -> assertThat(Files.size(each)).isLessThan(1_200));
        }
        assertThat(Files.readString(file)).contains("deed 999");
        assertThat(new Audit(file, 1_000).latest(1).getFirst())
                .isEqualTo(audit.latest(1).getFirst());
    }

    @Test
    void shouldSayWhichLineIsDamaged(@TempDir Path directory) throws IOException {
        final Path file = Files.writeString(directory.resolve("people"), "person a VIEWER - -\nperson b KING - -\n");
        assertThatThrownBy(() -> People.in(file, List.of())).hasMessageContaining("line 2");
    }
}
