package io.lockstep.statemachine.engine.bot;

/** Why a bot's process holds back all entries. The schema describes each value. */
public enum BotRestriction {
    NONE,
    DRY_RUN,
    NO_SELECTION
}
