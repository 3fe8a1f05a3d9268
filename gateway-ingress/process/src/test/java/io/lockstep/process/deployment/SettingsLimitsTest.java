package io.lockstep.process.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigUtil;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SettingsLimitsTest {
    private static final int MAX_BYTES = SettingsLimits.MAX_MIB << 20;

    private final Path directory;

    SettingsLimitsTest(@TempDir Path directory) {
        this.directory = directory;
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text);
    }

    private void assertRefused(String text, String limit) throws IOException {
        final Path file = write("lockstep.conf", text);
        assertThatThrownBy(() -> SettingsFile.read(file))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(limit)
                .hasMessageNotContaining("\n");
    }

    @Test
    void shouldReadAFileOfTheLargestSizeAndRefuseALargerOne() throws IOException {
        final String largest = "a = 1 #" + "x".repeat(MAX_BYTES - 7);
        assertThat(SettingsFile.read(write("largest.conf", largest)).content().getInt("a"))
                .isEqualTo(1);

        assertRefused(largest + "x", "at most 4 MiB");
    }

    @Test
    void shouldCountIncludesOfEachFormTowardsTheSize() throws IOException {
        final Path half = write("half.conf", "a = 1 #" + "x".repeat(MAX_BYTES / 2));
        write("between.conf", "include \"half.conf\"");
        final String byPath = "file(" + ConfigUtil.quoteString(half.toString()) + ")";
        for (final String what :
                List.of("\"half.conf\"", "\"half\"", "required(\"half.conf\")", "\"between.conf\"", byPath)) {
            final String include = "include " + what + "\n";
            assertThat(SettingsFile.read(write("once.conf", include)).missingIncludes())
                    .isEmpty();
            assertRefused(include + include, "at most 4 MiB");
        }
    }

    @Test
    void shouldRefuseIncludesThatMultiply() throws IOException {
        for (int i = 0; i < 30; i++) {
            write(i + ".conf", ("include \"" + (i + 1) + ".conf\"\n").repeat(2));
        }
        assertRefused("include \"0.conf\"", "at most 1000 includes");
    }

    @ParameterizedTest
    @ValueSource(ints = {SettingsLimits.MAX_DEPTH, 200_000})
    void shouldRefuseDeepNesting(int levels) throws IOException {
        final String lists = "[".repeat(levels) + "]".repeat(levels);
        for (final String text : List.of(
                "a = " + lists,
                "a = ${?b} " + lists,
                "a {".repeat(levels) + "}".repeat(levels),
                "a.".repeat(levels) + "a = 1")) {
            assertRefused(text, "at most 64 levels");
            write("deep.conf", text);
            assertRefused("include \"deep.conf\"", "at most 64 levels");
        }
    }

    @Test
    void shouldNotCountBracketsInStrings() throws IOException {
        final String value = "\\\"" + "[{".repeat(100) + "\\";
        final String key = "a.".repeat(SettingsLimits.MAX_DEPTH - 1) + "a";
        final Path file = write("lockstep.conf", key + " = " + ConfigUtil.quoteString(value));

        assertThat(SettingsFile.read(file).content().getString(key)).isEqualTo(value);
    }
}
