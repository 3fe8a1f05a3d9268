package io.lockstep.statemachine.engine.protection;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.market.InstrumentStatus;
import io.lockstep.statemachine.engine.order.Algorithm;
import io.lockstep.statemachine.engine.order.OrderRole;
import io.lockstep.statemachine.engine.order.OrderState;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.order.TriggerBy;
import io.lockstep.statemachine.engine.order.TriggerList;
import io.lockstep.statemachine.engine.portfolio.ExitKind;
import io.lockstep.statemachine.engine.portfolio.OrderSizes;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.risk.ExitRules;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.RiskScope;
import io.lockstep.statemachine.engine.risk.RiskScopes;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.risk.StateCause;
import io.lockstep.statemachine.engine.risk.TradingState;
import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.statemachine.engine.strategy.StrategyRegistry;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.time.Timers;
import org.agrona.collections.Hashing;
import org.agrona.collections.IntHashSet;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/** A view of the positions and their stops between two inputs. It allocates, so it serves only queries and monitoring. */
public final class Protection {
    /** Some venues repeat an unchanged mark price only every 10 s. */
    private static final long MARK_TIMEOUT_NS = 30_000_000_000L;

    private final Slots<Shard> shards;
    private final RiskScopes scopes;
    private final SyntheticOrders orders;
    private final StrategyRegistry strategies;
    private final long nowNs;
    private final boolean exitsSurviveHalts;
    private final boolean reportsCloses;
    /** The stop that triggers first, by shard and owner. */
    private final Long2ObjectHashMap<SyntheticOrder> stops = new Long2ObjectHashMap<>();

    private final Long2LongHashMap coveredLots = new Long2LongHashMap(0);

    public Protection(EngineState state) {
        exitsSurviveHalts = state.levels().has(Behaviour.PROTECTED_POSITIONS);
        reportsCloses = state.levels().has(Behaviour.ENDED_TRADES);
        shards = state.shards();
        scopes = state.scopes();
        orders = state.orders();
        strategies = state.strategies();
        nowNs = state.clock().nowNs();
        for (SyntheticOrder order = orders.firstOpen(); order != null; order = orders.after(order)) {
            if (OwnerStops.isStop(order)) {
                final long key = Hashing.compoundKey(order.shard().shardId(), OwnerStops.ownerOf(order));
                coveredLots.put(
                        key, Math.min(Long.MAX_VALUE - coveredLots(order), coveredLots.get(key)) + coveredLots(order));
                final SyntheticOrder other = stops.get(key);
                if (other == null || precedes(order, other)) {
                    stops.put(key, order);
                }
            }
        }
    }

    /** The oldest triggered stop comes first, so that one that is stuck does not hide behind others. */
    private static boolean precedes(SyntheticOrder newer, SyntheticOrder older) {
        return !older.isTriggered()
                && (newer.isTriggered()
                        || newer.side().sign()
                                        * (newer.terms().triggerTicks()
                                                - older.terms().triggerTicks())
                                < 0);
    }

    /** The most that an exit takes from its owner's position. A pending amendment has changed its extra part already. */
    public static long coveredLots(SyntheticOrder exit) {
        final long extraLots = exit.purpose().extraLots();
        return Math.max(0, (extraLots > 0 ? exit.wantedLots() - exit.filledLots() : exit.leavesLots()) - extraLots);
    }

    /** All open positions, ordered by shard and owner. */
    public OwnedPosition[] positions() {
        return toArray(find(0, shards.end(), true));
    }

    public OwnedPosition[] positions(Shard shard) {
        return toArray(find(shard.shardId(), shard.shardId() + 1, true));
    }

    private Slots<OwnedPosition> find(int fromShardId, int toShardId, boolean marksUnowned) {
        final Slots<OwnedPosition> found = new Slots<>();
        for (int shardId = fromShardId; shardId < toShardId; shardId++) {
            final Shard shard = shards.find(shardId);
            if (shard != null) {
                for (Owner owner = shard.owners().operator().next(); owner != null; owner = owner.next()) {
                    add(found, shard, owner.id(), marksUnowned);
                }
                add(found, shard, SyntheticOrder.NO_STRATEGY, marksUnowned);
            }
        }
        return found;
    }

    private static OwnedPosition[] toArray(Slots<OwnedPosition> found) {
        final OwnedPosition[] all = new OwnedPosition[found.end()];
        for (int i = 0; i < all.length; i++) {
            all[i] = found.get(i);
        }
        return all;
    }

    /** All open positions, with the state of the stop itself in place of {@link StopState#UNOWNED}. */
    public OwnedPosition[] stops() {
        return toArray(find(0, shards.end(), false));
    }

    private void add(Slots<OwnedPosition> found, Shard shard, int ownerId, boolean marksUnowned) {
        final long lots = OwnerStops.lotsOf(shard, ownerId);
        if (lots == 0) {
            return;
        }
        final SyntheticOrder stop = stops.get(Hashing.compoundKey(shard.shardId(), ownerId));
        final PortfolioLeg leg = shard.owners().find(ownerId);
        final long ticks;
        final StopState state;
        if (stop != null) {
            ticks = stop.terms().triggerTicks();
            state = unlessBlocked(
                    stateOf(stop, lots),
                    shard,
                    ExitRules.governingId(stop),
                    Long.signum(lots) * Math.min(Math.abs(lots), stop.leavesLots()),
                    ticks);
        } else if (leg != null && leg.reliesOnStop()) {
            ticks = leg.exits().level(ExitKind.STOP_LOSS);
            state = unlessBlocked(
                    shard.inDoubt() > 0
                            ? StopState.BLOCKED
                            : leg.isExitFailing() || hasWaitingTarget(shard, ownerId)
                                    ? StopState.REFUSED
                                    : StopState.TRIGGERED,
                    shard,
                    ownerId,
                    lots,
                    ticks);
        } else {
            ticks = Math.abs(shard.lostStops().signedTicks(ownerId));
            state = ticks == 0
                    ? mayHaveLostStop(shard, ownerId) ? StopState.CANCELLED : StopState.NONE
                    : isBelowMinimum(shard, lots, shard.book().bidTicks())
                            ? StopState.BELOW_MINIMUM
                            : StopState.CANCELLED;
        }
        final boolean needsBackstop = (stop != null || (leg != null && leg.reliesOnStop()))
                && scopes.backstopPpm(shard, stop == null ? ownerId : stop.ownerId()) > 0;
        found.add(new OwnedPosition(
                shard.shardId(),
                ownerId,
                lots,
                stop == null
                                && ticks == LostStops.UNKNOWN_TICKS
                                && shard.owners().areSeparate()
                        ? 0
                        : ticks,
                marksUnowned && shard.owners().unowned().includes(ownerId)
                        ? StopState.UNOWNED
                        : unlessCloseWaits(state, shard, ownerId, lots),
                hasStalePrices(shard, nowNs),
                shard.account().hasKillFile(shard.shardId()),
                Backstop.of(orders, shard, ownerId, lots, needsBackstop, nowNs)));
    }

    /** A close that cannot execute is reported like a triggered stop, unless only a remainder is left. */
    private StopState unlessCloseWaits(StopState state, Shard shard, int ownerId, long lots) {
        if (!reportsCloses || state.isUnprotected() || !OrderSizes.isTradable(shard, -lots)) {
            return state;
        }
        final PortfolioLeg leg = shard.owners().find(ownerId);
        StopState ofClose = leg != null && leg.isCloseDelayed()
                ? leg.isExitFailing() ? StopState.REFUSED : StopState.BLOCKED
                : state;
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            if (order.role() == OrderRole.CLOSE
                    && (order.ownerId() == ownerId || order.ownerId() == Owner.ANY)
                    && (order.state() == OrderState.WAITING
                            || order.state() == OrderState.IN_DOUBT
                            || order.attempt().isDeferred()
                            || order.purpose().failures() > 0)
                    && OrderSizes.isTradable(shard, order.side().sign() * order.leavesLots())) {
                ofClose = order.purpose().failures() > 0 ? StopState.REFUSED : StopState.BLOCKED;
            }
        }
        return ofClose == state ? state : unlessBlocked(ofClose, shard, ownerId, lots, 0);
    }

    /** A portfolio's take-profit replaces its stop when it triggers. */
    private static boolean hasWaitingTarget(Shard shard, int ownerId) {
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            if (order.ownerId() == ownerId && order.role() == OrderRole.TARGET && order.isReady()) {
                return true;
            }
        }
        return false;
    }

    /** A restored log cannot show whether its lost end set a stop. The included strategies set none. */
    private boolean mayHaveLostStop(Shard shard, int ownerId) {
        final StrategySlot slot = strategies.find(ownerId);
        return shard.owners().areSeparate()
                && scopes.total().cause() == StateCause.LOG_LOSS
                && (slot == null || !Strategies.isIncluded(slot.kind()));
    }

    /** What alerts watch: all positions, and for each shard the first stop for unowned coins that cannot work. */
    public OwnedPosition[] monitored() {
        final Slots<OwnedPosition> found = find(0, shards.end(), true);
        final IntHashSet shardIds = new IntHashSet();
        for (SyntheticOrder order = orders.firstOpen(); order != null; order = orders.after(order)) {
            final Shard shard = order.shard();
            final long lots = walletLots(order);
            final long ticks = order.terms().triggerTicks();
            final StopState state = lots == 0
                    ? StopState.NONE
                    : unlessBlocked(stateOf(order, 0), shard, ExitRules.governingId(order), lots, ticks);
            if (state.isUnprotected() && shardIds.add(shard.shardId())) {
                found.add(new OwnedPosition(
                        shard.shardId(),
                        OwnedPosition.WALLET_ID,
                        lots,
                        ticks,
                        state,
                        hasStalePrices(shard, nowNs),
                        shard.account().hasKillFile(shard.shardId()),
                        Backstop.NONE));
            }
        }
        return toArray(found);
    }

    /** The part of an active stop that protects unowned coins. */
    private static long walletLots(SyntheticOrder order) {
        final boolean isSpotSale =
                order.side() == Side.SELL && order.shard().instrument().kind().isSpot();
        return isSpotSale && order.role() == OrderRole.STOP && OwnerStops.isActive(order)
                ? Math.min(order.leavesLots(), order.purpose().extraLots())
                : 0;
    }

    private StopState stateOf(SyntheticOrder stop, long lots) {
        final Shard shard = stop.shard();
        final boolean isWhole =
                coveredLots.get(Hashing.compoundKey(shard.shardId(), OwnerStops.ownerOf(stop))) >= Math.abs(lots);
        if (!isWhole && shard.lostStops().signedTicks(OwnerStops.ownerOf(stop)) != 0) {
            return StopState.CANCELLED;
        } else if (stop.role() == OrderRole.STOP && lacksItsPrice(stop)) {
            return stop.isTriggered() ? StopState.BLOCKED : StopState.NO_PRICES;
        } else if (!stop.isTriggered()) {
            return isWhole ? StopState.ARMED : StopState.PARTIAL;
        }
        final boolean awaitsOthers = stop.state() == OrderState.WAITING
                && stop.terms().algorithm() == Algorithm.NONE
                && (stop.sliceTimerId() == Timers.NONE || stop.reason() == RejectReason.REDUCE_ONLY);
        final boolean isWithdrawn = stop.role() == OrderRole.STOP && stop.goal() == SyntheticOrder.Goal.REPLACE;
        if (awaitsOthers || isWithdrawn || stop.attempt().isDeferred() || stop.state() == OrderState.IN_DOUBT) {
            return StopState.BLOCKED;
        }
        if (stop.role() == OrderRole.STOP && stop.state() == OrderState.WAITING && stop.reason() != RejectReason.NONE) {
            return StopState.REFUSED; // also after a partial fill, and between slices
        }
        final boolean isRetried =
                stop.sliceTimerId() != Timers.NONE || stop.attempt().number() > 1;
        return isRetried
                        && stop.attempt().filledLots() == 0
                        && stop.state() != OrderState.WORKING
                        && stop.terms().algorithm() == Algorithm.NONE
                ? StopState.REFUSED
                : StopState.TRIGGERED;
    }

    /** Whether the market has passed a stop's limit price, or the price that triggers it does not follow the market. */
    private boolean lacksItsPrice(SyntheticOrder stop) {
        final Book book = stop.shard().book();
        if (stop.isTriggered()) {
            return !TriggerList.isMarketable(stop);
        } else if (stop.terms().triggerBy() == TriggerBy.MARK) {
            return book.markTicks() == 0
                    || nowNs - book.markedNs()
                            > Math.max(MARK_TIMEOUT_NS, stop.shard().limit(RiskLimit.STALE_AFTER_NS));
        }
        return stop.terms().triggerBy() == TriggerBy.LAST
                && TriggerList.isReached(
                        stop.terms(),
                        TriggerList.price(book, TriggerBy.QUOTE, stop.side().opposite()));
    }

    private StopState unlessBlocked(StopState state, Shard shard, int strategyId, long lots, long stopTicks) {
        final Instrument instrument = shard.instrument();
        if (isKilled(scopes.total())
                || isKilled(shard.scope())
                || isKilled(scopes.find(Scope.ACCOUNT, shard.account().accountId()))
                || isKilled(scopes.find(Scope.STRATEGY, strategyId))) {
            return StopState.KILLED;
        } else if (shard.account().hasKillFile(shard.shardId())) {
            return StopState.KILL_FILE;
        } else if (hasStalePrices(shard, nowNs)) {
            return StopState.NO_PRICES;
        } else if (!shard.account().isLeased()) {
            return StopState.NO_GATEWAY;
        } else if (isBelowMinimum(
                shard,
                lots,
                (state == StopState.ARMED || state == StopState.PARTIAL) && stopTicks > 0
                        ? stopTicks
                        : shard.book().bidTicks())) {
            return StopState.BELOW_MINIMUM;
        }
        return instrument.status() == InstrumentStatus.TRADING
                        && !shard.account().isRefused()
                ? state
                : StopState.REFUSED;
    }

    public static boolean hasStalePrices(Shard shard, long nowNs) {
        return !shard.book().isFresh(nowNs, shard.limit(RiskLimit.STALE_AFTER_NS));
    }

    private boolean isKilled(@Nullable RiskScope scope) {
        return scope != null && (exitsSurviveHalts ? scope.suspendsExits() : scope.state() == TradingState.HALTED);
    }

    public static boolean isBelowMinimum(Shard shard, long signedLots, long ticks) {
        final Instrument instrument = shard.instrument();
        final long lots = Math.abs(signedLots);
        final boolean isExempt = !instrument.kind().isSpot()
                && Long.signum(signedLots) * shard.position().lots() >= lots;

        final long units = instrument.notionalUnits(ticks, lots);
        final boolean hasMinNotional = !isExempt && instrument.filters().marketHasMinNotional();
        return lots
                        < Math.max(
                                instrument.minQuantityLots(),
                                instrument.filters().marketMinLots())
                || (hasMinNotional && units != Money.OVERFLOW && units < instrument.minNotionalUnits());
    }
}
