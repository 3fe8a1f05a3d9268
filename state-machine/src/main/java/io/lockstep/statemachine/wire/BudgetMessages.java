package io.lockstep.statemachine.wire;

import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.log.BudgetGrantedDecoder;
import io.lockstep.codecs.log.BudgetGrantedEncoder;
import io.lockstep.codecs.log.MessageHeaderDecoder;
import io.lockstep.codecs.log.MessageHeaderEncoder;
import io.lockstep.codecs.outbox.LeaseBudgetDecoder;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.budget.BudgetDesk;
import io.lockstep.statemachine.engine.budget.BudgetKind;
import io.lockstep.statemachine.engine.budget.BudgetLine;
import io.lockstep.statemachine.engine.budget.Grant;
import io.lockstep.statemachine.engine.market.Instrument;
import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.Nullable;

/** Encodes, decodes and prints the input BudgetGranted. */
public final class BudgetMessages {
    static final int TEMPLATE_ID = BudgetGrantedDecoder.TEMPLATE_ID;

    private static final int BODY = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int SINCE_VERSION = 4;
    private static final BudgetKind[] KINDS = BudgetKind.values();

    private BudgetMessages() {}

    /** @return the length of the message, with its header */
    public static int encode(MutableDirectBuffer buffer, long previousSerial, long lifetimeNs, Grant grant) {
        final BudgetGrantedEncoder message = new BudgetGrantedEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .previousSerial(previousSerial)
                .epoch(grant.epoch())
                .observedNs(grant.observedNs())
                .lifetimeNs(lifetimeNs);
        final BudgetGrantedEncoder.LinesEncoder lines = message.linesCount(grant.lines().length);
        for (final BudgetLine line : grant.lines()) {
            lines.next()
                    .kind(io.lockstep.codecs.log.BudgetKind.get(WireEnums.code(line.kind())))
                    .name(line.name())
                    .venues(line.venues())
                    .units(line.units())
                    .unmanagedUnits(line.unmanagedUnits())
                    .priceUnits(line.priceUnits())
                    .limitUnits(line.limitUnits());
        }
        final BudgetGrantedEncoder.AccountsEncoder accounts = message.accountsCount(grant.accountIds().length);
        for (final int accountId : grant.accountIds()) {
            accounts.next().accountId(accountId);
        }
        return BODY + message.encodedLength();
    }

    /** @param buffer begins with the header, and contains at least its fixed block */
    static RejectReason dispatch(
            BudgetDesk desk, long sessionId, MessageHeaderDecoder header, DirectBuffer buffer, int length) {
        final GroupView group = new GroupView();
        final boolean isComplete = header.blockLength() >= BudgetGrantedDecoder.BLOCK_LENGTH
                && header.version() >= SINCE_VERSION
                && group.wrap(
                        buffer, BODY + header.blockLength(), length, BudgetGrantedDecoder.LinesDecoder.sbeBlockLength())
                && group.wrap(buffer, group.end(), length, BudgetGrantedDecoder.AccountsDecoder.sbeBlockLength());
        if (!isComplete) {
            return RejectReason.MALFORMED;
        }
        final BudgetGrantedDecoder message =
                new BudgetGrantedDecoder().wrap(buffer, BODY, header.blockLength(), header.version());
        final Grant grant = decode(message);
        return grant == null
                ? RejectReason.INVALID_VALUE
                : desk.onGrant(sessionId, message.previousSerial(), message.lifetimeNs(), grant);
    }

    /** Null if a kind is unknown, or a name is not UTF-8: such a name could not be encoded again. */
    private static @Nullable Grant decode(BudgetGrantedDecoder message) {
        final BudgetGrantedDecoder.LinesDecoder group = message.lines();
        final BudgetLine[] lines = new BudgetLine[group.count()];
        for (int i = 0; i < lines.length; i++) {
            final BudgetKind kind = WireEnums.of(KINDS, group.next().kindRaw());
            if (kind == null || group.name().contains("\uFFFD")) {
                return null;
            }
            lines[i] = new BudgetLine(
                    kind,
                    group.name(),
                    group.venues(),
                    group.units(),
                    group.unmanagedUnits(),
                    group.priceUnits(),
                    group.limitUnits());
        }
        final BudgetGrantedDecoder.AccountsDecoder accounts = message.accounts();
        final int[] accountIds = new int[accounts.count()];
        for (int i = 0; i < accountIds.length; i++) {
            accountIds[i] = accounts.next().accountId();
        }
        return new Grant(message.epoch(), message.observedNs(), lines, accountIds);
    }

    static LogLine text(BudgetGrantedDecoder message) {
        final Grant grant = decode(message);
        if (grant == null) {
            return LogLine.other("BudgetGranted", "budget with an invalid line");
        }
        final StringBuilder text = new StringBuilder("budget " + (message.previousSerial() + 1) + " in epoch "
                + grant.epoch() + " for accounts " + Arrays.toString(grant.accountIds()));
        for (final BudgetLine line : grant.lines()) {
            text.append(", " + line.name() + " " + money(line.units()) + " of " + money(line.limitUnits()));
        }
        return LogLine.other("BudgetGranted", text.toString());
    }

    static LogLine text(LeaseBudgetDecoder message) {
        final long expiresNs = message.expiresNs();
        final StringBuilder text = new StringBuilder("budget of account " + message.accountId() + ": "
                + (expiresNs == 0 ? "none" : expiresNs == Long.MAX_VALUE ? "not required" : "granted"));
        message.lines().forEach(line -> text.append(", " + line.name() + " " + money(line.maxUnits())));
        return LogLine.other("LeaseBudget", text.toString());
    }

    private static String money(long units) {
        return Decimals.plain(units, Instrument.UNIT_EXPONENT);
    }
}
