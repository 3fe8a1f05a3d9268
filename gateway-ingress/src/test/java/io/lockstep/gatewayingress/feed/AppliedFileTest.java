package io.lockstep.gatewayingress.feed;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.process.deployment.Deployment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AppliedFileTest {
    @Test
    void shouldReadAnEditOnlyAfterTheDerivedFileHasChanged(@TempDir Path folder) throws IOException {
        final String include = "include required(\"" + Deployment.DERIVED_FILE + "\")\n";
        final Path derived = Files.writeString(folder.resolve(Deployment.DERIVED_FILE), "a = 1\n");
        final Path file = Files.writeString(folder.resolve("lockstep.conf"), include);
        final AtomicInteger reads = new AtomicInteger();
        final Supplier<Integer> applied = AppliedFile.of(file, reads::incrementAndGet);

        Files.writeString(file, include + "trading { synthetic = ");
        assertThat(applied.get()).isEqualTo(1);

        Files.writeString(file, include + "b = 2\n");
        Files.writeString(derived, "a = 22\n");
        assertThat(List.of(applied.get(), applied.get())).containsExactly(2, 2);
    }
}
