package io.lockstep.archivetools.statement;

import io.lockstep.archivetools.metrics.ExitType;
import io.lockstep.archivetools.metrics.Fill;
import io.lockstep.archivetools.metrics.Trades;
import io.lockstep.events.pnl.Pnl;
import io.lockstep.events.pnl.PnlKey;
import io.lockstep.events.pnl.ShardParts;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.portfolio.OwnPosition;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The selected PnL and position on one shard. The operator, and a strategy without a position of its own, see the shared part from
 * their first fill until it is flat.
 */
final class ShardRecord {
    static final String CARRIED_IN = "carried in";

    private final Shard shard;
    private final EngineState state;
    private final Selection selection;

    private Pnl pnl = Pnl.ZERO;
    private boolean isActive;
    private boolean followsShard;
    private long openingUnits;

    // Since the previous booking: the changes of all strategies, and the selected fees.
    private Pnl booked = Pnl.ZERO;
    private long ownFeesUnits;

    // As of the previous booking.
    private long shardUnits;
    private long shardCostUnits;

    private long ownUnits;
    private ShardParts parts;

    ShardRecord(Shard shard, EngineState state, Selection selection) {
        this.shard = shard;
        this.state = state;
        this.selection = selection;
        followsShard = selection.strategy() == null;
        parts = ShardParts.empty(shard);
    }

    /** For a shard that exists when the period begins. */
    void begin(String sharedTrader) {
        parts = ShardParts.of(shard);
        followsShard = selection.hasStrategy(sharedTrader) && (followsShard || lots(followedUnits()) != 0);
        remember();
        openingUnits = units();
        isActive = openingUnits != 0;
    }

    /** Opens the trade of a position that is open when the period begins. */
    void carryIn(Trades trades, long nowNs) {
        carryIn(trades, nowNs, units(), costUnits());
    }

    private void carryIn(Trades trades, long nowNs, long units, long costUnits) {
        if (lots(units) != 0) {
            final long ticks = shard.instrument().ticksOf(Math.abs(costUnits), Math.abs(units));
            trades.onFill(new Fill(
                    shard.shardId(),
                    nowNs,
                    0,
                    lots(units),
                    ticks,
                    false,
                    0,
                    0,
                    lots(units),
                    ExitType.SIGNAL,
                    CARRIED_IN));
        }
    }

    /** A change in the settlement asset. */
    void onChange(Pnl change, boolean isSelected) {
        booked = booked.plus(change);
        if (isSelected) {
            pnl = pnl.plus(change);
            ownFeesUnits += change.feesUnits();
            isActive = true;
        }
    }

    /**
     * Passes a booking on to the trades. Their quantities follow the position, which a fee in the base asset reduces.
     *
     * @param execution null for funding and for a correction of the ledger
     * @param isOwn whether the execution belongs to the selection
     */
    void onBooking(Trades trades, long nowNs, @Nullable Fill execution, boolean isOwn) {
        final ShardParts before = parts;
        parts = ShardParts.of(shard);
        final OwnPosition own = own();
        isActive |= isOwn;
        if (own != null) {
            final int id = Objects.requireNonNull(selection.slot(state)).strategyId();
            if (ownUnits != 0 || own.units() != 0) {
                pass(trades, nowNs, execution, ownUnits, parts.grossUnits(before, id), ownFeesUnits);
            }
            trades.onFunding(shard.shardId(), parts.fundingUnits(before, id));
        } else {
            if (isOwn && !followsShard) {
                followsShard = true;
                carryIn(trades, nowNs, shardUnits, shardCostUnits);
            }
            if (followsShard) {
                final Pnl settled = selection.strategy() == null ? booked : sharedPart(before);
                pass(
                        trades,
                        nowNs,
                        execution,
                        shardUnits,
                        settled.realisedUnits() + settled.fundingUnits(),
                        settled.feesUnits());
                if (execution == null
                        && shardUnits != 0
                        && units() == 0
                        && shard.position().units() != 0) {
                    trades.discardIfWithoutPnl(shard.shardId());
                }
                followsShard = selection.strategy() == null || lots(units()) != 0;
            } else if (selection.hasStrategy(PnlKey.MANUAL)) {
                trades.onFunding(shard.shardId(), parts.fundingUnits(before, ShardParts.SHARED));
            }
        }
        remember();
    }

    /** The shared part's share of the booking. Funding that arrives after a close has no holder, and counts in full. */
    private Pnl sharedPart(ShardParts before) {
        final Map<Integer, Pnl> settled = parts.settledSince(
                before,
                booked.feesUnits() - parts.ledger().minus(before.ledger()).feesUnits());
        return settled.isEmpty() ? booked : settled.getOrDefault(ShardParts.SHARED, Pnl.ZERO);
    }

    private long followedUnits() {
        return selection.strategy() == null ? shard.position().units() : parts.units(ShardParts.SHARED);
    }

    private long followedCostUnits() {
        return selection.strategy() == null ? shard.position().costUnits() : parts.sharedCostUnits();
    }

    private void pass(
            Trades trades, long nowNs, @Nullable Fill execution, long unitsBefore, long settledUnits, long feeUnits) {
        final long lots = lots(units()) - lots(unitsBefore);
        if (lots == 0) {
            trades.onFunding(shard.shardId(), settledUnits - feeUnits);
            return;
        }
        isActive = true;
        trades.onFill(new Fill(
                shard.shardId(),
                nowNs,
                0,
                lots,
                execution == null ? adjustedTicks(unitsBefore) : execution.priceTicks(),
                false,
                feeUnits,
                settledUnits,
                lots(units()),
                execution == null ? ExitType.SIGNAL : execution.exitType(),
                execution == null ? "correction" : execution.reason()));
    }

    /** The price of an assignment or correction: a new position's entry price, or else the mid price. */
    private long adjustedTicks(long unitsBefore) {
        return unitsBefore == 0 && costUnits() != 0
                ? shard.instrument().ticksOf(Math.abs(costUnits()), Math.abs(units()))
                : midTicks();
    }

    private void remember() {
        booked = Pnl.ZERO;
        ownFeesUnits = 0;
        shardUnits = followedUnits();
        shardCostUnits = followedCostUnits();

        ownUnits = units();
    }

    private @Nullable OwnPosition own() {
        final StrategySlot slot = selection.slot(state);
        return slot == null ? null : ShardParts.ownPosition(shard, slot.strategyId());
    }

    /** A remainder below the quantity step cannot be traded, and counts as flat. */
    private long lots(long units) {
        final long step = shard.instrument().quantityStepLots();
        return units / shard.instrument().unitsPerLot() / step * step;
    }

    /** The selected position, in 10^-8 of its asset. */
    long units() {
        final OwnPosition own = own();
        return own != null ? own.units() : followsShard ? followedUnits() : 0;
    }

    private long costUnits() {
        final OwnPosition own = own();
        return own != null ? own.costUnits() : followsShard ? followedCostUnits() : 0;
    }

    long openingUnits() {
        return openingUnits;
    }

    long unrealisedUnits() {
        return Pnl.unrealisedUnits(shard, units(), costUnits());
    }

    long exposureUnits() {
        return Math.abs(costUnits() + unrealisedUnits());
    }

    long midTicks() {
        return shard.book().reportedTicks();
    }

    /** In this period. */
    Pnl pnl() {
        return pnl;
    }

    /** Whether the selection had a position, a fill or PnL on it. */
    boolean isActive() {
        return isActive;
    }

    boolean isListed() {
        return isActive || selection.mayTrade(state, shard);
    }

    Shard shard() {
        return shard;
    }
}
