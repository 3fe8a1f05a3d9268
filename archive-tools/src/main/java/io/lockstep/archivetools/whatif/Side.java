package io.lockstep.archivetools.whatif;

import io.lockstep.archivetools.text.UnitWords;
import io.lockstep.archivetools.why.CheckWords;
import io.lockstep.archivetools.why.Story.Checked;
import io.lockstep.codecs.outbox.CancelAttemptDecoder;
import io.lockstep.codecs.outbox.CheckpointDecoder;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.codecs.outbox.ParameterChangedDecoder;
import io.lockstep.codecs.outbox.ParameterInfoDecoder;
import io.lockstep.codecs.outbox.PlaceOrderDecoder;
import io.lockstep.codecs.outbox.ProposalRejectedDecoder;
import io.lockstep.codecs.outbox.RiskLimitChangedDecoder;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.risk.Check;
import io.lockstep.statemachine.engine.risk.RiskTrace;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import io.lockstep.statemachine.engine.strategy.StrategyTrace;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.statemachine.wire.LogLine;
import io.lockstep.statemachine.wire.Names;
import io.lockstep.statemachine.wire.OutputText;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.Long2LongHashMap;
import org.jspecify.annotations.Nullable;

/** One of two engines that are told the same: what it says to the present entry, byte for byte, and what it went by. */
final class Side implements RiskTrace, StrategyTrace {
    private record Reason(int strategyId, String name, long value, long threshold) {}

    private final boolean isStrict;
    private final ExpandableArrayBuffer said = new ExpandableArrayBuffer();
    private final List<Integer> offsets = new ArrayList<>();
    private final List<Reason> reasons = new ArrayList<>();
    private final List<Checked> refusing = new ArrayList<>();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final PlaceOrderDecoder place = new PlaceOrderDecoder();
    private final Long2LongHashMap lastSequences = new Long2LongHashMap(0);
    private @Nullable EngineState state;
    private @Nullable Shard checked;
    private int length;
    private long lastCommittedNs;
    private long placed;
    private long cancelled;
    private long refused;

    /** @param isStrict whether all counts that it says, and not only what it decides */
    Side(boolean isStrict) {
        this.isStrict = isStrict;
    }

    /** It is this engine from now on. */
    void attach(EngineHost host) {
        state = host.state();
        host.attach((RiskTrace) this);
        host.attach((StrategyTrace) this);
    }

    private EngineState state() {
        if (state == null) {
            throw new IllegalStateException("internal error: the comparison is used before its replay has started");
        }
        return state;
    }

    void begin() {
        length = 0;
        offsets.clear();
        reasons.clear();
        refusing.clear();
    }

    /** The engine repeats an attempt that it has withheld. A variant reuses sequences after a deviation, so the time counts too. */
    private boolean isNew(PlaceOrderDecoder attempt) {
        final boolean isNew = attempt.sequence() > lastSequences.get(attempt.accountId())
                || attempt.committedTimeNs() > lastCommittedNs;
        if (isNew) {
            lastSequences.put(attempt.accountId(), attempt.sequence());
            lastCommittedNs = attempt.committedTimeNs();
        }
        return isNew;
    }

    void onOutput(DirectBuffer buffer, int offset, int outputLength) {
        header.wrap(buffer, offset);
        final int type = header.templateId();
        placed += type == PlaceOrderDecoder.TEMPLATE_ID && isNew(place.wrapAndApplyHeader(buffer, offset, header))
                ? 1
                : 0;
        cancelled += type == CancelAttemptDecoder.TEMPLATE_ID ? 1 : 0;
        refused += type == ProposalRejectedDecoder.TEMPLATE_ID ? 1 : 0;
        if (isStrict || isDecision(type)) {
            offsets.add(length);
            said.putBytes(length, buffer, offset, outputLength);
            length += outputLength;
        }
    }

    /** A setting that was changed is told as changed, and shows in checkpoints: that is no decision. */
    private static boolean isDecision(int type) {
        return switch (type) {
            case ParameterChangedDecoder.TEMPLATE_ID,
                    ParameterInfoDecoder.TEMPLATE_ID,
                    RiskLimitChangedDecoder.TEMPLATE_ID,
                    CheckpointDecoder.TEMPLATE_ID -> false;
            default -> true;
        };
    }

    boolean saysTheSame(Side other) {
        if (length != other.length) {
            return false;
        }
        for (int i = 0; i < length; i++) {
            if (said.getByte(i) != other.said.getByte(i)) {
                return false;
            }
        }
        return true;
    }

    /** For people. */
    Deviation.Decision decision() {
        final OutputText text = new OutputText(new Names(state()));
        final List<String> lines = offsets.stream()
                .map(offset -> text.of(said, offset))
                .filter(line -> !line.type().equals("InputAck"))
                .map(LogLine::text)
                .toList();
        return new Deviation.Decision(lines, reasons.stream().map(this::text).toList(), List.copyOf(refusing));
    }

    private String text(Reason reason) {
        final StrategySlot slot = state().strategies().find(reason.strategyId);
        if (slot == null) {
            return reason.name;
        }
        final var instrument = slot.context().shard().instrument();
        return slot.name() + ": " + reason.name + " was " + UnitWords.of(reason.name, reason.value, instrument)
                + ", threshold " + UnitWords.of(reason.name, reason.threshold, instrument);
    }

    Outcome.Totals totals() {
        return new Outcome.Totals(placed, cancelled, refused);
    }

    @Override
    public void onOrder(int shardId, int strategyId, long quantityLots) {
        checked = state().shards().find(shardId);
    }

    @Override
    public void onCheck(Check check, Scope scope, long observed, long allowed, boolean passed) {
        if (!passed && checked != null) {
            refusing.add(CheckWords.of(check, scope, observed, allowed, false, checked));
        }
    }

    @Override
    public void onReason(int strategyId, String name, long value, long threshold) {
        reasons.add(new Reason(strategyId, name, value, threshold));
    }

    @Override
    public void onMarket(int strategyId, int shardId, StrategyState strategyState, RejectReason closed) {
        // what it does then counts
    }

    @Override
    public void onDecided(Proposal proposal, RejectReason reason) {
        // the engine says it
    }

    @Override
    public void onThrown(int strategyId, RuntimeException thrown) {
        // the engine says it
    }
}
