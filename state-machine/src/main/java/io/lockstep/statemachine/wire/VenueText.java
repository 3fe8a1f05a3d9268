package io.lockstep.statemachine.wire;

import io.lockstep.codecs.ReasonText;
import io.lockstep.codecs.log.BalancesAcceptedDecoder;
import io.lockstep.codecs.log.HoldingAdoptedDecoder;
import io.lockstep.codecs.log.LeverageReportDecoder;
import io.lockstep.codecs.log.LeverageRequestedDecoder;
import io.lockstep.codecs.log.MessageHeaderDecoder;
import io.lockstep.codecs.outbox.LeaseBookmarkDecoder;
import io.lockstep.codecs.outbox.LeaseLeverageDecoder;
import io.lockstep.codecs.outbox.MarginInfoDecoder;
import io.lockstep.statemachine.engine.risk.MarginMode;
import io.lockstep.statemachine.engine.venue.MarginStatus;
import java.time.Instant;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Prints the messages about an account at its venue. */
public record VenueText(Names names) {
    /** For an input that {@link VenueDispatcher#handles}. */
    LogLine input(DirectBuffer buffer, int offset, MessageHeaderDecoder header) {
        return switch (header.templateId()) {
            case LeverageRequestedDecoder.TEMPLATE_ID -> {
                final var m = new LeverageRequestedDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield line(
                        "LeverageRequested",
                        m.shardId(),
                        TermsText.leverage(m.marginMode().name(), m.leverage()));
            }
            case LeverageReportDecoder.TEMPLATE_ID -> {
                final var m = new LeverageReportDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield line(
                        "LeverageReport",
                        m.shardId(),
                        "leverage request " + m.requestId()
                                + (m.venueCode() == 0 ? " done" : " failed with " + m.venueCode()));
            }
            case HoldingAdoptedDecoder.TEMPLATE_ID -> {
                final var m = new HoldingAdoptedDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield line(
                        "HoldingAdopted",
                        m.shardId(),
                        OwnedPositions.owner(names, m.strategyId()) + " adopts "
                                + names.quantity(m.shardId(), m.quantityLots()) + "@"
                                + names.price(m.shardId(), m.priceTicks())
                                + (m.stopTicks() == 0 ? "" : ", stop " + names.price(m.shardId(), m.stopTicks())));
            }
            case BalancesAcceptedDecoder.TEMPLATE_ID -> {
                final var m = new BalancesAcceptedDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield LogLine.other(
                        "BalancesAccepted",
                        "accept the balances of account " + m.accountId() + ": " + ReasonText.oneLine(m.reason()));
            }
            default -> LogLine.other("MarginQuery", "margin query");
        };
    }

    /** Null for any other output. */
    @Nullable
    LogLine output(DirectBuffer buffer, int offset, io.lockstep.codecs.outbox.MessageHeaderDecoder header) {
        return switch (header.templateId()) {
            case LeaseBookmarkDecoder.TEMPLATE_ID -> {
                final var m = new LeaseBookmarkDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield LogLine.other(
                        "LeaseBookmark",
                        "account " + m.accountId() + " is read until " + Instant.ofEpochSecond(0, m.comparedNs())
                                + ", with " + m.transfers().count() + " recent transfers"
                                + (m.isRecovering() == 0 ? "" : ", in a recovery"));
            }
            case LeaseLeverageDecoder.TEMPLATE_ID -> {
                final var m = new LeaseLeverageDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield line(
                        "LeaseLeverage",
                        m.shardId(),
                        m.isPending() == 0
                                ? "orders use " + m.marginMode() + " margin"
                                : "request " + m.requestId() + ": "
                                        + TermsText.leverage(m.marginMode().name(), m.leverage()));
            }
            case MarginInfoDecoder.TEMPLATE_ID -> {
                final var m = new MarginInfoDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield line(
                        "MarginInfo",
                        m.shardId(),
                        decode(m).text()
                                + (m.liquidationTicks() == 0
                                        ? ""
                                        : ", liquidation at " + names.price(m.shardId(), m.liquidationTicks())));
            }
            default -> null;
        };
    }

    public static MarginStatus decode(MarginInfoDecoder m) {
        return new MarginStatus(
                WireEnums.require(MarginMode.values(), m.marginModeRaw()),
                m.leverage(),
                WireEnums.require(MarginMode.values(), m.wantedModeRaw()),
                m.wantedLeverage(),
                m.isPending() != 0,
                m.venueCode(),
                m.liquidationTicks());
    }

    private LogLine line(String type, int shardId, String text) {
        return new LogLine(type, shardId, LogLine.NO_ORDER, names.shard(shardId) + ": " + text);
    }
}
