package io.lockstep.statemachine.wire;

import io.lockstep.codecs.log.BotClaimDecoder;
import io.lockstep.codecs.log.BotDecisionDecoder;
import io.lockstep.codecs.log.CalculationAnsweredDecoder;
import io.lockstep.codecs.log.MessageHeaderDecoder;
import io.lockstep.statemachine.engine.Inputs;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.bot.BotDesk;
import io.lockstep.statemachine.engine.budget.BudgetDesk;
import io.lockstep.statemachine.engine.calculation.CalculationDesk;
import io.lockstep.statemachine.engine.calculation.CalculationSlot;
import io.lockstep.statemachine.engine.calculation.CalculationStatus;
import io.lockstep.statemachine.engine.session.Role;
import org.agrona.DirectBuffer;

/** Decodes the inputs of bots, calculation workers and the risk service. They have no origin, because their own numbers identify repetitions. */
final class ExternalDispatcher {
    private static final CalculationStatus[] STATUSES = CalculationStatus.values();
    private static final int BODY = MessageHeaderDecoder.ENCODED_LENGTH;

    private final BotDesk bots;
    private final BudgetDesk budgets;
    private final CalculationDesk calculations;
    private final BotClaimDecoder claim = new BotClaimDecoder();
    private final DecisionView decision = new DecisionView();
    private final CalculationAnsweredDecoder answer = new CalculationAnsweredDecoder();
    private final GroupView results = new GroupView();
    private final long[] resultBits = new long[CalculationSlot.MAX_RESULTS];

    ExternalDispatcher(Inputs inputs) {
        bots = inputs.bots();
        budgets = inputs.budgets();
        calculations = inputs.calculations();
    }

    static boolean handles(int templateId) {
        return templateId == BotDecisionDecoder.TEMPLATE_ID
                || templateId == BotClaimDecoder.TEMPLATE_ID
                || templateId == CalculationAnsweredDecoder.TEMPLATE_ID
                || templateId == BudgetMessages.TEMPLATE_ID;
    }

    /** The role that may send one of these messages once their behaviour level is in force. */
    static Role sender(int templateId) {
        return templateId == BudgetMessages.TEMPLATE_ID ? Role.RISK : InputTable.sender(templateId);
    }

    /** @param message begins with the header, and contains at least its fixed block */
    RejectReason dispatch(
            long sessionId, long position, MessageHeaderDecoder header, DirectBuffer message, int length) {
        final int blockLength = header.blockLength();
        if (header.templateId() == BudgetMessages.TEMPLATE_ID) {
            return BudgetMessages.dispatch(budgets, sessionId, header, message, length);
        } else if (header.templateId() == BotDecisionDecoder.TEMPLATE_ID) {
            return decision.wrap(message, BODY, length - BODY, blockLength, header.version())
                    ? bots.onDecision(sessionId, decision)
                    : RejectReason.MALFORMED;
        } else if (header.templateId() == CalculationAnsweredDecoder.TEMPLATE_ID) {
            final boolean isComplete = blockLength >= CalculationAnsweredDecoder.BLOCK_LENGTH
                    && results.wrap(message, BODY + blockLength, length, Long.BYTES);
            return isComplete
                    ? onAnswer(answer.wrap(message, BODY, blockLength, header.version()))
                    : RejectReason.MALFORMED;
        } else if (blockLength < BotClaimDecoder.BLOCK_LENGTH) {
            return RejectReason.MALFORMED;
        }
        claim.wrap(message, BODY, blockLength, header.version());
        return bots.onClaim(sessionId, claim.strategyId(), claim.writerId(), claim.previousEpoch(), position);
    }

    private RejectReason onAnswer(CalculationAnsweredDecoder message) {
        final CalculationStatus status = WireEnums.of(STATUSES, message.statusRaw());
        if (status == null) {
            return RejectReason.INVALID_VALUE;
        }
        for (int i = 0; i < Math.min(results.count(), resultBits.length); i++) {
            resultBits[i] = message.buffer().getLong(results.offset(i), CalculationAnsweredDecoder.BYTE_ORDER);
        }
        return calculations.onAnswer(
                message.strategyId(),
                message.calculationIndex(),
                message.requestId(),
                status,
                resultBits,
                results.count());
    }
}
