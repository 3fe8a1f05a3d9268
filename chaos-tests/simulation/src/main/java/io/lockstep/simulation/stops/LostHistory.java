package io.lockstep.simulation.stops;

import io.lockstep.codecs.outbox.FillAppliedDecoder;
import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.Exemption;
import io.lockstep.simulation.world.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What the venue has seen, but a restored log lacks. Rules 1 and 6 hold for it too. */
final class LostHistory {
    private record Trade(int shardId, long tradeId) {}

    private final Set<Trade> booked = new HashSet<>();
    private final Set<Trade> unbooked = new HashSet<>();
    private final Map<Long, Long> newlyFilledLots = new HashMap<>();
    /** The orders with an attempt that this log lacks, as the lost history last knew them. */
    private final Map<Long, Order> orders = new HashMap<>();
    /** The confirmed backstops whose protection has not been seen since the restore. */
    private final List<Order> backstops = new ArrayList<>();

    void onRestore(CellRecord before, CellRecord restored) {
        unbooked.addAll(before.lost.unbooked);
        unbooked.addAll(before.lost.booked);
        unbooked.removeAll(booked);
        before.orders.forEach((id, order) -> {
            final Order kept = restored.orders.get(id);
            if (order.attempt > (kept == null ? 0 : kept.attempt)) {
                orders.putIfAbsent(id, order);
            }
        });
        before.shards.stream()
                .flatMap(ShardRecord::orders)
                .filter(order -> order.role == Order.Role.BACKSTOP && order.isAccepted && !order.isCancelling)
                .forEach(backstops::add);
    }

    /** A replay books the fills that earlier restores have recovered. */
    void inherit(LostHistory before) {
        orders.putAll(before.orders);
    }

    /** Returns the fill's order if it was lost. */
    @Nullable
    Order onFill(FillAppliedDecoder fill) {
        final Trade trade = new Trade(fill.shardId(), fill.tradeId());
        booked.add(trade);
        if (!unbooked.remove(trade) && !backstops.isEmpty()) {
            newlyFilledLots.merge(fill.orderId(), fill.quantityLots(), Long::sum);
        }
        return orders.get(fill.orderId());
    }

    boolean hasUnbookedFills(ShardRecord shard) {
        return unbooked.stream().anyMatch(trade -> trade.shardId == shard.id);
    }

    void review(CellRecord cell, UserView view) {
        backstops.removeIf(backstop -> !hasUnbookedFills(backstop.holding.shard) && isKept(backstop, cell, view));
    }

    private static boolean hasAlert(Holding holding, UserView view) {
        final List<UserView.Position> listed = view.positions(holding.shard.id);
        return listed.stream().anyMatch(each -> each.owner() == holding.owner && each.hasAlert());
    }

    List<Violation> lostBackstops() {
        return backstops.stream()
                .map(each -> new Violation(
                        Checker.RECOVERED, each + " has no stop at its price or nearer after the restore (rule 6)"))
                .toList();
    }

    private boolean isKept(Order backstop, CellRecord cell, UserView view) {
        final int side = backstop.side;
        final Holding holding =
                cell.shards.get(backstop.holding.shard.id).recoveredHolding(backstop.holding.owner, view);
        final long closedLots = Math.max(
                newlyFilledLots.getOrDefault(backstop.id, 0L), backstop.holding.against(side) - holding.against(side));
        final long lots = holding.shard.inSteps(Math.min(backstop.liveLots - closedLots, holding.against(side)));
        final long stopLots = holding.sum(
                side,
                each -> each.isDue()
                        || (each.role == Order.Role.STOP
                                && (each.triggerTicks == 0 || side * (each.triggerTicks - backstop.sentTicks) <= 0)),
                each -> each.leavesLots);
        final boolean isTooSmall = holding.isPortfolio && holding.isTooSmall(side);
        if (stopLots < lots && isTooSmall && hasAlert(holding, view)) {
            cell.verdicts.exempt(Exemption.BELOW_MINIMUM);
            return true;
        }
        if (stopLots < lots && cell.restrictions.isKilled(holding) && isSuspended(backstop, holding, lots, view)) {
            cell.verdicts.exempt(Exemption.KILL);
            holding.wantsStop = true; // it owes an alert now, and its stop or close after the kill
            holding.hadStop = true;
            return true;
        }
        return stopLots >= lots;
    }

    /** In a kill, a portfolio's triggered stop has no order (rule 7). It must be listed, and have a backstop at least as near. */
    private static boolean isSuspended(Order backstop, Holding holding, long lots, UserView view) {
        final int side = backstop.side;
        final long coveredLots = holding.sum(
                side,
                each -> each.role == Order.Role.BACKSTOP
                        && each.isAccepted
                        && !each.isCancelling
                        && side * (each.sentTicks - backstop.sentTicks) <= 0,
                each -> each.liveLots);
        return holding.isPortfolio
                && coveredLots >= lots
                && holding.sum(side, each -> each.role == Order.Role.STOP, _ -> 1) == 0
                && view.positions(holding.shard.id).stream()
                        .anyMatch(each ->
                                each.owner() == holding.owner && each.state().equals("KILLED"));
    }
}
