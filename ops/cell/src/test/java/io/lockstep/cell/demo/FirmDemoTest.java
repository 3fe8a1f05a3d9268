package io.lockstep.cell.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("long")
final class FirmDemoTest {
    @Test
    @Timeout(value = 6, unit = TimeUnit.MINUTES)
    void shouldTradeTwoCellsUnderOneLimit(@TempDir Path directory) throws IOException {
        final Path report = directory.resolve("report.json");

        assertThat(DemoMain.commandLine()
                        .execute(
                                "--cells",
                                "2",
                                "--for",
                                "15s",
                                "--data-dir",
                                directory.resolve("data").toString(),
                                "--report",
                                report.toString()))
                .isZero();

        final JsonNode result = new ObjectMapper().readTree(report.toFile());
        assertThat(result.get("cells"))
                .hasSize(2)
                .allSatisfy(cell -> assertThat(cell.get("ordersSent").asInt()).isPositive());
        assertThat(result.get("exposures"))
                .hasSize(3)
                .allSatisfy(each -> assertThat(each.get("peak").asDouble())
                        .isPositive()
                        .isLessThanOrEqualTo(each.get("limit").asDouble()));
    }
}
