package io.lockstep.statemachine.engine.strategy;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.bot.BotKind;
import io.lockstep.statemachine.engine.bot.BotStrategy;
import io.lockstep.statemachine.engine.hook.HookStrategy;
import io.lockstep.statemachine.engine.strategy.arbitrage.PairStrategy;
import org.jspecify.annotations.Nullable;

/** The kinds of strategies that come with the engine; those of jars have a version behind their name. */
public final class Strategies {
    private static final String MARKET_MAKER = "market-maker";
    private static final String MOMENTUM = "momentum";

    /** A kind and not a parameter, because another parameter would change the state hashes of released levels. */
    private static final String MARKET_MAKER_SIGNAL = "market-maker-signal";

    /** The kind of every retired strategy. No definition can name it. */
    public static final String RETIRED = "retired";

    /** Stands between name and version of a strategy that lives in a jar: {@code mean-reversion@1a2b3c4d}. */
    public static final char BEFORE_VERSION = '@';

    private Strategies() {}

    /** Whether the log means a strategy that lives in a jar by it. */
    public static boolean isOfJar(String kind) {
        return kind.indexOf(BEFORE_VERSION) > 0;
    }

    /** Whether two kinds are versions of one strategy. */
    static boolean areVersions(String kind, String otherKind) {
        if (BotKind.isBot(kind)) {
            return BotKind.isBot(otherKind);
        }
        final int end = kind.indexOf(BEFORE_VERSION);
        return end > 0 && kind.regionMatches(0, otherKind, 0, end + 1);
    }

    /** Whether a kind comes with the engine, wherever it may trade. */
    public static boolean isIncluded(String kind) {
        return kind.equals(MARKET_MAKER)
                || kind.equals(MARKET_MAKER_SIGNAL)
                || kind.equals(MOMENTUM)
                || PairStrategy.isKind(kind);
    }

    /** @return null for a kind that does not exist, or that needs another leg than there is */
    public static @Nullable Strategy create(String kind, StrategyContext context) {
        if (BotKind.isBot(kind)) {
            return context.has(Behaviour.BOTS_AND_CALCULATIONS) ? new BotStrategy(kind, context) : null;
        }
        if (kind.equals(HookStrategy.KIND)) {
            return context.has(Behaviour.HOOKS) ? new HookStrategy(context) : null;
        }
        if (kind.equals(MARKET_MAKER)) {
            return new MarketMaker(context, false);
        }
        if (kind.equals(MARKET_MAKER_SIGNAL)) {
            return context.has(Behaviour.TICK_CALCULATIONS) ? new MarketMaker(context, true) : null;
        }
        return kind.equals(MOMENTUM) ? new Momentum(context) : PairStrategy.create(kind, context);
    }
}
