package io.lockstep.cell;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Turns the processes' {@code /metrics} pages into the tables of the manual's reference. */
final class MetricTables {
    private static final Pattern FAMILY =
            Pattern.compile("(?m)^# HELP (lockstep_(?!aeron_)\\w+) (.*)\n# TYPE \\1 (\\w+)$(\n\\1[{ ].*)?");
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"(?:[^\"\\\\]|\\\\.)*\"");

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

    String of(String member, String gateway, String feed) {
        final Map<String, String> memberRows = rows(member);
        assertThat(memberRows.keySet()).containsAll(tradingGauges.keySet());
        table("Trading", tradingGauges.keySet().stream().map(memberRows::get).toList());
        memberRows.keySet().removeAll(tradingGauges.keySet());
        table("Member", memberRows.values());
        table("Gateway", rows(gateway).values());
        table("Feed", rows(feed).values());
        return text.toString();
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
            rows.put(name, "| `%s` | %s | %s | %s |\n".formatted(name, family.group(3), labels, family.group(2)));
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
