package io.lockstep.benchmarks.cell;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@Tag("long")
final class DiskPerDayTest {
    @Test
    @Timeout(value = 300, unit = TimeUnit.SECONDS)
    void shouldLogMoreEventsWithFullRecording(@TempDir Path directory) throws IOException {
        EncodedMarket.write("synthetic:BTCUSDT,ETHUSDT", 500, 150, directory);

        final double reduced = eventsPerSecond("--recordings=" + directory, "--seconds=10", "--json");
        final double full = eventsPerSecond("--recordings=" + directory, "--seconds=10", "--json", "--full-recording");

        assertThat(reduced).isPositive().isLessThan(full / 2);
    }

    private static double eventsPerSecond(String... arguments) throws IOException {
        final StringWriter out = new StringWriter();
        final CommandLine scale = new CommandLine(new ScaleCommand()).setOut(new PrintWriter(out, true));

        assertThat(scale.execute(arguments)).isZero();

        final String figure = out.toString()
                .lines()
                .filter(line -> line.contains("scale.disk.eventsPerSecond"))
                .findFirst()
                .orElseThrow();
        return new ObjectMapper().readTree(figure).required("value").asDouble();
    }
}
