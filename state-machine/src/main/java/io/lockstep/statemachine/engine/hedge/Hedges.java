package io.lockstep.statemachine.engine.hedge;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.outbox.Account;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.engine.time.EngineClock;
import io.lockstep.statemachine.engine.time.Timers;
import org.agrona.collections.IntArrayList;
import org.jspecify.annotations.Nullable;

/** Opens and releases hedged positions, and tracks those that the current input has changed. Each is stored with its owner on both shards. */
public final class Hedges {
    private final EngineClock clock;
    private final Timers timers;
    private final Levels levels;
    private final Slots<HedgedPosition> due = new Slots<>();
    private int dueCount;
    private int count;
    private long revision;
    private @Nullable HedgedPosition head;

    public Hedges(EngineClock clock, Timers timers, Levels levels) {
        this.clock = clock;
        this.timers = timers;
        this.levels = levels;
    }

    /** Whether two shards trade the same coin, and neither is an inverse contract. */
    public static boolean canOffset(Shard first, Shard second) {
        return first != second
                && isCountable(first.instrument(), second.instrument())
                && isCountable(second.instrument(), first.instrument())
                && CoinMultiples.coin(first.instrument().baseAsset())
                        .equals(CoinMultiples.coin(second.instrument().baseAsset()));
    }

    private static boolean isCountable(Instrument leg, Instrument other) {
        return !leg.kind().isInverse() && leg.unitsPerLot() % CoinMultiples.divisor(leg, other) == 0;
    }

    /** Why {@link #open} would fail; NONE if it would not. */
    public RejectReason check(int ownerId, Shard first, Shard second) {
        if (find(ownerId, first, second) != null) {
            return RejectReason.NONE;
        } else if (!levels.has(Behaviour.HEDGED_POSITIONS)) {
            return RejectReason.WRONG_STATE;
        } else if (!canOffset(first, second)) {
            return RejectReason.INVALID_VALUE;
        }
        return isFree(ownerId, first) && isFree(ownerId, second) ? RejectReason.NONE : RejectReason.HEDGED_LEG;
    }

    private static boolean isFree(int ownerId, Shard shard) {
        final HedgedPosition position = shard.owners().hedge(ownerId);
        return position == null || (position.isFlat() && !position.isPaused());
    }

    private static @Nullable HedgedPosition find(int ownerId, Shard first, Shard second) {
        final HedgedPosition known = first.owners().hedge(ownerId);
        return known != null && known.first().shard() == first && known.second().shard() == second ? known : null;
    }

    /** Returns the owner's position on these legs, which have passed {@link #check}. A new one adopts what they hold. Not for constructors. */
    public HedgedPosition open(int ownerId, Shard first, Shard second) {
        HedgedPosition position = find(ownerId, first, second);
        if (position == null) {
            release(ownerId, first);
            release(ownerId, second);
            position = restore(ownerId, first, second);
            if (levels.has(Behaviour.HEDGED_TRADES)) {
                position.beginPhases();
                position.isAdopting = true;
            }
            add(position);
        }
        return position;
    }

    /** For snapshots. */
    public HedgedPosition restore(int ownerId, Shard first, Shard second) {
        final HedgedPosition position = new HedgedPosition(this, ownerId, first, second);
        first.owners().get(ownerId).setHedge(position);
        second.owners().get(ownerId).setHedge(position);
        position.next = head;
        head = position;
        count++;
        link(position);
        return position;
    }

    /** The behaviour level has been raised. */
    public void linkAll(Slots<Shard> shards) {
        final Slots<HedgedPosition> positions = list(shards);
        for (int i = 0; i < positions.end(); i++) {
            link(positions.get(i));
        }
    }

    private void link(HedgedPosition position) {
        if (levels.has(Behaviour.WHOLE_VALUATION)) {
            final Shard first = position.first().shard();
            final long midTicks = first.book().twiceMidTicks() / 2;
            position.basis().link(CoinValues.parityTicks(position, first, midTicks));
            revision++;
        }
    }

    /** Rises when a position is linked or released; 0 in a cell that has had none. */
    public long revision() {
        return revision;
    }

    /** Ends the supervision of the position that has this leg, if there is one. */
    public void release(int ownerId, Shard shard) {
        final HedgedPosition position = shard.owners().hedge(ownerId);
        if (position != null) {
            position.first().shard().owners().get(ownerId).setHedge(null);
            position.second().shard().owners().get(ownerId).setHedge(null);
            timers.cancel(position.timerId);
            position.wakeOwner();
            position.isDue = false;
            position.basis().unlink();
            revision++;
            removeFromList(position);
            count--;
        }
    }

    private void removeFromList(HedgedPosition position) {
        if (head == position) {
            head = position.next;
        }
        for (HedgedPosition each = head; each != null; each = each.next) {
            if (each.next == position) {
                each.next = position.next;
            }
        }
    }

    /** The others follow by {@link HedgedPosition#next}. A restart changes their order, so no decision may depend on it. */
    @Nullable
    HedgedPosition first() {
        return head;
    }

    /** All positions, by first shard and owner. It allocates, so it is for snapshots and readers. */
    public static Slots<HedgedPosition> list(Slots<Shard> shards) {
        final Slots<HedgedPosition> found = new Slots<>();
        for (int id = 0; id < shards.end(); id++) {
            final Shard shard = shards.find(id);
            for (Owner owner = shard == null ? null : shard.owners().operator(); owner != null; owner = owner.next()) {
                final HedgedPosition position = owner.hedge();
                if (position != null && position.first().shard() == shard) {
                    found.add(position);
                }
            }
        }
        return found;
    }

    /** Has an owner's position on a shard reviewed in this input, and returns it; null if it has none. */
    public @Nullable HedgedPosition touch(int ownerId, Shard shard) {
        final HedgedPosition position = count == 0 ? null : shard.owners().hedge(ownerId);
        if (position != null) {
            add(position);
        }
        return position;
    }

    /** Reviews the account's positions when its gateway becomes able or unable to send, so that no slice rests without a hedge. */
    public void onSendObstacle(Slots<Shard> shards, Account account, int notSentCode, IntArrayList shardIds) {
        if (levels.has(Behaviour.OBSTRUCTED_SHARDS)
                && !account.obstructedShards().equals(shardIds)) {
            account.obstructedShards().clear();
            account.obstructedShards().addAll(shardIds);
        } else if (account.notSentCode() == notSentCode || !levels.has(Behaviour.HEDGED_POSITIONS)) {
            return;
        }
        account.setNotSentCode(notSentCode);
        for (int id = 0; id < shards.end(); id++) {
            final Shard shard = shards.find(id);
            if (shard != null && shard.account() == account) {
                for (Owner owner = shard.owners().operator(); owner != null; owner = owner.next()) {
                    final HedgedPosition position = owner.hedge();
                    if (position != null) {
                        add(position);
                    }
                }
            }
        }
    }

    public void onOrder(SyntheticOrder order) {
        final HedgedPosition position = count == 0 ? null : touch(order.ownerId(), order.shard());
        if (position != null) {
            HedgeOutcomes.onOrder(position, order, nowNs());
            HedgeOutcomes.trackUnresolved(position, order);
        }
    }

    /** A deferred attempt is unresolved only from now on. */
    public void onReleased(SyntheticOrder order) {
        final HedgedPosition position = order.shard().owners().hedge(order.ownerId());
        if (position != null) {
            HedgeOutcomes.trackUnresolved(position, order);
        }
    }

    public void onFill(SyntheticOrder order, long priceTicks, long lots) {
        final HedgedPosition position = count == 0 ? null : touch(order.ownerId(), order.shard());
        if (position != null) {
            if (position.basis().needsFills()) {
                final long parityTicks = CoinValues.parityTicks(position, order.shard(), priceTicks);
                position.basis().onFill(order.shard(), priceTicks, parityTicks);
            }
            HedgeOutcomes.onFill(position, order, priceTicks, lots, clock.wallNs());
        }
    }

    void add(HedgedPosition position) {
        if (!position.isDue) {
            position.isDue = true;
            due.put(dueCount++, position);
        }
    }

    public boolean hasDue() {
        return dueCount > 0;
    }

    /** Null if that position has been released since. */
    @Nullable
    HedgedPosition takeDue() {
        final HedgedPosition position = due.get(--dueCount);
        final boolean isDue = position.isDue;
        position.isDue = false;
        return isDue ? position : null;
    }

    long nowNs() {
        return clock.nowNs();
    }
}
