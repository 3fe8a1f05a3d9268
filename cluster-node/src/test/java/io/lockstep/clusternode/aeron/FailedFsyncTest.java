package io.lockstep.clusternode.aeron;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.AeronCounters;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
final class FailedFsyncTest {
    @Test
    void shouldTerminateTheMember(@TempDir Path archive) throws Exception {
        // Linux rejects an fsync of the null device.
        Files.createSymbolicLink(Recording.segment(archive.toFile(), 0, 0), Path.of("/dev/null"));
        final CountersManager counters = new CountersManager(
                new UnsafeBuffer(ByteBuffer.allocateDirect(4096)), new UnsafeBuffer(ByteBuffer.allocateDirect(1024)));
        counters.allocate("recording 0", AeronCounters.ARCHIVE_RECORDING_POSITION_TYPE_ID);
        final CompletableFuture<Throwable> error = new CompletableFuture<>();

        try (LogSync _ =
                new LogSync(archive.toFile(), new ForcedLog(archive), counters, () -> 0, 1_000_000, error::complete)) {
            assertThat(error.get(30, TimeUnit.SECONDS))
                    .isInstanceOf(AgentTerminationException.class)
                    .hasMessageContainingAll("cannot fsync", "0-0.rec");
        }
    }
}
