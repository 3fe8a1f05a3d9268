package io.lockstep.statemachine.wire;

import io.lockstep.codecs.BotNote;
import io.lockstep.codecs.ReasonText;
import io.lockstep.codecs.log.BotDecisionDecoder;
import io.lockstep.codecs.log.BotDecisionDecoder.IntentsDecoder;
import io.lockstep.codecs.log.BotDecisionDecoder.ReasonsDecoder;
import io.lockstep.statemachine.engine.bot.BotRestriction;
import io.lockstep.statemachine.engine.bot.DecisionEnd;
import io.lockstep.statemachine.engine.bot.DecisionPart;
import io.lockstep.statemachine.engine.bot.IntentKind;
import io.lockstep.statemachine.engine.strategy.StrategyTrace;
import io.lockstep.statemachine.hosting.Relation;
import io.lockstep.statemachine.hosting.Signal;
import io.lockstep.statemachine.hosting.SignalTrace;
import org.agrona.DirectBuffer;

/** A {@code BotDecision} in the log. */
final class DecisionView implements DecisionPart {
    private static final IntentKind[] KINDS = IntentKind.values();
    private static final DecisionEnd[] ENDS = DecisionEnd.values();
    private static final BotRestriction[] RESTRICTIONS = BotRestriction.values();

    /** Messages before version 6 end here. */
    private static final int MIN_BLOCK_LENGTH = BotDecisionDecoder.restrictionEncodingOffset();

    private final BotDecisionDecoder message = new BotDecisionDecoder();
    private final GroupView intents = new GroupView();
    private final GroupView reasons = new GroupView();
    private final GroupView words = new GroupView();
    private boolean hasRestriction;

    /** Returns whether the message is complete, and has only known kinds. */
    boolean wrap(DirectBuffer buffer, int body, int length, int blockLength, int version) {
        final int limit = body + length;
        message.wrap(buffer, body, blockLength, version);
        hasRestriction = blockLength > MIN_BLOCK_LENGTH;
        boolean isValid = blockLength >= MIN_BLOCK_LENGTH
                && intents.wrap(buffer, body + blockLength, limit, IntentsDecoder.sbeBlockLength())
                && reasons.wrap(buffer, intents.end(), limit, ReasonsDecoder.sbeBlockLength())
                && words.wrap(buffer, reasons.end(), limit, Long.BYTES)
                && WireEnums.of(ENDS, byteAt(body + BotDecisionDecoder.endEncodingOffset())) != null;
        for (int i = 0; isValid && i < intents.count(); i++) {
            isValid = WireEnums.of(KINDS, kindCode(i)) != null;
        }
        return isValid;
    }

    private int byteAt(int offset) {
        return Byte.toUnsignedInt(message.buffer().getByte(offset));
    }

    private int shardAt(int offset) {
        return Short.toUnsignedInt(message.buffer().getShort(offset, BotDecisionDecoder.BYTE_ORDER));
    }

    private long longAt(int offset) {
        return message.buffer().getLong(offset, BotDecisionDecoder.BYTE_ORDER);
    }

    private int kindCode(int intent) {
        return byteAt(intents.offset(intent) + IntentsDecoder.kindEncodingOffset());
    }

    @Override
    public int strategyId() {
        return message.strategyId();
    }

    @Override
    public long epoch() {
        return message.epoch();
    }

    @Override
    public long sequence() {
        return message.sequence();
    }

    @Override
    public long position() {
        return message.position();
    }

    @Override
    public long eventTimeNs() {
        return message.eventTimeNs();
    }

    @Override
    public int checkpointBytes() {
        return message.checkpointBytes();
    }

    @Override
    public DecisionEnd end() {
        return WireEnums.require(ENDS, byteAt(message.offset() + BotDecisionDecoder.endEncodingOffset()));
    }

    @Override
    public BotRestriction restriction() {
        return hasRestriction
                ? WireEnums.orFirst(RESTRICTIONS, byteAt(message.offset() + MIN_BLOCK_LENGTH))
                : BotRestriction.NONE;
    }

    @Override
    public int intentCount() {
        return intents.count();
    }

    @Override
    public IntentKind kind(int intent) {
        return WireEnums.require(KINDS, kindCode(intent));
    }

    @Override
    public int shardId(int intent) {
        return shardAt(intents.offset(intent) + IntentsDecoder.shardIdEncodingOffset());
    }

    @Override
    public long value(int intent) {
        return longAt(intents.offset(intent) + IntentsDecoder.valueEncodingOffset());
    }

    @Override
    public long priceTicks(int intent) {
        return longAt(intents.offset(intent) + IntentsDecoder.priceTicksEncodingOffset());
    }

    @Override
    public long key(int intent) {
        return longAt(intents.offset(intent) + IntentsDecoder.keyEncodingOffset());
    }

    @Override
    public int wordCount() {
        return words.count();
    }

    @Override
    public long word(int index) {
        return longAt(words.offset(index));
    }

    @Override
    public void explainTo(StrategyTrace trace) {
        for (int i = 0; i < reasons.count(); i++) {
            final Signal reason = reason(i);
            final int shardId = shardAt(reasons.offset(i) + ReasonsDecoder.shardIdEncodingOffset());
            if (BotNote.isMarker(marker(i))) {
                if (marker(i) == BotNote.PARAMETER.marker() && trace instanceof SignalTrace signals) {
                    signals.onBotParameter(strategyId(), epoch(), note(i));
                }
            } else if (reason.relation() == null) {
                trace.onLog(strategyId(), shardId, reason.name());
            } else if (trace instanceof SignalTrace signals) {
                signals.onSignal(strategyId(), shardId, reason.name(), reason.value(), Relation.NONE, 0);
            }
        }
    }

    @Override
    public String error() {
        for (int i = 0; i < reasons.count(); i++) {
            if (marker(i) == BotNote.ERROR.marker()) {
                return note(i);
            }
        }
        return "";
    }

    private int marker(int reason) {
        return byteAt(reasons.offset(reason) + ReasonsDecoder.labelEncodingOffset());
    }

    private String note(int first) {
        final StringBuilder text = new StringBuilder(label(first));
        for (int i = first + 1; i < reasons.count() && marker(i) == BotNote.CONTINUATION; i++) {
            text.append(label(i).substring(1));
        }
        return ReasonText.oneLine(text.toString().replace("\0", "")).strip();
    }

    private String label(int reason) {
        return message.buffer()
                .getStringWithoutLengthUtf8(
                        reasons.offset(reason) + ReasonsDecoder.labelEncodingOffset(), ReasonsDecoder.labelLength());
    }

    int reasonCount() {
        return reasons.count();
    }

    Signal reason(int index) {
        final int at = reasons.offset(index);
        return new Signal(
                ReasonText.oneLine(label(index)).strip(),
                Double.longBitsToDouble(longAt(at + ReasonsDecoder.valueEncodingOffset())),
                byteAt(at + ReasonsDecoder.hasValueEncodingOffset()) == 0 ? null : Relation.NONE,
                0);
    }
}
