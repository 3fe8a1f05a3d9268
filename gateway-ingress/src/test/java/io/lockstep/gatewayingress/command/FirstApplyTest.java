package io.lockstep.gatewayingress.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.process.deployment.Deployment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FirstApplyTest {
    private static final Path RELEASE =
            Path.of(System.getProperty("lockstep.root", ".."), "ops/compatibility/src/test/stored/67b43260");

    @Test
    void shouldContinueTheRecordOfARelease(@TempDir Path directory) throws IOException {
        for (final String name : List.of("lockstep.conf", "derived.conf")) {
            Files.copy(RELEASE.resolve("deployment").resolve(name), directory.resolve(name));
        }
        final Path file =
                Files.createDirectories(directory.resolve("data/paper")).resolve("first-apply");
        Files.copy(RELEASE.resolve("files/first-apply"), file);

        final FirstApply first = FirstApply.of(Deployment.load(directory.resolve("lockstep.conf")));
        assertThat(first.isUnfinished()).isTrue();
        assertThat(first.hasYetToStart("pair")).isTrue();

        first.onStart("pair");
        for (final String name : List.of("once", "spread", "pair-xrp", "hedger", "keeper", "pair")) {
            assertThat(first.hasYetToStart(name)).as(name).isFalse();
        }

        first.finish();
        assertThat(file).doesNotExist();
    }
}
