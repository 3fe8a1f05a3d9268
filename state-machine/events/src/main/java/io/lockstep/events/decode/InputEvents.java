package io.lockstep.events.decode;

import io.lockstep.codecs.log.ExecutionReportDecoder;
import io.lockstep.codecs.outbox.InputAckDecoder;
import io.lockstep.codecs.outbox.InputRejectedDecoder;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.codecs.outbox.OrdersOpenedDecoder;
import io.lockstep.events.EpochNanos;
import io.lockstep.events.EventKind;
import io.lockstep.events.ExecutionReported;
import io.lockstep.events.InputResult;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.order.ExecutionKind;
import io.lockstep.statemachine.engine.session.Role;
import io.lockstep.statemachine.engine.session.Sources;
import io.lockstep.statemachine.wire.LogLine;
import io.lockstep.statemachine.wire.LotFractions;
import java.math.BigDecimal;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Decodes the engine's responses to inputs, and the execution reports among the inputs. */
final class InputEvents {
    private final Directory directory;
    private final EngineState state;
    private final EventOutput out;
    private final CurrentInput input;
    private final InputAckDecoder ack = new InputAckDecoder();
    private final InputRejectedDecoder rejection = new InputRejectedDecoder();
    private final OrdersOpenedDecoder opened = new OrdersOpenedDecoder();
    private final ExecutionReportDecoder report = new ExecutionReportDecoder();
    private long firstOrderId;

    InputEvents(Directory directory, EventOutput out, CurrentInput input) {
        this.directory = directory;
        this.out = out;
        this.input = input;
        state = directory.state();
    }

    void onOrdersOpened(DirectBuffer buffer, int offset, MessageHeaderDecoder header) {
        firstOrderId = opened.wrapAndApplyHeader(buffer, offset, header).firstOrderId();
    }

    void onAck(int index, long sessionId, DirectBuffer buffer, int offset, MessageHeaderDecoder header) {
        if (out.wants(EventKind.INPUT_RESULT) && state.sessions().role(sessionId) == Role.OPERATOR) {
            ack.wrapAndApplyHeader(buffer, offset, header);
            emitResult(index, sessionId, ack.sourceId(), ack.sequence(), null, 0);
        }
    }

    void onRejected(int index, long sessionId, DirectBuffer buffer, int offset, MessageHeaderDecoder header) {
        final RejectReason reason = EngineEnums.of(
                rejection.wrapAndApplyHeader(buffer, offset, header).reason());
        input.onRejected(reason);
        if (out.wants(EventKind.INPUT_RESULT)) {
            emitResult(index, sessionId, rejection.sourceId(), rejection.sequence(), reason, rejection.changeId());
        }
    }

    private void emitResult(
            int index, long sessionId, int sourceId, long sequence, @Nullable RejectReason reason, long changeId) {
        final Sources.Source source = state.sources().find(sourceId);
        final LogLine line = input.isValid() ? input.line() : null;
        out.emit(new InputResult(
                out.header(index),
                sourceId,
                source == null ? 0 : source.writerId(),
                sequence,
                state.sessions().person(sessionId),
                state.sessions().role(sessionId),
                line == null ? "" : line.type(),
                line == null ? "" : line.text(),
                reason,
                changeId,
                firstOrderId,
                !input.isNew()));
    }

    void endEntry() {
        firstOrderId = 0;
        if (out.wants(EventKind.EXECUTION_REPORTED)
                && input.is(ExecutionReportDecoder.TEMPLATE_ID, ExecutionReportDecoder.ownerTagEncodingOffset())
                && input.isValid()) {
            final Shard shard = state.shards().find(input.decode(report).shardId());
            if (shard != null) {
                out.emit(report(shard));
            }
        }
    }

    private ExecutionReported report(Shard shard) {
        final Instrument instrument = shard.instrument();
        final ExecutionKind kind = EngineEnums.of(report.kind());
        final boolean isFill = kind == ExecutionKind.FILL;
        final String feeAsset = report.feeAsset().isEmpty() ? instrument.settleAsset() : report.feeAsset();
        final BigDecimal quantity = EngineUnits.quantity(instrument, report.quantityLots(), LotFractions.of(report));
        return new ExecutionReported(
                out.header(EventOutput.INPUT_INDEX),
                report.orderId(),
                report.attempt(),
                directory.shard(shard.shardId()),
                kind,
                EngineEnums.of(report.side()),
                isFill ? EngineUnits.price(instrument, report.priceTicks()) : null,
                quantity.signum() == 0 ? null : quantity,
                isFill ? EngineUnits.money(report.feeUnits()) : null,
                isFill ? feeAsset : null,
                report.tradeId(),
                report.venueOrderId(),
                report.venueCode(),
                report.venueTimeNs() == 0 ? null : EpochNanos.toInstant(report.venueTimeNs()),
                input.rejection());
    }
}
