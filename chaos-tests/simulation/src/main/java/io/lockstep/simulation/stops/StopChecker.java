package io.lockstep.simulation.stops;

import io.lockstep.codecs.ClientOrderId;
import io.lockstep.codecs.log.SubmitOrdersDecoder;
import io.lockstep.codecs.log.TransferReportDecoder;
import io.lockstep.codecs.outbox.AttemptChangedDecoder;
import io.lockstep.codecs.outbox.BotLeaseInfoDecoder;
import io.lockstep.codecs.outbox.CancelAttemptDecoder;
import io.lockstep.codecs.outbox.FeedChangedDecoder;
import io.lockstep.codecs.outbox.FeedState;
import io.lockstep.codecs.outbox.FillAppliedDecoder;
import io.lockstep.codecs.outbox.InputRejectedDecoder;
import io.lockstep.codecs.outbox.LeaseChangedDecoder;
import io.lockstep.codecs.outbox.LeaseRefusedDecoder;
import io.lockstep.codecs.outbox.LevelChangedDecoder;
import io.lockstep.codecs.outbox.OrderChangedDecoder;
import io.lockstep.codecs.outbox.OrderState;
import io.lockstep.codecs.outbox.OrderType;
import io.lockstep.codecs.outbox.OrdersOpenedDecoder;
import io.lockstep.codecs.outbox.PlaceOrderDecoder;
import io.lockstep.codecs.outbox.PostedDecoder;
import io.lockstep.codecs.outbox.PostingReason;
import io.lockstep.codecs.outbox.RejectReason;
import io.lockstep.codecs.outbox.RiskLimit;
import io.lockstep.codecs.outbox.RiskLimitChangedDecoder;
import io.lockstep.codecs.outbox.StrategyChangedDecoder;
import io.lockstep.codecs.outbox.StrategyState;
import io.lockstep.codecs.outbox.TradingStateChangedDecoder;
import io.lockstep.simulation.stops.Order.Role;
import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.ClusterObserver;
import io.lockstep.simulation.world.Exemption;
import io.lockstep.simulation.world.LogEntry;
import io.lockstep.simulation.world.Mark;
import io.lockstep.simulation.world.TradedWorld;
import io.lockstep.simulation.world.Violation;
import io.lockstep.simulation.world.VirtualTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;

/** Follows a log entry by entry, and reviews all positions after each change and five times a second. */
public final class StopChecker {
    /** From this behaviour level on, the rules hold. */
    public static final int LEVEL = 9;

    /** From this one on, closes finish, and money belongs to its owners. */
    public static final int OUTCOME_LEVEL = 10;

    private static final long REVIEW_EVERY_NS = 200 * VirtualTime.MS;

    private final CellRecord cell;
    private final Ownership ownership;
    private final Inputs inputs;
    private final NewOrders newOrders;
    private final Attempts attempts;
    private final BotStops bots;
    private final ExitRules exits;
    private final BackstopRules backstops;
    private final CloseRules closes;
    private final TargetRules targets;
    private final List<Message> outputs = new ArrayList<>();
    private final List<Order> cancelledBackstops = new ArrayList<>();
    private final Set<Long> closedSessions = new HashSet<>();
    private boolean isCancellingBackstop;
    private long reviewedNs;

    public StopChecker(Setup setup, ClusterObserver observer) {
        cell = new CellRecord(setup, observer);
        ownership = new Ownership(cell, new Division(cell));
        closes = new CloseRules(cell);
        targets = new TargetRules(cell);
        inputs = new Inputs(cell, ownership, closes);
        newOrders = new NewOrders(cell);
        attempts = new Attempts(cell);
        bots = new BotStops(cell);
        exits = new ExitRules(cell);
        backstops = new BackstopRules(cell);
    }

    public void onOutput(DirectBuffer buffer, int offset, int length) {
        Message.addOutput(outputs, buffer, offset, length);
    }

    /** The outputs so far precede the entry's message, and are judged without it. */
    public void onTimersRun(LogEntry entry, UserView view) {
        if (!outputs.isEmpty()) {
            cell.verdicts.advance(entry.timeNs());
            applyOutputs(new Message(entry.bytes()), view);
            review(view);
            outputs.clear();
        }
    }

    /** To be called after the entry's outputs. */
    public void onApplied(LogEntry entry, UserView view) {
        cell.verdicts.advance(entry.timeNs());
        if (entry.kind() == LogEntry.Kind.SESSION_CLOSED) {
            closedSessions.add(entry.session());
        }
        final Message input = new Message(entry.bytes());
        final boolean isAccepted = entry.kind() == LogEntry.Kind.MESSAGE
                && !closedSessions.contains(entry.session())
                && outputs(InputRejectedDecoder.TEMPLATE_ID).isEmpty()
                && outputs(LeaseRefusedDecoder.TEMPLATE_ID).isEmpty();
        final Runnable afterOutputs = isAccepted ? inputs.apply(input, view) : () -> {};
        if (!outputs.isEmpty()) {
            applyOutputs(input, view);
        }
        outputs(BotLeaseInfoDecoder.TEMPLATE_ID)
                .forEach(each -> bots.onResponse(input, each.as(new BotLeaseInfoDecoder())));
        afterOutputs.run();
        final boolean isReviewDue = !outputs.isEmpty() || cell.verdicts.nowNs() - reviewedNs >= REVIEW_EVERY_NS;
        if (isReviewDue && cell.level <= OUTCOME_LEVEL) {
            targets.noteUnpublishedQuantities(view);
        }
        cell.level = view.level();

        if (!cell.setup.checksFromStart()
                && !cell.verdicts.isEnforcing()
                && outputs(LevelChangedDecoder.TEMPLATE_ID).stream()
                        .anyMatch(each -> each.as(new LevelChangedDecoder()).level() >= LEVEL)) {
            cell.verdicts.setEnforcing(true);
            cell.shards.forEach(shard -> LevelRaise.apply(cell, shard, view));
            cell.verdicts.exempt(Exemption.EARLIER_LEVEL);
        }
        if (isReviewDue) {
            review(view);
        }
        outputs.clear();
    }

    private void applyOutputs(Message input, UserView view) {
        registerOrders(input, view);
        outputs.forEach(output -> apply(input, output, view));
    }

    private List<Message> outputs(int template) {
        return outputs.isEmpty()
                ? List.of()
                : outputs.stream().filter(each -> each.template() == template).toList();
    }

    /** An attempt can precede its order's first event, and both precede the response. */
    private void registerOrders(Message input, UserView view) {
        for (Message response : outputs(OrdersOpenedDecoder.TEMPLATE_ID)) {
            final long firstId = response.as(new OrdersOpenedDecoder()).firstOrderId();
            if (input.template() == SubmitOrdersDecoder.TEMPLATE_ID && !cell.orders.containsKey(firstId)) {
                newOrders.onRequest(input.as(new SubmitOrdersDecoder()), firstId, view);
                closes.onRequest(Objects.requireNonNull(cell.orders.get(firstId)));
            }
        }
        final List<OrderChangedDecoder> events = outputs(OrderChangedDecoder.TEMPLATE_ID).stream()
                .map(each -> each.as(new OrderChangedDecoder()))
                .toList();
        for (int i = 0; i < events.size(); i++) {
            if (!cell.orders.containsKey(events.get(i).orderId())) {
                newOrders.onFirstEvent(events.get(i), view, endedOrders(events.subList(i + 1, events.size())));
            }
        }
    }

    private List<Order> endedOrders(List<OrderChangedDecoder> events) {
        return events.stream()
                .filter(each -> Attempts.ENDS.contains(each.state()) && each.state() != OrderState.EXPIRED)
                .flatMap(each -> Stream.ofNullable(cell.orders.get(each.orderId())))
                .toList();
    }

    private void apply(Message input, Message output, UserView view) {
        switch (output.template()) {
            case PostedDecoder.TEMPLATE_ID -> {
                if (input.template() == TransferReportDecoder.TEMPLATE_ID
                        && output.as(new PostedDecoder()).reason() == PostingReason.TRANSFER) {
                    ownership.onTransfer(input.as(new TransferReportDecoder()), view);
                }
            }
            case OrderChangedDecoder.TEMPLATE_ID -> onOrder(output.as(new OrderChangedDecoder()), view);
            case PlaceOrderDecoder.TEMPLATE_ID -> attempts.onPlace(output.as(new PlaceOrderDecoder()));
            case AttemptChangedDecoder.TEMPLATE_ID -> attempts.onChange(output.as(new AttemptChangedDecoder()));
            case CancelAttemptDecoder.TEMPLATE_ID -> onCancel(output.as(new CancelAttemptDecoder()));
            case FillAppliedDecoder.TEMPLATE_ID -> {
                final FillAppliedDecoder fill = output.as(new FillAppliedDecoder());
                ownership.onFill(fill, view);
                closes.onFill(cell.orders.get(fill.orderId()), fill.quantityLots());
            }
            case RiskLimitChangedDecoder.TEMPLATE_ID -> cell.onLimit(output.as(new RiskLimitChangedDecoder()));
            case TradingStateChangedDecoder.TEMPLATE_ID -> onState(output.as(new TradingStateChangedDecoder()));
            case LeaseChangedDecoder.TEMPLATE_ID -> onLease(output.as(new LeaseChangedDecoder()));
            case StrategyChangedDecoder.TEMPLATE_ID -> onStrategy(output.as(new StrategyChangedDecoder()));
            case FeedChangedDecoder.TEMPLATE_ID -> {
                final FeedChangedDecoder feed = output.as(new FeedChangedDecoder());
                cell.ofInstrument(feed.instrumentId())
                        .forEach(shard -> shard.isSynced = feed.state() == FeedState.SYNCED);
            }
            default -> {}
        }
    }

    private void onOrder(OrderChangedDecoder event, UserView view) {
        final Order order = Objects.requireNonNull(cell.orders.get(event.orderId()));
        backstops.checkLimit(order, view.order(order.id));
        order.terms = view.order(order.id);
        // Only a stop that has triggered waits with a reason.
        order.isTriggered |= order.role == Role.STOP
                && event.state() == OrderState.WAITING
                && event.reason() != RejectReason.NONE
                && (order.hasSeenTrigger || order.trailingPpm > 0);
        order.noteReportedTrail();
        Parts.divideIfNew(order);
        order.fixQuantityIfDue();
        order.notePrice();
        order.hasReason = event.reason() != RejectReason.NONE;
        order.isWaiting = event.state() == OrderState.WAITING;
        order.isEnded = Attempts.ENDS.contains(event.state());
        order.isEndedBelowMinimum = order.isEnded
                && (event.reason() == RejectReason.NOTIONAL_BELOW_MINIMUM
                        || event.reason() == RejectReason.QUANTITY_BELOW_MINIMUM);
        if (event.state() == OrderState.PENDING
                && cell.restrictions.limit(RiskLimit.BUDGET_LIFETIME_NS, order.holding) == 0) {
            order.unbudgetedAttempt = event.attempt();
        }
        order.pendingNs = event.state() == OrderState.PENDING ? cell.verdicts.nowNs() : order.pendingNs;
        order.filledLots = event.filledLots();
        order.priceTicks = event.priceTicks();
        order.unfilledLots = event.quantityLots() - event.filledLots();
        order.awaitsLeverage = event.reason() == io.lockstep.codecs.outbox.RejectReason.LEVERAGE_PENDING;
        order.leavesLots = order.isEnded ? 0 : event.quantityLots() - event.filledLots();
        order.keepIfContinued();
        if (order.role == Role.TARGET) {
            order.triggerTicks = order.terms.triggerTicks(); // a resting target may move into the engine
        } else if (order.holding.isPortfolio) {
            // The trigger of a portfolio's trailing stop is its activation price.
            order.triggerTicks = order.terms.type() == OrderType.TRAILING_STOP ? 0 : order.terms.triggerTicks();
            if (order.role == Role.STOP
                    && order.triggerTicks > 0
                    && !order.isEnded
                    && !order.isReleased
                    && order.heldLots() > 0) {
                order.holding.wantsStop = true;
                order.holding.hadStop = true;
                order.holding.isStopCancelled = false;
                order.holding.isReceivedWithoutStop = false;
                order.holding.owesRecoveryAlert = false;
            }
        }
    }

    /** A stop-limit that waits can become a market order without an event. */
    private void noteDroppedLimit(Order stop, UserView view) {
        if (stop.terms.type() == OrderType.STOP_LIMIT && view.isOpen(stop.id)) {
            backstops.checkLimit(stop, view.order(stop.id));
            stop.terms = view.order(stop.id);
        }
    }

    private void onCancel(CancelAttemptDecoder cancel) {
        final Order order = cell.orders.get(cancel.orderId());
        if (order != null && order.attempt == cancel.attempt() && !order.isCancelling) {
            order.isCancelling = true;
            if (order.role == Role.BACKSTOP) {
                cancelledBackstops.add(order);
            }
        }
    }

    private void onState(TradingStateChangedDecoder change) {
        cell.onState(new Restrictions.Area(change.scopeKind(), change.scopeId()), change.state(), change.cause());
    }

    private void onStrategy(StrategyChangedDecoder change) {
        bots.onStrategy(change);
        if (change.state() != StrategyState.RUNNING) {
            cell.holdings()
                    .filter(holding -> holding.owner == change.strategyId())
                    .forEach(holding -> holding.orders.forEach(order -> order.dueWalletLots = 0));
        }
    }

    private void onLease(LeaseChangedDecoder lease) {
        final boolean isHeld = lease.gatewayId() != LeaseChangedDecoder.gatewayIdNullValue();
        cell.ofAccount(lease.accountId()).forEach(shard -> {
            shard.hasGateway = isHeld;
            shard.hasKillFile = false;
        });
        if (!isHeld && isCancellingBackstop) {
            cell.verdicts.mark(Mark.FAILOVER_DURING_REPLACEMENT);
        }
    }

    private void review(UserView view) {
        reviewedNs = cell.verdicts.nowNs();
        isCancellingBackstop = false;
        for (ShardRecord shard : cell.shards) {
            final List<UserView.Position> listed = view.positions(shard.id);
            ownership.division().compare(shard, listed, view);
            if (cell.checksOutcomes()) {
                closes.review(shard, listed);
                shard.holdings.forEach(holding -> targets.review(holding, view));
            }
            LevelRaise.noteEarlierTerms(cell, shard, view);
            for (Holding holding : shard.holdings) {
                if (holding.units != 0 || !holding.orders.isEmpty()) {
                    holding.coverWithReleasedStops();
                    holding.orders.forEach(order -> noteDroppedLimit(order, view));
                    exits.review(holding, listed, view);
                    holding.orders.removeIf(order -> order.isEnded);
                    backstops.review(holding);
                    isCancellingBackstop |= holding.sum(
                                    holding.exitSide(),
                                    each -> each.role == Role.BACKSTOP && each.isCancelling,
                                    Order::heldLots)
                            > 0;
                }
            }
        }
        cancelledBackstops.forEach(backstops::onCancel);
        cancelledBackstops.clear();
        cell.lost.review(cell, view);
        cell.verdicts.endReview();
    }

    /**
     * The checker for a restored log.
     *
     * @param replay passes that log to it
     */
    public StopChecker restored(ClusterObserver observer, Consumer<StopChecker> replay) {
        final StopChecker next = new StopChecker(cell.setup, observer);
        next.cell.lost.inherit(cell.lost);
        next.cell.verdicts.setEnforcing(false);
        replay.accept(next);
        next.cell.lost.onRestore(cell, next.cell);
        return next;
    }

    /** Until the loss is reported, no gateway is admitted, so nothing that the engine sends has an effect. */
    public void onLossReported() {
        cell.verdicts.setEnforcing(true);
    }

    /** A quarantine is handled like a restore, even during a halt. */
    public void onQuarantine() {
        cell.shards.forEach(ShardRecord::awaitConfirmation);
    }

    /** The backstops from before the last restore whose protection is missing. No user may have acted since. */
    public List<Violation> lostBackstops() {
        return cell.lost.lostBackstops();
    }

    /** To be called when the venue has reported all trades. */
    public void finish() {
        cell.shards.stream()
                .filter(shard -> shard.unreportedBoughtUnits + shard.unreportedSoldUnits > 0)
                .forEach(shard -> cell.verdicts.fail(
                        Checker.BACKSTOPPED,
                        "an exit on shard " + shard.id + " has traded beyond its position (rule 4)"));
    }

    /** To be called before a graceful shutdown. Returns the check of the client order ids of the venue's stops after it. */
    public Consumer<Set<String>> onShutdown(Set<String> stopsBefore) {
        final List<Long> atVenue =
                orderIds(stopsBefore); // the engine may not know of a cancellation at the exchange yet

        final List<Holding> covered = cell.holdings()
                .filter(each -> each.sum(
                                each.exitSide(),
                                order -> order.role == Role.BACKSTOP
                                        && ((order.awaitsVenue() && !order.isCancelling) || atVenue.contains(order.id)),
                                order -> order.liveLots)
                        > 0)
                .toList();
        return venueStops -> covered.forEach(each -> backstops.checkShutdown(each, venueStops));
    }

    /** Whether the backstop of an open position is being cancelled. */
    public boolean isCancellingBackstop() {
        return isCancellingBackstop;
    }

    public long fills(int shardId) {
        return cell.shards.get(shardId).fills;
    }

    public long walletUnits(int shardId) {
        return cell.shards.get(shardId).walletUnits;
    }

    /** A shard's net position; 0 if the venue would not accept an order for it. */
    public long closableLots(int shardId) {
        final ShardRecord shard = cell.shards.get(shardId);
        final long lots =
                shard.inSteps((shard.netUnits() - Math.clamp(shard.netUnits(), -shard.dustUnits, shard.dustUnits))
                        / TradedWorld.UNITS_PER_LOT);
        return lots == 0 || shard.isBelowMinimum(-Long.signum(lots), Math.abs(lots), shard.bidTicks) ? 0 : lots;
    }

    /**
     * What a cell without faults still has to do.
     *
     * @param venueStops the client order ids of the stops in the venue's ledger
     */
    public List<Violation> unsettled(Set<String> venueStops) {
        final List<Violation> open = new ArrayList<>(cell.verdicts.unsettled());
        final List<Long> atVenue = orderIds(venueStops);
        final List<Long> reported = cell.shards.stream()
                .flatMap(ShardRecord::orders)
                .filter(order -> order.role == Role.BACKSTOP)
                .map(order -> order.id)
                .sorted()
                .toList();
        if (!atVenue.equals(reported)) {
            open.add(new Violation(
                    Checker.BACKSTOPPED,
                    "the cell reports the backstops " + reported + ", but the venue has " + atVenue));
        }
        return open;
    }

    private static List<Long> orderIds(Set<String> clientOrderIds) {
        return clientOrderIds.stream()
                .map(name -> ClientOrderId.parse(name).orderId())
                .sorted()
                .toList();
    }
}
