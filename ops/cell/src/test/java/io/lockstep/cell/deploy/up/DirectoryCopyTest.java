package io.lockstep.cell.deploy.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.cell.deploy.Cli;
import io.lockstep.cell.deploy.InitMain;
import io.lockstep.codecs.Principals;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DirectoryCopyTest {
    @Test
    void shouldCopyAllButTheData(@TempDir Path source, @TempDir Path target) throws IOException {
        assertThatThrownBy(() -> DirectoryCopy.fetch(source.toString(), target, _ -> {}))
                .hasMessageContaining("the directory with lockstep.conf");
        Cli.run(new InitMain(), source.toString()).expect(0);
        Files.createDirectories(source.resolve("data/node-1"));

        DirectoryCopy.fetch(source.toString(), target, _ -> {});

        assertThat(target.toFile().list()).containsExactlyInAnyOrder("lockstep.conf", "secrets");
        assertThat(Principals.read(target.resolve("secrets")).names()).contains("member-0");
    }

    @Test
    void shouldQuoteARemoteDirectory() {
        assertThat(DirectoryCopy.packCommand("me@[2001:db8::2]:~/my cell"))
                .containsExactly("ssh", "--", "me@2001:db8::2", "tar -C 'my cell' --exclude=./data -cf - .");
    }
}
