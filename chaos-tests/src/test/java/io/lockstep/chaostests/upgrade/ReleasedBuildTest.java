package io.lockstep.chaostests.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.chaostests.chaos.containers.HostCommands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReleasedBuildTest {
    @TempDir
    private Path sources;

    private void git(String arguments) throws IOException {
        HostCommands.run(
                "sh", "-c", "git -C '" + sources + "' -c user.name=test -c user.email=test@localhost " + arguments);
    }

    @Test
    void shouldTakeThePreviousReleaseFromTheEndOfTheList() throws IOException {
        Files.writeString(
                Files.createDirectories(sources.resolve("ops/compatibility")).resolve("releases.txt"),
                "# a comment\n0.1.0 abc\n0.2.0 def\n\n");
        assertThat(ReleasedBuild.previous(sources)).isEqualTo("def");
    }

    @Test
    void shouldBuildACommitThatCouldNotBeHadBefore() throws IOException {
        final Path launcher = sources.resolve("lockstep");
        Files.writeString(launcher, "#!/bin/sh\necho $1 >built\n");
        assertThat(launcher.toFile().setExecutable(true)).isTrue();
        git("init --quiet");
        assertThatThrownBy(() -> ReleasedBuild.of(sources, "v1"))
                .hasMessageContaining("git checkout --quiet v1 failed");
        git("add lockstep");
        git("commit --quiet -m one");
        git("tag v1");
        ReleasedBuild.of(sources, "v1");
        assertThat(sources.resolve("target/releases/v1/built")).hasContent("build\n");
    }
}
