package io.lockstep.events.alerts;

import io.lockstep.events.Event;
import io.lockstep.events.Fill;
import io.lockstep.events.PositionUpdated;
import io.lockstep.events.stream.EventContext;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.protection.OwnedPosition;
import io.lockstep.statemachine.engine.protection.Protection;
import io.lockstep.statemachine.engine.protection.StopState;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.wire.Names;
import io.lockstep.statemachine.wire.OwnedPositions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Reports spot positions that shrink without an order of the cell. The engine cannot know which coins the user meant. If
 * the exchange lists a deposit after the sale of that deposit, the position's coins stay in the wallet without their stop.
 */
final class OutsideReductions {
    private final EngineState state;
    private final Names names;
    private final ScopeLabels labels;
    private List<OwnedPosition> positions;

    OutsideReductions(EventContext context) {
        state = context.state();
        names = context.names();
        labels = new ScopeLabels(context);
        positions = spotPositions();
    }

    /** To be called after every entry that changes a position. */
    List<Alert> afterEntry(List<Event> events) {
        final List<OwnedPosition> before = positions;
        positions = spotPositions();
        if (events.stream().anyMatch(event -> event instanceof Fill fill && fill.orderId() != 0)) {
            return List.of();
        }
        final List<Alert> alerts = new ArrayList<>();
        for (final Event event : events) {
            if (event instanceof PositionUpdated updated) {
                final int shardId = updated.shard().id();
                if (lots(positions, shardId) < lots(before, shardId)) {
                    on(before, shardId)
                            .filter(position -> isManaged(position) && hasShrunk(position))
                            .forEach(position -> alerts.add(alert(position)));
                }
            }
        }
        return alerts;
    }

    private List<OwnedPosition> spotPositions() {
        return Stream.of(new Protection(state).stops())
                .filter(position -> shard(position).instrument().kind().isSpot())
                .toList();
    }

    private Shard shard(OwnedPosition position) {
        return state.shards().get(position.shardId());
    }

    private static Stream<OwnedPosition> on(List<OwnedPosition> positions, int shardId) {
        return positions.stream().filter(position -> position.shardId() == shardId);
    }

    private static long lots(List<OwnedPosition> positions, int shardId) {
        return on(positions, shardId).mapToLong(OwnedPosition::lots).sum();
    }

    /** Leaves out what the user trades by hand without a stop. */
    private static boolean isManaged(OwnedPosition position) {
        return position.lots() > 0
                && (position.strategyId() != SyntheticOrder.NO_STRATEGY || position.state() != StopState.NONE);
    }

    private boolean hasShrunk(OwnedPosition before) {
        return on(positions, before.shardId())
                .noneMatch(now -> now.strategyId() == before.strategyId() && now.lots() >= before.lots());
    }

    private Alert alert(OwnedPosition before) {
        final String shard = names.shard(before.shardId());
        final String owner = OwnedPositions.owner(names, before);
        return new Alert(
                Topic.UNPROTECTED_POSITION,
                shard + "/" + owner + "/reduced",
                Severity.WARNING,
                labels.of(Scope.SHARD, before.shardId()),
                "A position on " + shard + " (" + owner + ") was reduced outside Lockstep",
                "A sale, a withdrawal or a ledger correction took coins from this position: "
                        + OwnedPositions.text(names, before)
                        + ". \"lockstep status\" shows what is left. If you meant other coins, such as a recent deposit,"
                        + " the position's coins are still in your wallet and have no stop."
                        + " Restore them with \"lockstep command adopt\": see ops/docs/trading/positions.md.");
    }
}
