package io.lockstep.backtest.cell;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import java.util.Optional;

/** A strategy that knows more about its trades than the engine does. */
public interface TradeDetails {
    /** The leverage of the shard's current or next trade; 0 if the strategy has set none. */
    double leverage(int shardId);

    /** Why the shard's last trade was closed; empty if the strategy has given no reason since the last call. */
    String takeExitTag(int shardId);

    /** Such a strategy is always the only one of its cell. */
    static Optional<TradeDetails> of(EngineState engine) {
        final StrategySlot slot =
                engine.strategies().find(Math.max(0, engine.strategies().end() - 1));
        return slot != null && slot.strategy() instanceof TradeDetails details
                ? Optional.of(details)
                : Optional.empty();
    }
}
