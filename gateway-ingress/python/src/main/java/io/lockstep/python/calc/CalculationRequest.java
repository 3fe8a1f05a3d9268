package io.lockstep.python.calc;

import io.lockstep.codecs.log.CalculationAnsweredEncoder;
import io.lockstep.codecs.log.CalculationStatus;
import io.lockstep.codecs.log.MessageHeaderEncoder;
import io.lockstep.codecs.outbox.CalculationRequestedDecoder;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A strategy's request, as the engine has published it.
 *
 * @param symbol empty for a calculation of the whole portfolio
 * @param timeNs of the log, like the deadline
 */
public record CalculationRequest(
        int strategyId,
        int index,
        long requestId,
        String name,
        String symbol,
        long timeNs,
        long deadlineNs,
        List<Double> inputs) {
    /** Returns null for any other output of the engine. */
    public static @Nullable CalculationRequest decode(DirectBuffer output, int offset, EngineState state) {
        final int templateId = output.getShort(
                offset + MessageHeaderDecoder.templateIdEncodingOffset(), MessageHeaderDecoder.BYTE_ORDER);
        if (templateId != CalculationRequestedDecoder.TEMPLATE_ID) {
            return null;
        }
        final CalculationRequestedDecoder message =
                new CalculationRequestedDecoder().wrapAndApplyHeader(output, offset, new MessageHeaderDecoder());
        final Shard shard = state.shards().find(message.shardId());
        final List<Double> inputs = new ArrayList<>();
        message.inputs().forEach(input -> inputs.add(Double.longBitsToDouble(input.value())));
        return new CalculationRequest(
                message.strategyId(),
                message.calculationIndex(),
                message.requestId(),
                message.name(),
                shard == null ? "" : shard.instrument().symbol(),
                message.timeNs(),
                message.deadlineNs(),
                inputs);
    }

    /** The input that brings an outcome into the log. */
    public DirectBuffer answer(Outcome outcome) {
        final UnsafeBuffer buffer =
                new UnsafeBuffer(new byte[64 + Long.BYTES * outcome.results().size()]);
        final CalculationAnsweredEncoder message = new CalculationAnsweredEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .strategyId(strategyId)
                .calculationIndex(index)
                .requestId(requestId)
                .status(
                        switch (outcome.kind()) {
                            case OK -> CalculationStatus.OK;
                            case INVALID -> CalculationStatus.INVALID;
                            case FAILED, CRASHED, HUNG -> CalculationStatus.FAILED;
                        });
        final CalculationAnsweredEncoder.ResultsEncoder results =
                message.resultsCount(outcome.results().size());
        outcome.results().forEach(result -> results.next().value(Double.doubleToLongBits(result)));
        return new UnsafeBuffer(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + message.encodedLength());
    }
}
