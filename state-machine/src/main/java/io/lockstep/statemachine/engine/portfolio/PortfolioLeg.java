package io.lockstep.statemachine.engine.portfolio;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.order.HedgeRole;
import io.lockstep.statemachine.engine.order.OrderState;
import io.lockstep.statemachine.engine.order.OrderTerms;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.protection.OwnerStops;
import org.jspecify.annotations.Nullable;

/** One shard of a portfolio, with the strategy's own position, target and exits. Requests take effect after the callback. */
public final class PortfolioLeg {

    private final StrategyPortfolio portfolio;
    private final int index;
    private final Shard shard;
    private final OwnPosition position;
    private final Target target;
    private final Exits exits;
    private final OpenTrade trade;
    private final NextExits nextExits = new NextExits(this);

    /** Whether the rebalancer must look at it; false between inputs. */
    boolean needsWork;

    /** Whether it is part of the rebalancer's current pass. */
    boolean isInPass;

    PortfolioLeg(StrategyPortfolio portfolio, int index, Shard shard, StateBlocks blocks, StateBlocks laterBlocks) {
        this.portfolio = portfolio;
        this.index = index;
        this.shard = shard;
        position = new OwnPosition(shard, blocks);
        target = new Target(shard, blocks, new TargetLimit(shard, laterBlocks));
        exits = new Exits(shard, blocks, laterBlocks);
        trade = new OpenTrade(this, portfolio.tradeBlocks(), new TradeHistory(shard, laterBlocks));
    }

    /** @param value lots, or for a weight parts per billion of equity */
    public void requestTarget(Target.Kind kind, long value) {
        if (value == 0) {
            PortfolioHedges.onClose(hedge());
        }
        if (value == 0
                && position.units() == 0
                && !target.isPending()
                && shard.scope().openOrders() == 0) {
            return; // strategies repeat close() on every bar
        }
        if (target.isManual()
                && Long.signum(value) * lots() >= 0
                && ((kind == Target.Kind.WEIGHT && value != 0) || Math.abs(value) >= Math.abs(target.value()))) {
            return; // a strategy that repeats its target must not undo an operator's close
        }
        if (CloseOuts.isLasting(this)) {
            // A halt drops a strategy's target, and the operator's close must not go with it.
            if (Long.signum(value) * lots() >= 0) {
                reduceManually(value);
                return;
            } else if (!target.isClosingOut()) {
                target.setCloseOut(Target.CloseOut.OPERATOR);
            }
        }
        if (!target.isPending() && !target.isClosingOut()) {
            target.setFailures(0);
        }
        target.set(
                value == 0 ? Target.Kind.LOTS : kind,
                value,
                portfolio.nowNs(),
                portfolio.orders().nextOrderId());
        target.setRetryNs(Math.min(target.retryNs(), portfolio.nowNs() + LegTimers.RETRY_NS));
        if (target.retryNs() != 0) {
            portfolio.agenda().expect(target.retryNs());
        }
        markChanged();
    }

    /** @param level see {@link Exits#level} */
    public void requestExit(ExitKind kind, long level) {
        nextExits.beforeRequest(kind);
        setExit(kind, level);
    }

    /** Unlike a strategy's request, this also applies to a hedged trade that is being reversed. */
    public void setExit(ExitKind kind, long level) {
        exits.request(kind, level);
        trade.onExitRequested(kind);
        markChanged();
    }

    /** Sets the stop-loss of a position that this side closes, unless it has a stop at least as near, or is being closed or reversed. */
    public void tightenStop(Side side, long ticks) {
        if (side.sign() * lots() < 0
                && Long.signum(target.value()) != side.sign()
                && target.closeOut() != Target.CloseOut.EXIT_TRIGGERED
                && OwnerStops.isNearer(
                        side, ticks, OwnerStops.nearestStopTicks(portfolio.orders(), shard, strategyId()))) {
            setExit(ExitKind.STOP_LOSS, ticks);
        }
    }

    /** The levels of a pending reversal belong to the next position, so this one is then closed as persistently as by the stop. */
    public void takeOverStop(Side side, long ticks) {
        tightenStop(side, ticks);
        if (Long.signum(target.value()) == side.sign() && !reliesOnStop()) {
            target.setCloseOut(Target.CloseOut.EXIT_TRIGGERED);
            target.setFailures(0);
            if (target.orderId() == SyntheticOrder.NONE) {
                target.setRetryNs(0);
            }
            markChanged();
        }
    }

    /** Requests the cancellation of the limit orders that have been proposed so far. */
    public void requestCancelAll() {
        target.limit().cancel();
        requestCancelUntimed();
    }

    /** The same, except for the order of a target, whose timeout the engine runs. */
    public void requestCancelUntimed() {
        target.cancelBelow(portfolio.orders().nextOrderId());
        markChanged();
    }

    /** The venue has triggered the stop, so whatever its order leaves is closed too. */
    public void onBackstopFill() {
        if (target.closeOut() != Target.CloseOut.EXIT_TRIGGERED) {
            exits.clearLevels();
            trade.setTriggeredExit(ExitKind.STOP_LOSS);
            closeOut(Target.CloseOut.EXIT_TRIGGERED);
        }
    }

    /** The exit that the rebalancer's next order continues; null if that order follows a signal or a command. */
    @Nullable
    ExitKind continuedExit() {
        return target.closeOut() == Target.CloseOut.EXIT_TRIGGERED && !target.isManual() ? trade.triggeredExit() : null;
    }

    public boolean hasClosableRemainder() {
        return trade.hasRemainder() && side() != 0;
    }

    /** @param isForced whether the close passes a kill and needs no prices */
    public void close(boolean isForced) {
        if (isForced) {
            reduceManually(0);
        } else if (!target.isClosingOut()) {
            closeOut(Target.CloseOut.OPERATOR);
        }
    }

    /** Drops the target, and supersedes the orders that have been proposed so far. */
    public void abandonTarget() {
        target.set(Target.Kind.NONE, 0, portfolio.nowNs(), portfolio.orders().nextOrderId());
        target.setFailures(0);
        markChanged();
    }

    public void closeOut(Target.CloseOut cause) {
        target.set(Target.Kind.NONE, 0, portfolio.nowNs(), portfolio.orders().nextOrderId());
        target.setCloseOut(cause);
        target.setFailures(0);
        target.setRetryNs(0);
        markChanged();
    }

    void reduceManually(long keptLots) {
        target.set(
                Target.Kind.KEPT_LOTS,
                keptLots,
                portfolio.nowNs(),
                portfolio.orders().nextOrderId());
        target.setFailures(0);
        target.setRetryNs(0);
        markChanged();
    }

    public void book(long priceTicks, long units, long feeUnits) {
        trade.book(priceTicks, units, feeUnits);
        if (trade.hasRemainder() && Long.signum(units) * lots() >= 0) {
            trade.setRemainder(false); // it is closed, or part of a new position
        }
        markChanged();
    }

    /** Drops a target that was a reduction, if trades that it did not send have gone beyond it. It would otherwise buy back. */
    public void dropPassedReduction(long lotsBefore) {
        final int side = Long.signum(lotsBefore);
        final long wantedLots = side * target.value();
        final SyntheticOrder working = portfolio.orders().findOpen(target.orderId());
        final boolean isNewer = target.isClosingOut() || (working != null && !target.owns(working.orderId()));
        if (target.kind() != Target.Kind.WEIGHT
                && !isNewer
                && wantedLots > 0
                && wantedLots <= side * lotsBefore
                && wantedLots > side * lots()) {
            target.drop();
        }
    }

    public void markChanged() {
        needsWork = true;
        portfolio.markChanged(this);
    }

    /** The position, rounded toward zero to the step of a market order. */
    public long lots() {
        final long units = position.units();
        return units == 0
                ? 0
                : OrderSizes.toStep(shard, units / shard.instrument().unitsPerLot());
    }

    /** The sign of the position; 0 if it is too small to be closed. */
    public int side() {
        final long lots = lots();
        return lots != 0 && OrderSizes.isTradable(shard, -lots) ? Long.signum(lots) : 0;
    }

    /** The sign of its own target, or of its part in a hedged trade or target while it is flat. */
    public int targetSide() {
        final int hedgedSide = PortfolioHedges.targetSide(this);
        final HedgedPosition hedge = hedge();
        // An earlier close can still wait for an entry in doubt. The hedged trade's exits must outlast it.
        final boolean hasOwnTarget = target.isPending() && (target.value() != 0 || hedge == null || !hedge.hasPhase());
        return hedgedSide == 0 || hasOwnTarget || side() != 0 ? Long.signum(target.value()) : hedgedSide;
    }

    /** Whether it will have a position once its target is reached. */
    public boolean isInvested() {
        final boolean mayStay = !target.isPending() || target.limit().isSet();
        return targetSide() != 0 || (mayStay && !target.isClosingOut() && side() != 0);
    }

    /** Whether a stop is set for the position, or a triggered exit is still closing it. */
    public boolean reliesOnStop() {
        final boolean trails = exits.level(ExitKind.TRAILING_STOP) != 0 && !awaitsActivation();
        final boolean isSet = exits.level(ExitKind.STOP_LOSS) != 0 || trails;
        return (isSet && exits.side() == Long.signum(lots())) || target.closeOut() == Target.CloseOut.EXIT_TRIGGERED;
    }

    /** The ticks between a price and the nearest waiting stop; {@link Long#MAX_VALUE} if there is none. */
    public long stopDistance(long ticks) {
        final SyntheticOrder trailing = portfolio.orders().findOpen(exits.orderId(ExitKind.TRAILING_STOP));
        final long level = exits.level(ExitKind.STOP_LOSS);
        return Math.min(
                level == 0 ? Long.MAX_VALUE : Math.abs(level - ticks),
                trailing == null ? Long.MAX_VALUE : Math.abs(trailing.terms().triggerTicks() - ticks));
    }

    /** Whether the trailing stop has an activation price that the market has not reached yet. */
    boolean awaitsActivation() {
        if (trade.activationTicks() == 0) {
            return false;
        }
        final SyntheticOrder order = portfolio.orders().findOpen(exits.orderId(ExitKind.TRAILING_STOP));
        return order == null ? exits.bestTicks() == 0 : order.awaitsActivation();
    }

    /** Whether the last attempt to place an exit, or to close the position, has failed, or an entry holds up the close. */
    public boolean isExitFailing() {
        final SyntheticOrder working = portfolio.orders().findOpen(target.orderId());
        return exits.retryNs() != 0
                || target.failures() > 0
                || (trade.hasRemainder() && !target.isClosingOut())
                || (target.isClosingOut() && working != null && working.side().sign() == side());
    }

    /** Whether the position is to be closed at market, and no first attempt is on its way. */
    public boolean isCloseDelayed() {
        final SyntheticOrder working = portfolio.orders().findOpen(target.orderId());
        final boolean isClosing = target.isForcedOut()
                || target.isManual()
                || (target.isPending() && target.value() == 0 && !target.limit().isSet());
        return isClosing
                && (working == null
                        || isExitFailing()
                        || working.state() == OrderState.WAITING
                        || working.attempt().isDeferred()
                        || working.state() == OrderState.IN_DOUBT);
    }

    /** Whether an operator's market orders are about to take from this position, so that closing it now could reverse it. */
    public boolean isClosedFromOutside() {
        final long lots = closingLots(SyntheticOrder.NO_STRATEGY);
        return lots > 0 && lots > Long.signum(position.units()) * shard.owners().sharedLots(shard);
    }

    /** Whether a market order that is not sent yet would pass the target, because a trade from outside has changed the position. */
    public boolean wouldOvershoot(SyntheticOrder order) {
        final boolean hasLots = target.isClosingOut() || (target.isPending() && target.kind() != Target.Kind.WEIGHT);
        return (order.state() == OrderState.WAITING || order.attempt().isDeferred())
                && hasLots
                && order.leavesLots()
                        > order.side().sign()
                                * ((target.isClosingOut() ? 0 : OrderSizes.toStep(shard, target.value())) - lots());
    }

    /** The signed part of the position that the strategy's own market orders are not already closing. */
    public long unclaimedUnits() {
        final long closingUnits =
                closingLots(portfolio.strategyId()) * shard.instrument().unitsPerLot();
        return Long.signum(position.units()) * Math.max(0, Math.abs(position.units()) - closingUnits);
    }

    /** The quantity of an owner's market orders against this position that may be at the venue. */
    private long closingLots(int strategyId) {
        final Side side = position.units() > 0 ? Side.SELL : Side.BUY;
        long lots = 0;
        SyntheticOrder order =
                shard.exposure().workingLots(side) == 0 ? null : shard.orders().first();
        for (; order != null; order = order.nextInShard()) {
            if (order.strategyId() == strategyId
                    && order.side() == side
                    && order.terms().type().isAtMarket()
                    && !order.attempt().state().isFinal()) {
                lots += order.reservedLots();
            }
        }
        return lots;
    }

    /** The last trade price, kept within the quote; 0 without market data. */
    public long priceTicks() {
        final Book book = shard.book();
        final long last = book.lastTradeTicks();
        if (book.twiceMidTicks() == 0) {
            return last;
        }
        return last == 0 ? book.twiceMidTicks() / 2 : Math.max(book.bidTicks(), Math.min(last, book.askTicks()));
    }

    /** Realised and unrealised, after fees and funding. */
    public long pnlUnits() {
        return position.realisedUnits() + valueUnits() - position.costUnits();
    }

    long valueUnits() {
        return position.valueUnits(shard.book().isEstimated() ? shard.book().reportedTicks() : priceTicks());
    }

    public boolean isWarm() {
        for (BarPeriod period : portfolio.periods()) {
            if (period.series(this).size() < period.warmup()) {
                return false;
            }
        }
        return true;
    }

    /** The oldest open limit order of the strategy on this leg; null if there is none. */
    public @Nullable SyntheticOrder firstLimitOrder() {
        return skipOthers(shard.orders().first());
    }

    /** The number of limit orders that the strategy has placed itself, and that can still fill. */
    public int openOrders() {
        int count = 0;
        for (SyntheticOrder order = firstLimitOrder(); order != null; order = nextLimitOrder(order)) {
            count += order.leavesLots() > 0 && order.hedgeRole() == HedgeRole.NONE ? 1 : 0;
        }
        return count;
    }

    /** @param order must still be open */
    public @Nullable SyntheticOrder nextLimitOrder(SyntheticOrder order) {
        return skipOthers(order.nextInShard());
    }

    private @Nullable SyntheticOrder skipOthers(@Nullable SyntheticOrder from) {
        SyntheticOrder order = from;
        while (order != null
                && (order.strategyId() != portfolio.strategyId()
                        || order.terms().type() != OrderType.LIMIT)) {
            order = order.nextInShard();
        }
        return order;
    }

    /** Whether a limit order that is being cancelled could still fill. */
    boolean awaitsCancels() {
        for (SyntheticOrder order = firstLimitOrder(); order != null; order = nextLimitOrder(order)) {
            if (target.supersedes(order) || order.goal() == SyntheticOrder.Goal.CANCEL) {
                return true;
            }
        }
        return false;
    }

    /** Whether the rebalancer has cleared the way for a triggered exit. */
    public boolean isReadyToExit() {
        return !needsWork && target.orderId() == SyntheticOrder.NONE && !awaitsCancels();
    }

    /** Whether a new limit order must be held back, because earlier requests are about to free or change the position. */
    public boolean holdsLimitOrders() {
        return target.isPending()
                || target.isClosingOut()
                || target.orderId() != SyntheticOrder.NONE
                || awaitsCancels();
    }

    /** Whether the trade rules forbid a new position now. */
    public boolean refusesEntry() {
        return portfolio.rules().entryRefusal(this) != null;
    }

    /** The quantity that a limit order may have: a spot sale must not offer coins that are not the strategy's own. */
    public long allowedLots(OrderTerms terms) {
        final long stepLots = shard.instrument().quantityStepLots();
        if (terms.side() == Side.BUY || !shard.instrument().kind().isSpot()) {
            return terms.quantityLots();
        }
        long freeLots = position.units() / shard.instrument().unitsPerLot();
        for (SyntheticOrder order = firstLimitOrder(); order != null; order = nextLimitOrder(order)) {
            freeLots -= order.side() == Side.SELL ? order.reservedLots() : 0;
        }
        return Math.min(terms.quantityLots(), Math.max(0, freeLots) / stepLots * stepLots);
    }

    StrategyPortfolio portfolio() {
        return portfolio;
    }

    /** When its next timeout, retry or profit target by age is due; {@link Long#MAX_VALUE} is never. */
    public long nextDueNs() {
        return LegTimers.nextNs(this);
    }

    public int strategyId() {
        return portfolio.strategyId();
    }

    public int index() {
        return index;
    }

    public Shard shard() {
        return shard;
    }

    public OwnPosition position() {
        return position;
    }

    public Target target() {
        return target;
    }

    public Exits exits() {
        return exits;
    }

    public NextExits nextExits() {
        return nextExits;
    }

    public OpenTrade trade() {
        return trade;
    }

    /** Null unless it is a leg of a hedged position. */
    public @Nullable HedgedPosition hedge() {
        return shard.owners().hedge(strategyId());
    }
}
