package io.lockstep.bots.supervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lockstep.python.FreqtradeConfig;
import io.lockstep.python.Python;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BotSourcesTest {
    @TempDir
    private Path directory;

    private Path write(String path, String content) throws IOException {
        Files.createDirectories(directory.resolve(path).getParent());
        return Files.writeString(directory.resolve(path), content);
    }

    private byte[] zip() throws IOException {
        return BotSources.collect(directory.resolve("bot"), null, Map.of(), null)
                .zip();
    }

    @Test
    void shouldPackOnlyTheBotsOwnFilesWhateverTheirTimes() throws IOException {
        for (final String path :
                List.of("bot.py", "lib/a.py", ".env", ".git/HEAD", "__pycache__/a.pyc", "env/pyvenv.cfg", "env/b.py")) {
            write("bot/" + path, "");
        }
        final byte[] first = zip();
        Files.setLastModifiedTime(directory.resolve("bot/bot.py"), FileTime.fromMillis(0));
        assertThat(zip()).isEqualTo(first);
        final Path out = directory.resolve("out");
        BotSources.collect(directory.resolve("bot"), null, Map.of(), null).unpack(out);
        try (Stream<Path> files = Files.walk(out)) {
            assertThat(files.filter(Files::isRegularFile)
                            .map(file -> out.relativize(file).toString()))
                    .containsExactlyInAnyOrder("bot.py", "lib/a.py");
        }
    }

    @Test
    void shouldRefuseSecretsLinksAndAMissingEntry() throws IOException {
        assertThatThrownBy(this::zip).hasMessageContaining("does not exist");
        write("bot/main.py", "");
        assertThatThrownBy(this::zip).hasMessageContaining("--entry");
        write("bot/bot.py", "");
        for (final String secret :
                List.of("-----BEGIN " + "PRIVATE KEY-----", "# principals\noperator OPERATOR " + "ab".repeat(32))) {
            write("bot/notes.txt", secret);
            assertThatThrownBy(this::zip).hasMessageContaining("notes.txt contains a private key");
        }
        Files.delete(directory.resolve("bot/notes.txt"));
        Files.createSymbolicLink(directory.resolve("bot/link"), directory);
        assertThatThrownBy(this::zip).hasMessageContaining("is a link");
    }

    @Test
    void shouldPackAFreqtradeStrategyWithItsParametersAndWithoutExchangeKeys() throws IOException {
        assumeTrue(Python.isAvailable(), "needs Python with NumPy");
        final Path strategy = write("bot/bot.py", "import freqtrade");
        write("bot/bot.json", "{}");
        final Path config = write("bot/config.json", "{\"fee\": 0.002, \"exchange\": {\"secret\": \"s3cr3t\"}}");
        assertThatThrownBy(this::zip).hasMessageContaining("config.json contains an exchange key");
        for (final Path source : List.of(strategy, directory.resolve("bot"))) {
            final Path out = Files.createTempDirectory(directory, "out");
            BotSources.collect(source, null, Map.of(), config).unpack(out);
            assertThat(out.toFile().list())
                    .containsExactlyInAnyOrder("bot.py", "bot.json", FreqtradeConfig.PACKAGED_NAME);
            assertThat(out.resolve(FreqtradeConfig.PACKAGED_NAME))
                    .content()
                    .contains("0.002")
                    .doesNotContain("s3cr3t");
        }
    }

    @Test
    void shouldNameABotAfterItsFileOrFolder() {
        assertThat(Stream.of("a/Mean_Reversion.py", "a/cross/bot.py", "a/cross/.", "cross/")
                        .map(path -> BotSources.name(Path.of(path))))
                .containsExactly("mean-reversion", "cross", "cross", "cross");
    }
}
