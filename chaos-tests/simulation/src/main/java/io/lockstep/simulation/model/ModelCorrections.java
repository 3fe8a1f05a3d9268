package io.lockstep.simulation.model;

import static io.lockstep.simulation.model.Amounts.whole;

import io.lockstep.simulation.model.ModelLedger.LedgerKey;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.risk.TradingState;
import java.util.function.Supplier;

/** Operators' corrections and tolerances. */
final class ModelCorrections {
    private static final long MAX_TOLERANCE = 1L << 60;

    private final ModelWorld world;
    private final ModelChanges changes;

    private final ModelReconciliation reconciliation;

    ModelCorrections(ModelWorld world, ModelChanges changes, ModelReconciliation reconciliation) {
        this.world = world;
        this.changes = changes;

        this.reconciliation = reconciliation;
    }

    RejectReason correct(String person, Input.Correct correct) {
        if (!world.accounts.containsKey(correct.account())) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (correct.shard() != Input.Held.WALLET) {
            return correctPosition(person, correct);
        }
        if (!world.ledger.isOpened(correct.account(), correct.asset())
                || correct.amount() == 0
                || correct.amount() == Long.MIN_VALUE
                || correct.reason().isBlank()) {
            return RejectReason.INVALID_VALUE;
        }
        return changes.adjust(
                person,
                new Input.Adjust(correct.account(), correct.asset(), correct.amount()),
                () -> world.differences.corrected(
                        ModelReconciliation.wallet(correct.account(), correct.asset()), whole(correct.amount())));
    }

    private RejectReason correctPosition(String person, Input.Correct correct) {
        final ModelShard shard = world.shards.get(correct.shard());
        if (shard == null || shard.account.id != correct.account()) {
            return RejectReason.UNKNOWN_SHARD;
        }
        if (correct.amount() == 0
                || !Amounts.fits(shard.instrument.units(whole(correct.amount())))
                || correct.price() <= 0
                || correct.reason().isBlank()) {
            return RejectReason.INVALID_VALUE;
        }
        if (shard.scope.state != TradingState.HALTED) {
            return RejectReason.WRONG_STATE;
        }
        return changes.propose(person, () -> {
            if (shard.scope.state != TradingState.HALTED) {
                return RejectReason.WRONG_STATE;
            }
            return world.trades.bookCorrection(shard, correct.amount(), correct.price())
                    ? RejectReason.NONE
                    : RejectReason.CAPACITY;
        });
    }

    RejectReason setTolerance(String person, Input.SetTolerance set) {
        if (!world.accounts.containsKey(set.account())) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (!world.ledger.isOpened(set.account(), set.asset()) || set.amount() < 0 || set.amount() > MAX_TOLERANCE) {
            return RejectReason.INVALID_VALUE;
        }
        final LedgerKey wallet = ModelReconciliation.wallet(set.account(), set.asset());
        final Supplier<RejectReason> apply = () -> {
            reconciliation.tolerances.put(wallet, set.amount());
            return RejectReason.NONE;
        };
        if (whole(set.amount()).compareTo(reconciliation.tolerance(wallet)) <= 0) {
            return apply.get();
        }
        return set.reason().isBlank() ? RejectReason.INVALID_VALUE : changes.propose(person, apply);
    }
}
