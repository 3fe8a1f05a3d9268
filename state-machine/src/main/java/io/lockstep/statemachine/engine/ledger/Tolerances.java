package io.lockstep.statemachine.engine.ledger;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.RiskScopes;
import io.lockstep.statemachine.engine.risk.Scope;

/** How much each wallet may differ from the venue before the account halts. */
public final class Tolerances {
    /** The most that an account's {@link RiskLimit#DIFFERENCE_UNITS} permits in an asset other than its settlement asset. */
    private static final long MAX_SHARED_UNITS = 1_000;

    private final Levels levels;
    private final RiskScopes scopes;
    private final Slots<Shard> shards;

    public Tolerances(Levels levels, RiskScopes scopes, Slots<Shard> shards) {
        this.levels = levels;
        this.scopes = scopes;
        this.shards = shards;
    }

    /** The asset's own tolerance, or else what the account's limit permits. */
    public long of(LedgerAccount wallet) {
        if (wallet.comparison().toleranceUnits() != Comparison.NO_TOLERANCE) {
            return wallet.comparison().toleranceUnits();
        }
        final long shared =
                Math.max(0, scopes.get(Scope.ACCOUNT, wallet.ownerId()).limits().of(RiskLimit.DIFFERENCE_UNITS));
        return shared <= MAX_SHARED_UNITS || !levels.has(Behaviour.ASSET_TOLERANCES) || settlesAllShards(wallet)
                ? shared
                : MAX_SHARED_UNITS;
    }

    private boolean settlesAllShards(LedgerAccount wallet) {
        for (int id = 0; id < shards.end(); id++) {
            final Shard shard = shards.find(id);
            if (shard != null && shard.account().accountId() == wallet.ownerId() && shard.accounts().wallet != wallet) {
                return false;
            }
        }
        return true;
    }
}
