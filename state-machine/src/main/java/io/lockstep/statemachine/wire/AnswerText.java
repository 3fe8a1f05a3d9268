package io.lockstep.statemachine.wire;

import static io.lockstep.statemachine.wire.LogLine.other;

import io.lockstep.codecs.ClientOrderId;
import io.lockstep.codecs.OwnerTags;
import io.lockstep.codecs.Unit;
import io.lockstep.codecs.outbox.CancelAttemptDecoder;
import io.lockstep.codecs.outbox.ContractInfoDecoder;
import io.lockstep.codecs.outbox.DirectoryEndDecoder;
import io.lockstep.codecs.outbox.InputAckDecoder;
import io.lockstep.codecs.outbox.InputRejectedDecoder;
import io.lockstep.codecs.outbox.InstrumentInfoDecoder;
import io.lockstep.codecs.outbox.LeaseGrantedDecoder;
import io.lockstep.codecs.outbox.LeaseOrderDecoder;
import io.lockstep.codecs.outbox.LeaseOrderIdsDecoder;
import io.lockstep.codecs.outbox.LeaseRefusedDecoder;
import io.lockstep.codecs.outbox.LeaseRenewedDecoder;
import io.lockstep.codecs.outbox.LeaseShardDecoder;
import io.lockstep.codecs.outbox.MarginMode;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.codecs.outbox.OpenAttemptsInfoDecoder;
import io.lockstep.codecs.outbox.OrdersOpenedDecoder;
import io.lockstep.codecs.outbox.ParameterInfoDecoder;
import io.lockstep.codecs.outbox.PlaceOrderDecoder;
import io.lockstep.codecs.outbox.RenewalRequestedDecoder;
import io.lockstep.codecs.outbox.ResolveOrderDecoder;
import io.lockstep.codecs.outbox.ShardInfoDecoder;
import io.lockstep.codecs.outbox.SourceWelcomeDecoder;
import io.lockstep.codecs.outbox.StrategyInfoDecoder;
import org.agrona.DirectBuffer;

/** Answers for people. */
final class AnswerText {
    private final Names names;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();

    AnswerText(Names names) {
        this.names = names;
    }

    LogLine of(DirectBuffer buffer, int offset) {
        header.wrap(buffer, offset);
        return switch (header.templateId()) {
            case InputAckDecoder.TEMPLATE_ID -> {
                final var m = new InputAckDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield other("InputAck", "ack source " + m.sourceId() + " up to " + m.sequence());
            }
            case InputRejectedDecoder.TEMPLATE_ID -> {
                final var m = new InputRejectedDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield other(
                        "InputRejected",
                        "input " + m.sequence() + " of source " + m.sourceId() + " rejected " + m.reason()
                                + (m.changeId() == 0 ? "" : ": change " + m.changeId() + " waits"));
            }
            case PlaceOrderDecoder.TEMPLATE_ID ->
                place(new PlaceOrderDecoder().wrapAndApplyHeader(buffer, offset, header));
            case CancelAttemptDecoder.TEMPLATE_ID -> {
                final var m = new CancelAttemptDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield new LogLine(
                        "CancelAttempt",
                        m.shardId(),
                        m.orderId(),
                        "outbox " + m.sequence() + " cancel " + attempt(m.orderId(), m.attempt())
                                + owner(OwnerTags.ofOutput(m)));
            }
            case ResolveOrderDecoder.TEMPLATE_ID -> {
                final var m = new ResolveOrderDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield new LogLine(
                        "ResolveOrder",
                        m.shardId(),
                        m.orderId(),
                        "outbox " + m.sequence() + " resolve " + attempt(m.orderId(), m.attempt()) + " placed in epoch "
                                + m.placedEpoch() + " by gateway " + m.placedByGatewayId()
                                + owner(OwnerTags.ofOutput(m)));
            }
            case InstrumentInfoDecoder.TEMPLATE_ID -> {
                final var m = new InstrumentInfoDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield other(
                        "InstrumentInfo", "instrument " + m.instrumentId() + " is " + m.symbol() + " at " + m.venue());
            }
            case SourceWelcomeDecoder.TEMPLATE_ID -> {
                final var m = new SourceWelcomeDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield other("SourceWelcome", "source " + m.sourceId() + " welcome behind " + m.lastSequence());
            }
            case OpenAttemptsInfoDecoder.TEMPLATE_ID -> {
                final var m = new OpenAttemptsInfoDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield other("OpenAttemptsInfo", "account " + m.accountId() + " has " + m.count() + " open attempts");
            }
            default -> directory(buffer, offset);
        };
    }

    private LogLine directory(DirectBuffer buffer, int offset) {
        return switch (header.templateId()) {
            case ShardInfoDecoder.TEMPLATE_ID -> {
                final var m = new ShardInfoDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield new LogLine(
                        "ShardInfo",
                        m.shardId(),
                        LogLine.NO_ORDER,
                        "shard " + m.shardId() + " is " + names.shard(m.shardId()));
            }
            case ContractInfoDecoder.TEMPLATE_ID -> {
                final var m = new ContractInfoDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield new LogLine(
                        "ContractInfo",
                        LogLine.NO_SHARD,
                        LogLine.NO_ORDER,
                        names.instrument(m.instrumentId()) + " has the contract size "
                                + Unit.money("").number(m.contractUnits()));
            }
            case StrategyInfoDecoder.TEMPLATE_ID -> {
                final var m = new StrategyInfoDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield new LogLine(
                        "StrategyInfo",
                        m.shardId(),
                        LogLine.NO_ORDER,
                        "strategy " + m.strategyId() + " is " + m.name() + ", a " + m.kind() + ", " + m.state());
            }
            case DirectoryEndDecoder.TEMPLATE_ID -> {
                final var m = new DirectoryEndDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield other(
                        "DirectoryEnd",
                        m.shardCount() + " shards, " + m.strategyCount() + " strategies, behaviour level " + m.level()
                                + " of " + m.knownLevel());
            }
            case ParameterInfoDecoder.TEMPLATE_ID -> {
                final var m = new ParameterInfoDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield other(
                        "ParameterInfo",
                        "parameter " + m.name() + " of " + names.strategy(m.strategyId()) + " is " + m.value());
            }
            case OrdersOpenedDecoder.TEMPLATE_ID -> {
                final var m = new OrdersOpenedDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield new LogLine(
                        "OrdersOpened",
                        LogLine.NO_SHARD,
                        m.firstOrderId(),
                        "input " + m.sequence() + " of source " + m.sourceId() + " opened order " + m.firstOrderId());
            }
            default -> lease(buffer, offset);
        };
    }

    private LogLine lease(DirectBuffer buffer, int offset) {
        return switch (header.templateId()) {
            case LeaseGrantedDecoder.TEMPLATE_ID -> {
                final var m = new LeaseGrantedDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield other(
                        "LeaseGranted",
                        "lease of account " + m.accountId() + " granted to gateway " + m.gatewayId() + " epoch "
                                + m.epoch());
            }
            case LeaseOrderIdsDecoder.TEMPLATE_ID -> {
                final var m = new LeaseOrderIdsDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield other("LeaseOrderIds", "order ids up to " + m.highestOrderId() + " may be at the venue");
            }
            case LeaseShardDecoder.TEMPLATE_ID -> {
                final var m = new LeaseShardDecoder().wrapAndApplyHeader(buffer, offset, header);
                final MarginMode mode = ShardMarginModes.of(m);
                yield new LogLine(
                        "LeaseShard",
                        m.shardId(),
                        LogLine.NO_ORDER,
                        "lease has " + names.shard(m.shardId()) + " last trade " + m.lastTradeId()
                                + (mode == MarginMode.NULL_VAL ? "" : ", " + mode + " margin"));
            }
            case LeaseOrderDecoder.TEMPLATE_ID -> {
                final var m = new LeaseOrderDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield new LogLine(
                        "LeaseOrder",
                        m.shardId(),
                        m.orderId(),
                        "lease has " + attempt(m.orderId(), m.attempt()) + " on the book, filled "
                                + names.quantity(m.shardId(), m.filledLots()) + owner(OwnerTags.ofOutput(m)));
            }
            case LeaseRenewedDecoder.TEMPLATE_ID -> {
                final var m = new LeaseRenewedDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield other(
                        "LeaseRenewed",
                        "lease of account " + m.accountId() + " renewed epoch " + m.epoch() + " outbox at "
                                + m.lastSequence());
            }
            case RenewalRequestedDecoder.TEMPLATE_ID -> {
                final var m = new RenewalRequestedDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield other("RenewalRequested", "renewal of account " + m.accountId() + " requested");
            }
            case LeaseRefusedDecoder.TEMPLATE_ID -> {
                final var m = new LeaseRefusedDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield other(
                        "LeaseRefused",
                        "lease of account " + m.accountId() + " refused, gateway " + m.holderGatewayId() + " has epoch "
                                + m.epoch());
            }
            default -> other("Unknown", "output of unknown kind " + header.templateId());
        };
    }

    private LogLine place(PlaceOrderDecoder m) {
        return new LogLine(
                "PlaceOrder",
                m.shardId(),
                m.orderId(),
                "outbox " + m.sequence() + " place " + attempt(m.orderId(), m.attempt()) + " "
                        + names.shard(m.shardId())
                        + " " + m.side() + " " + names.quantity(m.shardId(), m.quantityLots(), LotFractions.of(m)) + "@"
                        + names.price(m.shardId(), m.priceTicks()) + " " + m.orderType()
                        + " " + m.timeInForce()
                        + (m.flags().postOnly() && m.attempt() != ClientOrderId.STOP_ATTEMPT ? " POST_ONLY" : "")
                        + (m.flags().reduceOnly() ? " REDUCE_ONLY" : "")
                        + (m.flags().offsetExit() ? " OFFSET_EXIT" : "") + " epoch " + m.epoch()
                        + owner(OwnerTags.ofOutput(m)));
    }

    private static String attempt(long orderId, int attempt) {
        return orderId + "/" + ClientOrderId.attemptName(attempt);
    }

    static String owner(int ownerId) {
        return ownerId == ClientOrderId.NO_OWNER ? "" : " owner " + ownerId;
    }
}
