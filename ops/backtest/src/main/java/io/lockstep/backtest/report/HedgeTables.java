package io.lockstep.backtest.report;

import io.lockstep.archivetools.figures.PerformanceText;
import io.lockstep.archivetools.figures.Table;
import io.lockstep.archivetools.figures.Tables;
import io.lockstep.archivetools.figures.Words;
import io.lockstep.archivetools.text.UnitWords;
import io.lockstep.backtest.result.HedgedTrade;
import io.lockstep.backtest.result.HedgedTrades;
import io.lockstep.backtest.result.MarkOuts;
import io.lockstep.backtest.result.Result;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.headline.HedgeFigures;
import io.lockstep.statemachine.headline.NetPosition;
import java.io.PrintWriter;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The tables and summary lines for hedged positions and mark-outs. */
public final class HedgeTables {
    private static final int MAX_LINES = 10;

    private HedgeTables() {}

    public static Table positions(Result result) {
        return Tables.table(
                "strategy coin first second profit trades won winRate fees funding slippage slippagePart unhedgedSeconds"
                        + " longestUnhedgedSeconds liquidationDistancePart",
                result.hedges().groups(),
                HedgeTables::position);
    }

    private static List<@Nullable Object> position(HedgedTrades.Group group) {
        final HedgedTrade.Totals totals = group.totals();
        final HedgeFigures names = group.names();
        return Tables.row(
                names.owner(),
                names.coin(),
                market(names.first()),
                market(names.second()),
                Tables.money(totals.profitUnits()),
                BigDecimal.valueOf(group.closed().count()),
                BigDecimal.valueOf(group.closed().won()),
                Tables.ratio(group.closed().winRate()),
                Tables.money(totals.feesUnits()),
                Tables.money(totals.fundingUnits()),
                Tables.money(totals.slippageUnits()),
                Tables.ratio((double) totals.slippageUnits() / totals.hedgedValueUnits()),
                Tables.ratio(totals.unhedgedNs() / 1e9),
                Tables.ratio(group.longestUnhedgedNs() / 1e9),
                Tables.ratio(group.liquidationDistance()));
    }

    public static Table trades(List<HedgedTrade> trades) {
        return Tables.table(
                "strategy first second entry exit coins profit fees funding entryBasisPart exitBasisPart firstFundingRate"
                        + " secondFundingRate slippage unhedgedSeconds liquidationDistancePart guarded liquidated",
                trades,
                HedgeTables::trade);
    }

    private static List<@Nullable Object> trade(HedgedTrade trade) {
        final HedgedTrade.Totals totals = trade.totals();
        final HedgeFigures entry = trade.entry();
        return Tables.row(
                entry.owner(),
                market(entry.first()),
                market(entry.second()),
                Tables.time(trade.entryNs()),
                trade.isOpen() ? "" : Tables.time(trade.exitNs()),
                trade.coins(),
                Tables.money(totals.profitUnits()),
                Tables.money(totals.feesUnits()),
                Tables.money(totals.fundingUnits()),
                entry.basis(),
                trade.exitBasis(),
                Tables.ratio(trade.firstFundingRate()),
                Tables.ratio(trade.secondFundingRate()),
                Tables.money(totals.slippageUnits()),
                Tables.ratio(totals.unhedgedNs() / 1e9),
                Tables.ratio(trade.liquidationDistance()),
                trade.guard().guardedNs() == 0 ? "" : Tables.time(trade.guard().guardedNs()),
                trade.guard().isLiquidated() ? Tables.time(trade.guard().liquidatedNs()) : "");
    }

    public static Table netPositions(Result result) {
        return Tables.table(
                "coin coins", result.hedges().netPositions(), each -> Tables.row(each.coin(), each.coins()));
    }

    public static Table markOuts(Result result) {
        return Tables.table(
                "instrument seconds fills markOutPart",
                result.markOuts(),
                each -> Tables.row(
                        market(result, each),
                        BigDecimal.valueOf(each.seconds()),
                        BigDecimal.valueOf(each.fills()),
                        Tables.ratio(each.gain() / each.value())));
    }

    static void print(Result result, PrintWriter out) {
        final List<HedgedTrades.Group> groups = result.hedges().groups();
        print("hedged", groups.stream().map(each -> line(each, result.asset())).toList(), out);
        if (groups.stream().anyMatch(each -> Double.isFinite(each.liquidationDistance()))) {
            PerformanceText.row("guard", result.hedges().guard().text(), out);
        }
        if (!groups.isEmpty() && !result.hedges().netPositions().isEmpty()) {
            PerformanceText.row(
                    "net",
                    result.hedges().netPositions().stream()
                            .map(each -> NetPosition.text(each.coins(), each.coin()))
                            .collect(Collectors.joining(", ", "", " at the end")),
                    out);
        }
        final Map<Integer, String> markOuts = new TreeMap<>();
        for (final MarkOuts.Row row : result.markOuts()) {
            final String text =
                    String.format(Locale.ROOT, "%+.2f bp after %d s", 1e4 * row.gain() / row.value(), row.seconds());
            markOuts.merge(row.shardId(), market(result, row) + ": " + text, (line, _) -> line + ", " + text);
        }
        print("mark-out", List.copyOf(markOuts.values()), out);
    }

    private static void print(String name, List<String> lines, PrintWriter out) {
        lines.stream().limit(MAX_LINES).forEach(line -> PerformanceText.row(name, line, out));
        if (lines.size() > MAX_LINES) {
            PerformanceText.row(name, "and " + (lines.size() - MAX_LINES) + " more; --report lists all", out);
        }
    }

    private static String line(HedgedTrades.Group group, String asset) {
        final HedgedTrade.Totals totals = group.totals();
        return market(group.names().first()) + " and " + market(group.names().second()) + ": "
                + Words.money(totals.profitUnits(), asset)
                + ", with funding " + Words.signed(totals.fundingUnits()) + ", fees "
                + Words.signed(-totals.feesUnits()) + " and hedge slippage " + Words.signed(-totals.slippageUnits())
                + "; " + group.closed().won() + " of " + group.closed().count() + " closed trades won; unhedged for "
                + UnitWords.duration(totals.unhedgedNs())
                + " (longest " + UnitWords.duration(group.longestUnhedgedNs()) + ")"
                + (Double.isFinite(group.liquidationDistance())
                        ? "; smallest distance to liquidation " + Words.percent(group.liquidationDistance())
                        : "");
    }

    private static String market(HedgeFigures.Leg leg) {
        return leg.shard().substring(0, leg.shard().lastIndexOf('#'));
    }

    private static String market(Result result, MarkOuts.Row row) {
        final Instrument instrument = result.instrument(row.shardId());
        return VenueRegistry.instrumentName(instrument.venue(), instrument.symbol());
    }
}
