package io.lockstep.backtest.drift;

import io.lockstep.archivetools.figures.Words;
import io.lockstep.backtest.cell.PerExchange;
import io.lockstep.backtest.fork.LiveStrategy;
import io.lockstep.backtest.fork.OutageMonitor;
import io.lockstep.backtest.fork.StrategyAccount;
import io.lockstep.events.decode.EngineUnits;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.venue.exchange.order.Fees;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of a drift report, as its JSON has it. Differences are live less backtest, in {@code asset}.
 *
 * @param parts sum to {@code difference}
 * @param trades oldest first
 */
public record DriftReport(
        String strategy,
        String version,
        String from,
        String to,
        String asset,
        Totals live,
        Totals backtest,
        BigDecimal difference,
        Map<Cause, BigDecimal> parts,
        Suggestion suggestion,
        List<String> notes,
        List<Incident> incidents,
        List<Trade> trades) {
    static final int MAX_LISTED = 10_000;

    /** @param pnl after fees and funding */
    public record Totals(BigDecimal pnl, BigDecimal fees, BigDecimal funding, long fills, long rejections) {
        static Totals of(StrategyAccount account) {
            return new Totals(
                    money(account.pnlUnits()),
                    money(account.feesUnits()),
                    money(account.fundingUnits()),
                    account.fills(),
                    account.rejections());
        }
    }

    /** An outage, or a series of rejections. */
    public record Incident(Cause cause, String detail, String from, String to) {}

    /**
     * A trade of both sides, a round trip of one side, or a single fill whose difference is still open.
     *
     * @param parts its share of each part, which sum to {@code difference}
     */
    public record Trade(
            String shard,
            BigDecimal quantity,
            Cause cause,
            String detail,
            BigDecimal difference,
            Map<Cause, BigDecimal> parts,
            List<Fill> live,
            List<Fill> backtest) {}

    /** @param order the id of a live order, for {@code archive why} */
    public record Fill(
            String time,
            Side side,
            BigDecimal price,
            @Nullable Long order) {}

    static DriftReport of(
            LiveStrategy strategy,
            long fromNs,
            Activity live,
            Activity simulated,
            PerExchange<Fees> fees,
            List<String> notes) {
        final Attribution attribution = new Attribution(live, simulated);
        final Map<Cause, BigDecimal> parts = new EnumMap<>(Cause.class);
        Stream.of(Cause.values()).forEach(cause -> parts.put(cause, money(attribution.units(cause))));
        final List<Incidents.Incident> incidents = live.incidents().all();
        final List<String> allNotes = new ArrayList<>(notes);
        if (incidents.stream().anyMatch(each -> each.detail().equals(OutageMonitor.CELL_DOWN))) {
            allNotes.add(
                    "The log has no market data while the cell was down, so the backtest did not trade then either.");
        }
        if (Math.max(attribution.items().size(), incidents.size()) > MAX_LISTED) {
            allNotes.add("Only the largest " + MAX_LISTED + " trades and the first " + MAX_LISTED
                    + " incidents are listed. The parts include all.");
        }
        return new DriftReport(
                strategy.slot().name(),
                strategy.version(),
                time(fromNs),
                time(strategy.state().clock().nowNs()),
                strategy.asset(),
                Totals.of(live.account()),
                Totals.of(simulated.account()),
                money(live.account().pnlUnits() - simulated.account().pnlUnits()),
                parts,
                Suggestion.of(live, attribution, fees),
                allNotes,
                incidents.stream()
                        .limit(MAX_LISTED)
                        .map(each -> new Incident(each.cause(), each.detail(), time(each.fromNs()), time(each.toNs())))
                        .toList(),
                attribution.items().stream()
                        .sorted(Comparator.comparingLong(item -> -Math.abs(item.units())))
                        .limit(MAX_LISTED)
                        .sorted(Comparator.comparingLong(
                                item -> item.pair().first().execution.timeNs()))
                        .map(item -> trade(item, live.account()))
                        .toList());
    }

    private static Trade trade(Attribution.Item item, StrategyAccount account) {
        final StrategyAccount.Holding holding =
                account.holding(item.pair().first().execution.shardId());
        final Map<Cause, BigDecimal> parts = new EnumMap<>(Cause.class);
        item.parts().forEach((cause, units) -> parts.put(cause, money(units)));
        return new Trade(
                holding.name(),
                money(item.pair().units()),
                item.cause(),
                item.detail(),
                money(item.units()),
                parts,
                fills(item.pair(), true, holding.instrument()),
                fills(item.pair(), false, holding.instrument()));
    }

    private static List<Fill> fills(Pairing.Pair pair, boolean isLive, Instrument instrument) {
        return Stream.concat(Stream.of(pair.first()), Stream.ofNullable(pair.second()))
                .filter(leg -> leg.isLive == isLive)
                .map(leg -> leg.execution)
                .map(each -> new Fill(
                        time(each.timeNs()),
                        each.sign() > 0 ? Side.BUY : Side.SELL,
                        EngineUnits.price(instrument, each.priceTicks()),
                        isLive && each.orderId() != 0 ? each.orderId() : null))
                .toList();
    }

    private static BigDecimal money(long units) {
        return EngineUnits.money(units).stripTrailingZeros();
    }

    private static String time(long timeNs) {
        return Words.millisecond(timeNs).replace(' ', 'T') + "Z";
    }
}
