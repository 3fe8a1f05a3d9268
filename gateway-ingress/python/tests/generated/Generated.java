import io.lockstep.strategyapi.Bars;
import io.lockstep.strategyapi.Fill;
import io.lockstep.strategyapi.Instrument;
import io.lockstep.strategyapi.Portfolio;
import io.lockstep.strategyapi.PortfolioStrategy;
import java.time.Duration;

/** Trades a combination on each instrument. A strategy cannot read files, so the test generates the class {@code Rules}. */
public final class Generated implements PortfolioStrategy {
    /** The fields of {@code backtests.rule}, in its order. A limit of NaN is a market order. */
    record Rule(
            int side,
            int leverage,
            double addition,
            double exit,
            boolean thenMarket,
            boolean reprices,
            boolean followsAverage,
            double entryLimit,
            double additionLimit,
            double exitLimit,
            double stop,
            double target,
            double trailing,
            double activation,
            double stake,
            int barSeconds,
            int timeoutSeconds,
            int exitPhase) {}

    private final Portfolio portfolio;

    public Generated(Portfolio portfolio) {
        this.portfolio = portfolio;
        portfolio.timeframe(Rules.of(portfolio.instruments().get(0).symbol()).barSeconds() + "s", 1);
    }

    @Override
    public void onStart() {
        for (final Instrument coin : portfolio.instruments()) {
            final Rule rule = Rules.of(coin.symbol());
            if (rule.leverage() > 1) {
                coin.leverage(rule.leverage(), true);
            }
        }
    }

    @Override
    public void onBar(Bars bars) {
        final Instrument coin = bars.instrument();
        final Rule rule = Rules.of(coin.symbol());
        final long phase = bars.closeTime().getEpochSecond() / rule.barSeconds() % 4;
        final double held = coin.position();
        if (phase == 3) {
            coin.cancelOrders();
            coin.close();
        } else if (phase == 0) {
            trade(coin, rule, 0, rule.side() * rule.stake() / bars.close(), rule.entryLimit());
            protect(coin, rule, limitPrice(coin, rule.side(), rule.entryLimit()));
        } else if (held != 0 && phase == 1 && rule.addition() > 0) {
            trade(coin, rule, held, held * rule.addition(), rule.additionLimit());
        } else if (held != 0 && phase == rule.exitPhase() && rule.exit() > 0) {
            trade(coin, rule, held, -held * rule.exit(), rule.exitLimit());
        } else if (rule.reprices() && !Double.isNaN(coin.limitPrice())) {
            reprice(coin, rule);
        }
    }

    @Override
    public void onFill(Fill fill) {
        final Instrument coin = fill.instrument();
        final Rule rule = Rules.of(coin.symbol());
        if (rule.followsAverage() && !coin.isFlat() && fill.isBuy() == (rule.side() > 0)) {
            protect(coin, rule, coin.entryPrice());
        }
    }

    private static void trade(Instrument coin, Rule rule, double held, double change, double distance) {
        final double price = limitPrice(coin, change > 0 ? 1 : -1, distance);
        if (Double.isNaN(distance)) {
            request(coin, held, change);
        } else if (rule.timeoutSeconds() > 0 || rule.reprices() || change * held < 0) {
            request(coin, held, change);
            final int seconds = rule.timeoutSeconds() > 0 ? rule.timeoutSeconds() : 4 * rule.barSeconds();
            coin.atLimit(price, Duration.ofSeconds(seconds), rule.thenMarket());
        } else if (change > 0) {
            coin.buyLimit(change, price);
        } else {
            coin.sellLimit(-change, price);
        }
    }

    private static void request(Instrument coin, double held, double change) {
        if (held == 0) {
            coin.targetPosition(change);
        } else {
            coin.resize(held + change);
        }
    }

    private static void reprice(Instrument coin, Rule rule) {
        if (coin.isFlat()) {
            final double price = limitPrice(coin, rule.side(), rule.entryLimit());
            coin.reprice(price);
            protect(coin, rule, price);
        } else if (rule.addition() > 0) {
            coin.reprice(limitPrice(coin, rule.side(), rule.additionLimit()));
        } else {
            coin.reprice(limitPrice(coin, -rule.side(), rule.exitLimit()));
        }
    }

    private static double limitPrice(Instrument coin, int side, double distance) {
        return (side > 0 ? coin.bid() : coin.ask()) * (Double.isNaN(distance) ? 1 : 1 - side * distance);
    }

    private static void protect(Instrument coin, Rule rule, double entry) {
        coin.stopLoss(exitPrice(rule, entry, -rule.stop()));
        coin.takeProfit(exitPrice(rule, entry, rule.target()));
        coin.trailingStop(rule.trailing(), exitPrice(rule, entry, rule.activation()));
    }

    private static double exitPrice(Rule rule, double entry, double distance) {
        return distance == 0 ? 0 : entry * (1 + rule.side() * distance);
    }
}
