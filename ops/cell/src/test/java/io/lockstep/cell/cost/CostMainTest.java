package io.lockstep.cell.cost;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

final class CostMainTest {
    private static final Path TERRAFORM = Path.of("../terraform");

    @TempDir
    private Path directory;

    @Test
    void shouldAgreeWithACalculationByHand() throws IOException {
        final JsonNode report = new ObjectMapper().readTree(cost(0, "small", "--json"));

        // 24 * (0.10 + 3 * 0.096) + 90 * 0.08 * 24 / 730
        assertThat(report.at("/categories/0/daily").asDouble()).isEqualTo(9.55);
        // 730 * (0.10 + 3 * 0.096) + 90 * 0.08
        assertThat(report.at("/categories/0/monthly").asDouble()).isEqualTo(290.44);
        // 220 * 0.08 + 200 * 0.023
        assertThat(report.at("/categories/1/monthly").asDouble()).isEqualTo(22.20);
        // 24 * 3 * (0.045 + 0.005) + 10 * 0.045 + 20 * 0.02 + 0.09
        assertThat(report.at("/categories/2/daily").asDouble()).isEqualTo(4.54);
        // 0.50 + 30 * 0.03 * 24 / 730 + 24 * 0.04 + 4000 * 2880 * 0.093 / 1e6
        assertThat(report.at("/categories/3/daily").asDouble()).isEqualTo(2.56);
        assertThat(report.at("/total/budget").isNull()).isTrue();
    }

    @Test
    void shouldChargeForTheStorageOfAnRdsStandbyButNotOfAnAuroraReplica() {
        assertThat(cost(0, "staging")).containsPattern("database storage +400 x 0.115/GB-month");
        assertThat(cost(0, "prod")).containsPattern("database storage +500 x 0.1/GB-month");
    }

    @ParameterizedTest
    @ValueSource(strings = {"test", "dev", "staging", "prod", "small"})
    void shouldPrintTheTotalsThatTheManualStates(String profile) throws IOException {
        final JsonNode total =
                new ObjectMapper().readTree(cost(0, profile, "--json")).get("total");

        assertThat(Files.readString(Path.of("../docs/operations/aws.md")))
                .containsPattern("\\| " + profile + " \\|.* "
                        + total.get("daily").decimalValue().setScale(2) + " \\|");
    }

    @Test
    void shouldFailIfOneCategoryIsOverBudget() throws IOException {
        assertThat(cost(1, changedProfile("\"network\": 8", "\"network\": 1")))
                .containsPattern("network .* 1.00  OVER BUDGET")
                .containsPattern("total .* 67.00  within budget");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "t3.large     | t9.huge       | has no instance-hour.\"t9.huge\"",
                "\"count\": 4 | \"count\": -4 | must be zero or more, but is -4",
                "\"count\": 4 | \"count\": [] | nodes.count",
                "\"cache\":   | \"redis\":    | cache",
                "\"zones\":   | zones         | profile.json"
            })
    void shouldNameTheFaultInAProfile(String original, String replacement, String message) throws IOException {
        assertThat(cost(2, changedProfile(original, replacement))).contains(message);
    }

    @Test
    void shouldRejectAnUnknownEnvironmentOrPriceTable() {
        assertThat(cost(2, "production")).contains("prod, small or a file, but is \"production\"");
        assertThat(cost(2, "dev", "--prices", "missing.conf")).contains("cannot read the file missing.conf");
    }

    private String changedProfile(String original, String replacement) throws IOException {
        final String text = Files.readString(TERRAFORM.resolve("profiles/dev.json"));
        return Files.writeString(directory.resolve("profile.json"), text.replace(original, replacement))
                .toString();
    }

    private static String cost(int exitCode, String... arguments) {
        final StringWriter output = new StringWriter();
        final PrintWriter writer = new PrintWriter(output, true);
        final int actual = new CommandLine(new CostMain(TERRAFORM))
                .setOut(writer)
                .setErr(writer)
                .execute(arguments);
        assertThat(actual).as(output.toString()).isEqualTo(exitCode);
        return output.toString();
    }
}
