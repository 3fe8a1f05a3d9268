package io.lockstep.statemachine.story;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import io.lockstep.statemachine.engine.strategy.Table;
import io.lockstep.statemachine.hosting.HostedStrategy;
import io.lockstep.statemachine.recorded.KeptStrategies;
import io.lockstep.strategyapi.Bars;
import io.lockstep.strategyapi.Calculation;
import io.lockstep.strategyapi.Instrument;
import io.lockstep.strategyapi.PerInstrument;
import io.lockstep.strategyapi.Portfolio;
import io.lockstep.strategyapi.PortfolioStrategy;
import io.lockstep.strategyapi.State;
import io.lockstep.strategyapi.Timeframe;
import io.lockstep.strategyapi.Variable;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The strategies of the stories: those that were released, and the newer ones. */
public final class PortfolioStrategies implements StrategyFactory {
    private final KeptStrategies released = new KeptStrategies();

    @Override
    public @Nullable Strategy create(String kind, StrategyContext context) {
        return switch (kind) {
            case "sells-and-exits" -> new SellsAndExits(context);
            case "scripted" -> new HostedStrategy(context, Scripted::new);
            case "averages@1" -> new HostedStrategy(context, portfolio -> new Averages(portfolio, false));
            case "averages@2" -> new HostedStrategy(context, portfolio -> new Averages(portfolio, true));
            case "asks-a-model" -> new HostedStrategy(context, AsksAModel::new);
            case "sells-on-a-trade" -> new SellsOnATrade(context);
            case "hedger@1", "hedger@2" -> new HostedStrategy(context, HedgingStrategies.OfPortfolio::new);
            case "tick-hedger@1", "tick-hedger@2" -> new HedgingStrategies.OfTicks(context);
            case "hedges-too-early" -> {
                context.hedge().hedgeFills();
                yield new HedgingStrategies.OfTicks(context);
            }
            case "tick-model@1", "tick-model@2" -> new TickModel(context, context.calculation("priceTicks", 1, 200));
            case "stops-itself" -> new StopsItself(context);
            default -> released.create(kind, context);
        };
    }

    /**
     * Enters with one lot for each bar that it has been called for, when a close is above the average of three bars of 1 s, and sets its
     * stop at that average. The second version keeps more bars, and also sets a take-profit at the sum of all kept closes.
     */
    private static final class Averages implements PortfolioStrategy {
        private final boolean isSecondVersion;
        private final Variable calls;
        private final PerInstrument<Sum> sums;

        Averages(Portfolio portfolio, boolean isSecondVersion) {
            this.isSecondVersion = isSecondVersion;
            final Timeframe second = portfolio.timeframe("1s", 3);
            calls = portfolio.variable("calls", 0);
            sums = portfolio.each(instrument -> new Sum(instrument.bars(second), isSecondVersion ? "new sum" : "sum"));
            portfolio.instruments().getFirst().bars(second).keep(isSecondVersion ? 5 : 3);
        }

        @Override
        public void onBar(Bars bars) {
            final Instrument instrument = bars.instrument();
            final double average = (bars.close(0) + bars.close(1) + bars.close(2)) / 3;
            calls.set(calls.get() + 1);
            if (bars.close() > average) {
                instrument.targetPosition(calls.get());
                instrument.stopLoss(average);
            }
            if (isSecondVersion) {
                instrument.takeProfit(sums.of(instrument).state.get(0));
            }
        }
    }

    private static final class Sum {
        private final Bars bars;
        private final State state;

        Sum(Bars bars, String name) {
            this.bars = bars;
            state = bars.indicator(name, 1, this::update);
        }

        private void update() {
            state.set(0, state.get(0) + bars.close());
        }
    }

    /** Buys 10 lots in a bracket, and sells at market as many as each public trade has. On a public purchase it first cancels its exits. */
    private record SellsOnATrade(StrategyContext context, Table exits) implements Strategy {
        SellsOnATrade(StrategyContext context) {
            this(context, context.table(1, 2));
        }

        @Override
        public void onStart() {
            final Proposal entry = context.buy(10).market().stopAt(90).takeAt(104);
            exits.set(0, 0, entry.stopId());
            exits.set(0, 1, entry.takeId());
        }

        @Override
        public void onTrade(Shard shard, Side aggressor, long priceTicks, long quantityLots) {
            for (int i = 0; aggressor == Side.BUY && i < 2; i++) {
                context.cancel(Objects.requireNonNull(context.openOrder(exits.get(0, i))));
            }
            context.sell(quantityLots).market();
        }
    }

    /** Sends each bid to a model, and holds as many lots as it answers. Without a result it keeps its position. */
    private static final class AsksAModel implements PortfolioStrategy {
        private static final Duration TIMEOUT = Duration.ofMillis(100);

        private final PerInstrument<Calculation> sizes;
        private final double[] inputs = new double[1];

        AsksAModel(Portfolio portfolio) {
            sizes = portfolio.each(instrument -> instrument.calculation("size"));
        }

        @Override
        public void onQuote(Instrument instrument) {
            inputs[0] = instrument.bid();
            sizes.of(instrument).request(TIMEOUT, inputs);
            inputs[0] = 0; // as in a restored strategy
        }

        @Override
        public void onCalculation(Calculation size) {
            if (size.status() == Calculation.Status.OK) {
                size.instrument().targetPosition(size.get());
            }
        }
    }

    /** Sends each bid to a model, and bids the price and quantity of its response. It offers one lot after a failure. */
    private record TickModel(StrategyContext context, io.lockstep.statemachine.engine.strategy.Calculation price)
            implements Strategy {
        @Override
        public void onQuote(Shard shard) {
            price.request(100_000_000, shard.book().bidTicks());
        }

        @Override
        public void onCalculation(io.lockstep.statemachine.engine.strategy.Calculation result) {
            if (result.size() > 0) {
                context.buy(result.get(1)).limit(result.get());
            } else {
                context.sell(1).limit(result.get() + 5);
            }
        }
    }
}
