package io.lockstep.statemachine.engine.bot;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Outputs;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.session.Sessions;
import io.lockstep.statemachine.engine.strategy.StrategyRuntime;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import io.lockstep.statemachine.engine.strategy.StrategyTrace;

/** Applies the inputs of bots: it grants leases, and commits each decision once, together with its checkpoint. */
public final class BotDesk {
    private final StrategyRuntime strategies;
    private final Sessions sessions;
    private final Levels levels;
    private final Outputs out;

    public BotDesk(StrategyRuntime strategies, Sessions sessions, Levels levels, Outputs out) {
        this.levels = levels;
        this.strategies = strategies;
        this.sessions = sessions;
        this.out = out;
    }

    /**
     * Grants the lease if its holder is offline or has lost its session.
     *
     * @param position of this input in the log
     */
    public RejectReason onClaim(long sessionId, int strategyId, long writerId, long previousEpoch, long position) {
        final BotStrategy bot = BotStrategy.of(strategies.find(strategyId));
        if (bot == null) {
            return RejectReason.UNKNOWN_STRATEGY;
        }
        final BotLease lease = bot.lease();
        final boolean isHeld = lease.isOnline() && sessions.role(lease.sessionId()) != null;
        if (!isHeld && previousEpoch == lease.epoch()) {
            lease.grant(writerId);
            bot.staged().clear();
            strategies.agenda().expect(bot.onHeartbeat(sessionId));
            if (!strategies.mayPropose(strategyId)) {
                bot.checkpoint().advanceTo(position); // a stopped strategy has no events to catch up with
            }
            out.botLeaseChanged(strategyId, lease);
        }
        if (lease.writerId() == writerId) {
            out.botCheckpointInfo(sessionId, bot.checkpoint());
        }
        out.botLeaseInfo(sessionId, strategyId, bot);
        return RejectReason.NONE;
    }

    /** A message of another epoch or out of sequence changes nothing; the response shows the sender where the lease stands. */
    public RejectReason onDecision(long sessionId, DecisionPart part) {
        for (int i = 0; i < part.intentCount() && !levels.has(Behaviour.HEDGED_POSITIONS); i++) {
            if (part.kind(i).hedges()) {
                return RejectReason.MALFORMED; // as on a member with an older build
            }
        }
        final StrategySlot slot = strategies.find(part.strategyId());
        final BotStrategy bot = BotStrategy.of(slot);
        if (slot == null || bot == null) {
            return RejectReason.UNKNOWN_STRATEGY;
        }
        for (int i = 0; i < part.intentCount() && !slot.context().has(Behaviour.VENUE_EVENTS); i++) {
            if (part.kind(i).compareTo(IntentKind.LEVERAGE) >= 0
                    || (part.kind(i).managesTrades() && !bot.portfolio().rules().areAvailable())) {
                return RejectReason.MALFORMED; // as on a member with an older build
            }
        }
        final BotLease lease = bot.lease();
        if (lease.epoch() != 0 && part.epoch() == lease.epoch() && part.sequence() == lease.sequence() + 1) {
            final boolean wasOnline = lease.isOnline();
            lease.advance();
            bot.onResponse(part);
            strategies.agenda().expect(bot.onHeartbeat(sessionId));
            if (!wasOnline) {
                out.botLeaseChanged(slot.strategyId(), lease);
            }
            apply(slot, bot, part);
        }
        out.botLeaseInfo(sessionId, slot.strategyId(), bot);
        return RejectReason.NONE;
    }

    private void apply(StrategySlot slot, BotStrategy bot, DecisionPart part) {
        final StrategyTrace trace = slot.context().host().trace();
        if (trace != null) {
            part.explainTo(trace);
        }
        try {
            bot.staged().add(part);
            if (part.end() != DecisionEnd.MORE) {
                commit(slot, bot, part);
            }
        } catch (IllegalArgumentException | IllegalStateException e) {
            bot.staged().clear();
            fault(slot, e);
        }
        if (part.end() == DecisionEnd.FAULT) {
            fault(slot, new BotFault(part.error()));
        }
        if (part.end() == DecisionEnd.RELEASE || part.end() == DecisionEnd.FAULT) {
            bot.goOffline();
        }
    }

    /** Each log position is answered once: a decision for one that the checkpoint covers is a repetition. */
    private void commit(StrategySlot slot, BotStrategy bot, DecisionPart part) {
        if (part.position() > bot.checkpoint().position()) {
            bot.staged().requireCheckpointOf(part.checkpointBytes());
            if (bot.staged().size() > 0 && slot.state() == StrategyState.RUNNING) {
                bot.execute(part.eventTimeNs());
            }
            bot.staged().saveTo(bot.checkpoint(), part.checkpointBytes());
            bot.checkpoint().advanceTo(part.position());
        }
        bot.staged().clear();
    }

    private void fault(StrategySlot slot, RuntimeException cause) {
        if (strategies.mayPropose(slot.strategyId())) {
            strategies.fault(slot, cause);
        }
    }
}
