package io.lockstep.statemachine.wire;

import static io.lockstep.statemachine.wire.LogLine.other;
import static io.lockstep.statemachine.wire.LogLine.units;

import io.lockstep.codecs.ReasonText;
import io.lockstep.codecs.WideUnits;
import io.lockstep.codecs.log.CorrectionRequestedDecoder;
import io.lockstep.codecs.log.HoldingsSampledDecoder;
import io.lockstep.codecs.log.MessageHeaderDecoder;
import io.lockstep.codecs.log.ToleranceSetDecoder;
import io.lockstep.codecs.outbox.BalanceInfoDecoder;
import io.lockstep.codecs.outbox.ChangeKind;
import io.lockstep.codecs.outbox.LedgerChangeProposedDecoder;
import io.lockstep.codecs.outbox.LedgerEndDecoder;
import io.lockstep.codecs.outbox.ToleranceChangedDecoder;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Prints the inputs and outputs that compare, query and correct the ledger. */
final class LedgerText {
    private static final int HEADER = MessageHeaderDecoder.ENCODED_LENGTH;

    private final Names names;

    LedgerText(Names names) {
        this.names = names;
    }

    /** For an input that {@link LedgerDispatcher#handles}. */
    LogLine input(DirectBuffer buffer, int offset, MessageHeaderDecoder header) {
        return switch (header.templateId()) {
            case CorrectionRequestedDecoder.TEMPLATE_ID -> {
                final var m = new CorrectionRequestedDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield new LogLine(
                        "CorrectionRequested",
                        m.shardId(),
                        LogLine.NO_ORDER,
                        correction(m.accountId(), m.shardId(), m.asset(), m.amount(), m.priceTicks())
                                + because(m.reason()));
            }
            case ToleranceSetDecoder.TEMPLATE_ID -> {
                final var m = new ToleranceSetDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield other(
                        "ToleranceSet", tolerance(m.accountId(), m.asset(), m.toleranceUnits()) + because(m.reason()));
            }
            case HoldingsSampledDecoder.TEMPLATE_ID ->
                sample(new HoldingsSampledDecoder().wrapAndApplyHeader(buffer, offset, header));
            default -> other("LedgerQuery", "ledger query");
        };
    }

    private LogLine sample(HoldingsSampledDecoder m) {
        final String head =
                "sample of account " + m.accountId() + ", " + m.uncertainBookings() + " bookings uncertain: ";
        final List<String> holdings = new ArrayList<>();
        for (final HoldingsSampledDecoder.HoldingsDecoder each : m.holdings()) {
            holdings.add(holding(each.shardId(), each.asset(), each.wraps(), each.amount()));
        }
        return other("HoldingsSampled", head + String.join(", ", holdings));
    }

    /** @return null for any other output */
    @Nullable
    LogLine output(DirectBuffer buffer, int offset, int templateId, int blockLength, int version) {
        final int body = offset + HEADER;
        return switch (templateId) {
            case LedgerChangeProposedDecoder.TEMPLATE_ID -> {
                final var m = new LedgerChangeProposedDecoder().wrap(buffer, body, blockLength, version);
                final String what = m.kind() == ChangeKind.TOLERANCE
                        ? tolerance(m.accountId(), m.asset(), m.amount())
                        : correction(m.accountId(), m.shardId(), m.asset(), m.amount(), m.priceTicks());
                yield new LogLine(
                        "LedgerChangeProposed",
                        m.shardId(),
                        LogLine.NO_ORDER,
                        "change " + m.changeId() + " by " + m.person() + ": " + what + because(m.reason()));
            }
            case ToleranceChangedDecoder.TEMPLATE_ID -> {
                final var m = new ToleranceChangedDecoder().wrap(buffer, body, blockLength, version);
                yield other(
                        "ToleranceChanged",
                        tolerance(m.accountId(), m.asset(), m.newUnits()) + ", was " + units(m.oldUnits()));
            }
            case BalanceInfoDecoder.TEMPLATE_ID ->
                balance(new BalanceInfoDecoder().wrap(buffer, body, blockLength, version));
            case LedgerEndDecoder.TEMPLATE_ID ->
                other(
                        "LedgerEnd",
                        "end of ledger: "
                                + new LedgerEndDecoder()
                                        .wrap(buffer, body, blockLength, version)
                                        .count() + " rows");
            default -> null;
        };
    }

    private LogLine balance(BalanceInfoDecoder m) {
        final String difference =
                m.shardId() == Names.NONE ? units(m.difference()) : names.quantity(m.shardId(), m.difference());
        return other(
                "BalanceInfo",
                "account " + m.accountId() + " holds " + holding(m.shardId(), m.asset(), m.wraps(), m.amount())
                        + (m.isCompared() == 0 ? ", not compared" : "")
                        + (m.difference() == 0
                                ? ""
                                : ", difference " + (m.isDifferenceExact() == 0 ? "about " : "") + difference)
                        + (m.toleranceUnits() == 0 ? "" : ", tolerance " + units(m.toleranceUnits())));
    }

    private String holding(int shardId, String asset, long wraps, long amount) {
        return shardId == Names.NONE
                ? WideUnits.text(wraps, amount) + " " + asset
                : names.quantity(shardId, amount) + " on " + names.shard(shardId);
    }

    private String correction(int accountId, int shardId, String asset, long amount, long priceTicks) {
        return "correct account " + accountId + " by " + holding(shardId, asset, 0, amount)
                + (shardId == Names.NONE ? "" : " at " + names.price(shardId, priceTicks));
    }

    private static String tolerance(int accountId, String asset, long toleranceUnits) {
        return "tolerance of account " + accountId + " " + units(toleranceUnits) + " " + asset;
    }

    private static String because(String reason) {
        return reason.isEmpty() ? "" : " \"" + ReasonText.oneLine(reason) + "\"";
    }
}
