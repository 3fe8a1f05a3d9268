package io.lockstep.archivetools.figures;

import io.lockstep.archivetools.metrics.Performance;
import io.lockstep.archivetools.metrics.Series;
import io.lockstep.archivetools.page.HtmlView;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A section of a page with metrics. */
public record PerformanceView(String template, Performance result, List<Figures.Figure> moreFigures)
        implements HtmlView {
    /** A benchmark that moves more would flatten the strategy's curve, so it gets its own chart. */
    private static final int MAX_BENCHMARK_RATIO = 2;

    /** The main metrics, the notes, and the charts of profit and drawdown. */
    public static PerformanceView overview(Performance result) {
        return new PerformanceView("figures/overview.jte", result, List.of());
    }

    /** The results by instrument and exit reason, and all metrics with their definitions. */
    public static PerformanceView details(Performance result, Figures.Figure... moreFigures) {
        return new PerformanceView("figures/details.jte", result, List.of(moreFigures));
    }

    /** The results by month and by day. */
    public static PerformanceView calendar(Performance result) {
        return new PerformanceView("figures/calendar.jte", result, List.of());
    }

    public List<Figures.Figure> figures() {
        return Stream.concat(Figures.of(result).stream(), moreFigures.stream()).toList();
    }

    public boolean isBenchmarkComparable() {
        return range(result.buyAndHold())
                <= MAX_BENCHMARK_RATIO * range(result.equity().line());
    }

    private static double range(Series line) {
        return IntStream.range(0, line.size())
                .mapToDouble(i -> Math.max(line.high(i), -line.low(i)))
                .max()
                .orElse(0);
    }
}
