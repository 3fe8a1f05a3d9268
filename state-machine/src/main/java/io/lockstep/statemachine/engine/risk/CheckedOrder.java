package io.lockstep.statemachine.engine.risk;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.HedgeRole;
import io.lockstep.statemachine.engine.order.ListKind;
import io.lockstep.statemachine.engine.order.OrderTerms;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import org.jspecify.annotations.Nullable;

/** What is being checked: an order, or one more attempt of it. Used again for the next. */
final class CheckedOrder {
    private @Nullable Shard shard;
    private @Nullable OrderTerms terms;
    int strategyId;
    long priceTicks;
    long lots;

    /** The part of {@link #lots} that is sent at once. */
    long partLots;

    /** What the exposure holds for it already. */
    long reservedLots;

    /** Whether it is one of the open orders already. */
    boolean isOpen;

    /** Whether it is an open order of a bracket or an OCO. */
    boolean isLinked;

    /** See {@link ExitRules#classify}. */
    boolean isExit;

    /** Whether its stored role limits it to its owner's position. */
    boolean reducesByRole;

    /** Whether it restores the balance of a hedged position. The cell's limits have admitted it with its slice, and do not apply again. */
    boolean restoresBalance;

    void begin(SyntheticOrder of, long price, long newLots, long reserved) {
        begin(of.shard(), of.strategyId(), of.terms(), price, newLots, reserved);
        isLinked = of.listKind() == ListKind.BRACKET || of.listKind() == ListKind.OCO;
    }

    void begin(Shard newShard, int newStrategyId, OrderTerms newTerms, long price, long newLots, long reserved) {
        shard = newShard;
        strategyId = newStrategyId;
        terms = newTerms;
        priceTicks = price;
        lots = newLots;
        partLots = newLots;
        reservedLots = reserved;
        isOpen = false;
        isLinked = false;
        isExit = false;
        reducesByRole = false;
        restoresBalance = false;
    }

    Shard shard() {
        if (shard == null) {
            throw new IllegalStateException("no risk check is in progress");
        }
        return shard;
    }

    OrderTerms terms() {
        if (terms == null) {
            throw new IllegalStateException("no risk check is in progress");
        }
        return terms;
    }

    HedgeRole hedgeRole() {
        return terms().purpose().hedgeRole();
    }

    Side side() {
        return terms().side();
    }

    /** The price it is valued at: its own, or at market the far side of the book. */
    long valuedTicks() {
        if (!terms().type().isAtMarket()) {
            return priceTicks;
        }
        return side() == Side.BUY ? shard().book().askTicks() : shard().book().bidTicks();
    }

    /** What it adds to what is working. */
    long additionalLots() {
        return Math.max(0, lots - reservedLots);
    }

    /** Whether it is an exit beyond the net position, which is not reduce-only at the venue. */
    boolean isOffsetExit() {
        return (isExit || reducesByRole)
                && lots > -side().sign() * shard().position().lots();
    }

    boolean isOperatorClose() {
        return isExit && ExitRules.isOperatorClose(shard(), strategyId, terms());
    }

    /** The amount reserved by other orders on its side. */
    long othersLots() {
        return shard().exposure().workingLots(side()) - reservedLots;
    }

    /** Whether it reduces its owner's position or the shard's. */
    boolean reduces() {
        return isExit || reducesByRole || reducesShard();
    }

    /** Whether it, with its sender's other orders on its side, can only reduce that sender's position. */
    boolean reducesOwner() {
        final long heldUnits = -side().sign() * shard().owners().units(strategyId);
        return isExit
                || reducesByRole
                || (heldUnits > 0
                        && lots
                                <= heldUnits / shard().instrument().unitsPerLot()
                                        - (shard().owners().workingLots(strategyId, side()) - reservedLots));
    }

    /** Whether it, with all others on its side, can only bring the position closer to nothing. */
    boolean reducesShard() {
        final long closable = -side().sign() * shard().position().lots();
        return closable > 0 && lots <= closable - othersLots();
    }
}
