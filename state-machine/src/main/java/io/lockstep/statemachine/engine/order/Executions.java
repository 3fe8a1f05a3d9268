package io.lockstep.statemachine.engine.order;

import io.lockstep.statemachine.engine.AnomalyKind;
import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Limit;
import io.lockstep.statemachine.engine.Limits;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Outputs;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.SeenIds;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.ledger.Assets;
import io.lockstep.statemachine.engine.ledger.Bookkeeper;
import io.lockstep.statemachine.engine.outbox.Account;
import io.lockstep.statemachine.engine.outbox.Leases;
import io.lockstep.statemachine.engine.outbox.OutboxEntry;
import io.lockstep.statemachine.engine.outbox.OutboxKind;
import io.lockstep.statemachine.engine.risk.StateCause;
import io.lockstep.statemachine.engine.risk.Supervision;
import io.lockstep.statemachine.engine.strategy.StrategyRuntime;
import org.jspecify.annotations.Nullable;

/**
 * Applies what venues say. A fill counts in every state, because it happened, and exactly once, whoever tells it how
 * often; everything else goes through the table of {@link OrderState}.
 */
public final class Executions implements Leases.Listener {
    private final Limits limits;
    private final Assets assets;
    private final SyntheticOrders orders;
    private final OrderDesk desk;
    private final Bookkeeper bookkeeper;
    private final Supervision supervision;
    private final Outputs out;
    private final OrderListener listener;
    private final Levels levels;
    private final Trade trade = new Trade();
    private final BackstopOrders backstops;

    public Executions(
            Limits limits,
            Assets assets,
            SyntheticOrders orders,
            OrderDesk desk,
            Bookkeeper bookkeeper,
            Supervision supervision,
            Outputs out,
            StrategyRuntime strategies,
            BackstopOrders backstops,
            Levels levels) {
        this.backstops = backstops;
        this.limits = limits;
        this.assets = assets;
        this.orders = orders;
        this.desk = desk;
        this.bookkeeper = bookkeeper;
        this.supervision = supervision;
        this.out = out;
        listener = strategies;

        this.levels = levels;
    }

    /** Anything but a fill. */
    public RejectReason onReport(Shard shard, ExecutionReport report) {
        final SyntheticOrder named = orders.find(report.orderId());
        final @Nullable SyntheticOrder order = named != null && named.shard() == shard ? named : null;
        if (report.attempt() == 0 && report.kind() == ExecutionKind.ACCEPTED && report.venueOrderId() > 0) {
            final int state = order == null ? 0 : order.attempt.state.ordinal() + 1;
            out.anomaly(
                    AnomalyKind.UNKNOWN_OPEN_ORDER, shard.shardId(), report.orderId(), report.venueOrderId(), state);
            if (levels.has(Behaviour.BACKSTOPS)) {
                desk.policy().backstops().onUnknownOrder(shard, report);
            }
            return RejectReason.NONE;
        }
        if (report.attempt() == 0
                && report.kind() == ExecutionKind.EXPIRED
                && desk.policy().backstops().onEndedBackstop(shard, report)) {
            return RejectReason.NONE;
        }
        if (order == null || report.attempt() == 0 || isOfLostOrder(order, report)) {
            return RejectReason.UNKNOWN_ORDER;
        }
        final Attempt attempt = order.attempt;
        if (report.attempt() != attempt.number) {
            return RejectReason.OUT_OF_SEQUENCE; // an earlier attempt: it has ended
        }
        if (order.isBackstop() && order.isEnded()) {
            return RejectReason.NONE; // a conditional order and the order that it triggers both report an end
        }
        if (order.purpose().isSweep() && attempt.state == OrderState.FILLED) {
            return RejectReason.NONE; // a gateway reports any completed order with a fraction of a lot as shrunk
        }
        final ExecutionKind kind = wasShrunk(attempt, report) ? ExecutionKind.EXPIRED : report.kind();
        final OrderState next =
                OrderState.next(attempt.state, kind, attempt.quantityLots - attempt.filledLots, attempt.filledLots);
        if (next == null) {
            impossible(order, kind);
            return RejectReason.IMPOSSIBLE_TRANSITION;
        }

        // From here on the report must succeed.
        if (report.venueOrderId() != 0) {
            attempt.venueOrderId = report.venueOrderId();
        }
        if (report.venueCode() != 0) {
            attempt.venueCode = report.venueCode();
        }
        enter(order, next, kind);
        return RejectReason.NONE;
    }

    /** An ACCEPTED with a quantity reports that the venue completed the attempt with that quantity. */
    private boolean wasShrunk(Attempt attempt, ExecutionReport report) {
        return report.kind() == ExecutionKind.ACCEPTED
                && report.quantityLots() > 0
                && report.quantityLots() < attempt.quantityLots
                && levels.has(Behaviour.SHRUNK_ATTEMPTS);
    }

    /** A fill of an order of ours, or of one that is none of ours. */
    public RejectReason onFill(Shard shard, ExecutionReport fill) {
        if (fill.venueCode() != ExecutionReport.UNREPRESENTABLE || !levels.has(Behaviour.UNREPRESENTABLE_FILLS)) {
            return book(shard, fill, 0);
        }
        final long fractionUnits = fill.fractionUnits(shard.instrument().unitsPerLot());
        return fractionUnits > 0 && fill.priceTicks() > 0 && levels.has(Behaviour.FINER_FILLS)
                ? book(shard, fill, fractionUnits)
                : onUnrepresentable(shard, fill);
    }

    /** Halts only once, although every takeover reports the fill again. */
    private RejectReason onUnrepresentable(Shard shard, ExecutionReport fill) {
        if (shard.tradeIds().contains(fill.tradeId())) {
            return RejectReason.DUPLICATE_FILL;
        }
        remember(shard, fill);
        anomaly(AnomalyKind.POSITION_OVERFLOW, shard, fill, 0);
        supervision.halt(shard, StateCause.LEDGER_FULL);
        return RejectReason.CAPACITY;
    }

    private RejectReason book(Shard shard, ExecutionReport fill, long fractionUnits) {
        final boolean isNumbered =
                levels.has(Behaviour.FILLS_NUMBERED_APART) ? fill.tradeId() != 0 : fill.tradeId() > 0;
        if (fill.priceTicks() <= 0 || fill.quantityLots() < (fractionUnits > 0 ? 0 : 1) || !isNumbered) {
            return RejectReason.INVALID_VALUE;
        }
        if (shard.tradeIds().contains(fill.tradeId())) {
            return RejectReason.DUPLICATE_FILL;
        }
        final @Nullable SyntheticOrder order = ours(shard, fill);
        final Side side = order == null ? fill.side() : order.terms.side;
        final int feeAssetId = fill.feeAssetHead() == 0
                ? shard.instrument().settleAssetId()
                : assets.idOf(fill.feeAssetHead(), fill.feeAssetTail());
        final long wholeUnits =
                Money.multiply(fill.quantityLots(), shard.instrument().unitsPerLot());
        final long signedUnits = side.sign() * Money.sum(wholeUnits, fractionUnits);
        final ExitPolicy.Trades trades = desk.policy().trades();
        trade.unitsBefore = shard.position().units();
        trade.costBefore = shard.position().costUnits();
        final long realisedBefore = shard.position().realisedUnits();
        final long feesBefore = shard.position().feesUnits();
        final boolean isCountable = order == null || Money.add(order.filledLots, fill.quantityLots()) != Money.OVERFLOW;
        if (!isCountable
                || !bookkeeper.bookFill(
                        shard,
                        signedUnits,
                        trades.unownedUnits(shard, order, fill),
                        fill.priceTicks(),
                        fill.feeUnits(),
                        feeAssetId,
                        fill.tradeId())) {
            anomaly(AnomalyKind.POSITION_OVERFLOW, shard, fill, 0);
            supervision.halt(shard, StateCause.LEDGER_FULL);
            return RejectReason.CAPACITY;
        }

        // From here on the fill must succeed.
        trade.isLate = remember(shard, fill);
        trade.priceTicks = fill.priceTicks();
        trade.feeUnits = shard.position().feesUnits() - feesBefore;
        trade.realisedUnits = shard.position().realisedUnits() - realisedBefore;
        trade.feeAssetId = feeAssetId;
        trade.thirdAssetFeeUnits = bookkeeper.thirdAssetFeeUnits();
        trades.attribute(shard, order, fill, trade);
        bookkeeper.rememberFill(shard, signedUnits, fill, trade.isLate);
        out.fillApplied(shard, side, feeAssetId, fill);
        out.positionChanged(shard);
        onBooked(shard, order, fill, fractionUnits);
        trades.afterFill(shard);
        if (order == null && levels.has(Behaviour.RECOVERED_OWNERS)) {
            expireReusedAttempt(shard, fill);
        }
        return RejectReason.NONE;
    }

    /** Ends an attempt whose id the venue holds for a lost order of the other side. No fill or cancellation would ever end it. */
    private void expireReusedAttempt(Shard shard, ExecutionReport lostFill) {
        final SyntheticOrder order = orders.find(lostFill.orderId());
        if (order != null
                && order.orderId < orders.firstSafeId()
                && order.shard() == shard
                && order.attempt.number == lostFill.attempt()
                && !isOfLostOrder(order, lostFill)
                && !order.attempt.state.isFinal()) {
            enter(order, OrderState.EXPIRED, ExecutionKind.EXPIRED);
        }
    }

    /** Counts a fill for its order, or reports that it has none. */
    private void onBooked(Shard shard, @Nullable SyntheticOrder order, ExecutionReport fill, long fractionUnits) {
        if (order != null) {
            orders.use(order);
            supervision.onExecution(shard, order.strategyId);
            count(order, fill, fractionUnits);
            orders.endUse();
        } else if (fill.fillOrigin() == FillOrigin.ORDER) {
            anomaly(AnomalyKind.FILL_OF_UNKNOWN_ORDER, shard, fill, fill.quantityLots());
        }
        if (fill.fillOrigin() != FillOrigin.ORDER) {
            onExchangeMade(shard, fill);
        }
    }

    /** Returns whether the fill arrived after one that follows it at the venue. */
    private boolean remember(Shard shard, ExecutionReport fill) {
        final SeenIds seen = shard.tradeIds();
        if (shard.instrument().venue().hasTextIds()) {
            seen.addTimed(fill.tradeId(), fill.venueTimeNs(), limits.of(Limit.TRADE_IDS));
            return seen.isLate(fill.venueTimeNs());
        }
        seen.add(fill.tradeId(), limits.of(Limit.TRADE_IDS));
        return seen.isLate(fill.tradeId());
    }

    /** The venue itself traded our position: what we believed of it is no longer what strategies planned for. */
    private void onExchangeMade(Shard shard, ExecutionReport fill) {
        anomaly(AnomalyKind.EXCHANGE_MADE_FILL, shard, fill, fill.fillOrigin().ordinal() + 1);
        if (fill.fillOrigin() != FillOrigin.SETTLEMENT) {
            supervision.halt(shard, StateCause.EXCHANGE_MADE_FILL);
        }
    }

    /**
     * The account's lease ended: what its holder was asked to place and nobody answered may have been sent; and what became
     * of an order whose cancel was refused, which its holder was to find out, its successor learns by being asked.
     */
    @Override
    public void onLeaseEnded(Account account, long firstUnsentSequence) {
        OutboxEntry next;
        for (OutboxEntry entry = account.firstUnsettled(); entry != null; entry = next) {
            next = entry.next(); // an attempt that ends leaves the outbox
            final boolean isOfNextLease = entry.epoch() > account.epoch();
            if (entry.kind() == OutboxKind.PLACE
                    && !isOfNextLease
                    && entry.order().attempt.state == OrderState.PENDING) {
                if (entry.sequence() >= firstUnsentSequence
                        && entry.order().role().isExit()) {
                    withdraw(entry.order(), NotSentCause.LEASE_CHANGED);
                } else {
                    enter(entry.order(), OrderState.IN_DOUBT, ExecutionKind.IN_DOUBT);
                }
            }
        }
        for (SyntheticOrder order = orders.firstOpen(); order != null; order = orders.after(order)) {
            if (order.shard().account() == account) {
                desk.worker().requestCancel(order);
                desk.backstopAgenda().onOrder(order);
            }
        }
    }

    void onReleased(SyntheticOrder order) {
        listener.onReleased(order);
    }

    /** Ends an attempt that no gateway has seen. */
    void withdraw(SyntheticOrder order, NotSentCause cause) {
        order.attempt.venueCode = cause.code();
        enter(order, OrderState.NOT_SENT, ExecutionKind.NOT_SENT);
    }

    private @Nullable SyntheticOrder ours(Shard shard, ExecutionReport fill) {
        final SyntheticOrder order = orders.find(fill.orderId());
        if (order != null
                && (isOfLostOrder(order, fill)
                        || (order.orderId < orders.firstSafeId() && order.terms.side != fill.side()))) {
            return null; // an order in the lost part of the log had the same id
        }
        return order != null
                        && order.shard() == shard
                        && fill.attempt() >= (order.isBackstop() ? Attempt.BACKSTOP : 1)
                        && fill.attempt() <= order.attempt.number
                ? order
                : null;
    }

    /** Whether the report's owner shows that a lost order had the same id. An earlier attempt may also have had another owner, or none. */
    private boolean isOfLostOrder(SyntheticOrder order, ExecutionReport report) {
        return report.ownerId() != order.attempt.ownerId()
                && levels.has(Behaviour.OWNED_POSITIONS)
                && (report.attempt() == order.attempt.number
                        || (order.orderId < orders.firstSafeId() && report.ownerId() != ExecutionReport.UNKNOWN_OWNER));
    }

    private void count(SyntheticOrder order, ExecutionReport fill, long fractionUnits) {
        final Attempt attempt = order.attempt;
        final boolean isLate = order.isEnded() || fill.attempt() < attempt.number;
        final long lots =
                fill.quantityLots() + (fractionUnits == 0 ? 0 : FillFractions.addToOrder(order, fractionUnits));
        order.filledLots += lots;
        if (isLate) {
            anomaly(AnomalyKind.LATE_FILL, order, fill.tradeId(), fill.quantityLots());
        }
        if (order.leavesLots() < 0) {
            anomaly(AnomalyKind.OVERFILL, order, fill.tradeId(), -order.leavesLots());
        }
        listener.onFill(order, fill.priceTicks(), lots);
        if (order.isBackstop()) {
            desk.policy().backstops().onFill(order, lots);
        } else {
            desk.policy().trades().onFill(order, lots);
        }
        if (fill.attempt() < attempt.number) {
            goOn(order);
            return;
        }
        attempt.filledLots +=
                fill.quantityLots() + (fractionUnits == 0 ? 0 : FillFractions.addToAttempt(order, fractionUnits));
        final OrderState next = OrderState.next(
                attempt.state, ExecutionKind.FILL, attempt.quantityLots - attempt.filledLots, attempt.filledLots);
        if (next == null) {
            throw new IllegalStateException("a fill must be possible in every state: " + attempt.state);
        }
        enter(order, next, ExecutionKind.FILL);
    }

    private void enter(SyntheticOrder order, OrderState next, ExecutionKind event) {
        final Attempt attempt = order.attempt;
        final OrderState from = attempt.state;
        final RequestState placeBefore = attempt.placeRequest;
        final RequestState cancelBefore = attempt.cancelRequest;
        attempt.state = next;
        attempt.placeRequest = RequestState.nextOfPlace(placeBefore, event);
        attempt.cancelRequest = RequestState.nextOfCancel(cancelBefore, event, next.isFinal());
        order.shard().changeInDoubt(doubts(next) - doubts(from));
        if (next.isFinal() && !from.isFinal()) {
            LiveAttempts.quote(order, -1);
        }
        desk.worker().settleAnswered(attempt, event == ExecutionKind.FILL && awaitsQuery(order));
        final boolean requestsChanged = placeBefore != attempt.placeRequest || cancelBefore != attempt.cancelRequest;
        if (from != next || next == OrderState.PARTIALLY_FILLED || requestsChanged) {
            out.attemptChanged(order);
        }
        final Shard shard = order.shard();
        final boolean releasesExit = next.isFinal() && order.listKind == ListKind.BRACKET && !order.isEntry();
        if (order.isBackstop() && !order.isEnded()) {
            backstops.onAttempt(order, event);
        } else if (event == ExecutionKind.CANCEL_REJECTED && !order.isEnded()) {
            desk.worker().changed(order); // it lives on, or its end is on its way: asking again would not help
        } else if (event == ExecutionKind.FILL
                || !from.isFinal()
                || !order.role().isExit()) {
            goOn(order); // but a further report of an ended attempt must not cut an exit's pause short
        }
        if (releasesExit) {
            desk.worker().rules().onExitReleased(shard);
        }
    }

    /** A takeover can report a fill before its gateway has received the request to query that attempt. The request must then be repeated. */
    private boolean awaitsQuery(SyntheticOrder order) {
        final OutboxEntry request = order.attempt.placeEntry;
        return order.attempt.state == OrderState.PARTIALLY_FILLED
                && request != null
                && request.epoch() != order.shard().account().epoch()
                && levels.has(Behaviour.VENUE_EVENTS);
    }

    private void goOn(SyntheticOrder order) {
        if (!order.isEnded()) {
            desk.worker().goOn(order);
        } else if (order.leavesLots() <= 0 && order.state != OrderState.FILLED) {
            order.state = OrderState.FILLED;
            out.orderChanged(order);
            if (!order.isBackstop()) {
                listener.onOrder(order);
            }
        }
    }

    private static int doubts(OrderState state) {
        return state == OrderState.IN_DOUBT ? 1 : 0;
    }

    private void impossible(SyntheticOrder order, ExecutionKind kind) {
        anomaly(AnomalyKind.IMPOSSIBLE_TRANSITION, order, order.attempt.state.ordinal() + 1, kind.ordinal() + 1);
    }

    private void anomaly(AnomalyKind kind, Shard shard, ExecutionReport fill, long second) {
        out.anomaly(kind, shard.shardId(), fill.orderId(), fill.tradeId(), second);
    }

    private void anomaly(AnomalyKind kind, SyntheticOrder order, long first, long second) {
        out.anomaly(kind, order.shard().shardId(), order.orderId, first, second);
    }
}
