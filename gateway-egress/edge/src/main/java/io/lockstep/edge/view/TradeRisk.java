package io.lockstep.edge.view;

import io.lockstep.edge.model.Decimal;
import io.lockstep.edge.model.OpenTrade;
import io.lockstep.edge.model.OpenTrades;
import io.lockstep.events.pnl.Pnl;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.ExitKind;
import io.lockstep.statemachine.engine.protection.OwnedPosition;
import io.lockstep.statemachine.engine.protection.OwnerStops;
import io.lockstep.statemachine.engine.protection.StopState;
import io.lockstep.statemachine.wire.Names;
import io.lockstep.statemachine.wire.OwnedPositions;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Values an open trade at the market and at its stops, given its owner's open orders on the shard. */
record TradeRisk(Shard shard, OwnedPosition held, TradeRecord trade, List<SyntheticOrder> orders) {
    static List<OpenTrades.Risk> totals(List<TradeRisk> trades) {
        return trades.stream()
                .collect(Collectors.groupingBy(
                        each -> each.shard.instrument().settleAsset(), TreeMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .map(each -> total(each.getKey(), each.getValue()))
                .toList();
    }

    private static OpenTrades.Risk total(String asset, List<TradeRisk> trades) {
        long atRisk = 0;
        long unprotectedUnits = 0;
        int unprotected = 0;
        for (final TradeRisk each : trades) {
            final OptionalLong loss = each.lossIfStopped();
            atRisk += each.unhedgedPart(Math.max(0, loss.orElse(0)));
            if (loss.isEmpty() && !each.isHedged()) {
                unprotected++;
                unprotectedUnits += each.unhedgedPart(Math.abs(each.trade.costUnits()));
            }
        }
        return new OpenTrades.Risk(asset, Decimal.money(atRisk), unprotected, Decimal.money(unprotectedUnits));
    }

    private boolean isHedged() {
        final HedgedPosition hedge = shard.owners().hedge(held.strategyId());
        return hedge != null
                && !hedge.first().isFlat()
                && !hedge.second().isFlat()
                && side() * hedge.imbalanceUnits() <= hedge.toleratedUnits();
    }

    /** The part of an amount that belongs to the quantity which no other leg offsets. */
    private long unhedgedPart(long amountUnits) {
        final HedgedPosition hedge = shard.owners().hedge(held.strategyId());
        if (hedge == null || isHedged()) {
            return hedge == null ? amountUnits : 0;
        }
        final long legUnits = Math.abs((hedge.first().shard() == shard ? hedge.first() : hedge.second()).units());
        final long exposedUnits = Math.clamp(side() * hedge.imbalanceUnits(), 0, legUnits);
        return legUnits == 0 ? 0 : Money.multiplyDivide(amountUnits, exposedUnits, legUnits);
    }

    private int side() {
        return Long.signum(held.lots());
    }

    /** Each stop closes its own quantity, nearest first. A stop that the market has passed counts at the market price. */
    private OptionalLong lossIfStopped() {
        final Instrument instrument = shard.instrument();
        final long midTicks = shard.book().twiceMidTicks() / 2;
        final List<SyntheticOrder> stops = orders.stream()
                .filter(order -> OwnerStops.isStop(order) && order.terms().triggerTicks() > 0)
                .sorted(Comparator.comparingLong(stop -> -side() * stop.terms().triggerTicks()))
                .toList();
        long restLots = Math.abs(held.lots());
        long lossUnits =
                Money.multiplyDivide(trade.costUnits(), restLots * instrument.unitsPerLot(), Math.abs(trade.units()));
        for (final SyntheticOrder stop : stops) {
            final long lots = Math.min(restLots, stop.leavesLots());
            final long ticks = midTicks > 0 && side() * (midTicks - stop.terms().triggerTicks()) < 0
                    ? midTicks
                    : stop.terms().triggerTicks();
            lossUnits -= instrument.valueUnits(ticks, side() * lots * instrument.unitsPerLot());
            restLots -= lots;
        }
        return restLots > 0 || held.state().isUnprotected() ? OptionalLong.empty() : OptionalLong.of(lossUnits);
    }

    private long targetTicks() {
        return orders.stream()
                .filter(order ->
                        order.side().sign() == -side() && !order.isHeld() && order.goal() != SyntheticOrder.Goal.CANCEL)
                .filter(order -> ExitKind.of(order) == ExitKind.TAKE_PROFIT
                        || (order.terms().type() == OrderType.LIMIT
                                && order.terms().isReduceOnly()))
                .map(order -> order.terms().type().isTriggered() ? order.terms().triggerTicks() : order.priceTicks())
                .min(Comparator.comparingLong(ticks -> side() * ticks))
                .orElse(0L);
    }

    OpenTrade describe(Names names) {
        final Instrument instrument = shard.instrument();
        final long midTicks = held.hasStalePrices() ? 0 : shard.book().twiceMidTicks() / 2;
        final long pnlUnits = Pnl.unrealisedUnits(shard, trade.units(), trade.costUnits());
        final long stopTicks = held.state() == StopState.CANCELLED ? 0 : held.stopTicks();
        final OptionalLong loss = lossIfStopped();
        final Decimal quantity = Decimal.quantity(instrument, held.lots());
        return new OpenTrade(
                trade.shard(),
                instrument.instrumentId(),
                OwnedPositions.owner(names, held),
                shard.owners().unowned().includes(held.strategyId()),
                trade.strategy(),
                trade.entry().time(),
                trade.entry().order(),
                quantity,
                Names.quantityUnit(instrument),
                quantity.inCoins(instrument),
                Names.spec(instrument).amountAsset(),
                trade.rounded(trade.averageTicks()),
                Decimal.optionalPrice(instrument, midTicks),
                instrument.settleAsset(),
                midTicks == 0 ? null : Decimal.money(pnlUnits),
                midTicks == 0 ? null : Decimal.percent(pnlUnits, trade.costUnits()),
                Decimal.optionalPrice(instrument, stopTicks),
                stopTicks == 0 ? null : Decimal.percent(side() * (midTicks - stopTicks), midTicks),
                held.state(),
                held.state().isUnprotected() ? held.state().meaning() : null,
                loss.isPresent() ? Decimal.money(loss.getAsLong()) : null,
                Decimal.optionalPrice(instrument, targetTicks()),
                held.backstop().state(),
                Decimal.optionalPrice(instrument, held.backstop().ticks()),
                trade.exits(),
                trade.tag(),
                Decimal.money(Math.abs(trade.costUnits())),
                trade.hedgedTrade(),
                isHedged());
    }
}
