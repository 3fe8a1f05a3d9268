package io.lockstep.python;

import io.lockstep.statemachine.engine.bot.IntentKind;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.portfolio.ExitKind;
import io.lockstep.statemachine.engine.portfolio.Target;
import io.lockstep.statemachine.engine.portfolio.TradeRequest;

/** Receives a bot's decisions. A leg is an index into the portfolio's legs. Python has validated and rounded the values. */
public interface BotIntents {
    /** In place of a leg, for an explanation that concerns the whole portfolio. */
    int NO_LEG = -1;

    /** @param value lots, or for a weight parts per billion of equity */
    void target(int leg, Target.Kind kind, long value);

    /** @param level ticks, or ppm for a trailing stop; 0 removes the exit */
    void exit(int leg, ExitKind kind, long level);

    /** @param key counts the bot's limit orders from 1, and is part of its checkpoint */
    void limit(int leg, long key, Side side, long lots, long ticks);

    void manage(int leg, TradeRequest request, long value, long key);

    /** @param setting the index of a {@code HEDGE_SETTING} */
    void hedge(IntentKind kind, int firstLeg, int secondLeg, long value, long setting);

    void cancel(long key);

    void cancelAll(int leg);

    /** Explanations precede the intent that they explain. */
    void because(int leg, String name, double value);

    void log(int leg, String text);

    /** When {@link BotEvents#time} is due; {@link Long#MAX_VALUE} is never. It replaces the previous time. */
    void wakeAt(long timeNs);

    /** The bot's state for {@link BotEvents#restore}, if it was requested and has changed. */
    void checkpoint(byte[] state);

    /** For a backtest: the leverage of the leg's next trade. */
    default void leverage(int leg, double leverage) {}

    /** For a backtest: why the leg's latest trade ends. */
    default void exitTag(int leg, String tag) {}

    /** In a backtest, the bot has all bars: from now on it needs only {@link BotEvents#close}, and none before this closing time. */
    default void skipBars(long untilNs) {}
}
