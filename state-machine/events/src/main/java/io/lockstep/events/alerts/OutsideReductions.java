package io.lockstep.events.alerts;

import io.lockstep.events.Event;
import io.lockstep.events.Fill;
import io.lockstep.events.PositionUpdated;
import io.lockstep.events.stream.EventContext;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.OwnPosition;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.engine.protection.OwnedPosition;
import io.lockstep.statemachine.engine.protection.Protection;
import io.lockstep.statemachine.engine.protection.StopState;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.wire.Names;
import io.lockstep.statemachine.wire.OwnedPositions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reports spot positions that shrink without an order of the cell. The engine cannot know which coins the user meant. If
 * the exchange lists a deposit after the sale of that deposit, the position's coins stay in the wallet without their stop.
 */
final class OutsideReductions {
    private static final String ADVICE = " If you meant other coins, such as a recent deposit, the position's coins are"
            + " still in your wallet and have no stop. Once the deposit is booked, restore"
            + " them with \"lockstep command adopt --stop\": see ops/docs/trading/positions.md#adopt-a-holding.";

    private record Held(OwnedPosition position, long entryTicks) {}

    private final EngineState state;
    private final Names names;
    private final ScopeLabels labels;
    private List<Held> held;

    OutsideReductions(EventContext context) {
        state = context.state();
        names = context.names();
        labels = new ScopeLabels(context);
        held = spotPositions();
    }

    /** To be called after every entry that changes a position, and after every command of an operator. */
    List<Alert> afterEntry(long logPosition, List<Event> events) {
        final List<Held> before = held;
        held = spotPositions();
        if (events.stream().anyMatch(event -> event instanceof Fill fill && fill.orderId() != 0)) {
            return List.of();
        }
        return events.stream()
                .filter(PositionUpdated.class::isInstance)
                .map(event -> ((PositionUpdated) event).shard().id())
                .distinct()
                .filter(shardId -> lots(held, shardId) < lots(before, shardId))
                .flatMap(shardId -> on(before, shardId))
                .filter(old -> isManaged(old.position()))
                .flatMap(old -> alertIfReduced(logPosition, old).stream())
                .toList();
    }

    private Optional<Alert> alertIfReduced(long logPosition, Held before) {
        final OwnedPosition old = before.position();
        final OwnedPosition rest = on(held, old.shardId())
                .map(Held::position)
                .filter(now -> now.strategyId() == old.strategyId())
                .findFirst()
                .orElse(null);
        return rest == null || rest.lots() < old.lots()
                ? Optional.of(alert(logPosition, before, rest))
                : Optional.empty();
    }

    private List<Held> spotPositions() {
        final List<Held> all = new ArrayList<>();
        for (final OwnedPosition position : new Protection(state).stops()) {
            final Shard shard = state.shards().get(position.shardId());
            if (shard.instrument().kind().isSpot()) {
                all.add(new Held(position, entryTicks(shard, position.strategyId())));
            }
        }
        return all;
    }

    /** 0 for a position that only the suspense account holds. */
    private static long entryTicks(Shard shard, int ownerId) {
        for (Owner owner = shard.owners().operator(); owner != null; owner = owner.next()) {
            final OwnPosition own = owner.position();
            if (owner.id() == ownerId && own.units() > 0 && own.costUnits() > 0) {
                return shard.instrument().ticksOf(own.costUnits(), own.units());
            }
        }
        return 0;
    }

    private static Stream<Held> on(List<Held> all, int shardId) {
        return all.stream().filter(each -> each.position().shardId() == shardId);
    }

    private static long lots(List<Held> all, int shardId) {
        return on(all, shardId).mapToLong(each -> each.position().lots()).sum();
    }

    /** Leaves out what the user trades by hand without a stop. */
    private static boolean isManaged(OwnedPosition position) {
        return position.lots() > 0
                && (position.strategyId() != SyntheticOrder.NO_STRATEGY || position.state() != StopState.NONE);
    }

    private Alert alert(long logPosition, Held before, @Nullable OwnedPosition rest) {
        final OwnedPosition old = before.position();
        final int id = old.shardId();
        final String owner = OwnedPositions.owner(names, old);
        final String taken = names.coins(id, old.lots() - (rest == null ? 0 : rest.lots()));
        final String entry = before.entryTicks() == 0 ? "" : ", bought at " + names.price(id, before.entryTicks());
        final String outcome = rest != null
                ? "What is left: " + OwnedPositions.text(names, rest)
                : old.stopTicks() == 0
                        ? "Nothing is left"
                        : "Nothing is left, and the stop at " + names.price(id, old.stopTicks()) + " has ended";
        return new Alert(
                Topic.UNPROTECTED_POSITION,
                names.shard(id) + "/" + owner + "/" + logPosition,
                Severity.WARNING,
                labels.of(Scope.SHARD, id),
                "A position on " + names.shard(id) + " (" + owner + ") was " + (rest == null ? "closed" : "reduced")
                        + " outside Lockstep",
                "A sale, a withdrawal or a ledger correction took " + taken + " of its " + names.coins(id, old.lots())
                        + " coins" + entry + ". " + outcome + "." + ADVICE);
    }
}
