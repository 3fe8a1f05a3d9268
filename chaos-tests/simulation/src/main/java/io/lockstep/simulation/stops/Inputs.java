package io.lockstep.simulation.stops;

import io.lockstep.codecs.log.AmendOrderDecoder;
import io.lockstep.codecs.log.BalanceReportDecoder;
import io.lockstep.codecs.log.BestQuoteDecoder;
import io.lockstep.codecs.log.BotDecisionDecoder;
import io.lockstep.codecs.log.CancelAllDecoder;
import io.lockstep.codecs.log.CancelOrderDecoder;
import io.lockstep.codecs.log.HoldingsSampledDecoder;
import io.lockstep.codecs.log.LeaseRenewDecoder;
import io.lockstep.codecs.log.LogLossReportDecoder;
import io.lockstep.codecs.log.MarkPriceDecoder;
import io.lockstep.codecs.log.OriginDecoder;
import io.lockstep.codecs.log.PositionAssignedDecoder;
import io.lockstep.codecs.log.SignalReceivedDecoder;
import io.lockstep.codecs.log.StrategyCommandDecoder;
import io.lockstep.codecs.log.TradeCloseRequestedDecoder;
import io.lockstep.codecs.log.TradeDecoder;
import io.lockstep.codecs.log.TradeStopSetDecoder;
import io.lockstep.codecs.log.TriggerBy;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.codecs.outbox.OrderType;
import io.lockstep.codecs.outbox.Scope;
import io.lockstep.codecs.outbox.StateCause;
import io.lockstep.codecs.outbox.TradingState;
import io.lockstep.simulation.stops.Order.Role;
import io.lockstep.simulation.world.Checker;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.jspecify.annotations.Nullable;

/** Applies the accepted commands, prices and reports to the checker's record. */
final class Inputs {
    private static final int WHOLE_ACCOUNT = 65_535;

    private final CellRecord cell;
    private final Ownership ownership;
    private final CloseRules closes;
    private final Map<Integer, Long> sequences = new HashMap<>();

    Inputs(CellRecord cell, Ownership ownership, CloseRules closes) {
        this.closes = closes;
        this.cell = cell;
        this.ownership = ownership;
    }

    /** Returns what remains to be done after the input's outputs. */
    Runnable apply(Message input, UserView view) {
        switch (input.template()) {
            case BestQuoteDecoder.TEMPLATE_ID ->
                once(
                        input,
                        new BestQuoteDecoder(),
                        m -> cell.ofInstrument(m.instrumentId())
                                .forEach(shard -> shard.onQuote(m.bidTicks(), m.askTicks(), m.receiveTimeNs())));
            case TradeDecoder.TEMPLATE_ID ->
                once(input, new TradeDecoder(), m -> onPrice(m.instrumentId(), TriggerBy.LAST, m.priceTicks()));
            case MarkPriceDecoder.TEMPLATE_ID ->
                once(input, new MarkPriceDecoder(), m -> onPrice(m.instrumentId(), TriggerBy.MARK, m.markTicks()));
            case HoldingsSampledDecoder.TEMPLATE_ID ->
                once(
                        input,
                        new HoldingsSampledDecoder(),
                        m -> cell.ofAccount(m.accountId()).forEach(shard -> shard.onSample(cell.verdicts.nowNs())));
            case BalanceReportDecoder.TEMPLATE_ID -> once(input, new BalanceReportDecoder(), this::onBalance);
            case LogLossReportDecoder.TEMPLATE_ID -> {
                cell.holdings()
                        .forEach(holding -> holding.requestedStopTicks = 0); // a backstop can restore a nearer one
                return () ->
                        cell.onState(new Restrictions.Area(Scope.TOTAL, 0), TradingState.HALTED, StateCause.LOG_LOSS);
            }
            case LeaseRenewDecoder.TEMPLATE_ID -> once(input, new LeaseRenewDecoder(), this::onKillFiles);
            case PositionAssignedDecoder.TEMPLATE_ID ->
                once(input, new PositionAssignedDecoder(), m -> ownership.onAssign(m, view));
            case CancelOrderDecoder.TEMPLATE_ID ->
                once(input, new CancelOrderDecoder(), m -> release(cell.orders.get(m.orderId())));
            case CancelAllDecoder.TEMPLATE_ID -> once(input, new CancelAllDecoder(), this::onCancelAll);
            case AmendOrderDecoder.TEMPLATE_ID -> once(input, new AmendOrderDecoder(), m -> onAmend(m, view));
            case TradeCloseRequestedDecoder.TEMPLATE_ID ->
                once(input, new TradeCloseRequestedDecoder(), m -> onClose(m, view));
            case StrategyCommandDecoder.TEMPLATE_ID -> once(input, new StrategyCommandDecoder(), closes::onCommand);
            case SignalReceivedDecoder.TEMPLATE_ID ->
                once(input, new SignalReceivedDecoder(), m -> closes.onTarget(m.shardId(), m.strategyId()));
            case BotDecisionDecoder.TEMPLATE_ID -> closes.onDecision(input.as(new BotDecisionDecoder()));
            case TradeStopSetDecoder.TEMPLATE_ID -> {
                return () -> once(input, new TradeStopSetDecoder(), m -> onSetStop(m, view));
            }
            default -> {}
        }
        return () -> {};
    }

    /** Ignores an input that its source has repeated. */
    private <D extends MessageDecoderFlyweight> void once(Message input, D decoder, Consumer<D> action) {
        final OriginDecoder origin = new OriginDecoder().wrap(input.bytes(), MessageHeaderDecoder.ENCODED_LENGTH);
        if (origin.sequence() > sequences.getOrDefault(origin.sourceId(), 0L)) {
            sequences.put(origin.sourceId(), origin.sequence());
            action.accept(input.as(decoder));
        }
    }

    private void onPrice(int instrumentId, TriggerBy kind, long ticks) {
        cell.ofInstrument(instrumentId).forEach(shard -> shard.onPrice(kind, ticks, ticks));
    }

    private void onBalance(BalanceReportDecoder report) {
        if (report.isSettled() != 0) {
            cell.ofAccount(report.accountId()).forEach(shard -> shard.onSample(cell.verdicts.nowNs()));
        }
    }

    private void onKillFiles(LeaseRenewDecoder renewal) {
        final Set<Integer> blocked = new HashSet<>();
        if (renewal.limit() < renewal.buffer().capacity()) {
            renewal.killFiles().forEach(file -> blocked.add(file.shardId()));
        }
        cell.ofAccount(renewal.accountId())
                .forEach(shard -> shard.hasKillFile = blocked.contains(WHOLE_ACCOUNT) || blocked.contains(shard.id));
    }

    private void onCancelAll(CancelAllDecoder request) {
        cell.holdings()
                .filter(Restrictions.Area.of(request.scopeKind(), request.scopeId())::covers)
                .forEach(holding -> {
                    holding.orders.forEach(this::release);
                    closes.onCancel(holding);
                    releaseStop(holding);
                    holding.toCloseLots = 0;
                });
    }

    private void release(@Nullable Order order) {
        if (order == null) {
            return;
        }
        order.isReleased = true;
        order.mayEndWithAttempt = false;
        order.onEntriesCancelled();

        if (order.isDue()) {
            closes.onCancel(order.holding);
            order.holding.toCloseLots = 0;
        }
        if (order.role == Role.STOP) {
            releaseStop(order.holding);
        }
    }

    private static void releaseStop(Holding holding) {
        holding.wantsStop = false;
        holding.hadStop = false;
        holding.isStopCancelled = true;
    }

    private void onAmend(AmendOrderDecoder request, UserView view) {
        final Order order = cell.orders.get(request.orderId());
        if (order == null) {
            return;
        }
        order.terms = view.order(order.id);
        if (order.isDue()) {
            closes.onCancel(order.holding);
        }
        if (order.isExit()) {
            amendExit(order, request);
        }
        order.requestedLots = order.requestedLots == 0 ? 0 : Math.max(order.requestedLots, request.quantityLots());
        order.amendedLots = request.quantityLots() > 0 ? request.quantityLots() : order.amendedLots;
    }

    private static void amendExit(Order order, AmendOrderDecoder request) {
        if (request.triggerTicks() > 0 && order.trailingPpm == 0) {
            order.triggerTicks = request.triggerTicks();
            order.holding.requestedStopTicks = 0;
        }
        order.isOvertaken |= request.quantityLots() > 0 && order.liveLots > request.quantityLots() - order.filledLots;
        if (request.quantityLots() > 0 && order.parent != null && (order.entryLots == 0 || !order.parent.isEnded)) {
            // Until its entry has added to the position, it covers nothing.
            order.promisedLots = order.promisedLots == 0 ? 0 : request.quantityLots() - order.filledLots;
        } else if (request.quantityLots() > 0) {
            Parts.amend(order, request.quantityLots() - order.filledLots);
            if (order.role == Role.CLOSE) {
                // A larger close may exceed the net position, and then needs the venue's minimum value.
                final long maxLots = order.holding.isPortfolio || order.holding.toCloseLots == 0
                        ? order.holding.toCloseLots
                        : order.heldLots();
                order.holding.toCloseLots = Math.min(maxLots, order.promisedLots);
            }
        }
    }

    private Holding holding(int shardId, int owner, UserView view) {
        final ShardRecord shard = cell.shards.get(shardId);
        return owner == Holding.OPERATOR ? shard.defaultHolding(view) : shard.holding(owner);
    }

    private void onClose(TradeCloseRequestedDecoder request, UserView view) {
        if (request.strategyId() == Holding.ALL_OWNERS) {
            ownership.flatten(cell.shards.get(request.shardId()), view);
            return;
        }
        final Holding holding = holding(request.shardId(), request.strategyId(), view);
        holding.isClosingOnLoss = false;
        holding.toCloseLots = holding.shard.inSteps(request.quantityLots()
                + holding.shard.inSteps(Math.abs(holding.lots())) * request.fractionPpm() / 1_000_000);
        closes.onClose(holding, holding.toCloseLots);
    }

    private void onSetStop(TradeStopSetDecoder request, UserView view) {
        final Holding holding = holding(request.shardId(), request.strategyId(), view);
        holding.requestedStopTicks = 0;
        if (!cell.setup.checksFromStart() && !cell.verdicts.isEnforcing()) {
            // Before level 9 it moves the stops of the operator and of all tick strategies.
            holding.shard
                    .orders()
                    .filter(each -> each.terms.triggerTicks() == request.stopTicks())
                    .forEach(each -> each.triggerTicks = request.stopTicks());
        }
        long coveredLots = 0;
        for (Order order : holding.orders) {
            if (order.role == Role.STOP
                    && order.side == holding.exitSide()
                    && order.terms.triggerTicks() == request.stopTicks()) {
                order.triggerTicks = request.stopTicks();
                coveredLots += order.leavesLots;
                order.requestedLots = order.requestedLots == 0 ? 0 : order.filledLots + order.leavesLots;
                if (order.parent == null || order.promisedLots > 0) {
                    order.promisedLots =
                            Math.max(order.promisedLots, order.leavesLots - order.entryLots - order.walletLots);
                }
            }
        }
        holding.wantsStop = holding.isPortfolio;
        if (holding.isPortfolio
                && coveredLots == 0
                && holding.sum(
                                holding.exitSide(),
                                each -> each.terms.type() == OrderType.STOP_MARKET && each.role == Role.STOP,
                                each -> each.leavesLots)
                        > 0) {
            cell.verdicts.fail(Checker.PROTECTED, "set-stop has not moved the stop of " + holding);
        }
        if (!holding.isPortfolio
                && coveredLots + holding.dueLots(holding.exitSide())
                        < holding.shard.inSteps(Math.abs(holding.lots()))) {
            cell.verdicts.fail(Checker.PROTECTED, "set-stop covers only " + coveredLots + " lots of " + holding);
        }
    }
}
