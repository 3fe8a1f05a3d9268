package io.lockstep.statemachine.engine.bot;

import io.lockstep.statemachine.engine.strategy.StrategyTrace;

/** One message of a bot's decision. Valid during the call only. */
public interface DecisionPart {
    /** The value of {@link #checkpointBytes} that keeps the previous checkpoint. */
    int SAME_CHECKPOINT = -1;

    /** In all messages of one decision. */
    int MAX_INTENTS = 1_000;

    int strategyId();

    long epoch();

    long sequence();

    long position();

    long eventTimeNs();

    int checkpointBytes();

    DecisionEnd end();

    BotRestriction restriction();

    int intentCount();

    IntentKind kind(int intent);

    int shardId(int intent);

    long value(int intent);

    long priceTicks(int intent);

    long key(int intent);

    int wordCount();

    long word(int index);

    /** Passes the bot's signals and log lines to the trace of a replay. */
    void explainTo(StrategyTrace trace);

    /** The error behind {@link DecisionEnd#FAULT}, for alerts only; empty if the message has none. */
    String error();
}
