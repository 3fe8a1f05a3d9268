package io.lockstep.statemachine.engine.order;

import io.lockstep.statemachine.engine.PassLimit;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.time.EngineClock;
import io.lockstep.statemachine.engine.time.TimerKind;
import io.lockstep.statemachine.engine.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the stop orders at the venue in line with their {@link BackstopPlan}. A shard is reviewed after each input that changes its orders
 * or position, and once a second while a stop trails or a request is pending. Each review decides from the current state alone.
 */
public final class Backstops {
    private static final long SECOND_NS = 1_000_000_000L;

    /** The least time between a placement and a replacement that only follows a trailing stop. */
    private static final long TRAIL_NS = 15 * SECOND_NS;

    /** Backstops that have lasted this long end a series of failures. */
    private static final long STABLE_NS = 60 * SECOND_NS;

    private final EngineClock clock;
    private final Timers timers;
    private final BackstopOrders orders;
    private final DeferredAttempts deferred;
    private final BackstopAgenda agenda;
    private final PassLimit passes;

    public Backstops(
            EngineClock clock,
            Timers timers,
            BackstopOrders orders,
            DeferredAttempts deferred,
            BackstopAgenda agenda,
            PassLimit passes) {
        this.clock = clock;
        this.timers = timers;
        this.orders = orders;
        this.deferred = deferred;
        this.agenda = agenda;
        this.passes = passes;
    }

    public void onTimer(Shard shard) {
        shard.backstops().timerId = Timers.NONE;
        for (SyntheticOrder backstop = shard.backstops().first(); backstop != null; backstop = backstop.next) {
            if (backstop.goal == SyntheticOrder.Goal.CANCEL) {
                orders.cancel(backstop);
            }
        }
        agenda.add(shard);
    }

    /** Reviews the shards that have changed. Returns true early if it has changed an ordinary order, to which strategies may respond. */
    public boolean work() {
        for (Shard shard = agenda.take(); shard != null; shard = agenda.take()) {
            if (!passes.admits(PassLimit.Loop.BACKSTOPS, shard)) {
                continue;
            }
            final BackstopPlan plan = agenda.plan(shard);
            if (!deferred.review(shard, plan)) {
                agenda.add(shard);
                return true;
            }
            review(shard, plan);
        }
        return false;
    }

    private void review(Shard shard, BackstopPlan plan) {
        final ShardBackstops state = shard.backstops();
        final long ageNs = clock.nowNs() - state.placedNs;
        if (ageNs > STABLE_NS) {
            state.failures = 0;
        }
        for (SyntheticOrder backstop = state.first(); backstop != null; backstop = backstop.next) {
            if (backstop.goal != SyntheticOrder.Goal.CANCEL && isObsolete(backstop, plan)) {
                orders.cancel(backstop);
            }
        }
        for (int i = 0; i < plan.coverCount() && !plan.isClosing(); i++) {
            final BackstopPlan.Cover cover = plan.cover(i);
            final long coverAgeNs = clock.nowNs() - cover.placedNs;
            if (!cover.backsOff || coverAgeNs >= state.pauseNs()) {
                maintain(shard, plan, cover, coverAgeNs);
            }
        }
        if (state.timerId == Timers.NONE && plan.needsTimer(shard)) {
            state.timerId = timers.schedule(clock.nowNs() + SECOND_NS, TimerKind.BACKSTOP_REVIEW, shard.shardId());
        }
    }

    /** A backstop stays until its successor is confirmed, unless it could sell more than its owner's part. */
    private static boolean isObsolete(SyntheticOrder backstop, BackstopPlan plan) {
        final long wantedLots = plan.wantedLots(backstop);
        final SyntheticOrder successor = find(backstop.next, backstop.ownerId(), backstop.terms.side);
        final boolean hasSuccessor = successor != null && successor.goal != SyntheticOrder.Goal.CANCEL;
        return plan.mayOverlap(backstop.shard(), wantedLots)
                ? successor != null && hasSuccessor && successor.state.isOnBook()
                : hasSuccessor || backstop.leavesLots() > wantedLots;
    }

    private void maintain(Shard shard, BackstopPlan plan, BackstopPlan.Cover cover, long ageNs) {
        final Side side = plan.side();
        final long ticks = plan.triggerTicks(shard, cover);
        if (cover.isPaused || !BackstopPlan.isPlaceable(shard, side, cover.lots, ticks)) {
            return;
        }
        final SyntheticOrder current = find(shard.backstops().first(), cover.ownerId, side);
        if (current != null && !needsReplacement(current, cover, ticks, ageNs)) {
            return;
        }
        if (plan.mayOverlap(shard, cover.lots) || (current == null && !isCancelling(shard, side))) {
            orders.place(shard, cover.ownerId, side, cover.lots, ticks);
        } else if (current != null) {
            orders.cancel(current);
        }
    }

    /** A move of up to a quarter of the distance is not worth two requests. */
    private static boolean needsReplacement(SyntheticOrder current, BackstopPlan.Cover cover, long ticks, long ageNs) {
        if (ageNs < SECOND_NS
                || current.state != OrderState.WORKING
                || current.goal == SyntheticOrder.Goal.CANCEL
                || find(current.next, cover.ownerId, current.terms.side) != null) {
            return false;
        }
        final long toleranceTicks = Math.abs(ticks - cover.stopTicks) / 4;
        final long lagTicks = current.terms.side.sign() * (current.terms.triggerTicks - ticks);
        return current.leavesLots() != cover.lots
                || lagTicks < -toleranceTicks
                || (lagTicks > toleranceTicks && ageNs >= TRAIL_NS);
    }

    /** Another owner's backstop may still hold the quantity. */
    private static boolean isCancelling(Shard shard, Side side) {
        for (SyntheticOrder backstop = shard.backstops().first(); backstop != null; backstop = backstop.next) {
            if (backstop.terms.side == side && backstop.goal == SyntheticOrder.Goal.CANCEL) {
                return true;
            }
        }
        return false;
    }

    private static @Nullable SyntheticOrder find(@Nullable SyntheticOrder from, int ownerId, Side side) {
        SyntheticOrder backstop = from;
        while (backstop != null && (backstop.ownerId() != ownerId || backstop.terms.side != side)) {
            backstop = backstop.next;
        }
        return backstop;
    }
}
