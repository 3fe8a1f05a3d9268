package io.lockstep.venue;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.lockstep.venue.exchange.ledger.VenueLedger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import jdk.jfr.consumer.RecordingStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class DeployedVenueTest {
    private static final long LIMIT_SECONDS = 60;

    @Test
    void shouldFsyncTheLedgerWheneverItGrowsAndItsDirectoryOnce(@TempDir Path directory) throws Exception {
        final VenueConfig config = VenueConfig.load(null, List.of("port=0", "http-port=0", "data-dir=" + directory));
        final Path ledger = directory.resolve(VenueLedger.FILE_NAME);
        final BlockingQueue<String> calls = new LinkedBlockingQueue<>();
        try (RecordingStream recording = new RecordingStream()) {
            recording.enable("jdk.FileForce").withoutThreshold();
            recording.onEvent("jdk.FileForce", event -> {
                if ("venue-file".equals(event.getThread().getJavaName())) {
                    calls.add((event.getBoolean("metaData") ? "fsync " : "fdatasync ") + event.getString("path"));
                }
            });
            recording.startAsync();

            try (var _ = new DeployedVenue(config, true, ConfigFactory::empty, () -> config)) {
                Files.writeString(ledger, "\n", StandardOpenOption.APPEND);
                assertThat(calls.poll(LIMIT_SECONDS, TimeUnit.SECONDS)).isEqualTo("fsync " + ledger);
                assertThat(calls.poll(LIMIT_SECONDS, TimeUnit.SECONDS)).isEqualTo("fsync " + directory);

                for (int i = 0; i < 2; i++) {
                    Files.writeString(ledger, "\n", StandardOpenOption.APPEND);
                    assertThat(calls.poll(LIMIT_SECONDS, TimeUnit.SECONDS)).isEqualTo("fdatasync " + ledger);
                }
            }
        }
    }
}
