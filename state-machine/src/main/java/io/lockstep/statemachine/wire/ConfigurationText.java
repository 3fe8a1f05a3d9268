package io.lockstep.statemachine.wire;

import static io.lockstep.statemachine.wire.LogLine.other;

import io.lockstep.codecs.log.InstrumentDefinedDecoder;
import io.lockstep.codecs.log.LimitSetDecoder;
import io.lockstep.codecs.log.MarginBracketsSetDecoder;
import io.lockstep.codecs.log.MessageHeaderDecoder;
import io.lockstep.codecs.log.ReportingAssetSetDecoder;
import io.lockstep.codecs.log.RiskLimitSetDecoder;
import io.lockstep.codecs.log.RiskLimitsSetDecoder;
import io.lockstep.codecs.log.ShardDefinedDecoder;
import io.lockstep.codecs.log.ShardMarginSetDecoder;
import io.lockstep.codecs.log.StrategyDefinedDecoder;
import io.lockstep.codecs.log.StrategyParameterSetDecoder;
import org.agrona.DirectBuffer;

/** What operators and feeds define, for people. */
final class ConfigurationText implements InputText.Family {
    private final Names names;

    ConfigurationText(Names names) {
        this.names = names;
    }

    @Override
    public LogLine of(DirectBuffer buffer, int offset, MessageHeaderDecoder header) {
        return switch (header.templateId()) {
            case LimitSetDecoder.TEMPLATE_ID -> {
                final var m = new LimitSetDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield other("LimitSet", "limit " + m.limitId() + " is " + m.value());
            }
            case InstrumentDefinedDecoder.TEMPLATE_ID -> {
                final var m = new InstrumentDefinedDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield other(
                        "InstrumentDefined",
                        "instrument " + m.instrumentId() + " is " + m.symbol() + " at " + m.venue() + ", tick 10^"
                                + m.priceExponent() + ", lot 10^" + m.quantityExponent());
            }
            case ShardDefinedDecoder.TEMPLATE_ID -> {
                final var m = new ShardDefinedDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield new LogLine(
                        "ShardDefined",
                        m.shardId(),
                        LogLine.NO_ORDER,
                        "shard " + m.shardId() + " is account " + m.accountId() + " on "
                                + names.instrument(m.instrumentId()));
            }
            case StrategyDefinedDecoder.TEMPLATE_ID -> {
                final var m = new StrategyDefinedDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield new LogLine(
                        "StrategyDefined",
                        m.shardId(),
                        LogLine.NO_ORDER,
                        "strategy " + m.strategyId() + " is " + m.name() + ", a " + m.kind() + " on "
                                + names.shard(m.shardId()));
            }
            case StrategyParameterSetDecoder.TEMPLATE_ID -> {
                final var m = new StrategyParameterSetDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield other(
                        "StrategyParameterSet",
                        names.strategy(m.strategyId()) + " " + m.parameter() + " is " + m.value());
            }
            case DeploymentMessages.TEMPLATE_ID -> DeploymentMessages.text(buffer, offset, header);
            default -> risk(buffer, offset, header);
        };
    }

    private LogLine risk(DirectBuffer buffer, int offset, MessageHeaderDecoder header) {
        return switch (header.templateId()) {
            case RiskLimitsSetDecoder.TEMPLATE_ID -> {
                final var m = new RiskLimitsSetDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield new LogLine(
                        "RiskLimitsSet",
                        m.shardId(),
                        LogLine.NO_ORDER,
                        "limits of " + names.shard(m.shardId())
                                + ": order " + names.quantity(m.shardId(), m.maxOrderLots()) + ", position "
                                + names.quantity(m.shardId(), m.maxPositionLots()) + ", collar " + m.priceCollarPpm()
                                + " ppm, " + m.maxOrdersPerWindow() + " orders in " + m.windowNs() + " ns");
            }
            case RiskLimitSetDecoder.TEMPLATE_ID -> {
                final var m = new RiskLimitSetDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield other(
                        "RiskLimitSet",
                        "limit " + m.limitKind() + " of "
                                + names.scope(m.scopeKind().name(), m.scopeId()) + " to " + m.value());
            }
            case ShardMarginSetDecoder.TEMPLATE_ID -> {
                final var m = new ShardMarginSetDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield new LogLine(
                        "ShardMarginSet",
                        m.shardId(),
                        LogLine.NO_ORDER,
                        names.shard(m.shardId()) + " is margined " + m.marginMode() + " " + m.leverage() + "x");
            }
            case MarginBracketsSetDecoder.TEMPLATE_ID -> {
                final var m = new MarginBracketsSetDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield other(
                        "MarginBracketsSet",
                        "margin tiers of " + names.instrument(m.instrumentId()) + ": "
                                + m.brackets().count());
            }
            case ReportingAssetSetDecoder.TEMPLATE_ID -> {
                final var m = new ReportingAssetSetDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield other("ReportingAssetSet", "values are in " + m.asset());
            }
            default -> LogLine.unknownInput(header.templateId());
        };
    }
}
