package io.lockstep.commands.session;

import io.lockstep.commands.CancelAll;
import io.lockstep.commands.DecideChange;
import io.lockstep.commands.HaltEntries;
import io.lockstep.commands.OperatorCommand;
import io.lockstep.commands.SetTradingState;
import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.risk.TradingState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The commands that carry out a halt. From {@link Behaviour#ATOMIC_HALT} that is the halt itself. An older cell is made reduce-only,
 * and then its entries are cancelled.
 */
public record HaltSteps(HaltEntries halt, int level) {
    /** If this awaits approval, it would loosen a stricter state, and must not be confirmed. */
    public OperatorCommand first() {
        return needsFallback()
                ? new SetTradingState(TradingState.REDUCING, halt.shard(), halt.account(), halt.strategy())
                : halt;
    }

    /** @param change the pending change that the first command has created, if any */
    public List<OperatorCommand> remaining(@Nullable Long change) {
        if (!needsFallback()) {
            return List.of();
        }
        final CancelAll cancel = new CancelAll(halt.shard(), halt.account(), halt.strategy(), true);
        return change == null ? List.of(cancel) : List.of(new DecideChange(change, DecideChange.Decision.DROP), cancel);
    }

    /** An even older cell cannot keep exits, so validation rejects its halt. */
    private boolean needsFallback() {
        return level >= Behaviour.VISIBLE_PROTECTION.level() && level < Behaviour.ATOMIC_HALT.level();
    }
}
