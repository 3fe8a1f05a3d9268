package io.lockstep.clusternode.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.clusternode.NodeConfig;
import io.lockstep.clusternode.aeron.MadeRecording;
import io.lockstep.clusternode.aeron.Recording;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LogLengthsTest {
    private static final int TERM = 1 << 20;

    @TempDir
    private Path archive;

    private LogLengths of(MadeRecording made) throws IOException {
        made.save(archive.resolve("0-0.rec"));
        return LogLengths.of(Recording.all(archive.toFile()).values().iterator().next());
    }

    private static NodeConfig config(String termLength, String segmentLength) {
        return NodeConfig.load(null, List.of("log-term-length=" + termLength, "segment-length=" + segmentLength));
    }

    @Test
    void shouldSayWhichSettingsHaveNoEffect() throws IOException {
        final LogLengths lengths = of(new MadeRecording(20_000, TERM));
        assertThat(lengths.warning(config("1M", "4M"))).isEmpty();
        assertThat(lengths.warning(config("2M", "4M"))).startsWith("log-term-length stays 1048576. The log");
        assertThat(lengths.warning(config("1M", "8M"))).startsWith("segment-length stays 4194304. The log");
        assertThat(of(new MadeRecording(100, TERM)).warning(config("2M", "4M"))).isEmpty();
        assertThat(of(new MadeRecording(MadeRecording.SEGMENT / MadeRecording.FRAME))
                        .warning(config("4M", "4M")))
                .isEmpty();
    }
}
