package io.lockstep.events;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.session.Role;
import org.jspecify.annotations.Nullable;

/**
 * The engine accepted an operator's command, or rejected an input of any source.
 *
 * @param writerId the process that last announced itself as this source; 0 if none did
 * @param sequence of the input within its source; after {@code SEQUENCE_GAP}, of the last applied input
 * @param role null for a session without a role
 * @param messageType such as {@code SubmitOrders}; empty if the input is repeated, malformed or not authorised
 * @param text the input as one line of English; empty if {@code messageType} is
 * @param reason null if the input was accepted
 * @param changeId the change that awaits approval if the reason is {@code SECOND_PERSON}; otherwise 0
 * @param firstOrderId the first order that the command opened, if the sender requested it; otherwise 0
 * @param repeated true if the input did not use up a sequence number: it was resent, or is out of sequence
 */
public record InputResult(
        @JsonUnwrapped EventHeader header,
        int sourceId,
        @JsonFormat(shape = JsonFormat.Shape.STRING) long writerId,
        long sequence,
        String principal,
        @Nullable Role role,
        String messageType,
        String text,
        @Nullable RejectReason reason,
        long changeId,
        long firstOrderId,
        boolean repeated)
        implements Event {}
