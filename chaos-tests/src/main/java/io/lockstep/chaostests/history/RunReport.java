package io.lockstep.chaostests.history;

import io.lockstep.archivetools.page.HtmlView;
import io.lockstep.archivetools.page.Templates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A self-contained HTML report of a run: its faults, throughput, latency, checks and verdict.
 *
 * @param facts the settings that reproduce the run, in order: seed, scenario, commit and so on
 */
public record RunReport(
        String title, Map<String, String> facts, List<Operation> operations, List<Moment> moments, Checks checks)
        implements HtmlView {
    public record Figure(String value, String name) {}

    public static void write(Path file, String title, Map<String, String> facts, History history, Checks checks)
            throws IOException {
        Files.writeString(file, new RunReport(title, facts, history.operations(), history.moments(), checks).html());
    }

    @Override
    public String template() {
        return "chaos/report.jte";
    }

    public String style() {
        return Templates.resource(RunReport.class, "run-report.css");
    }

    public List<Figure> figures() {
        final long[] latencies = Seconds.latencies(operations);
        return List.of(
                new Figure(count(Outcome.OK), "acknowledged"),
                new Figure(count(Outcome.FAIL), "rejected"),
                new Figure(count(Outcome.INFO), "without a response"),
                new Figure(count(Moment.Kind.FAULT), "faults"),
                new Figure(count(Moment.Kind.ELECTION), "elections"),
                new Figure(RunCharts.milliseconds(Seconds.quantile(latencies, 50)), "p50"),
                new Figure(RunCharts.milliseconds(Seconds.quantile(latencies, 99)), "p99"),
                new Figure(RunCharts.time(Seconds.longestStallNs(operations)), "longest stall"));
    }

    public Svg.Image charts() {
        return RunCharts.draw(moments, new Seconds(operations, moments));
    }

    public static String name(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    public static String begin(Moment moment) {
        return RunCharts.time(moment.beginNs());
    }

    public static String end(Moment moment) {
        return moment.endNs() == Operation.NEVER
                ? "never"
                : moment.endNs() == moment.beginNs() ? "" : RunCharts.time(moment.endNs());
    }

    private String count(Outcome outcome) {
        return grouped(
                operations.stream().filter(each -> each.outcome() == outcome).count());
    }

    private String count(Moment.Kind kind) {
        return grouped(moments.stream().filter(each -> each.kind() == kind).count());
    }

    private static String grouped(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }
}
