package io.lockstep.backtest.page;

import io.lockstep.archivetools.figures.Words;
import io.lockstep.archivetools.page.HtmlPage;
import io.lockstep.archivetools.page.HtmlTable;
import io.lockstep.archivetools.page.HtmlView;
import io.lockstep.backtest.result.Result;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The HTML report of a backtest.
 *
 * @param candles null if no instrument has prices
 * @param command the command line that reproduces the result
 */
public record ReportPage(Result result, @Nullable CandleChart candles, String command) implements HtmlView {
    private static final int MAX_NAMED_SYMBOLS = 5;

    private static final String CREDITS =
            "The candle chart uses TradingView Lightweight Charts™, © TradingView, Inc., under the Apache License 2.0.";

    static String of(Result result, PriceHistory prices, String command) throws IOException {
        final ReportPage report = new ReportPage(result, CandleChart.of(result, prices), command);
        return new HtmlPage(report.title(), Words.span(result.fromNs(), result.toNs()), List.of(report), CREDITS)
                .html();
    }

    @Override
    public String template() {
        return "backtest/report.jte";
    }

    private String title() {
        final List<String> names = result.parameters().stream()
                .map(each -> each.strategy().replaceFirst("-\\d+$", "")) // copies on several instruments are numbered
                .distinct()
                .toList();
        final String strategies = names.size() > 2 ? names.size() + " strategies" : String.join(" and ", names);
        final List<String> symbols = result.markets().stream()
                .map(each -> each.instrument().symbol())
                .distinct()
                .toList();
        return (names.isEmpty() ? "Backtest" : strategies) + " on "
                + (symbols.size() > MAX_NAMED_SYMBOLS ? symbols.size() + " symbols" : String.join(", ", symbols));
    }

    public HtmlTable parameters() {
        return HtmlTable.of(
                "Parameters",
                List.of("strategy", "parameter", "value"),
                result.parameters().stream()
                        .map(each -> List.of(each.strategy(), each.name(), each.value()))
                        .toList());
    }
}
