package io.lockstep.backtest.search;

import io.lockstep.archivetools.metrics.Returns;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * How good the best of many would look without any skill, after Bailey and López de Prado's deflated Sharpe ratio: the more
 * combinations, and the more they differ, the higher the best one stands by luck alone.
 *
 * @param sharpe for a year, that the best is expected to show by luck
 * @param skill the probability that the best one's true ratio is higher than that of luck, from 0 to 1
 */
public record Chance(double sharpe, double skill) {
    private static final double EULER = 0.5772156649015329;

    /** @return null where nothing can be said: fewer than two combinations have a ratio */
    static @Nullable Chance of(List<Trial> trials, Trial best) {
        final Returns returns = best.returns();
        final double[] ratios = trials.stream()
                .map(Trial::returns)
                .filter(Objects::nonNull)
                .mapToDouble(each -> Objects.requireNonNull(each).sharpeOfPeriod())
                .filter(Double::isFinite)
                .toArray();
        if (returns == null || ratios.length < 2 || !Double.isFinite(returns.sharpeOfPeriod())) {
            return null;
        }
        final double ofLuck = deviation(ratios) * expectedHighest(trials.size());
        final double ofYear = returns.sharpe() / returns.sharpeOfPeriod();
        return new Chance(ofLuck * ofYear, probabilityAbove(returns, ofLuck));
    }

    private static double deviation(double[] values) {
        double sum = 0;
        double squares = 0;
        for (final double value : values) {
            sum += value;
            squares += value * value;
        }
        return Math.sqrt(Math.max(0, (squares - sum * sum / values.length) / (values.length - 1)));
    }

    /** Of so many draws from a normal distribution, about. */
    private static double expectedHighest(int draws) {
        return (1 - EULER) * Normal.quantile(1 - 1.0 / draws) + EULER * Normal.quantile(1 - 1 / (draws * Math.E));
    }

    /** That the true ratio is above another, for returns that are not normal. */
    private static double probabilityAbove(Returns returns, double other) {
        final double ratio = returns.sharpeOfPeriod();
        final double spread = 1 - returns.skewness() * ratio + (returns.kurtosis() - 1) / 4 * ratio * ratio;
        return Normal.probabilityBelow(
                (ratio - other) * Math.sqrt((double) returns.count() - 1) / Math.sqrt(Math.max(1e-12, spread)));
    }
}
