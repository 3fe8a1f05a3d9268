package io.lockstep.simulation.positions;

import io.lockstep.codecs.log.BotDecisionDecoder;
import io.lockstep.codecs.log.MessageHeaderDecoder;
import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.ClusterObserver;
import io.lockstep.simulation.world.LogEntry;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.bot.BotStrategy;
import java.util.HashSet;
import java.util.Set;

/** Checks {@link Checker#DECIDED}. A changed checkpoint shows that a decision was applied. */
final class DecisionWatch {
    private final ClusterObserver observer;
    private final Set<Long> positions = new HashSet<>();
    private long checkpoint;
    private long epoch;

    DecisionWatch(ClusterObserver observer) {
        this.observer = observer;
    }

    void onApplied(LogEntry entry, EngineState state) {
        final BotStrategy bot = BotStrategy.of(state.strategies().find(Traders.BOT));
        if (bot == null) {
            // A bot that is defined again after its retirement has no checkpoint.
            checkpoint = 0;
            positions.clear();
            return;
        }
        if (bot.checkpoint().word(0) != checkpoint) {
            checkpoint = bot.checkpoint().word(0);
            final BotDecisionDecoder decision =
                    new BotDecisionDecoder().wrapAndApplyHeader(entry.bytes(), 0, new MessageHeaderDecoder());
            if (decision.epoch() != epoch) {
                observer.onViolation(
                        Checker.DECIDED, "a decision of epoch " + decision.epoch() + " was applied in epoch " + epoch);
            } else if (!positions.add(decision.position())) {
                observer.onViolation(
                        Checker.DECIDED, "the decision for position " + decision.position() + " was applied twice");
            }
        }
        epoch = bot.lease().epoch();
    }
}
