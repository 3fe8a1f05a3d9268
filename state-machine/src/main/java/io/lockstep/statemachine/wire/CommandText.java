package io.lockstep.statemachine.wire;

import static io.lockstep.statemachine.wire.LogLine.other;
import static io.lockstep.statemachine.wire.LogLine.units;

import io.lockstep.codecs.Decimals;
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
import io.lockstep.codecs.log.ListKind;
import io.lockstep.codecs.log.MessageHeaderDecoder;
import io.lockstep.codecs.log.OpenAttemptsQueryDecoder;
import io.lockstep.codecs.log.ParametersQueryDecoder;
import io.lockstep.codecs.log.PositionAssignedDecoder;
import io.lockstep.codecs.log.PositionsQueryDecoder;
import io.lockstep.codecs.log.RiskStatusQueryDecoder;
import io.lockstep.codecs.log.StrategyCommandDecoder;
import io.lockstep.codecs.log.SubmitOrdersDecoder;
import io.lockstep.codecs.log.TradeCloseRequestedDecoder;
import io.lockstep.codecs.log.TradeStopSetDecoder;
import io.lockstep.codecs.log.TradingStateSetDecoder;
import org.agrona.DirectBuffer;

/** What operators order, for people. */
final class CommandText implements InputText.Family {
    private final Names names;

    CommandText(Names names) {
        this.names = names;
    }

    @Override
    public LogLine of(DirectBuffer buffer, int offset, MessageHeaderDecoder header) {
        return switch (header.templateId()) {
            case SubmitOrdersDecoder.TEMPLATE_ID ->
                submit(new SubmitOrdersDecoder().wrapAndApplyHeader(buffer, offset, header));
            case AmendOrderDecoder.TEMPLATE_ID -> {
                final var m = new AmendOrderDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield new LogLine("AmendOrder", LogLine.NO_SHARD, m.orderId(), "amend " + m.orderId());
            }
            case CancelAllDecoder.TEMPLATE_ID -> {
                final var m = new CancelAllDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield other(
                        "CancelAll",
                        "cancel all of " + names.scope(m.scopeKind().name(), m.scopeId()));
            }
            case CancelOrderDecoder.TEMPLATE_ID -> {
                final var m = new CancelOrderDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield new LogLine("CancelOrder", LogLine.NO_SHARD, m.orderId(), "cancel " + m.orderId());
            }
            case StrategyCommandDecoder.TEMPLATE_ID -> {
                final var m = new StrategyCommandDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield other("StrategyCommand", m.action() + " " + names.strategy(m.strategyId()));
            }
            case TradingStateSetDecoder.TEMPLATE_ID -> {
                final var m = new TradingStateSetDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield other(
                        "TradingStateSet",
                        "trading " + m.state() + " on "
                                + names.scope(m.scopeKind().name(), m.scopeId()));
            }
            case ChangeDecidedDecoder.TEMPLATE_ID -> {
                final var m = new ChangeDecidedDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield other("ChangeDecided", (m.approved() != 0 ? "approve " : "drop ") + "change " + m.changeId());
            }
            case AdjustmentRequestedDecoder.TEMPLATE_ID -> {
                final var m = new AdjustmentRequestedDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield other(
                        "AdjustmentRequested",
                        "adjust account " + m.accountId() + " by " + units(m.amountUnits()) + " " + m.asset());
            }
            case FundsMovedDecoder.TEMPLATE_ID -> {
                final var m = new FundsMovedDecoder().wrapAndApplyHeader(buffer, offset, header);
                final String kind = m.scopeKind().name();
                yield other(
                        "FundsMoved",
                        "move " + units(m.amountUnits()) + " from " + names.scope(kind, m.fromId()) + " to "
                                + names.scope(kind, m.toId()));
            }
            case InstrumentQueryDecoder.TEMPLATE_ID -> {
                final var m = new InstrumentQueryDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield other("InstrumentQuery", "what is instrument " + m.instrumentId());
            }
            default -> ofLevel(buffer, offset, header);
        };
    }

    /** What came with behaviour level 2. */
    private LogLine ofLevel(DirectBuffer buffer, int offset, MessageHeaderDecoder header) {
        return switch (header.templateId()) {
            case LevelRaisedDecoder.TEMPLATE_ID -> {
                final var m = new LevelRaisedDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield other("LevelRaised", "behaviour level " + m.level());
            }
            case OpenAttemptsQueryDecoder.TEMPLATE_ID -> other("OpenAttemptsQuery", "query of open attempts");
            case RiskStatusQueryDecoder.TEMPLATE_ID ->
                other("RiskStatusQuery", "query of halts, limits and pending changes");
            case DirectoryQueryDecoder.TEMPLATE_ID -> other("DirectoryQuery", "which shards and strategies are there");
            case ParametersQueryDecoder.TEMPLATE_ID -> {
                final var m = new ParametersQueryDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield other("ParametersQuery", "parameters of " + names.strategy(m.strategyId()));
            }
            case HaltEntriesDecoder.TEMPLATE_ID -> {
                final var m = new HaltEntriesDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield other(
                        "HaltEntries",
                        "halt the entries of " + names.scope(m.scopeKind().name(), m.scopeId()));
            }
            case CancelEntriesDecoder.TEMPLATE_ID -> {
                final var m = new CancelEntriesDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield other(
                        "CancelEntries",
                        "cancel all but the exits of "
                                + names.scope(m.scopeKind().name(), m.scopeId()));
            }
            case PositionAssignedDecoder.TEMPLATE_ID ->
                assigned(new PositionAssignedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case TradeStopSetDecoder.TEMPLATE_ID -> {
                final var m = new TradeStopSetDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield ofTrade(
                        "TradeStopSet",
                        "set stop " + names.price(m.shardId(), m.stopTicks()),
                        m.shardId(),
                        m.strategyId());
            }
            case TradeCloseRequestedDecoder.TEMPLATE_ID -> {
                final var m = new TradeCloseRequestedDecoder().wrapAndApplyHeader(buffer, offset, header);
                final String part = m.quantityLots() == 0
                        ? Decimals.plain(m.fractionPpm(), -4) + "%"
                        : names.quantity(m.shardId(), m.quantityLots());
                yield ofTrade("TradeCloseRequested", "close " + part, m.shardId(), m.strategyId());
            }
            case PositionsQueryDecoder.TEMPLATE_ID -> other("PositionsQuery", "query of the open positions");
            default -> LogLine.unknownInput(header.templateId());
        };
    }

    private LogLine submit(SubmitOrdersDecoder m) {
        final StringBuilder text = new StringBuilder("submit");
        if (m.listKind() != ListKind.SINGLE) {
            text.append(' ').append(m.listKind());
        }
        int shardId = LogLine.NO_SHARD;
        for (SubmitOrdersDecoder.LegsDecoder leg : m.legs()) {
            shardId = leg.shardId();
            text.append(' ')
                    .append(names.shard(shardId))
                    .append(' ')
                    .append(leg.side())
                    .append(' ')
                    .append(names.quantity(shardId, leg.quantityLots()))
                    .append(
                            leg.priceTicks() == 0 && (leg.triggerTicks() != 0 || leg.trailingPpm() != 0)
                                    ? ""
                                    : "@" + names.price(shardId, leg.priceTicks()))
                    .append(' ')
                    .append(leg.orderType())
                    .append(' ')
                    .append(leg.timeInForce())
                    .append(leg.triggerTicks() == 0 ? "" : " trigger " + names.price(shardId, leg.triggerTicks()))
                    .append(leg.trailingPpm() == 0 ? "" : " trailing " + leg.trailingPpm() + " ppm");
        }
        return new LogLine("SubmitOrders", shardId, LogLine.NO_ORDER, text.toString());
    }

    private LogLine assigned(PositionAssignedDecoder m) {
        return other(
                "PositionAssigned",
                "assign " + (m.quantityLots() == 0 ? "all" : names.quantity(m.shardId(), m.quantityLots())) + " on "
                        + names.shard(m.shardId()) + " from " + OwnedPositions.owner(names, m.fromStrategyId()) + " to "
                        + OwnedPositions.owner(names, m.toStrategyId())
                        + (m.stopTicks() == 0 ? "" : ", stop " + names.price(m.shardId(), m.stopTicks())));
    }

    private LogLine ofTrade(String type, String action, int shardId, int ownerId) {
        return new LogLine(
                type,
                shardId,
                LogLine.NO_ORDER,
                action + " for " + OwnedPositions.owner(names, ownerId) + " on " + names.shard(shardId));
    }
}
