package io.lockstep.backtest.page;

import io.lockstep.archivetools.page.Html;
import io.lockstep.archivetools.page.PageHead;
import io.lockstep.backtest.report.Figures;
import io.lockstep.backtest.report.Table;
import io.lockstep.backtest.report.Tables;
import io.lockstep.backtest.report.WhyNot;
import io.lockstep.backtest.report.Words;
import io.lockstep.backtest.result.Days;
import io.lockstep.backtest.result.Equity;
import io.lockstep.backtest.result.Funnel;
import io.lockstep.backtest.result.Metric;
import io.lockstep.backtest.result.Result;
import io.lockstep.backtest.result.Series;
import io.lockstep.backtest.result.TradeStats;
import io.lockstep.codecs.Release;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes a result as one self-contained HTML page. */
final class Page {
    private static final double UNITS = 1e-8;
    private static final int LARGE = 260;
    private static final int SMALL = 130;

    /** A benchmark that moves more would flatten the strategy's curve, so it gets its own chart. */
    private static final int MAX_BENCHMARK_RATIO = 5;

    private final Html page = new Html();
    private final Result result;

    private Page(Result result) {
        this.result = result;
    }

    /** @param command the command line that reproduces the result */
    static String of(Result result, PriceHistory prices, String command) throws IOException {
        final Page page = new Page(result);
        page.begin();
        page.cards();
        page.notes();
        page.charts();
        CandleChart.write(page.page, result, prices);
        page.table("Results by instrument", Tables.instruments(result));
        page.table("Results by exit reason", Tables.exits(result));
        page.figures();
        page.orders();
        page.days("Months", result.days().months());
        page.days("Days", result.days().days());
        page.table("Trades", Tables.trades(result));
        page.table("Fills", Tables.fills(result));
        page.parameters();
        page.end(command);
        return page.page.toString();
    }

    private void begin() {
        final List<String> names = result.parameters().stream()
                .map(each -> each.strategy().replaceFirst("-\\d+$", "")) // copies on several instruments are numbered
                .distinct()
                .toList();
        final String strategies = names.size() > 2 ? names.size() + " strategies" : String.join(" and ", names);
        final String symbols = result.markets().stream()
                .map(each -> each.instrument().symbol())
                .distinct()
                .collect(Collectors.joining(", "));
        final String title = (names.isEmpty() ? "Backtest" : strategies) + " on " + symbols;
        PageHead.write(page, title, Words.span(result.fromNs(), result.toNs()));
    }

    private void cards() {
        final Equity equity = result.equity();
        page.raw("<section class=\"cards\">");
        card(
                "Profit",
                Words.money(equity.profitUnits(), result.asset()),
                Words.percent(equity.profitPart()),
                sign(equity.profitUnits()));
        card("Buy and hold", Words.percent(result.buyAndHoldPart()), "equal parts, without fees", "");
        card(
                "Max drawdown",
                Words.percent(-equity.deepestDrawdown().part()),
                "in money " + Words.money(-equity.largestDrawdown().units(), result.asset()),
                "");
        card("CAGR", Words.percent(equity.cagr()), "Calmar " + Words.number(equity.calmar()), "");
        card(
                "Sharpe",
                Words.number(Metric.SHARPE.of(result)),
                "Sortino " + Words.number(Metric.SORTINO.of(result)),
                "");
        final TradeStats trades = result.trades().total();
        card("Trades", Words.count(trades.count()), "win rate " + Words.percent(trades.winRate()), "");
        card(
                "Profit factor",
                Words.number(trades.profitFactor()),
                trades.count() == 0
                        ? ""
                        : "expectancy " + Words.money(trades.profitUnits() / trades.count(), result.asset()),
                "");
        card(
                "Fees",
                Words.money(-result.money().feesUnits(), result.asset()),
                "funding " + Words.signed(result.money().fundingUnits()),
                "");
        page.raw("</section>");
    }

    private void card(String name, String value, String more, String style) {
        page.raw("<div>")
                .element("h2", name)
                .element("p", "value " + style, value)
                .element("p", more)
                .raw("</div>");
    }

    static String sign(long value) {
        return value > 0 ? "up" : value < 0 ? "down" : "";
    }

    private void charts() {
        final Equity equity = result.equity();
        if (equity.line().size() < 2) {
            return;
        }
        final boolean isComparable = range(result.buyAndHold()) <= MAX_BENCHMARK_RATIO * range(equity.line());
        page.raw("<h2>Profit, ").text(result.asset());
        if (isComparable) {
            page.raw("<span class=\"key profit\">strategy</span><span class=\"key\">buy and hold</span>");
        }
        page.raw("</h2>");
        final List<Series> lines = isComparable ? List.of(equity.line(), result.buyAndHold()) : List.of(equity.line());
        final Chart profit = new Chart(page, lines, UNITS, LARGE).begin("Profit over time");
        if (isComparable) {
            profit.line(result.buyAndHold(), "benchmark", false);
        }
        profit.line(equity.line(), "profit", true).end();
        heading("Drawdown, %");
        new Chart(page, List.of(equity.drawdowns()), 100, SMALL)
                .begin("Drawdown over time")
                .line(equity.drawdowns(), "fall", true)
                .end();
        if (!isComparable) {
            heading("Profit of buy and hold, " + result.asset());
            new Chart(page, List.of(result.buyAndHold()), UNITS, SMALL)
                    .begin("Profit of buy and hold over time")
                    .line(result.buyAndHold(), "benchmark", false)
                    .end();
        }
    }

    private static double range(Series line) {
        return IntStream.range(0, line.size())
                .mapToDouble(i -> Math.max(line.high(i), -line.low(i)))
                .max()
                .orElse(0);
    }

    private void heading(String text) {
        page.element("h2", text);
    }

    private void orders() {
        final Funnel funnel = result.funnel();
        heading("Order funnel");
        page.raw("<section class=\"funnel\">");
        step("market events", funnel.looked(), 0);
        step("proposed", funnel.wanted(), 0);
        step("passed risk checks", funnel.allowed(), funnel.wanted());
        step("sent", funnel.sent(), 0);
        step("accepted", funnel.accepted(), funnel.sent());
        step("filled", funnel.filled(), funnel.accepted());
        page.raw("</section><ul>");
        WhyNot.of(result).forEach(line -> page.element("li", line));
        page.raw("</ul>");
    }

    /** @param of the count of the previous step; 0 if this step is not a subset of it */
    private void step(String name, long count, long of) {
        page.raw("<div>")
                .element("p", "value", Words.count(count))
                .element("p", of == 0 ? name : name + ", " + Words.percent((double) count / of))
                .raw("</div>");
    }

    private void figures() {
        heading("Metrics");
        page.raw("<table class=\"figures\">");
        for (final Figures.Figure figure : Figures.of(result)) {
            page.raw("<tr>")
                    .element("th", figure.name())
                    .raw("<td>")
                    .text(figure.text())
                    .element("p", figure.definition())
                    .raw("</td></tr>");
        }
        page.raw("</table>");
    }

    private void days(String name, List<Days.Row> rows) {
        if (rows.size() < 2) {
            return;
        }
        final long most = rows.stream()
                .mapToLong(row -> Math.abs(row.profitUnits()))
                .max()
                .orElse(1);
        heading(name);
        page.raw("<div class=\"scroll\"><table class=\"rows\"><tr><th>from</th><th>profit</th><th></th><th>trades</th>"
                + "<th>turnover</th></tr>");
        for (final Days.Row row : rows) {
            page.raw("<tr>")
                    .element("td", row.from().toString())
                    .element("td", "number " + sign(row.profitUnits()), Words.signed(row.profitUnits()))
                    .raw("<td class=\"bar\"><i class=\"" + sign(row.profitUnits()) + "\" style=\"width:"
                            + Math.abs(row.profitUnits()) * 100 / Math.max(1, most) + "%\"></i></td>")
                    .element("td", "number", Words.count(row.trades()))
                    .element("td", "number", Words.amount(row.turnover(), result.asset()))
                    .raw("</tr>");
        }
        page.raw("</table></div>");
    }

    private void table(String title, Table table) {
        HtmlTable.write(page, title, table);
    }

    private void parameters() {
        heading("Parameters");
        page.raw("<div class=\"scroll\"><table class=\"rows\">");
        for (final Result.Setting each : result.parameters()) {
            page.raw("<tr>")
                    .element("td", each.strategy())
                    .element("td", each.name())
                    .element("td", each.value())
                    .raw("</tr>");
        }
        page.raw("</table></div>");
    }

    private void notes() {
        if (!result.notes().isEmpty()) {
            heading("Notes");
            page.raw("<ul>");
            result.notes().forEach(note -> page.element("li", note));
            page.raw("</ul>");
        }
    }

    private void end(String command) {
        heading("Command");
        page.element("pre", command)
                .element(
                        "footer",
                        Release.NAME
                                + ". Times are UTC. The candle chart uses TradingView Lightweight Charts™, © TradingView, Inc., under the Apache License 2.0.")
                .raw("</body></html>\n");
    }
}
