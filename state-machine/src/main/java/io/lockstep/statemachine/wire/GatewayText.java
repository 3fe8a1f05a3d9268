package io.lockstep.statemachine.wire;

import static io.lockstep.statemachine.wire.LogLine.other;
import static io.lockstep.statemachine.wire.LogLine.units;

import io.lockstep.codecs.ClientOrderId;
import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.OwnerTags;
import io.lockstep.codecs.log.BalanceReportDecoder;
import io.lockstep.codecs.log.ExecutionReportDecoder;
import io.lockstep.codecs.log.FillIdsReportDecoder;
import io.lockstep.codecs.log.FundingReportDecoder;
import io.lockstep.codecs.log.GateClosedDecoder;
import io.lockstep.codecs.log.LeaseReleaseDecoder;
import io.lockstep.codecs.log.LeaseRenewDecoder;
import io.lockstep.codecs.log.LeaseRequestDecoder;
import io.lockstep.codecs.log.MarginReportDecoder;
import io.lockstep.codecs.log.MessageHeaderDecoder;
import io.lockstep.codecs.log.OutboxResumeDecoder;
import io.lockstep.codecs.log.PositionReportDecoder;
import io.lockstep.codecs.log.SpotFundsReportDecoder;
import io.lockstep.codecs.log.TransferReportDecoder;
import io.lockstep.statemachine.engine.market.Instrument;
import org.agrona.DirectBuffer;

/** What order gateways say, for people. */
final class GatewayText implements InputText.Family {
    private final Names names;

    GatewayText(Names names) {
        this.names = names;
    }

    @Override
    public LogLine of(DirectBuffer buffer, int offset, MessageHeaderDecoder header) {
        return switch (header.templateId()) {
            case FundingReportDecoder.TEMPLATE_ID -> {
                final var m = new FundingReportDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield new LogLine(
                        "FundingReport",
                        m.shardId(),
                        LogLine.NO_ORDER,
                        "funding of " + names.shard(m.shardId()) + " " + units(m.amountUnits()));
            }
            case FillIdsReportDecoder.TEMPLATE_ID -> {
                final var m = new FillIdsReportDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield other(
                        "FillIdsReport",
                        "trade " + m.tradeId() + " is " + m.venueTradeId() + " of order " + m.venueOrderId());
            }
            case TransferReportDecoder.TEMPLATE_ID -> {
                final var m = new TransferReportDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield other(
                        "TransferReport",
                        "transfer to account " + m.accountId() + " " + units(m.amountUnits()) + " " + m.asset());
            }
            case BalanceReportDecoder.TEMPLATE_ID -> {
                final var m = new BalanceReportDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield other(
                        "BalanceReport",
                        "account " + m.accountId() + " has " + units(m.walletUnits()) + " " + m.asset());
            }
            case PositionReportDecoder.TEMPLATE_ID -> {
                final var m = new PositionReportDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield new LogLine(
                        "PositionReport",
                        m.shardId(),
                        LogLine.NO_ORDER,
                        names.shard(m.shardId()) + " has " + names.quantity(m.shardId(), m.positionLots()));
            }
            case GateClosedDecoder.TEMPLATE_ID -> {
                final var m = new GateClosedDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield other("GateClosed", "gate of account " + m.accountId() + " closed");
            }
            case ExecutionReportDecoder.TEMPLATE_ID ->
                report(new ExecutionReportDecoder().wrapAndApplyHeader(buffer, offset, header));
            case SpotFundsReportDecoder.TEMPLATE_ID ->
                spotFunds(new SpotFundsReportDecoder().wrapAndApplyHeader(buffer, offset, header));
            case MarginReportDecoder.TEMPLATE_ID ->
                margin(new MarginReportDecoder().wrapAndApplyHeader(buffer, offset, header));
            default -> lease(buffer, offset, header);
        };
    }

    private static LogLine lease(DirectBuffer buffer, int offset, MessageHeaderDecoder header) {
        return switch (header.templateId()) {
            case LeaseRequestDecoder.TEMPLATE_ID -> {
                final var m = new LeaseRequestDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield other("LeaseRequest", "gateway " + m.gatewayId() + " asks for account " + m.accountId());
            }
            case LeaseRenewDecoder.TEMPLATE_ID -> {
                final var m = new LeaseRenewDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield other(
                        "LeaseRenew",
                        "account " + m.accountId() + " renewed epoch " + m.epoch() + ", has entries to "
                                + m.acknowledgedSequence());
            }
            case LeaseReleaseDecoder.TEMPLATE_ID -> {
                final var m = new LeaseReleaseDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield other("LeaseRelease", "account " + m.accountId() + " given back, epoch " + m.epoch());
            }
            case OutboxResumeDecoder.TEMPLATE_ID -> {
                final var m = new OutboxResumeDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield other(
                        "OutboxResume",
                        "account " + m.accountId() + " missed entries behind " + m.acknowledgedSequence());
            }
            default -> LogLine.unknownInput(header.templateId());
        };
    }

    private LogLine report(ExecutionReportDecoder m) {
        final boolean isFill = m.tradeId() != 0;
        final long fraction = LotFractions.of(m);
        final String what = isFill
                ? " " + names.quantity(m.shardId(), m.quantityLots()) + "@" + names.price(m.shardId(), m.priceTicks())
                        + " trade " + m.tradeId()
                        + (fraction == 0
                                ? ""
                                : " plus " + LotFractions.lots(0, fraction).toPlainString() + " lot")
                : EventText.code(m.venueCode());
        return new LogLine(
                "ExecutionReport",
                m.shardId(),
                m.orderId(),
                "report " + m.orderId() + "/" + ClientOrderId.attemptName(m.attempt()) + " " + names.shard(m.shardId())
                        + " " + m.kind() + what + AnswerText.owner(OwnerTags.ofReport(m)));
    }

    private LogLine margin(MarginReportDecoder m) {
        return new LogLine(
                "MarginReport",
                m.shardId(),
                LogLine.NO_ORDER,
                names.shard(m.shardId()) + " has " + m.marginMode() + " margin, leverage " + m.leverage() + " and "
                        + m.brackets().count() + " brackets at the venue");
    }

    private LogLine spotFunds(SpotFundsReportDecoder m) {
        return new LogLine(
                "SpotFundsReport",
                m.shardId(),
                LogLine.NO_ORDER,
                names.shard(m.shardId()) + " at the venue:"
                        + (m.takerFeePpm() < 0 ? "" : " taker fee " + m.takerFeePpm() + " ppm")
                        + (m.lockedUnits() < 0
                                ? ""
                                : " " + Decimals.text(m.lockedUnits(), Instrument.UNIT_EXPONENT) + " locked"));
    }
}
