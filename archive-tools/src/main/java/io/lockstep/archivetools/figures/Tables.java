package io.lockstep.archivetools.figures;

import io.lockstep.archivetools.metrics.Days;
import io.lockstep.archivetools.metrics.ExitType;
import io.lockstep.archivetools.metrics.Fill;
import io.lockstep.archivetools.metrics.Performance;
import io.lockstep.archivetools.metrics.Trade;
import io.lockstep.archivetools.metrics.TradeStats;
import io.lockstep.codecs.venue.InstrumentSpec;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.wire.Names;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Builds the tables of a result. Money and quantities are exact decimals; ratios have eight significant digits. */
public final class Tables {
    /** The last columns of a table whose quantity is in the exchange's unit. */
    public static final String COIN_COLUMNS = " exchange coins coin";

    private static final int UNITS = 8;
    private static final MathContext DIGITS = new MathContext(8);

    /** An average price has this many more decimal places than a tick. */
    private static final int AVERAGE_PLACES = 4;

    private Tables() {}

    /** Amounts are in each instrument's settlement asset. */
    public static Table trades(Performance result) {
        return trades(result, result.trades().all());
    }

    public static Table trades(Performance result, List<Trade> trades) {
        return table(
                "symbol side entry exit quantity entryPrice exitPrice profit fees entryReason exitReason exitType"
                        + " unrealised market",
                trades,
                trade -> trade(trade, result.instrument(trade.shardId())));
    }

    private static List<@Nullable Object> trade(Trade trade, Instrument instrument) {
        return row(
                instrument.symbol(),
                trade.isLong() ? "long" : "short",
                time(trade.entryNs()),
                trade.isOpen() ? "" : time(trade.exitNs()),
                quantity(trade.mostLots(), instrument),
                price(trade.entryTicks(), instrument),
                price(trade.exitTicks(), instrument),
                money(trade.profitUnits()),
                money(trade.feesUnits()),
                trade.entryReason(),
                trade.exitReason(),
                trade.exitType().label(),
                money(trade.unrealisedUnits()),
                Words.market(instrument));
    }

    /** Amounts are in each instrument's settlement asset. */
    public static Table fills(Performance result) {
        return fills(result, result.dealing().fillList());
    }

    public static Table fills(Performance result, List<Fill> fills) {
        return table(
                "time symbol market side quantity price fee feeAsset liquidity realised position orderId"
                        + COIN_COLUMNS,
                fills,
                fill -> fill(fill, result.instrument(fill.shardId())));
    }

    private static List<@Nullable Object> fill(Fill fill, Instrument instrument) {
        final BigDecimal quantity = quantity(Math.abs(fill.lots()), instrument);
        return withCoins(
                instrument,
                quantity,
                row(
                        time(fill.timeNs()),
                        instrument.symbol(),
                        Words.market(instrument),
                        fill.isBuy() ? "buy" : "sell",
                        quantity,
                        plain(BigDecimal.valueOf(fill.priceTicks(), -instrument.priceExponent())),
                        money(fill.feeUnits()),
                        instrument.settleAsset(),
                        fill.isMaker() ? "maker" : "taker",
                        money(fill.realisedUnits()),
                        quantity(fill.positionLots(), instrument),
                        BigDecimal.valueOf(fill.orderId())));
    }

    /** Appends the cells of {@link #COIN_COLUMNS}. */
    public static List<@Nullable Object> withCoins(
            Instrument instrument, BigDecimal quantity, List<@Nullable Object> cells) {
        final InstrumentSpec spec = Names.spec(instrument);
        final List<@Nullable Object> row = new ArrayList<>(cells);
        row.addAll(row(spec.exchange(), plain(spec.amount(quantity)), spec.amountAsset()));
        return row;
    }

    /** The profits add up to the total profit. */
    public static Table instruments(Performance result) {
        return table(
                "symbol market profit trades won winRate profitFactor expectancy open fees funding buyAndHoldPart exchange",
                result.markets(),
                each -> row(
                        each.instrument().symbol(),
                        Words.market(each.instrument()),
                        money(each.money().profitUnits()),
                        BigDecimal.valueOf(each.trades().count()),
                        BigDecimal.valueOf(each.trades().won()),
                        ratio(each.trades().winRate()),
                        ratio(each.trades().profitFactor()),
                        ratio(each.trades().expectancy()),
                        money(each.money().openUnits()),
                        money(each.money().feesUnits()),
                        money(each.money().fundingUnits()),
                        ratio(each.buyAndHoldPart()),
                        Names.spec(each.instrument()).exchange()));
    }

    /** Closed trades by what closed them. */
    public static Table exits(Performance result) {
        return table(
                "exitType profit trades won winRate expectancy heldSeconds",
                result.trades().byExit().entrySet(),
                each -> exit(each.getKey(), each.getValue()));
    }

    private static List<@Nullable Object> exit(ExitType type, TradeStats trades) {
        return row(
                type.label(),
                money(trades.profitUnits()),
                BigDecimal.valueOf(trades.count()),
                BigDecimal.valueOf(trades.won()),
                ratio(trades.winRate()),
                ratio(trades.expectancy()),
                ratio(trades.averageHeldNs() / 1e9));
    }

    /** @param dateColumn the name of the first column */
    public static Table periods(String dateColumn, List<Days.Row> periods) {
        return table(
                dateColumn + " profit trades turnover",
                periods,
                each -> row(
                        each.from().toString(),
                        money(each.profitUnits()),
                        BigDecimal.valueOf(each.trades()),
                        plain(BigDecimal.valueOf(each.turnover()).setScale(UNITS, RoundingMode.HALF_EVEN))));
    }

    /** @param columns separated by spaces */
    public static <T> Table table(String columns, Collection<T> items, Function<T, List<@Nullable Object>> row) {
        return new Table(List.of(columns.split(" ")), items.stream().map(row).toList());
    }

    public static List<@Nullable Object> row(@Nullable Object... cells) {
        return Arrays.asList(cells);
    }

    public static String time(long timeNs) {
        return Instant.ofEpochSecond(0, timeNs).toString();
    }

    public static BigDecimal money(long units) {
        return plain(BigDecimal.valueOf(units, UNITS));
    }

    /** Null if it is not finite. */
    public static @Nullable BigDecimal ratio(double value) {
        return Double.isFinite(value) ? plain(BigDecimal.valueOf(value).round(DIGITS)) : null;
    }

    public static BigDecimal quantity(long lots, Instrument instrument) {
        return plain(BigDecimal.valueOf(lots, -instrument.quantityExponent()));
    }

    public static BigDecimal price(double ticks, Instrument instrument) {
        return plain(BigDecimal.valueOf(ticks)
                .setScale(AVERAGE_PLACES, RoundingMode.HALF_EVEN)
                .scaleByPowerOfTen(instrument.priceExponent()));
    }

    private static BigDecimal plain(BigDecimal value) {
        return value.stripTrailingZeros();
    }
}
