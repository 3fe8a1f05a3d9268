package io.lockstep.edge.view;

import io.lockstep.edge.model.ExitReason;
import io.lockstep.edge.view.TradeRecord.Execution;
import io.lockstep.events.Fill;
import io.lockstep.events.decode.EngineUnits;
import io.lockstep.events.pnl.Pnl;
import io.lockstep.events.pnl.PnlKey;
import io.lockstep.events.pnl.ShardParts;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.ledger.Position;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.ExitKind;
import io.lockstep.statemachine.engine.portfolio.OpenTrade;
import io.lockstep.statemachine.engine.portfolio.OwnPosition;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.protection.OwnedPosition;
import io.lockstep.statemachine.engine.risk.ExitRules;
import io.lockstep.statemachine.engine.risk.TradingState;
import io.lockstep.statemachine.wire.Names;
import io.lockstep.statemachine.wire.ThirdAssetFees;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Derives a shard's trades from the changes of its owners' positions, so the engine alone decides who owns a fill. */
final class ShardTrades {
    private final EngineState state;
    private final Shard shard;
    private final Names names;
    private final String name;
    private final Consumer<TradeRecord> onClosed;
    private final Map<Integer, TradeRecord> open = new TreeMap<>();
    private final ThirdAssetFees thirdAssetFees = new ThirdAssetFees();
    private ShardParts booked;

    ShardTrades(EngineState state, Shard shard, Consumer<TradeRecord> onClosed) {
        this.state = state;
        this.shard = shard;
        this.onClosed = onClosed;
        booked = ShardParts.empty(shard);
        names = new Names(state);
        name = names.shard(shard.shardId());
    }

    /** Opens the trades of a snapshot. The suspense account has no entry price, and gets the shard's average. */
    void carryIn() {
        booked = ShardParts.of(shard);
        thirdAssetFees.takeNew(state, shard);
        holdings().forEach((ownerId, units) -> {
            if (units != 0) {
                final PortfolioLeg leg = shard.owners().find(ownerId);
                final TradeRecord trade = begin(
                        ownerId,
                        OwnedPosition.UNASSIGNED,
                        new Execution(leg == null ? 0 : leg.trade().entryNs(), 0, 0, ExitReason.ADJUSTMENT));
                final OwnPosition own = shard.owners().get(ownerId).position();
                trade.increase(
                        units, own.costUnits() + shard.instrument().valueUnits(averageTicks(), units - own.units()));
            }
        });
    }

    private long averageTicks() {
        final Position position = shard.position();
        return Math.max(
                1,
                position.units() == 0 || position.costUnits() == 0
                        ? shard.book().twiceMidTicks() / 2
                        : shard.instrument().ticksOf(Math.abs(position.costUnits()), Math.abs(position.units())));
    }

    /** Units by owner. A remainder below the quantity step counts as flat. */
    private Map<Integer, Long> holdings() {
        final Map<Integer, Long> holdings = new TreeMap<>();
        open.keySet().forEach(ownerId -> holdings.put(ownerId, 0L));
        for (final int id : booked.holders()) {
            final PortfolioLeg leg = shard.owners().find(id);
            final long units = booked.units(id);
            final boolean isFlat = leg == null
                    ? Math.abs(units) / shard.instrument().unitsPerLot()
                            < shard.instrument().quantityStepLots()
                    : leg.lots() == 0;
            holdings.put(id, isFlat ? 0 : units);
        }
        return holdings;
    }

    /** @param fill null for funding, an assignment, a correction, a write-off or crossed owners */
    void onBooking(@Nullable Fill fill) {
        final ShardParts before = booked;
        booked = ShardParts.of(shard);
        final Map<Integer, Pnl> settled = booked.settledSince(
                before,
                thirdAssetFees
                        .takeNew(state, shard)
                        .getOrDefault(shard.instrument().settleAsset(), 0L));
        open.forEach((ownerId, trade) ->
                trade.charge(-settled.getOrDefault(ownerId, Pnl.ZERO).fundingUnits()));
        final Map<Integer, Long> changes = holdings();
        open.forEach((ownerId, trade) -> changes.merge(ownerId, -trade.units(), Long::sum));
        changes.values().removeIf(units -> units == 0);

        final Execution execution = fill == null ? adjustment(before, changes) : execution(fill);
        final String trader =
                fill == null || fill.strategy() == null || shard.owners().areSeparate()
                        ? PnlKey.MANUAL
                        : fill.strategy().name();
        changes.forEach((ownerId, units) ->
                change(ownerId, units, settled.getOrDefault(ownerId, Pnl.ZERO).feesUnits(), trader, execution));
    }

    private static long share(long amount, long part, long whole) {
        return whole == 0 ? 0 : Money.multiplyDivide(amount, Long.signum(whole) * part, Math.abs(whole));
    }

    /** A reversal closes one trade and opens the next; they share its fee. */
    private void change(int ownerId, long units, long feeUnits, String trader, Execution execution) {
        TradeRecord trade = open.get(ownerId);
        long openedUnits = units;
        if (trade != null && Long.signum(units) != Long.signum(trade.units())) {
            final long closedUnits = Math.abs(units) < Math.abs(trade.units()) ? -units : trade.units();
            openedUnits += closedUnits;
            trade.reduce(closedUnits, execution);
            trade.charge(feeUnits - share(feeUnits, openedUnits, units));
            if (trade.units() == 0) {
                open.remove(ownerId);
                if (!trade.wasOnlyPassedOn()) {
                    onClosed.accept(trade);
                }
                trade = null;
            }
        }
        if (openedUnits != 0) {
            trade = trade == null ? begin(ownerId, trader, execution) : trade;
            trade.increase(openedUnits, shard.instrument().valueUnits(execution.ticks(), openedUnits));
            trade.charge(share(feeUnits, openedUnits, units));
        }
    }

    private TradeRecord begin(int ownerId, String trader, Execution entry) {
        final TradeRecord trade = new TradeRecord(
                name,
                shard.instrument(),
                ownerId == SyntheticOrder.NO_STRATEGY ? trader : names.strategy(ownerId),
                entry,
                tag(ownerId));
        open.put(ownerId, trade);
        return trade;
    }

    private @Nullable String tag(int ownerId) {
        final PortfolioLeg leg = shard.owners().find(ownerId);
        return leg == null || leg.trade().tagWord(0) == 0
                ? null
                : PackedText.of(OpenTrade.TAG_WORDS * Long.BYTES, leg.trade()::tagWord);
    }

    /** The price is the one that the engine has booked, or else the entry price. */
    private Execution adjustment(ShardParts before, Map<Integer, Long> changes) {
        for (final int ownerId : changes.keySet()) {
            final long units = booked.units(ownerId) - before.units(ownerId);
            final long valueUnits = booked.tradedValueUnits(before, ownerId);
            if (units != 0 && valueUnits != 0) {
                return new Execution(
                        state.clock().nowNs(),
                        0,
                        shard.instrument().ticksOf(Math.abs(valueUnits), Math.abs(units)),
                        ExitReason.ADJUSTMENT);
            }
        }
        final long ticks = open.entrySet().stream()
                .filter(each -> Long.signum(changes.getOrDefault(each.getKey(), 0L))
                        == -Long.signum(each.getValue().units()))
                .mapToLong(each -> each.getValue().averageTicks())
                .findFirst()
                .orElseGet(this::averageTicks);
        return new Execution(state.clock().nowNs(), 0, ticks, ExitReason.ADJUSTMENT);
    }

    private Execution execution(Fill fill) {
        final SyntheticOrder order = state.orders().find(fill.orderId());
        final ExitReason reason = switch (fill.origin()) {
            case ORDER -> order == null ? ExitReason.EXTERNAL : reason(order);
            case LIQUIDATION -> ExitReason.LIQUIDATION;
            case DELEVERAGING -> ExitReason.DELEVERAGING;
            case SETTLEMENT -> ExitReason.SETTLEMENT;
        };
        return new Execution(
                fill.timeNs(),
                order == null ? 0 : order.orderId(),
                EngineUnits.ticks(shard.instrument(), fill.price()),
                reason);
    }

    private ExitReason reason(SyntheticOrder order) {
        final ExitKind kind = ExitKind.of(order);
        final PortfolioLeg leg = shard.owners().find(order.strategyId());
        if (kind != null) {
            return order.isBackstop() ? ExitReason.BACKSTOP : ExitReason.valueOf(kind.name());
        } else if (ExitRules.isOperatorClose(shard, order.strategyId(), order.terms())) {
            return ExitReason.MANUAL;
        } else if (order.strategyId() == SyntheticOrder.NO_STRATEGY) {
            return order.terms().type().isAtMarket()
                            && state.scopes().narrowest(shard, order.strategyId()) == TradingState.HALTED
                    ? ExitReason.FORCED
                    : ExitReason.MANUAL;
        }
        return leg != null && leg.target().isForcedOut() ? ExitReason.FORCED : ExitReason.SIGNAL;
    }

    /** A finer quantity step can turn a remainder into a position without a booking. */
    TradeRecord of(int ownerId) {
        if (!open.containsKey(ownerId)) {
            onBooking(null);
        }
        return Objects.requireNonNull(open.get(ownerId));
    }

    /** The open trades by owner. */
    Map<Integer, TradeRecord> open() {
        return open;
    }
}
