package io.lockstep.codecs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SecretRotationTest {
    @TempDir
    private Path directory;

    @Test
    void shouldAcceptBothSecretsUntilTheOldOneIsRevoked() throws IOException {
        final Path file = directory.resolve("principals");
        Principals.create(file, List.of("operator", "operator-2"));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
        final byte[] old = Principals.read(file).require("operator").encodedWithFingerprint();
        assertThat(Principals.name(old)).isEqualTo("operator");

        SecretRotation.addSecret(file, "operator");
        final byte[] renewed = Principals.read(file).require("operator").encodedWithFingerprint();
        assertThat(renewed).isNotEqualTo(old);
        assertThat(Principals.read(file).accepts(old)).isTrue();

        assertThat(SecretRotation.revokeOldSecrets(file, "operator")).isOne();
        assertThat(Principals.read(file).accepts(old)).isFalse();
        assertThat(Principals.read(file).accepts(renewed)).isTrue();
        assertThat(Principals.read(file).names()).containsExactly("operator", "operator-2");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-r-----");
        assertThatThrownBy(() -> SecretRotation.addSecret(file, "feed")).hasMessageContaining("no principal feed");

        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        assertThatThrownBy(() -> Principals.read(file)).hasMessageContaining("chmod 600");
    }

    @Test
    void shouldSplitAFileAndKeepEverySecret() throws IOException {
        final Path file = directory.resolve("principals");
        Principals.create(file, List.of("operator", "operator-2", "operator-a.b"));
        SecretRotation.addSecret(file, "operator");
        final List<Principals.Principal> before = Principals.read(file).all();

        SecretRotation.split(file);
        assertThat(Principals.read(file).all()).isEqualTo(before);
        assertThat(Principals.read(file.resolve("operator")).names()).containsExactly("operator");
        assertThatThrownBy(() -> SecretRotation.split(file)).hasMessageContaining("already a directory");
    }
}
