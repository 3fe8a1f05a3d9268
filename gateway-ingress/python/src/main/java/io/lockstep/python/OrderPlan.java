package io.lockstep.python;

import io.lockstep.statemachine.engine.portfolio.BarPeriod;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.portfolio.StrategyPortfolio;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import org.jspecify.annotations.Nullable;

/** The intents of a bot that has only signal columns, for a whole backtest. {@code order_plan.py} writes it. */
public final class OrderPlan {
    /** Records, and the runs of bars in which they apply. */
    private static final class Rule {
        private static final int FIRST_NS = 0;
        private static final int LAST_NS = 1;
        /** One bit each for a short, flat and long position. */
        private static final int SIDES = 2;
        /** Replaces one word of the records. */
        private static final int WORD = 3;

        private static final int FIELDS = 4;

        private final ByteBuffer records;
        private final int wordIndex;
        private final long[] runs;
        private int at;

        Rule(RecordReader in) throws BotException {
            records = ByteBuffer.wrap(in.bytes()).order(ByteOrder.LITTLE_ENDIAN);
            wordIndex = in.within("a word's index", 0, records.capacity() / Long.BYTES - 1);
            final LongBuffer words =
                    ByteBuffer.wrap(in.bytes()).order(ByteOrder.LITTLE_ENDIAN).asLongBuffer();
            runs = new long[words.remaining() / FIELDS * FIELDS];
            words.get(runs);
        }

        void deliver(long closeNs, int side, BotIntents to) throws BotException {
            while (at < runs.length && runs[at + LAST_NS] < closeNs) {
                at += FIELDS;
            }
            if (at < runs.length && runs[at + FIRST_NS] <= closeNs && (runs[at + SIDES] & (1L << (side + 1))) != 0) {
                records.putLong(wordIndex * Long.BYTES, runs[at + WORD]);
                new BotResponse(records.array(), false).deliver(to);
            }
        }
    }

    private static final int MAX_RULES = 1_000;

    private final StrategyPortfolio portfolio;
    private final Rule[][] rules;

    private OrderPlan(StrategyPortfolio portfolio, Rule[][] rules) {
        this.portfolio = portfolio;
        this.rules = rules;
    }

    /** To be called after the bot's start. Returns null if it must be called at each bar. */
    public static @Nullable OrderPlan request(BotProcess bot, StrategyPortfolio portfolio) throws BotException {
        final Rule[][] rules = new Rule[portfolio.legs().length][];
        for (int leg = 0; leg < rules.length; leg++) {
            final RecordReader response =
                    bot.query(new RecordWriter().put(Protocol.PLAN).put(leg));
            if (!response.hasRemaining()) {
                return null;
            }
            rules[leg] = new Rule[response.within("the number of rules", 0, MAX_RULES)];
            for (int i = 0; i < rules[leg].length; i++) {
                rules[leg][i] = new Rule(response);
            }
        }
        return new OrderPlan(portfolio, rules);
    }

    /** @param closedPeriods one bit for each period whose bars have closed; only the shortest trades, unless it is outdated */
    public void deliver(int closedPeriods, long nowNs, BotIntents to) throws BotException {
        final int shortest = portfolio.periods().length - 1;
        final BarPeriod period = portfolio.periods()[shortest];
        if ((closedPeriods & (1 << shortest)) == 0 || nowNs - period.openNs() >= period.lengthNs()) {
            return;
        }
        for (final PortfolioLeg leg : portfolio.legs()) {
            if (leg.isWarm() && period.series(leg).size() > 0) {
                final int side = leg.side();
                for (final Rule rule : rules[leg.index()]) {
                    rule.deliver(period.openNs(), side, to);
                }
            }
        }
    }
}
