package io.lockstep.gatewayingress.feed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ChangedFileTest {
    private final AtomicInteger parses = new AtomicInteger();

    @TempDir
    private Path directory;

    @Test
    void shouldParseAgainAfterAChangeAndOnEveryTenthCall() throws IOException {
        final Path file = Files.writeString(directory.resolve("cell.conf"), "a");
        final ChangedFile<Integer> content = new ChangedFile<>(file, parses::incrementAndGet);
        assertThat(Stream.generate(content).limit(11)).containsExactly(1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 2);
        Files.writeString(file, "ab");
        assertThat(content.get()).isEqualTo(3);
        Files.setLastModifiedTime(file, FileTime.fromMillis(1_000));
        assertThat(content.get()).isEqualTo(4);
    }

    @Test
    void shouldKeepFailingWhileTheFileIsInvalid() throws IOException {
        final Path file = Files.writeString(directory.resolve("cell.conf"), "a");
        final ChangedFile<Long> content =
                new ChangedFile<>(file, () -> 10 / file.toFile().length());
        assertThat(content.get()).isEqualTo(10);
        Files.writeString(file, "");
        assertThatThrownBy(content::get).isInstanceOf(ArithmeticException.class);
        assertThatThrownBy(content::get).isInstanceOf(ArithmeticException.class);
    }
}
