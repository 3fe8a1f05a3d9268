package io.lockstep.cell;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.services.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The files in ops/prometheus, without a cell. {@link PrometheusTest} runs them against one. */
@Tag("slow")
final class AlertRulesTest {
    private static final Path OPS = Path.of("..");

    private final String rules = read("prometheus/alerts.yml", "prometheus/slo.yml");
    private final List<String> alerts = find("- alert: (\\w+)", rules);

    AlertRulesTest() throws IOException {}

    @ParameterizedTest
    @ValueSource(
            strings = {
                "test rules ../prometheus/alerts-test.yml",
                "test rules ../prometheus/slo-test.yml",
                "check config ../prometheus/prometheus.yml"
            })
    void shouldPassPromtool(String arguments, @TempDir Path directory) throws IOException, InterruptedException {
        final Promtool.Result result = Promtool.run(directory, "", arguments.split(" "));

        assertThat(result.exitCode()).as(result.output()).isZero();
    }

    @Test
    void shouldFireEveryAlertInAUnitTest() throws IOException {
        assertThat(find("(?m)- alertname: (\\w+)$", read("prometheus/alerts-test.yml", "prometheus/slo-test.yml")))
                .containsAll(alerts);
    }

    @Test
    void shouldLinkEveryAlertToItsOwnRunbookSection() throws IOException {
        assertThat(find("### (\\w+)", read("runbooks/alerts.md"))).isNotEmpty().isEqualTo(alerts);
        assertThat(find("runbook_url: \"ops/runbooks/alerts.md#(\\w+)\"", rules))
                .isEqualTo(alerts.stream()
                        .map(name -> name.toLowerCase(Locale.ROOT))
                        .toList());
    }

    /** {@link MonitoringTest} checks that the documented metrics exist. Aeron's are released names. */
    @Test
    void shouldUseOnlyDocumentedMetrics() throws IOException {
        final String manual = read("docs/reference/metrics.md");

        assertThat(find("(?<!:)(lockstep_(?!aeron_)\\w+)", rules))
                .isNotEmpty()
                .allMatch(name -> manual.contains("`" + name + "`"));
    }

    @ParameterizedTest
    @CsvSource({
        "pager, severity=critical stage=prod",
        "pager, severity=critical",
        "chat, severity=warning stage=prod",
        "chat, severity=critical stage=staging",
        "chat, severity=critical stage=dev",
        "discard, severity=critical stage=test",
        "heartbeat, severity=none alertname=LockstepHeartbeat"
    })
    void shouldPageOnlyForCriticalAlertsInProduction(String receiver, String labels) throws IOException {
        final List<String> command =
                new ArrayList<>(List.of(Programs.require("amtool").toString(), "config", "routes", "test"));
        command.add("--config.file=" + OPS.resolve("prometheus/alertmanager.yml"));
        command.addAll(List.of(labels.split(" ")));

        assertThat(Programs.run(command, "").strip()).isEqualTo(receiver);
    }

    private static String read(String... files) throws IOException {
        final StringBuilder text = new StringBuilder();
        for (String file : files) {
            text.append(Files.readString(OPS.resolve(file)));
        }
        return text.toString();
    }

    private static List<String> find(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
