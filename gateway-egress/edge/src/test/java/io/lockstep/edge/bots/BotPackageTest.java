package io.lockstep.edge.bots;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;

final class BotPackageTest {
    private static final String MANIFEST = "{\"entry\": \"bot.py:Cross\", \"params\": {\"fast\": \"20\"}}";

    private static byte[] zip(String manifest, String path, int size) throws IOException {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream out = new ZipOutputStream(bytes)) {
            out.putNextEntry(new ZipEntry(BotPackage.MANIFEST));
            out.write(manifest.getBytes(StandardCharsets.UTF_8));
            out.putNextEntry(new ZipEntry("bot.py"));
            out.putNextEntry(new ZipEntry(path));
            out.write(new byte[size]);
        }
        return bytes.toByteArray();
    }

    /** Any input is rejected with a message, or is a package that survives a round trip. */
    static void check(byte[] bytes) throws IOException {
        final byte[] canonical;
        try {
            canonical = BotPackage.read(bytes).zip();
        } catch (IOException _) {
            return;
        }
        assertThat(BotPackage.read(canonical).zip()).isEqualTo(canonical);
    }

    @Test
    void shouldReadOrRejectDamagedPackages() throws IOException {
        final byte[] valid = zip(MANIFEST, "lib/käufe.py", 10);
        assertThat(BotPackage.read(valid).manifest().params()).isEqualTo(Map.of("fast", "20"));
        final Random random = new Random(1);
        for (int i = 0; i < 2_000; i++) {
            final byte[] damaged = valid.clone();
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            check(damaged);
        }
    }

    @Test
    void shouldRejectUnsafePathsBombsAndInvalidManifests() {
        for (final String path : List.of("../x", "/x", "a/../../x", "a\\b", "a//b")) {
            assertThatThrownBy(() -> BotPackage.read(zip(MANIFEST, path, 1))).hasMessageContaining("must be relative");
        }
        assertThatThrownBy(() -> BotPackage.read(zip(MANIFEST, "x", BotPackage.MAX_UNPACKED_BYTES)))
                .hasMessageContaining("32 MiB");
        Map.of(
                        "null", "must have the form",
                        "{}", "must have the form",
                        "{\"entry\": \"other.py\"}", "must be a Python file of the package",
                        "{\"entry\": \"bot.py\", \"params\": {\"--set\": \"1\"}}", "must be a Python name")
                .forEach((manifest, message) -> assertThatThrownBy(() -> BotPackage.read(zip(manifest, "x", 1)))
                        .hasMessageContaining(message));
    }
}
