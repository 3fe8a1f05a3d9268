package io.lockstep.statemachine.engine.exit;

import io.lockstep.statemachine.engine.PassLimit;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.order.BackstopAgenda;
import io.lockstep.statemachine.engine.order.OrderRole;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.engine.time.Timers;

/**
 * Derives a shard's exits and backstops from its positions and stored protection, after each input that changes either. A pass decides
 * from the current state alone, and passes repeat until one changes nothing.
 */
final class Reconciler {
    private final Coins coins;
    private final Lifetimes lifetimes;
    private final Room room;
    private final ExitSender sender;
    private final Sweeps sweeps;
    private final BackstopAgenda backstops;
    private final PassLimit passes;

    /** The changed shards as a stack and by id. Both are empty between inputs. */
    private final Slots<Shard> due = new Slots<>();

    private final Slots<Shard> dueById = new Slots<>();
    private int dueCount;

    Reconciler(
            Coins coins,
            Lifetimes lifetimes,
            Room room,
            ExitSender sender,
            Sweeps sweeps,
            BackstopAgenda backstops,
            PassLimit passes) {
        this.coins = coins;
        this.lifetimes = lifetimes;
        this.room = room;
        this.sender = sender;
        this.sweeps = sweeps;
        this.backstops = backstops;
        this.passes = passes;
    }

    /** A stop entry that only waits for its price affects no other order. */
    void onChange(SyntheticOrder order) {
        final Shard shard = order.shard();
        if (order.role() == OrderRole.CONDITIONAL_ENTRY && order.isArmed() && Holdings.lots(order) == 0) {
            return;
        }
        if (watches(shard)) {
            add(shard);
        }
        backstops.onTrade(shard);
    }

    /** To be called when a shard's position or wallet has changed. */
    void onTrade(Shard shard) {
        if (watches(shard) || coins.needsReview(shard)) {
            add(shard);
        } else {
            backstops.onTrade(shard);
        }
    }

    void onEnd(SyntheticOrder order) {
        sweeps.onEnd(order);
        if (order.ownerId() == Owner.OPERATOR && coins.isOperatorShort(order.shard())) {
            add(order.shard());
        }
    }

    /** Whether a change of a position can require an order. */
    boolean watches(Shard shard) {
        return shard.orders().followPosition() || sweeps.applyTo(shard);
    }

    void add(Shard shard) {
        if (dueById.find(shard.shardId()) == null) {
            dueById.put(shard.shardId(), shard);
            due.put(dueCount++, shard);
        }
    }

    /** Returns whether any shard had changed. */
    boolean work() {
        if (dueCount == 0) {
            return false;
        }
        reconcileAll();
        return true;
    }

    boolean isIdle() {
        return dueCount == 0;
    }

    private void reconcileAll() {
        while (dueCount > 0) {
            final Shard shard = due.get(--dueCount);
            dueById.remove(shard.shardId());
            if (!passes.admits(PassLimit.Loop.EXITS, shard)) {
                continue;
            }
            coins.review(shard);
            sweeps.review(shard);
            backstops.onTrade(shard);
            if (shard.orders().followPosition()) {
                reconcile(shard);
            }
        }
    }

    private void reconcile(Shard shard) {
        boolean hasDueExits = false;
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            lifetimes.review(order);
            if (order.role().isExit()
                    && order.reservedLots() > 0
                    && Claims.rests(order)
                    && order.goal() == SyntheticOrder.Goal.FILL) {
                sender.reviewResting(order);
            } else if (order.role() == OrderRole.STOP && order.isReady() && !isDue(order)) {
                sender.shrinkWithPosition(order);
            }
            hasDueExits |= isDue(order);
            backstops.onOrder(order);
        }
        room.trim(shard);
        for (int rank = Room.TOP_RANK; hasDueExits && rank >= 0; rank--) {
            for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
                if (isDue(order) && Room.rank(order) == rank) {
                    send(order);
                }
            }
        }
    }

    private void send(SyntheticOrder exit) {
        if (exit.purpose().isSweep()) {
            sweeps.send(exit);
        } else {
            sender.send(exit);
        }
    }

    private static boolean isDue(SyntheticOrder order) {
        return order.role().isExit() && order.isReady() && order.sliceTimerId() == Timers.NONE;
    }
}
