package io.lockstep.statemachine.engine.venue;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.ledger.Bookkeeper;
import io.lockstep.statemachine.engine.ledger.ShardAccounts;
import io.lockstep.statemachine.engine.order.ExitPolicies;
import io.lockstep.statemachine.engine.portfolio.OrderSizes;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.engine.portfolio.ShardOwners;
import io.lockstep.statemachine.engine.risk.ChangeDesk;
import io.lockstep.statemachine.engine.risk.TermsChange;
import io.lockstep.statemachine.engine.strategy.StrategySlot;

/** Turns unowned coins, or a derivative position that only the venue has, into an owner's position. No wallet changes. */
public final class Adoptions {
    private final EngineState state;
    private final ExitPolicies policies;
    private final ChangeDesk changes;
    private final Bookkeeper bookkeeper;
    private final Resumptions resumptions;

    Adoptions(
            EngineState state,
            Bookkeeper bookkeeper,
            Resumptions resumptions,
            ChangeDesk changes,
            ExitPolicies policies) {
        this.policies = policies;
        this.changes = changes;
        this.state = state;
        this.bookkeeper = bookkeeper;
        this.resumptions = resumptions;
    }

    public RejectReason request(long sessionId, Shard shard, int ownerId, long lots, long priceTicks, long stopTicks) {
        final TermsChange.Adoption change = new TermsChange.Adoption(
                shard.shardId(),
                ownerId,
                lots,
                priceTicks,
                stopTicks,
                shard.instrument().quantityExponent(),
                shard.instrument().priceExponent());
        final RejectReason reason = check(shard, change);
        return reason == RejectReason.NONE ? changes.propose(sessionId, change) : reason;
    }

    private RejectReason check(Shard shard, TermsChange.Adoption change) {
        final StrategySlot strategy = state.strategies().find(change.ownerId());
        final long units = Money.multiply(change.lots(), shard.instrument().unitsPerLot());
        final int sign = Long.signum(units);
        final long touchTicks =
                sign > 0 ? shard.book().bidTicks() : shard.book().askTicks();
        if (shard.isRetired()) {
            return RejectReason.RETIRED;
        } else if (change.ownerId() != Owner.OPERATOR && (strategy == null || !strategy.trades(shard))) {
            return RejectReason.UNKNOWN_STRATEGY;
        } else if (units == 0 || units == Money.OVERFLOW || change.priceTicks() <= 0 || change.stopTicks() < 0) {
            return RejectReason.INVALID_VALUE;
        } else if (sign * units > sign * adoptableUnits(shard)) {
            return RejectReason.BALANCE;
        } else if (sign * shard.position().units() < 0 || sign * shard.owners().units(change.ownerId()) < 0) {
            return RejectReason.OPPOSITE_POSITION;
        } else if (!OrderSizes.isTradable(shard, -OrderSizes.toStep(shard, change.lots()))) {
            return RejectReason.QUANTITY_BELOW_MINIMUM;
        } else if (change.stopTicks() % shard.instrument().priceStepTicks() != 0) {
            return RejectReason.PRICE_STEP;
        }
        return change.stopTicks() > 0 && touchTicks > 0 && sign * (touchTicks - change.stopTicks()) <= 0
                ? RejectReason.TRIGGER_PRICE
                : RejectReason.NONE;
    }

    private static long adoptableUnits(Shard shard) {
        final ShardAccounts accounts = shard.accounts();
        if (!shard.instrument().kind().isSpot()) {
            return accounts.heldDifferenceUnits();
        }
        long units = accounts.isHeldKnown() ? accounts.heldUnits() + Math.min(0, accounts.heldDifferenceUnits()) : 0;
        for (int i = 0; i < accounts.walletShardCount(); i++) {
            final ShardOwners owners = accounts.walletShard(i).owners();
            for (Owner owner = owners.operator(); owner != null; owner = owner.next()) {
                units -= Math.max(0, owners.units(owner.id()));
            }
        }
        return Math.max(0, units);
    }

    RejectReason apply(TermsChange.Adoption change, long changeId) {
        final Shard shard = state.shards().get(change.scopeId());
        final RejectReason reason = check(shard, change);
        if (reason != RejectReason.NONE) {
            return reason;
        } else if (!bookkeeper.bookAdoption(shard, change.lots(), change.priceTicks(), changeId)) {
            return RejectReason.CAPACITY;
        }
        shard.owners()
                .get(change.ownerId())
                .book(change.priceTicks(), change.lots() * shard.instrument().unitsPerLot(), 0);

        // An assignment to the same owner publishes the position, and sets its stop.
        final RejectReason assigned = policies.current()
                .commands()
                .assign(shard, change.ownerId(), change.ownerId(), Math.abs(change.lots()), change.stopTicks());
        if (!shard.instrument().kind().isSpot()
                && Resumptions.isResolved(shard)
                && shard.accounts().isWalletAgreed()) {
            resumptions.resume(shard);
        }
        return assigned;
    }
}
