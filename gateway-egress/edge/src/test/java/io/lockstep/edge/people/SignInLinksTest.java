package io.lockstep.edge.people;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SignInLinksTest {
    @Test
    void shouldWorkOnceInAnotherProcessUntilExpiredOrRevoked(@TempDir Path folder) throws IOException {
        final Path users = Files.createFile(folder.resolve("people"));
        final SignInLinks first = new SignInLinks(users, InstantSource.system());
        final SignInLinks second = new SignInLinks(users, InstantSource.system());
        final String token = first.create("ann");
        final String revoked = first.createSaved("bob");
        second.revoke("bob");

        assertThat(new SignInLinks(users, InstantSource.offset(InstantSource.system(), Duration.ofHours(25)))
                        .find(token))
                .isNull();
        assertThat(second.use(token)).isEqualTo("ann");
        assertThat(List.of(token, revoked, "../people")).allMatch(each -> first.use(each) == null);
        assertThat(folder.toFile().list()).containsExactly("people");
    }

    @Test
    void shouldHaveNoPunctuationThatATerminalWouldCut() {
        final SignInLinks links = new SignInLinks(null, InstantSource.system());
        assertThat(Stream.generate(() -> links.create("ann")).limit(100))
                .allMatch(token -> token.matches("[A-Za-z0-9]{32}"));
    }
}
