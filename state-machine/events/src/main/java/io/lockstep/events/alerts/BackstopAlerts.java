package io.lockstep.events.alerts;

import io.lockstep.events.stream.EventContext;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.outbox.VenueEnvironment;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.engine.protection.OwnedPosition;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.wire.Names;
import io.lockstep.statemachine.wire.OwnedPositions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Reports backstops that are not set up, do not cover their positions, or were cancelled at the exchange. */
final class BackstopAlerts {
    private final EngineState state;
    private final Names names;
    private final ScopeLabels labels;

    BackstopAlerts(EventContext context) {
        state = context.state();
        names = context.names();
        labels = new ScopeLabels(context);
    }

    /** One for each live account that has a shard on which no owner gets backstops. */
    List<Alert> liveAccountsWithout() {
        return labels.shards().stream()
                .filter(shard -> shard.account().environment() == VenueEnvironment.LIVE && !hasBackstops(shard))
                .map(shard -> shard.account().accountId())
                .distinct()
                .map(
                        id -> new Alert(
                                Topic.BACKSTOP,
                                "account-" + id,
                                Severity.WARNING,
                                labels.of(Scope.ACCOUNT, id),
                                "Account " + id + " trades live without backstops",
                                "No stop works while the cell is down. Set cell.backstop = \"1%\", and run \"lockstep apply\": see ops/docs/trading/backstops.md."))
                .toList();
    }

    private boolean hasBackstops(Shard shard) {
        return state.scopes().backstopPpm(shard, Owner.OPERATOR) != RiskLimit.NONE
                || labels.strategies().stream()
                        .anyMatch(strategy -> strategy.trades(shard)
                                && state.scopes().backstopPpm(shard, strategy.strategyId()) != RiskLimit.NONE);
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
