package io.lockstep.statemachine.wire;

import io.lockstep.codecs.log.HistorySuppliedDecoder;
import io.lockstep.codecs.log.InstrumentDefinedDecoder;
import io.lockstep.codecs.log.LimitSetDecoder;
import io.lockstep.codecs.log.MarginBracketsSetDecoder;
import io.lockstep.codecs.log.PairsSelectedDecoder;
import io.lockstep.codecs.log.PortfolioDefinedDecoder;
import io.lockstep.codecs.log.ReportingAssetSetDecoder;
import io.lockstep.codecs.log.RiskLimitSetDecoder;
import io.lockstep.codecs.log.RiskLimitsSetDecoder;
import io.lockstep.codecs.log.ShardDefinedDecoder;
import io.lockstep.codecs.log.ShardMarginSetDecoder;
import io.lockstep.codecs.log.StrategyDefinedDecoder;
import io.lockstep.codecs.log.StrategyParameterSetDecoder;
import io.lockstep.statemachine.engine.ConfigurationInputs;
import io.lockstep.statemachine.engine.Limit;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.ledger.PositionSide;
import io.lockstep.statemachine.engine.risk.MarginMode;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.Scope;
import org.agrona.DirectBuffer;

/** Messages that define things. */
final class ConfigurationDispatcher {
    private static final Limit[] LIMITS = Limit.values();
    private static final PositionSide[] POSITION_SIDES = PositionSide.values();

    private static final Scope[] SCOPES = Scope.values();
    private static final RiskLimit[] RISK_LIMITS = RiskLimit.values();
    private static final MarginMode[] MARGIN_MODES = MarginMode.values();

    private final ConfigurationInputs inputs;
    private final Targets targets;
    private final PortfolioDispatcher portfolios;
    private final RiskLimitSetDecoder riskLimitSet = new RiskLimitSetDecoder();
    private final ShardMarginSetDecoder shardMarginSet = new ShardMarginSetDecoder();
    private final ReportingAssetSetDecoder reportingAssetSet = new ReportingAssetSetDecoder();
    private final MarginBracketsView brackets = new MarginBracketsView();
    private final LimitSetDecoder limitSet = new LimitSetDecoder();
    private final ShardDefinedDecoder shardDefined = new ShardDefinedDecoder();
    private final StrategyDefinedDecoder strategyDefined = new StrategyDefinedDecoder();
    private final StrategyParameterSetDecoder strategyParameterSet = new StrategyParameterSetDecoder();
    private final InstrumentView instrument = new InstrumentView();
    private final SelectionView selection = new SelectionView();
    private final RiskLimitsMessage riskLimits = new RiskLimitsMessage();

    ConfigurationDispatcher(ConfigurationInputs inputs, Targets targets) {
        this.inputs = inputs;
        this.targets = targets;
        portfolios = new PortfolioDispatcher(inputs);
    }

    RejectReason dispatch(
            long sessionId, int templateId, DirectBuffer buffer, int body, int length, int blockLength, int version) {
        return switch (templateId) {
            case LimitSetDecoder.TEMPLATE_ID ->
                blockLength < LimitSetDecoder.BLOCK_LENGTH
                        ? RejectReason.MALFORMED
                        : onLimit(limitSet.wrap(buffer, body, blockLength, version));
            case InstrumentDefinedDecoder.TEMPLATE_ID ->
                instrument.wrap(buffer, body, blockLength, version) && targets.exists(instrument.venue())
                        ? inputs.onInstrument(instrument)
                        : RejectReason.MALFORMED;
            case ShardDefinedDecoder.TEMPLATE_ID ->
                blockLength < ShardDefinedDecoder.BLOCK_LENGTH
                        ? RejectReason.MALFORMED
                        : onShard(shardDefined.wrap(buffer, body, blockLength, version));
            case RiskLimitsSetDecoder.TEMPLATE_ID ->
                Targets.isCut(
                                blockLength,
                                version,
                                RiskLimitsSetDecoder.targetEncodingOffset(),
                                RiskLimitsSetDecoder.BLOCK_LENGTH)
                        ? RejectReason.MALFORMED
                        : onRiskLimits(sessionId, buffer, body, blockLength, version);
            case StrategyDefinedDecoder.TEMPLATE_ID ->
                blockLength < StrategyDefinedDecoder.BLOCK_LENGTH
                        ? RejectReason.MALFORMED
                        : onStrategy(strategyDefined.wrap(buffer, body, blockLength, version));
            case StrategyParameterSetDecoder.TEMPLATE_ID ->
                Targets.isCut(
                                blockLength,
                                version,
                                StrategyParameterSetDecoder.targetEncodingOffset(),
                                StrategyParameterSetDecoder.BLOCK_LENGTH)
                        ? RejectReason.MALFORMED
                        : onParameter(strategyParameterSet.wrap(buffer, body, blockLength, version));
            case PortfolioDefinedDecoder.TEMPLATE_ID ->
                portfolios.onDefined(buffer, body, length, blockLength, version);
            case HistorySuppliedDecoder.TEMPLATE_ID -> portfolios.onHistory(buffer, body, length, blockLength, version);
            case PairsSelectedDecoder.TEMPLATE_ID ->
                selection.wrap(buffer, body, length, blockLength, version)
                        ? inputs.onSelection(selection)
                        : RejectReason.MALFORMED;
            default -> dispatchRisk(sessionId, templateId, buffer, body, length, blockLength, version);
        };
    }

    private RejectReason dispatchRisk(
            long sessionId, int templateId, DirectBuffer buffer, int body, int length, int blockLength, int version) {
        return switch (templateId) {
            case RiskLimitSetDecoder.TEMPLATE_ID ->
                Targets.isCut(
                                blockLength,
                                version,
                                RiskLimitSetDecoder.targetEncodingOffset(),
                                RiskLimitSetDecoder.BLOCK_LENGTH)
                        ? RejectReason.MALFORMED
                        : onRiskLimit(sessionId, riskLimitSet.wrap(buffer, body, blockLength, version));
            case MarginBracketsSetDecoder.TEMPLATE_ID ->
                brackets.wrap(buffer, body, length, blockLength, version)
                        ? inputs.onMarginBrackets(sessionId, brackets.instrumentId(), brackets.brackets())
                        : RejectReason.MALFORMED;
            case ShardMarginSetDecoder.TEMPLATE_ID ->
                blockLength < ShardMarginSetDecoder.BLOCK_LENGTH
                        ? RejectReason.MALFORMED
                        : onShardMargin(sessionId, shardMarginSet.wrap(buffer, body, blockLength, version));
            case ReportingAssetSetDecoder.TEMPLATE_ID ->
                blockLength < ReportingAssetSetDecoder.BLOCK_LENGTH
                        ? RejectReason.MALFORMED
                        : inputs.onReportingAsset(
                                sessionId,
                                reportingAssetSet
                                        .wrap(buffer, body, blockLength, version)
                                        .asset());
            default -> RejectReason.MALFORMED;
        };
    }

    private RejectReason onRiskLimit(long sessionId, RiskLimitSetDecoder message) {
        final Scope scope = WireEnums.of(SCOPES, message.scopeKindRaw());
        final RiskLimit limit = WireEnums.of(RISK_LIMITS, message.limitKindRaw());
        if (scope == null || limit == null || !targets.exists(limit)) {
            return RejectReason.INVALID_VALUE;
        }
        return targets.isOther(scope, message.scopeId(), message.target())
                ? RejectReason.OTHER_TARGET
                : inputs.onRiskLimit(sessionId, scope, message.scopeId(), limit, message.value());
    }

    private RejectReason onShardMargin(long sessionId, ShardMarginSetDecoder message) {
        final MarginMode mode = WireEnums.of(MARGIN_MODES, message.marginModeRaw());
        return mode == null
                ? RejectReason.INVALID_VALUE
                : inputs.onShardMargin(sessionId, message.shardId(), mode, message.leverage());
    }

    private RejectReason onLimit(LimitSetDecoder message) {
        final int id = message.limitId();
        return id >= LIMITS.length ? RejectReason.INVALID_VALUE : inputs.onLimit(LIMITS[id], message.value());
    }

    private RejectReason onShard(ShardDefinedDecoder message) {
        final PositionSide side = WireEnums.of(POSITION_SIDES, message.positionSideRaw());
        return side == null
                ? RejectReason.INVALID_VALUE
                : inputs.onShard(message.shardId(), message.accountId(), message.instrumentId(), side);
    }

    private RejectReason onRiskLimits(long sessionId, DirectBuffer buffer, int body, int blockLength, int version) {
        riskLimits.wrap(buffer, body, blockLength, version);
        return targets.isOtherShard(riskLimits.shardId(), riskLimits.target())
                ? RejectReason.OTHER_TARGET
                : inputs.onRiskLimits(sessionId, riskLimits.shardId(), riskLimits);
    }

    private RejectReason onStrategy(StrategyDefinedDecoder message) {
        return inputs.onStrategy(
                message.strategyId(), message.shardId(), message.otherShardId(), message.kind(), message.name());
    }

    private RejectReason onParameter(StrategyParameterSetDecoder message) {
        return targets.isOtherStrategy(message.strategyId(), message.target())
                ? RejectReason.OTHER_TARGET
                : inputs.onStrategyParameter(message.strategyId(), message.parameter(), message.value());
    }
}
