package io.lockstep.backtest.bot;

import io.lockstep.python.BotEvents;
import io.lockstep.python.BotException;
import io.lockstep.python.BotIntents;
import io.lockstep.python.BotProcess;
import io.lockstep.python.OrderPlan;
import io.lockstep.statemachine.engine.portfolio.StrategyPortfolio;
import org.jspecify.annotations.Nullable;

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

    /** Null if the bot must be called at each bar. */
    default @Nullable OrderPlan plan(StrategyPortfolio portfolio) throws BotException {
        return null;
    }

    /** Calls the bot for each event. */
    record Direct(BotProcess bot) implements Decider {
        @Override
        public @Nullable OrderPlan plan(StrategyPortfolio portfolio) throws BotException {
            return bot.spec().hasColumns() ? OrderPlan.request(bot, portfolio) : null;
        }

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
