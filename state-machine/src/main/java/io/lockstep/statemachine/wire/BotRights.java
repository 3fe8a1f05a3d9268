package io.lockstep.statemachine.wire;

import io.lockstep.codecs.Principals;
import io.lockstep.codecs.log.BotClaimDecoder;
import io.lockstep.codecs.log.BotDecisionDecoder;
import io.lockstep.codecs.log.DirectoryQueryDecoder;
import io.lockstep.codecs.log.HistorySuppliedDecoder;
import io.lockstep.codecs.log.InstrumentQueryDecoder;
import io.lockstep.codecs.log.MessageHeaderDecoder;
import io.lockstep.codecs.log.ParametersQueryDecoder;
import io.lockstep.codecs.log.PortfolioDefinedDecoder;
import io.lockstep.codecs.log.PortfolioQueryDecoder;
import io.lockstep.codecs.log.ShardStatusQueryDecoder;
import io.lockstep.codecs.log.StrategyAction;
import io.lockstep.codecs.log.StrategyCommandDecoder;
import io.lockstep.codecs.log.StrategyDefinedDecoder;
import io.lockstep.codecs.log.StrategyParameterSetDecoder;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.bot.BotKind;
import io.lockstep.statemachine.engine.session.Role;
import io.lockstep.statemachine.engine.session.Sessions;
import io.lockstep.statemachine.engine.strategy.StrategyRegistry;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import org.agrona.DirectBuffer;

/** The inputs that a session with the role BOT may send: queries, and those that concern the bot that its principal names. */
final class BotRights {
    private static final int BODY = MessageHeaderDecoder.ENCODED_LENGTH;

    private final Sessions sessions;
    private final StrategyRegistry strategies;

    BotRights(EngineState state) {
        sessions = state.sessions();
        strategies = state.strategies();
    }

    /** @param message begins with the header, and contains at least its fixed block */
    boolean allows(long sessionId, MessageHeaderDecoder header, DirectBuffer message) {
        if (sessions.role(sessionId) != Role.BOT) {
            return false;
        }
        final String principal = sessions.person(sessionId);
        return switch (header.templateId()) {
            case DirectoryQueryDecoder.TEMPLATE_ID,
                    InstrumentQueryDecoder.TEMPLATE_ID,
                    ParametersQueryDecoder.TEMPLATE_ID,
                    PortfolioQueryDecoder.TEMPLATE_ID,
                    ShardStatusQueryDecoder.TEMPLATE_ID -> true;
            case BotClaimDecoder.TEMPLATE_ID ->
                owns(principal, header, message, BotClaimDecoder.strategyIdEncodingOffset());
            case BotDecisionDecoder.TEMPLATE_ID ->
                owns(principal, header, message, BotDecisionDecoder.strategyIdEncodingOffset());
            case HistorySuppliedDecoder.TEMPLATE_ID ->
                owns(principal, header, message, HistorySuppliedDecoder.strategyIdEncodingOffset());
            case StrategyParameterSetDecoder.TEMPLATE_ID ->
                owns(principal, header, message, StrategyParameterSetDecoder.strategyIdEncodingOffset());
            case StrategyCommandDecoder.TEMPLATE_ID ->
                header.blockLength() >= StrategyCommandDecoder.BLOCK_LENGTH
                        && message.getByte(BODY + StrategyCommandDecoder.actionEncodingOffset())
                                == StrategyAction.START.value()
                        && owns(principal, header, message, StrategyCommandDecoder.strategyIdEncodingOffset());
            case StrategyDefinedDecoder.TEMPLATE_ID -> {
                final var m = new StrategyDefinedDecoder().wrapAndApplyHeader(message, 0, header);
                yield header.blockLength() >= StrategyDefinedDecoder.BLOCK_LENGTH
                        && mayDefine(principal, m.strategyId(), m.kind(), m.name());
            }
            case PortfolioDefinedDecoder.TEMPLATE_ID -> {
                final var m = new PortfolioDefinedDecoder().wrapAndApplyHeader(message, 0, header);
                yield header.blockLength() >= PortfolioDefinedDecoder.BLOCK_LENGTH
                        && mayDefine(principal, m.strategyId(), m.kind(), m.name());
            }
            default -> false;
        };
    }

    private boolean owns(String principal, MessageHeaderDecoder header, DirectBuffer message, int idOffset) {
        final StrategySlot slot = header.blockLength() < idOffset + Character.BYTES
                ? null
                : strategies.find(message.getChar(BODY + idOffset, MessageHeaderDecoder.BYTE_ORDER));
        return slot != null && BotKind.isBot(slot.kind()) && Principals.isOfBot(principal, slot.name());
    }

    /** A second id would escape the strategy's limits. The registry rejects an id that another strategy has. */
    private boolean mayDefine(String principal, int strategyId, String kind, String name) {
        for (int id = 0; id < strategies.end(); id++) {
            final StrategySlot slot = strategies.find(id);
            if (slot != null && id != strategyId && Principals.isOfBot(principal, slot.name())) {
                return false;
            }
        }
        return BotKind.isBot(kind) && Principals.isOfBot(principal, name);
    }
}
