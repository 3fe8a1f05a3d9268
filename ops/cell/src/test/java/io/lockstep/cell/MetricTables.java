package io.lockstep.cell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Turns the processes' {@code /metrics} pages and declarations into the tables of the manual's reference. */
final class MetricTables {
    private static final Pattern FAMILY =
            Pattern.compile("(?m)^# HELP (lockstep_(?!aeron_)\\w+) (.*)\n# TYPE \\1 (\\w+)$(\n\\1[{ ].*)?");
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"(?:[^\"\\\\]|\\\\.)*\"");
    private static final String ROW = "| `%s` | %s | %s | %s |\n";

    /** The type of a metric in Java source and, if they are literals, the name, help text and labels. */
    private static final Pattern DECLARATION = Pattern.compile("(Gauge|Counter)(?:MetricFamily|\\.build)\\(\\s*"
            + "(?:\"(\\w+)\",\\s*\"([^\"]*?)\\.?\"(?=[,)])(?:,\\s*List\\.of\\(([^)]*)\\))?)?");

    private static final Pattern CONSTANT = Pattern.compile(" (PREFIX|LABELS) = (.*);");

    /** A page shows labels only in samples, and these counters have no sample until something goes wrong. */
    private final Map<String, List<?>> declaredLabels = new HashMap<>(Map.of(
            "lockstep_feed_frames_dropped_total", List.of("venue", "reason"),
            "lockstep_feed_unknown_fields_total", List.of("message", "field")));

    private final Map<String, List<?>> tradingGauges = new LinkedHashMap<>();
    private final StringBuilder text = new StringBuilder();

    /** Reads the declarations of the trading gauges, because many have no sample in a healthy cell. */
    MetricTables() throws ReflectiveOperationException {
        final Class<?> type = Class.forName("io.lockstep.clusternode.monitoring.TradingGauge");
        final Field labels = type.getDeclaredField("labels");
        labels.setAccessible(true);
        for (Object gauge : type.getEnumConstants()) {
            tradingGauges.put("lockstep_" + gauge.toString().toLowerCase(Locale.ROOT), (List<?>) labels.get(gauge));
        }
        declaredLabels.putAll(tradingGauges);
    }

    String of(String member, String gateway, String feed) throws IOException {
        final Map<String, String> memberRows = rows(member);
        assertThat(memberRows.keySet()).containsAll(tradingGauges.keySet());
        table("Trading", tradingGauges.keySet().stream().map(memberRows::get).toList());
        memberRows.keySet().removeAll(tradingGauges.keySet());
        table("Member", memberRows.values());
        table("Gateway", rows(gateway).values());
        table("Feed", rows(feed).values());
        final String connect = "gateway-egress/connect/src/main/java/io/lockstep/connect/";
        final String bots = "ops/bots/src/main/java/io/lockstep/bots/";
        declared("Connectors", connect + "ConnectMetrics", connect + "notify/NotifyMetrics");
        declared(
                "Backup",
                "cluster-node/src/main/java/io/lockstep/clusternode/backup/Backup",
                "ops/offsite/src/main/java/io/lockstep/offsite/OffsiteMain");
        declared("Risk service", "gateway-egress/firm-risk/src/main/java/io/lockstep/firmrisk/RiskMetrics");
        declared("Bot runner", bots + "runner/Runner");
        declared("Python models", bots + "calc/CalcMonitor");
        return text.toString();
    }

    /** Reads the metrics from their source, because these processes do not run in the test's cell. */
    private void declared(String title, String... classes) throws IOException {
        final List<String> rows = new ArrayList<>();
        for (String type : classes) {
            final String source = withLiterals(Files.readString(Path.of("../..", type + ".java")));
            final List<MatchResult> metrics =
                    DECLARATION.matcher(source).results().toList();
            assertThat(metrics)
                    .as("metrics of %s, each with a literal name and help text", type)
                    .isNotEmpty()
                    .allMatch(metric -> metric.group(2) != null);
            for (MatchResult metric : metrics) {
                final String labels = Objects.toString(metric.group(4), "").replace('"', '`');
                rows.add(ROW.formatted(
                        metric.group(2), metric.group(1).toLowerCase(Locale.ROOT), labels, metric.group(3)));
            }
        }
        table(title, rows);
    }

    /** Inlines the constants, and the helper {@code RiskMetrics.amounts}. */
    private static String withLiterals(String source) {
        String result = source;
        for (MatchResult constant : CONSTANT.matcher(source).results().toList()) {
            result = result.replace(constant.group(1), constant.group(2));
        }
        final Matcher helper =
                Pattern.compile("(\\w+\\(\"\\w+)\" \\+ name, help(,.*);").matcher(result);
        if (helper.find()) {
            result = result.replace(helper.group(), "")
                    .replaceAll(
                            "amounts\\(\\s*now,\\s*\"(\\w+\",\\s*\"[^\"]*\")",
                            helper.group(1) + "$1" + helper.group(2));
        }
        return result.replaceAll("\"\\s*\\+\\s*\"", "");
    }

    private void table(String title, Iterable<String> rows) {
        text.append("\n## %s\n\n| metric | type | labels | value |\n|---|---|---|---|\n".formatted(title));
        rows.forEach(text::append);
    }

    private Map<String, String> rows(String page) {
        final Map<String, String> rows = new TreeMap<>();
        for (MatchResult family : FAMILY.matcher(page).results().toList()) {
            final String name = family.group(1);
            final String labels =
                    labels(family).stream().map(label -> "`" + label + "`").collect(Collectors.joining(", "));
            rows.put(name, ROW.formatted(name, family.group(3), labels, family.group(2)));
        }
        return rows;
    }

    private List<?> labels(MatchResult family) {
        final String name = family.group(1);
        final String sample = family.group(4);
        return sample == null
                ? Objects.requireNonNull(declaredLabels.get(name), name + " has no sample: add it to declaredLabels")
                : LABEL.matcher(sample).results().map(label -> label.group(1)).toList();
    }
}
