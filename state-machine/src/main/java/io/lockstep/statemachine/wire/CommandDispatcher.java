package io.lockstep.statemachine.wire;

import io.lockstep.codecs.log.AdjustmentRequestedDecoder;
import io.lockstep.codecs.log.AmendOrderDecoder;
import io.lockstep.codecs.log.CancelAllDecoder;
import io.lockstep.codecs.log.CancelEntriesDecoder;
import io.lockstep.codecs.log.CancelOrderDecoder;
import io.lockstep.codecs.log.ChangeDecidedDecoder;
import io.lockstep.codecs.log.DirectoryQueryDecoder;
import io.lockstep.codecs.log.FundsMovedDecoder;
import io.lockstep.codecs.log.HaltEntriesDecoder;
import io.lockstep.codecs.log.InstrumentQueryDecoder;
import io.lockstep.codecs.log.LevelRaisedDecoder;
import io.lockstep.codecs.log.OpenAttemptsQueryDecoder;
import io.lockstep.codecs.log.ParametersQueryDecoder;
import io.lockstep.codecs.log.PortfolioQueryDecoder;
import io.lockstep.codecs.log.PositionAssignedDecoder;
import io.lockstep.codecs.log.PositionsQueryDecoder;
import io.lockstep.codecs.log.RiskStatusQueryDecoder;
import io.lockstep.codecs.log.ShardStatusQueryDecoder;
import io.lockstep.codecs.log.StrategyCommandDecoder;
import io.lockstep.codecs.log.SubmitOrdersDecoder;
import io.lockstep.codecs.log.TradeCloseRequestedDecoder;
import io.lockstep.codecs.log.TradeStopSetDecoder;
import io.lockstep.codecs.log.TradingStateSetDecoder;
import io.lockstep.statemachine.engine.CommandInputs;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.order.ListKind;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.risk.TradingState;
import io.lockstep.statemachine.engine.strategy.StrategyAction;
import org.agrona.DirectBuffer;

/** Messages that order something. */
final class CommandDispatcher {
    private static final StrategyAction[] STRATEGY_ACTIONS = StrategyAction.values();
    private static final Scope[] SCOPES = Scope.values();
    private static final TradingState[] TRADING_STATES = TradingState.values();

    private final CommandInputs inputs;
    private final Targets targets;
    private final StrategyCommandDecoder strategyCommand = new StrategyCommandDecoder();
    private final TradingStateSetDecoder tradingStateSet = new TradingStateSetDecoder();
    private final OrderLegsView orderLegs = new OrderLegsView();
    private final AmendOrderDecoder amendOrder = new AmendOrderDecoder();
    private final ChangeDecidedDecoder changeDecided = new ChangeDecidedDecoder();
    private final AdjustmentRequestedDecoder adjustmentRequested = new AdjustmentRequestedDecoder();
    private final FundsMovedDecoder fundsMoved = new FundsMovedDecoder();
    private final CancelAllDecoder cancelAll = new CancelAllDecoder();
    private final PositionAssignedDecoder assigned = new PositionAssignedDecoder();
    private final TradeStopSetDecoder stopSet = new TradeStopSetDecoder();
    private final TradeCloseRequestedDecoder closeRequested = new TradeCloseRequestedDecoder();
    private final CancelEntriesDecoder cancelEntries = new CancelEntriesDecoder();
    private final HaltEntriesDecoder haltEntries = new HaltEntriesDecoder();
    private final CancelOrderDecoder cancelOrder = new CancelOrderDecoder();
    private final InstrumentQueryDecoder instrumentQuery = new InstrumentQueryDecoder();
    private final OpenAttemptsQueryDecoder openAttemptsQuery = new OpenAttemptsQueryDecoder();
    private final LevelRaisedDecoder levelRaised = new LevelRaisedDecoder();
    private final ShardStatusQueryDecoder shardStatusQuery = new ShardStatusQueryDecoder();
    private final PortfolioQueryDecoder portfolioQuery = new PortfolioQueryDecoder();
    private final ParametersQueryDecoder parametersQuery = new ParametersQueryDecoder();

    CommandDispatcher(CommandInputs inputs, Targets targets) {
        this.inputs = inputs;
        this.targets = targets;
    }

    RejectReason dispatch(
            long sessionId, int templateId, DirectBuffer buffer, int body, int length, int blockLength, int version) {
        return switch (templateId) {
            case StrategyCommandDecoder.TEMPLATE_ID ->
                Targets.isCut(
                                blockLength,
                                version,
                                StrategyCommandDecoder.targetEncodingOffset(),
                                StrategyCommandDecoder.BLOCK_LENGTH)
                        ? RejectReason.MALFORMED
                        : onStrategyCommand(strategyCommand.wrap(buffer, body, blockLength, version));
            case TradingStateSetDecoder.TEMPLATE_ID ->
                Targets.isCut(
                                blockLength,
                                version,
                                TradingStateSetDecoder.targetEncodingOffset(),
                                TradingStateSetDecoder.BLOCK_LENGTH)
                        ? RejectReason.MALFORMED
                        : onTradingState(sessionId, tradingStateSet.wrap(buffer, body, blockLength, version));
            case SubmitOrdersDecoder.TEMPLATE_ID -> onSubmitOrders(buffer, body, length, blockLength, version);
            case AmendOrderDecoder.TEMPLATE_ID ->
                Targets.isCut(
                                blockLength,
                                version,
                                AmendOrderDecoder.targetEncodingOffset(),
                                AmendOrderDecoder.BLOCK_LENGTH)
                        ? RejectReason.MALFORMED
                        : onAmendOrder(amendOrder.wrap(buffer, body, blockLength, version));
            case CancelAllDecoder.TEMPLATE_ID ->
                Targets.isCut(
                                blockLength,
                                version,
                                CancelAllDecoder.targetEncodingOffset(),
                                CancelAllDecoder.BLOCK_LENGTH)
                        ? RejectReason.MALFORMED
                        : onCancelAll(cancelAll.wrap(buffer, body, blockLength, version));
            case CancelOrderDecoder.TEMPLATE_ID ->
                blockLength < CancelOrderDecoder.BLOCK_LENGTH
                        ? RejectReason.MALFORMED
                        : inputs.onCancelOrder(cancelOrder
                                .wrap(buffer, body, blockLength, version)
                                .orderId());
            case InstrumentQueryDecoder.TEMPLATE_ID ->
                blockLength < InstrumentQueryDecoder.BLOCK_LENGTH
                        ? RejectReason.MALFORMED
                        : inputs.onInstrumentQuery(
                                sessionId,
                                instrumentQuery
                                        .wrap(buffer, body, blockLength, version)
                                        .instrumentId());
            default -> dispatchChange(sessionId, templateId, buffer, body, blockLength, version);
        };
    }

    private RejectReason dispatchChange(
            long sessionId, int templateId, DirectBuffer buffer, int body, int blockLength, int version) {
        return switch (templateId) {
            case TradeStopSetDecoder.TEMPLATE_ID ->
                blockLength < TradeStopSetDecoder.BLOCK_LENGTH
                        ? RejectReason.MALFORMED
                        : onStopSet(stopSet.wrap(buffer, body, blockLength, version));
            case TradeCloseRequestedDecoder.TEMPLATE_ID ->
                blockLength < TradeCloseRequestedDecoder.BLOCK_LENGTH
                        ? RejectReason.MALFORMED
                        : onClose(closeRequested.wrap(buffer, body, blockLength, version));
            case CancelEntriesDecoder.TEMPLATE_ID ->
                blockLength < CancelEntriesDecoder.BLOCK_LENGTH
                        ? RejectReason.MALFORMED
                        : onCancelEntries(cancelEntries.wrap(buffer, body, blockLength, version));
            case HaltEntriesDecoder.TEMPLATE_ID ->
                blockLength < HaltEntriesDecoder.BLOCK_LENGTH
                        ? RejectReason.MALFORMED
                        : onHaltEntries(sessionId, haltEntries.wrap(buffer, body, blockLength, version));
            case ChangeDecidedDecoder.TEMPLATE_ID ->
                blockLength < ChangeDecidedDecoder.BLOCK_LENGTH
                        ? RejectReason.MALFORMED
                        : onChangeDecided(sessionId, changeDecided.wrap(buffer, body, blockLength, version));
            case AdjustmentRequestedDecoder.TEMPLATE_ID ->
                blockLength < AdjustmentRequestedDecoder.BLOCK_LENGTH
                        ? RejectReason.MALFORMED
                        : onAdjustment(
                                sessionId,
                                adjustmentRequested.wrap(buffer, body, blockLength, version),
                                buffer,
                                body + AdjustmentRequestedDecoder.assetEncodingOffset());
            case FundsMovedDecoder.TEMPLATE_ID ->
                blockLength < FundsMovedDecoder.BLOCK_LENGTH
                        ? RejectReason.MALFORMED
                        : onFundsMoved(fundsMoved.wrap(buffer, body, blockLength, version));
            case LevelRaisedDecoder.TEMPLATE_ID ->
                blockLength < LevelRaisedDecoder.BLOCK_LENGTH
                        ? RejectReason.MALFORMED
                        : inputs.onLevelRaised(levelRaised
                                .wrap(buffer, body, blockLength, version)
                                .level());
            default -> dispatchQuery(sessionId, templateId, buffer, body, blockLength, version);
        };
    }

    private RejectReason dispatchQuery(
            long sessionId, int templateId, DirectBuffer buffer, int body, int blockLength, int version) {
        return switch (templateId) {
            case RiskStatusQueryDecoder.TEMPLATE_ID -> inputs.onRiskStatusQuery(sessionId);
            case OpenAttemptsQueryDecoder.TEMPLATE_ID ->
                blockLength < OpenAttemptsQueryDecoder.BLOCK_LENGTH
                        ? RejectReason.MALFORMED
                        : onOpenAttemptsQuery(sessionId, openAttemptsQuery.wrap(buffer, body, blockLength, version));
            case PositionAssignedDecoder.TEMPLATE_ID ->
                blockLength < PositionAssignedDecoder.BLOCK_LENGTH
                        ? RejectReason.MALFORMED
                        : onAssigned(assigned.wrap(buffer, body, blockLength, version));
            case PositionsQueryDecoder.TEMPLATE_ID -> inputs.onPositionsQuery(sessionId);
            case DirectoryQueryDecoder.TEMPLATE_ID -> inputs.onDirectoryQuery(sessionId);
            case ParametersQueryDecoder.TEMPLATE_ID ->
                blockLength < ParametersQueryDecoder.BLOCK_LENGTH
                        ? RejectReason.MALFORMED
                        : inputs.onParametersQuery(
                                sessionId,
                                parametersQuery
                                        .wrap(buffer, body, blockLength, version)
                                        .strategyId());
            case ShardStatusQueryDecoder.TEMPLATE_ID ->
                blockLength < ShardStatusQueryDecoder.BLOCK_LENGTH
                        ? RejectReason.MALFORMED
                        : inputs.onShardStatusQuery(
                                sessionId,
                                shardStatusQuery
                                        .wrap(buffer, body, blockLength, version)
                                        .shardId());
            case PortfolioQueryDecoder.TEMPLATE_ID ->
                blockLength < PortfolioQueryDecoder.BLOCK_LENGTH
                        ? RejectReason.MALFORMED
                        : inputs.onPortfolioQuery(
                                sessionId,
                                portfolioQuery
                                        .wrap(buffer, body, blockLength, version)
                                        .strategyId());
            default -> RejectReason.MALFORMED;
        };
    }

    private RejectReason onChangeDecided(long sessionId, ChangeDecidedDecoder message) {
        return inputs.onChangeDecided(sessionId, message.changeId(), message.approved() != 0);
    }

    private RejectReason onAdjustment(
            long sessionId, AdjustmentRequestedDecoder message, DirectBuffer buffer, int asset) {
        return inputs.onAdjustment(
                sessionId,
                message.accountId(),
                message.amountUnits(),
                AssetBytes.head(buffer, asset),
                AssetBytes.tail(buffer, asset));
    }

    private RejectReason onFundsMoved(FundsMovedDecoder message) {
        final Scope scope = WireEnums.of(SCOPES, message.scopeKindRaw());
        return scope == null
                ? RejectReason.INVALID_VALUE
                : inputs.onFundsMoved(scope, message.fromId(), message.toId(), message.amountUnits());
    }

    private RejectReason onStrategyCommand(StrategyCommandDecoder message) {
        final StrategyAction action = WireEnums.of(STRATEGY_ACTIONS, message.actionRaw());
        if (action == null) {
            return RejectReason.INVALID_VALUE;
        }
        return targets.isOtherStrategy(message.strategyId(), message.target())
                ? RejectReason.OTHER_TARGET
                : inputs.onStrategyCommand(message.strategyId(), action);
    }

    private RejectReason onTradingState(long sessionId, TradingStateSetDecoder message) {
        final Scope scope = WireEnums.of(SCOPES, message.scopeKindRaw());
        final TradingState state = WireEnums.of(TRADING_STATES, message.stateRaw());
        if (scope == null || state == null) {
            return RejectReason.INVALID_VALUE;
        }
        return targets.isOther(scope, message.scopeId(), message.target())
                ? RejectReason.OTHER_TARGET
                : inputs.onTradingState(sessionId, scope, message.scopeId(), state);
    }

    private RejectReason onHaltEntries(long sessionId, HaltEntriesDecoder message) {
        final Scope scope = WireEnums.of(SCOPES, message.scopeKindRaw());
        if (scope == null) {
            return RejectReason.INVALID_VALUE;
        }
        return targets.isOther(scope, message.scopeId(), message.target())
                ? RejectReason.OTHER_TARGET
                : inputs.onHaltEntries(sessionId, scope, message.scopeId());
    }

    private RejectReason onSubmitOrders(DirectBuffer buffer, int body, int length, int blockLength, int version) {
        final ListKind kind = orderLegs.wrap(buffer, body, length, blockLength, version);
        if (kind == null) {
            return RejectReason.MALFORMED;
        }
        return orderLegs.isForOtherShard(targets) ? RejectReason.OTHER_TARGET : inputs.onSubmitOrders(kind, orderLegs);
    }

    private RejectReason onAmendOrder(AmendOrderDecoder message) {
        return targets.isOtherShardOf(message.orderId(), message.target())
                ? RejectReason.OTHER_TARGET
                : inputs.onAmendOrder(
                        message.orderId(), message.priceTicks(), message.quantityLots(), message.triggerTicks());
    }

    private RejectReason onCancelAll(CancelAllDecoder message) {
        return cancel(message.scopeKindRaw(), message.scopeId(), message.target(), false);
    }

    private RejectReason onStopSet(TradeStopSetDecoder m) {
        return targets.isOther(Scope.SHARD, m.shardId(), m.target())
                ? RejectReason.OTHER_TARGET
                : inputs.trades().setStop(m.shardId(), m.strategyId(), m.stopTicks());
    }

    private RejectReason onClose(TradeCloseRequestedDecoder m) {
        return targets.isOther(Scope.SHARD, m.shardId(), m.target())
                ? RejectReason.OTHER_TARGET
                : inputs.trades().close(m.shardId(), m.strategyId(), m.quantityLots(), m.fractionPpm());
    }

    private RejectReason onAssigned(PositionAssignedDecoder m) {
        return targets.isOther(Scope.SHARD, m.shardId(), m.target())
                ? RejectReason.OTHER_TARGET
                : inputs.onPositionAssigned(
                        m.shardId(), m.fromStrategyId(), m.toStrategyId(), m.quantityLots(), m.stopTicks());
    }

    private RejectReason onCancelEntries(CancelEntriesDecoder message) {
        return cancel(message.scopeKindRaw(), message.scopeId(), message.target(), true);
    }

    private RejectReason cancel(short scopeKind, int scopeId, long target, boolean keepsExits) {
        final Scope scope = WireEnums.of(SCOPES, scopeKind);
        if (scope == null) {
            return RejectReason.INVALID_VALUE;
        }
        return targets.isOther(scope, scopeId, target)
                ? RejectReason.OTHER_TARGET
                : inputs.onCancelAll(scope, scopeId, keepsExits);
    }

    private RejectReason onOpenAttemptsQuery(long sessionId, OpenAttemptsQueryDecoder message) {
        final Scope scope = WireEnums.of(SCOPES, message.scopeKindRaw());
        return scope == null
                ? RejectReason.MALFORMED
                : inputs.onOpenAttemptsQuery(sessionId, message.accountId(), scope, message.scopeId());
    }
}
