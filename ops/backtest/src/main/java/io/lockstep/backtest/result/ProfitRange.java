package io.lockstep.backtest.result;

import io.lockstep.archivetools.figures.Words;
import io.lockstep.archivetools.metrics.Performance;
import io.lockstep.backtest.cell.Cell;
import io.lockstep.backtest.cell.ExitRange;
import io.lockstep.statemachine.engine.market.Instrument;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * The profit if each order had the worst, or the best, outcome that its candle allows, in 10^-8 of the reporting asset.
 *
 * @param finerData the data that would narrow it; empty if the candles leave nothing open
 * @param markets the same range for each instrument
 * @param timedOrders how many orders depended on the prices before or after a timer inside their candle
 */
public record ProfitRange(long worstUnits, long bestUnits, String finerData, List<OfMarket> markets, long timedOrders) {
    public record OfMarket(Instrument instrument, long worstUnits, long bestUnits) {}

    private static final int MAX_SYMBOLS = 5;

    static ProfitRange of(Cell cell, Valuation valuation, List<Performance.Traded> markets) {
        final Map<Instrument, ExitRange> ranges = new LinkedHashMap<>();
        for (final Performance.Traded each : markets) {
            final ExitRange own = cell.exitRange(each.instrument().instrumentId());
            ranges.put(
                    each.instrument(),
                    new ExitRange(
                            valuation.convert(each.shardId(), own.worseUnits()),
                            valuation.convert(each.shardId(), own.betterUnits()),
                            own.firstNs(),
                            own.lastNs(),
                            own.candleNs(),
                            own.timedOrders()));
        }
        final ExitRange total = ranges.values().stream().reduce(ExitRange.NONE, ExitRange::plus);
        final List<String> symbols = ranges.entrySet().stream()
                .filter(each -> each.getValue().widthUnits() > 0)
                .sorted(Comparator.comparingLong(each -> -each.getValue().widthUnits()))
                .map(each -> each.getKey().symbol())
                .toList();
        final long profitUnits = valuation.money().profitUnits();
        return new ProfitRange(
                profitUnits - total.worseUnits(),
                profitUnits + total.betterUnits(),
                symbols.isEmpty() ? "" : finerData(total, symbols),
                ranges.entrySet().stream()
                        .map(each -> of(each.getKey(), each.getValue(), markets))
                        .toList(),
                total.timedOrders());
    }

    private static OfMarket of(Instrument instrument, ExitRange range, List<Performance.Traded> markets) {
        final long profitUnits = markets.stream()
                .filter(each -> each.instrument().equals(instrument))
                .mapToLong(each -> each.money().profitUnits())
                .sum();
        return new OfMarket(instrument, profitUnits - range.worseUnits(), profitUnits + range.betterUnits());
    }

    private static String finerData(ExitRange total, List<String> symbols) {
        return (total.candleNs() > TimeUnit.MINUTES.toNanos(1) ? "1m candles or trades" : "trades") + " of "
                + symbols.stream().limit(MAX_SYMBOLS).collect(Collectors.joining(", "))
                + (symbols.size() > MAX_SYMBOLS ? " and " + (symbols.size() - MAX_SYMBOLS) + " more" : "") + " from "
                + Words.minute(total.firstNs()) + " to " + Words.minute(total.lastNs());
    }

    public String text(String asset) {
        return Words.signed(worstUnits) + " to " + Words.money(bestUnits, asset);
    }

    Optional<String> note() {
        return timedOrders == 0
                ? Optional.empty()
                : Optional.of("orders that a timer inside a candle affected: " + timedOrders
                        + ". A candle does not show when its prices traded, so their fills are estimates: to decide them, add "
                        + finerData + " to --source");
    }

    Optional<String> warning(String asset) {
        return worstUnits < 0 && bestUnits > 0
                ? Optional.of("the sign of the profit depends on the order of prices within candles (" + text(asset)
                        + "): to decide it, add " + finerData + " to --source")
                : Optional.empty();
    }
}
