package io.lockstep.simulation.positions;

import io.lockstep.codecs.ClientOrderId;
import io.lockstep.codecs.log.ExecutionKind;
import io.lockstep.codecs.log.ExecutionReportDecoder;
import io.lockstep.codecs.log.FillOrigin;
import io.lockstep.codecs.log.MessageHeaderDecoder;
import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.ClusterObserver;
import io.lockstep.simulation.world.LogEntry;
import io.lockstep.simulation.world.Mark;
import io.lockstep.simulation.world.ModelledGateway;
import io.lockstep.simulation.world.ModelledVenue;
import io.lockstep.simulation.world.TradedWorld;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.protection.OwnedPosition;
import io.lockstep.statemachine.engine.protection.Protection;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Checks {@link Checker#BACKSTOPPED}, without the engine's plan of backstops. */
final class BackstopWatch {
    private final ClusterObserver observer;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ExecutionReportDecoder report = new ExecutionReportDecoder();
    private final Set<Owner> triggered = new HashSet<>();
    private final Set<Long> interrupted = new HashSet<>();

    private final Set<Long> tradeIds = new HashSet<>();

    BackstopWatch(ClusterObserver observer) {
        this.observer = observer;
    }

    static List<SyntheticOrder> backstops(EngineState state) {
        final List<SyntheticOrder> all = new ArrayList<>();
        for (int id = 0; id < state.shards().end(); id++) {
            final Shard shard = state.shards().find(id);
            for (SyntheticOrder each = shard == null ? null : shard.backstops().first();
                    each != null;
                    each = state.orders().after(each)) {
                all.add(each);
            }
        }
        return all;
    }

    /** Whether a backstop is being cancelled although its stop is still armed. */
    static boolean isBeingReplaced(EngineState state, SyntheticOrder backstop) {
        return backstop.goal() == SyntheticOrder.Goal.CANCEL && armedLots(state, Owner.of(backstop)) > 0;
    }

    private static long armedLots(EngineState state, Owner owner) {
        return Owner.openOrders(state).stream()
                .filter(order -> order.isArmed()
                        && Protection.isStop(order)
                        && Owner.of(order).equals(owner)
                        && state.scopes().backstopPpm(order.shard(), order.strategyId()) > 0)
                .mapToLong(SyntheticOrder::leavesLots)
                .sum();
    }

    void onApplied(LogEntry entry, EngineState state) {
        if (entry.kind() == LogEntry.Kind.MESSAGE
                && header.wrap(entry.bytes(), 0).templateId() == ExecutionReportDecoder.TEMPLATE_ID
                && report.wrapAndApplyHeader(entry.bytes(), 0, header).kind() == ExecutionKind.FILL
                && tradeIds.add(report.tradeId())) {
            onFill(state);
        }
        for (SyntheticOrder backstop : backstops(state)) {
            if (backstop.goal() != SyntheticOrder.Goal.CANCEL && heldLots(state, backstop) <= 0) {
                fail(backstop, "stays, but its position is closed");
            }
            if (!backstop.shard().account().isLeased()
                    && isBeingReplaced(state, backstop)
                    && interrupted.add(backstop.orderId())) {
                observer.onMark(Mark.FAILOVER_DURING_REPLACEMENT);
            }
        }
        triggered.clear();
        Owner.openOrders(state).stream()
                .filter(order -> order.terms().type().isStop() && order.isTriggered())
                .forEach(order -> triggered.add(Owner.of(order)));
    }

    private void onFill(EngineState state) {
        final SyntheticOrder order = state.orders().find(report.orderId());
        if (report.orderId() == 0 && report.fillOrigin() == FillOrigin.ORDER) {
            observer.onViolation(Checker.BACKSTOPPED, "trade " + report.tradeId() + " was reported without its order");
        } else if (order != null && order.isBackstop() && triggered.contains(Owner.of(order))) {
            observer.onMark(Mark.BOTH_STOPS_FIRED);
        }
    }

    private static long heldLots(EngineState state, SyntheticOrder backstop) {
        return -backstop.side().sign() * Owner.of(backstop).lots(state);
    }

    private void fail(SyntheticOrder backstop, String what) {
        observer.onViolation(
                Checker.BACKSTOPPED, "backstop " + backstop.orderId() + " of " + Owner.of(backstop) + " " + what);
    }

    /** Describes the shards on which the venue's stops cover less than the armed stops, as far as the net position allows. */
    static List<String> uncovered(EngineState state, ModelledVenue venue) {
        final List<String> found = new ArrayList<>();
        final Set<String> atVenue = venue.openStops();
        for (int id = 0; id < TradedWorld.SHARDS; id++) {
            final Shard shard = state.shards().get(id);
            final long netLots = shard.position().lots();
            final boolean hasLockedCoins =
                    TradedWorld.isSpot(id) && shard.exposure().workingLots(Side.SELL) > 0;
            long wantedLots = 0;
            for (OwnedPosition position : new Protection(state).positions(shard)) {
                wantedLots += Math.clamp(
                        Long.signum(netLots) * position.lots(),
                        0,
                        armedLots(state, new Owner(id, position.strategyId())));
            }
            final long coveredLots = backstops(state).stream()
                    .filter(each -> each.shard() == shard && atVenue.contains(name(each)))
                    .mapToLong(SyntheticOrder::leavesLots)
                    .sum();
            final long missingLots = Math.min(wantedLots, Math.abs(netLots)) - coveredLots;
            // Each owner may hold a remainder below the venue's minimum.
            if (missingLots > 0
                    && !hasLockedCoins
                    && !(TradedWorld.isSpot(id) && Owner.isBelowMinimum(shard, missingLots / Traders.COUNT))) {
                found.add(missingLots + " lots on shard " + id + " have a stop, but no backstop at the venue");
            }
        }
        return found;
    }

    private static String name(SyntheticOrder backstop) {
        return new ClientOrderId(
                        ModelledGateway.CELL,
                        backstop.shard().shardId(),
                        backstop.orderId(),
                        ClientOrderId.STOP_ATTEMPT,
                        backstop.attempt().ownerId())
                .text();
    }
}
