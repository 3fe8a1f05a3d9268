package io.lockstep.process.secrets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SecretsTest {
    private final Secrets secrets = withVault("address = \"\"");

    @TempDir
    private Path folder;

    /** The environment of the test's JVM has no effect on these settings. */
    static Secrets withVault(String settings) {
        return Secrets.of(ConfigFactory.parseString(settings)
                .withFallback(ConfigFactory.parseString("namespace = \"\", ca-file = \"\", token = none"))
                .withFallback(ConfigFactory.parseResources("io/lockstep/config/vault.conf"))
                .resolve()
                .atKey("vault"));
    }

    private Path write(String name, byte[] content) throws IOException {
        final Path file = Files.write(folder.resolve(name), content);
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    }

    private Path write(String name, String content) throws IOException {
        return write(name, content.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void shouldTakePlainTextAsValueOrAsFileName() throws IOException {
        final Path file = write("key", "\uFEFFs3cret\r\n");
        assertThat(secrets.value("s3cret").read()).isEqualTo("s3cret");
        assertThat(secrets.value("").read()).isEmpty();
        assertThat(secrets.value("literal:env:x").read()).isEqualTo("env:x");
        assertThat(secrets.value("file:" + file).read()).isEqualTo("s3cret");
        assertThat(secrets.file(file.toString()).read()).isEqualTo("s3cret");
        assertThat(secrets.value("s3cret").toString()).doesNotContain("s3cret");
    }

    @Test
    void shouldReadAnEnvironmentVariable() throws IOException {
        assertThat(secrets.file("env:PATH").read()).isEqualTo(System.getenv("PATH"));
        assertThatThrownBy(secrets.value("env:LOCKSTEP_UNSET")::read)
                .hasMessage("the environment variable LOCKSTEP_UNSET is not set");
    }

    @Test
    void shouldNameWhatIsWrongWithAFile() throws IOException {
        assertThatThrownBy(secrets.file(folder.resolve("none").toString())::read)
                .hasMessageContaining("cannot read the secret file");
        assertThatThrownBy(new Secret.InFile(write("empty", " \n"))::read).hasMessageEndingWith("empty is empty");
        assertThatThrownBy(new Secret.InFile(write("utf16", "key".getBytes(StandardCharsets.UTF_16)))::read)
                .hasMessageContaining("is not UTF-8");
        assertThatThrownBy(new Secret.InFile(write("long", "x".repeat(2 << 20)))::read)
                .hasMessageContaining("1 MiB");
        final Path open =
                Files.setPosixFilePermissions(write("open", "k"), PosixFilePermissions.fromString("rw-r--r--"));
        assertThatThrownBy(new Secret.InFile(open)::read).hasMessageContaining("chmod 600");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"vault:", "vault:secret#k", "vault:secret/a", "vault:secret/a#", "vault:/a#k", "vault:a/../b#k"})
    void shouldRejectAMalformedVaultReference(String reference) {
        assertThatThrownBy(() -> secrets.value(reference)).hasMessageContaining("vault:MOUNT/PATH#FIELD");
    }

    @ParameterizedTest
    @CsvSource({
        "vault:secret/venue#key, secret/data/venue",
        "vault:secret/data#key, secret/data/data",
        "vault:team/kv/data/venue#key, team/kv/data/venue",
        "vault:secret/a b?#key, secret/data/a%20b%3F"
    })
    void shouldFindTheApiPath(String reference, String expected) {
        assertThat(VaultPath.parse(reference).apiPath()).isEqualTo(expected);
    }

    @Test
    void shouldKeepEveryAcceptedReferenceBelowTheApiRoot() {
        final SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 20_000; i++) {
            final StringBuilder text = new StringBuilder();
            random.ints(random.nextInt(12), 0, 12).forEach(at -> text.append("a///..#?%: ä".charAt(at)));
            checkReference(text + "#k");
        }
    }

    static void checkReference(String rest) {
        final VaultPath path;
        try {
            path = VaultPath.parse("vault:" + rest);
        } catch (IllegalArgumentException e) {
            assertThat(e).hasMessageContaining("must have the form");
            return;
        }
        assertThat(path).hasToString("vault:" + rest);
        assertThat(URI.create("http://host/v1/").resolve(path.apiPath()))
                .hasToString("http://host/v1/" + path.apiPath());
    }

    @Test
    void shouldNameMissingVaultSettings() {
        final String address = "address = \"http://127.0.0.1:1\", ";
        assertThatThrownBy(() -> secrets.value("vault:secret/a#k")).hasMessageContaining("vault.address or VAULT_ADDR");
        assertThatThrownBy(() -> withVault(address + "auth = AppRole").value("vault:secret/a#k"))
                .hasMessageContaining("vault.approle.role-id must be set");
        assertThatThrownBy(() -> withVault(address + "auth = ldap").value("vault:secret/a#k"))
                .hasMessageContaining("token, approle or kubernetes");
        assertThatThrownBy(() -> withVault(address + "token = \"vault:a/b#c\"").value("vault:secret/a#k"))
                .hasMessageContaining("Vault's own credentials");
    }

    @Test
    void shouldKeepTheLastGoodValueUntilTheSecretsAreValidAgain() throws IOException {
        final List<Secret> pair = List.of(new Secret.InFile(write("a", "1")), new Secret.InFile(write("b", "2")));
        try (SecretWatch<String> watch =
                new SecretWatch<>("the pair", pair, texts -> String.join("+", texts), Duration.ZERO)) {
            final String first = watch.current();
            watch.poll();
            assertThat(watch.current()).isSameAs(first).isEqualTo("1+2");

            write("a", "3");
            write("b", "");
            watch.poll();
            assertThat(watch.current()).isSameAs(first);
            assertThat(watch.isStale()).isTrue();

            write("b", "4");
            watch.poll();
            assertThat(watch.current()).isEqualTo("3+4");
            assertThat(watch.isStale()).isFalse();
        }
    }
}
