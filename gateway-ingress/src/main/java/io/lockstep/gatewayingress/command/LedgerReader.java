package io.lockstep.gatewayingress.command;

import io.lockstep.codecs.ReasonText;
import io.lockstep.codecs.WideUnits;
import io.lockstep.codecs.outbox.BalanceInfoDecoder;
import io.lockstep.codecs.outbox.ChangeKind;
import io.lockstep.codecs.outbox.LedgerChangeProposedDecoder;
import io.lockstep.codecs.outbox.LedgerEndDecoder;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Collects the response to a ledger query. Any of its messages can be lost. */
final class LedgerReader {
    /**
     * A wallet in units, or a derivative position in lots.
     *
     * @param difference venue less ledger
     */
    record Balance(
            int accountId,
            int shardId,
            String asset,
            BigInteger amount,
            long difference,
            boolean isDifferenceExact,
            long toleranceUnits,
            boolean isCompared) {}

    /** A correction or tolerance that waits for approval. */
    record Change(
            long id,
            ChangeKind kind,
            int accountId,
            int shardId,
            String asset,
            long amount,
            long priceTicks,
            String person,
            String reason) {}

    /** A complete response. */
    record Ledger(List<Balance> balances, List<Change> changes) {}

    private final List<Balance> balances = new ArrayList<>();
    private final List<Change> changes = new ArrayList<>();
    private @Nullable Ledger ledger;

    /** Ignores other messages. */
    void onMessage(MessageHeaderDecoder header, DirectBuffer buffer, int offset) {
        switch (header.templateId()) {
            case BalanceInfoDecoder.TEMPLATE_ID -> {
                final var m = new BalanceInfoDecoder().wrapAndApplyHeader(buffer, offset, header);
                balances.add(new Balance(
                        m.accountId(),
                        m.shardId(),
                        m.asset(),
                        WideUnits.of(m.wraps(), m.amount()),
                        m.difference(),
                        m.isDifferenceExact() != 0,
                        m.toleranceUnits(),
                        m.isCompared() != 0));
            }
            case LedgerChangeProposedDecoder.TEMPLATE_ID -> {
                final var m = new LedgerChangeProposedDecoder().wrapAndApplyHeader(buffer, offset, header);
                changes.add(new Change(
                        m.changeId(),
                        m.kind(),
                        m.accountId(),
                        m.shardId(),
                        m.asset(),
                        m.amount(),
                        m.priceTicks(),
                        m.person(),
                        ReasonText.oneLine(m.reason())));
            }
            case LedgerEndDecoder.TEMPLATE_ID -> {
                final long count = new LedgerEndDecoder()
                        .wrapAndApplyHeader(buffer, offset, header)
                        .count();
                if (count == balances.size() + changes.size()) {
                    ledger = new Ledger(List.copyOf(balances), List.copyOf(changes));
                }
            }
            default -> {}
        }
    }

    void reset() {
        balances.clear();
        changes.clear();
        ledger = null;
    }

    /** Null while the response is incomplete. */
    @Nullable
    Ledger ledger() {
        return ledger;
    }
}
