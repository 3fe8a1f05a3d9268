package io.lockstep.statemachine.engine.portfolio;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.ledger.Position;

/** A tick strategy's own position, or below behaviour level 9 the shard's. A strategy may keep this object while the level is raised. */
final class StrategyPosition extends Position {
    private final Shard shard;
    private final Owner owner;

    StrategyPosition(Shard shard, Owner owner) {
        super(shard.position());
        this.shard = shard;
        this.owner = owner;
    }

    private boolean isOwn() {
        return shard.owners().areSeparate();
    }

    @Override
    public long lots() {
        return owner.position().units() == super.units() || !isOwn()
                ? shard.position().lots()
                : units() / shard.instrument().unitsPerLot();
    }

    @Override
    public long units() {
        return isOwn() ? owner.position().units() : super.units();
    }

    @Override
    public long costUnits() {
        return isOwn() ? owner.position().costUnits() : super.costUnits();
    }

    @Override
    public long realisedUnits() {
        return isOwn() ? owner.position().realisedUnits() + feesUnits() - fundingUnits() : super.realisedUnits();
    }

    @Override
    public long feesUnits() {
        return isOwn() ? owner.feesUnits() : super.feesUnits();
    }

    @Override
    public long fundingUnits() {
        return isOwn() ? owner.fundingUnits() : super.fundingUnits();
    }
}
