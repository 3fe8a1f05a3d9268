package io.lockstep.backtest.report;

import io.lockstep.archivetools.figures.Table;
import io.lockstep.archivetools.figures.Tables;
import io.lockstep.archivetools.metrics.Trade;
import io.lockstep.archivetools.metrics.TradeStats;
import io.lockstep.backtest.result.Result;
import io.lockstep.backtest.result.TradeLabels;
import io.lockstep.statemachine.engine.market.Instrument;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The tables of a backtest that show under which conditions its trades won and lost. */
public final class TradeTables {
    private TradeTables() {}

    /** The usual columns of trades, followed by their labels and the total quantity. */
    public static Table trades(Result result, List<Trade> trades) {
        final Table plain = Tables.trades(result, trades);
        final List<List<@Nullable Object>> rows = new ArrayList<>();
        for (int i = 0; i < trades.size(); i++) {
            final TradeLabels.Label label = result.labels().of(trades.get(i));
            final List<@Nullable Object> row = new ArrayList<>(plain.rows().get(i));
            row.addAll(Tables.row(
                    label.entryTag(),
                    label.exitTag(),
                    Tables.ratio(label.returnPart()),
                    Tables.ratio(label.leverage())));
            final Instrument instrument = result.instrument(trades.get(i).shardId());
            rows.add(Tables.withCoins(instrument, Tables.quantity(trades.get(i).mostLots(), instrument), row));
            rows.getLast().add(Tables.quantity(trades.get(i).totalLots(), instrument));
        }
        return new Table(
                Stream.concat(
                                plain.columns().stream(),
                                Stream.of(("entryTag exitTag returnPart leverage" + Tables.COIN_COLUMNS
                                                + " totalQuantity")
                                        .split(" ")))
                        .toList(),
                rows);
    }

    public static Table by(TradeLabels.Condition condition, Result result) {
        return Tables.table(
                condition.column + " profit trades won winRate profitFactor returnPart leverage heldSeconds",
                result.labels().by(condition),
                each -> row(each.getKey(), each.getValue()));
    }

    private static List<@Nullable Object> row(String value, TradeLabels.Group group) {
        final TradeStats trades = group.trades();
        return Tables.row(
                value,
                Tables.money(trades.profitUnits()),
                BigDecimal.valueOf(trades.count()),
                BigDecimal.valueOf(trades.won()),
                Tables.ratio(trades.winRate()),
                Tables.ratio(trades.profitFactor()),
                Tables.ratio(group.meanReturn()),
                Tables.ratio(group.meanLeverage()),
                Tables.ratio(trades.averageHeldNs() / 1e9));
    }
}
