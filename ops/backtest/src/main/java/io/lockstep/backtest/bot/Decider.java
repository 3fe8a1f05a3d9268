package io.lockstep.backtest.bot;

import io.lockstep.python.BotEvents;
import io.lockstep.python.BotException;
import io.lockstep.python.BotIntents;
import io.lockstep.python.BotProcess;

/** Supplies a bot's decisions while the engine waits. */
interface Decider {
    /** For a strategy that never calls its bot. */
    Decider NONE = new Decider() {
        @Override
        public boolean needsView() {
            return false;
        }

        @Override
        public void decide(BotEvents events, BotIntents intents) {
            throw new IllegalStateException("a bot can run only in BotBacktest.play");
        }
    };

    /** Whether the next request must start with the portfolio's view. */
    boolean needsView();

    /** Takes the request from the events, and passes on the intents of its response. */
    void decide(BotEvents events, BotIntents intents) throws BotException;

    /** Calls the bot for each event. */
    record Direct(BotProcess bot) implements Decider {
        @Override
        public boolean needsView() {
            return true;
        }

        @Override
        public void decide(BotEvents events, BotIntents intents) throws BotException {
            bot.call(events.take(), intents);
        }
    }
}
