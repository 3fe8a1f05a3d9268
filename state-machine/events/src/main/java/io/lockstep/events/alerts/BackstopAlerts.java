package io.lockstep.events.alerts;

import io.lockstep.events.stream.EventContext;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.engine.protection.OwnedPosition;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.wire.Names;
import io.lockstep.statemachine.wire.OwnedPositions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Reports backstops that do not cover their positions, or that were cancelled at the exchange. */
final class BackstopAlerts {
    private final Names names;
    private final ScopeLabels labels;

    BackstopAlerts(EventContext context) {
        names = context.names();
        labels = new ScopeLabels(context);
    }

    Alert incomplete(OwnedPosition position) {
        final String shard = names.shard(position.shardId());
        return new Alert(
                Topic.BACKSTOP,
                shard + "/" + OwnedPositions.owner(names, position),
                Severity.WARNING,
                labels.of(Scope.SHARD, position.shardId()),
                "A position on " + shard + " has no full backstop",
                OwnedPositions.text(names, position)
                        + ". What no backstop covers is unprotected while the cell is down: see ops/docs/trading/backstops.md.");
    }

    /** The cancellations in a period of log time, whose end is excluded. */
    List<Alert> cancelled(long fromNs, long toNs) {
        final List<Alert> alerts = new ArrayList<>();
        for (final Shard shard : labels.shards()) {
            for (Owner owner = shard.owners().operator(); owner != null; owner = owner.next()) {
                if (owner.backstopCancelledNs() >= Math.max(1, fromNs) && owner.backstopCancelledNs() < toNs) {
                    alerts.add(cancelled(shard, owner.id()));
                }
            }
        }
        return alerts;
    }

    private Alert cancelled(Shard shard, int ownerId) {
        final String name = names.shard(shard.shardId());
        final String owner = ownerId == Owner.OPERATOR ? OwnedPosition.UNASSIGNED : names.strategy(ownerId);
        return new Alert(
                Topic.BACKSTOP,
                name + "/" + owner + "/cancelled",
                Severity.WARNING,
                labels.of(Scope.SHARD, shard.shardId()),
                "A backstop on " + name + " (" + owner + ") was cancelled at the exchange",
                "The engine keeps the stop, and places the backstop again "
                        + (shard.instrument().kind().isSpot()
                                ? "after " + TimeUnit.NANOSECONDS.toMinutes(Owner.BACKSTOP_PAUSE_NS)
                                        + " minutes. Until then you can sell the coins at the exchange."
                                : "within seconds."));
    }
}
