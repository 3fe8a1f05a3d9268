package io.lockstep.strategies;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.services.JarBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A jar that was cut or damaged is either refused with a reason, or whole where it matters. */
@Tag("slow")
final class BrokenJarsTest {
    private static final int DAMAGED = 400;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void shouldRefuseDamagedFiles(long seed) throws IOException {
        final Random random = new Random(seed);
        final byte[] good =
                Files.readAllBytes(TestJars.jar(folder, "good.jar", TestJars.strategy("Dip", "count.set(1);")));
        int refused = 0;
        for (int i = 0; i < DAMAGED; i++) {
            refused += isRefused("damaged-" + i, damage(good, random)) ? 1 : 0;
        }
        assertThat(refused).isGreaterThan(DAMAGED / 4);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void shouldRefuseDamagedClasses(long seed) throws IOException {
        final Random random = new Random(seed);
        final Path classes = folder.resolve("classes");
        final Path source = Files.createDirectories(folder.resolve("source"));
        Files.writeString(source.resolve("Dip.java"), TestJars.strategy("Dip", "count.set(1);"));
        JarBuilder.compile(source, classes, List.of());
        final Path file = classes.resolve("demo/Dip.class");
        final byte[] good = Files.readAllBytes(file);
        int refused = 0;
        for (int i = 0; i < DAMAGED; i++) {
            Files.write(file, damage(good, random));
            final Path jar = folder.resolve("classes-" + i + ".jar");
            JarBuilder.pack(classes, jar);
            refused += isRefused(jar) ? 1 : 0;
        }
        assertThat(refused).isGreaterThan(DAMAGED / 4);
    }

    private boolean isRefused(String name, byte[] content) throws IOException {
        return isRefused(Files.write(folder.resolve(name + ".jar"), content));
    }

    private static boolean isRefused(Path jar) {
        try {
            assertThat(StrategyJar.read(jar).kinds()).isNotEmpty();
            return false;
        } catch (StrategyJarException e) {
            assertThat(e).hasMessageContaining(jar.toString());
            return true;
        }
    }

    /** Cuts it, or changes some bytes. */
    private static byte[] damage(byte[] good, Random random) {
        if (random.nextInt(4) == 0) {
            return Arrays.copyOf(good, random.nextInt(good.length));
        }
        final byte[] damaged = good.clone();
        for (int i = random.nextInt(3); i >= 0; i--) {
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt(256);
        }
        return damaged;
    }
}
