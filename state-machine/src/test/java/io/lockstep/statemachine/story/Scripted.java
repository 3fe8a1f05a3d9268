package io.lockstep.statemachine.story;

import io.lockstep.strategyapi.Instrument;
import io.lockstep.strategyapi.Param;
import io.lockstep.strategyapi.Portfolio;
import io.lockstep.strategyapi.PortfolioStrategy;
import io.lockstep.strategyapi.Variable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** A portfolio strategy that makes the calls which a story puts into its parameters, once for each round, at the next quote. */
final class Scripted implements PortfolioStrategy {
    private static final int MAX_CALLS = 4;

    private enum Call {
        POSITION,
        WEIGHT,
        CLOSE,
        STOP,
        TAKE,
        TRAIL,
        BUY,
        SELL,
        CANCEL,
        TIMEOUT,
        LEVERAGE
    }

    private final Portfolio portfolio;
    private final Param round;
    private final Param count;
    private final List<Param> calls = new ArrayList<>();
    private final Variable doneRound;

    Scripted(Portfolio portfolio) {
        this.portfolio = portfolio;
        round = portfolio.param("round", 0, 0, 1_000);
        count = portfolio.param("calls", 0, 0, MAX_CALLS);
        for (int i = 0; i < MAX_CALLS; i++) {
            calls.add(portfolio.param("call" + i, 0, 0, Integer.MAX_VALUE));
        }
        doneRound = portfolio.variable("done", 0);
    }

    /** Packs {@code stop 0 90} or {@code buy 0 5@90} into decimal digits: call, leg, value in hundredths from -400, price. */
    static int encode(String[] words) {
        final String[] terms = (words.length > 2 ? words[2] : "0").split("@", -1);
        final int call = Call.valueOf(words[0].toUpperCase(Locale.ROOT)).ordinal() * 10 + Integer.parseInt(words[1]);
        final int value = (int) Math.round(Double.parseDouble(terms[0]) * 100) + 40_000;
        return (call * 100_000 + value) * 200 + (terms.length > 1 ? Integer.parseInt(terms[1]) : 0);
    }

    @Override
    public void onQuote(Instrument quoted) {
        for (int i = 0; round.get() != doneRound.get() && i < count.getInt(); i++) {
            final int code = calls.get(i).getInt();
            final int call = code / 200 / 100_000;
            make(
                    Call.values()[call / 10],
                    portfolio.instruments().get(call % 10),
                    (code / 200 % 100_000 - 40_000) / 100.0,
                    code % 200);
        }
        doneRound.set(round.get());
    }

    private void make(Call call, Instrument instrument, double value, double price) {
        switch (call) {
            case POSITION -> instrument.targetPosition(value);
            case WEIGHT -> instrument.targetWeight(value);
            case CLOSE -> instrument.close();
            case STOP -> instrument.stopLoss(value);
            case TAKE -> instrument.takeProfit(value);
            case TRAIL -> instrument.trailingStop(value);
            case LEVERAGE -> instrument.leverage((int) value, true);
            case BUY -> instrument.buyLimit(value, price);
            case SELL -> instrument.sellLimit(value, price);
            case CANCEL -> instrument.cancelOrders();
            case TIMEOUT -> { // recorded stories fix the encoding, which has no room for another call
                if (value < 0) {
                    portfolio.cooldown(Duration.ofMillis((long) -value));
                } else {
                    portfolio.profitTarget(Duration.ofMillis((long) value), -1);
                }
            }
        }
    }
}
