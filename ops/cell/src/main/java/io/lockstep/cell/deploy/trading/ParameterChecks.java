package io.lockstep.cell.deploy.trading;

import io.lockstep.backtest.run.PlainCell;
import io.lockstep.backtest.run.TrialCell;
import io.lockstep.codecs.Unit;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.statemachine.engine.strategy.Parameter;
import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import io.lockstep.strategies.StrategyJars;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Checks the parameters of a Java strategy without a running cell, by constructing it on instruments with assumed trading rules. */
final class ParameterChecks {
    private ParameterChecks() {}

    /** @throws IllegalArgumentException for an unknown name or an invalid value */
    static void require(ListedStrategy strategy, String quote) {
        if (strategy instanceof ListedStrategy.Jar jar && !jar.parameters().isEmpty()) {
            final List<Pair> pairs = jar.pairs(quote);
            declared(
                            StrategyJars.of(jar.kind().jar()),
                            jar.kind().id(),
                            pairs,
                            jar.kind().isPortfolio() ? PlainCell.PORTFOLIO : pairs.size())
                    .ifPresent(known -> compare(jar, known, quote));
        } else if (strategy instanceof IncludedStrategy included) {
            final List<Pair> legs = included.copies(quote).getFirst().legs();
            declared(Strategies::create, included.kind().label(), legs, legs.size())
                    .ifPresent(known -> compare(included, known, quote));
        }
    }

    /** Empty if the constructor rejects the assumed instruments. */
    private static Optional<List<Parameter>> declared(
            StrategyFactory factory, String kind, List<Pair> pairs, int legs) {
        try {
            final List<FeedInstrument> instruments = IntStream.range(0, pairs.size())
                    .mapToObj(id -> TrialCell.instrument(id, pairs.get(id).toString()))
                    .toList();
            return Optional.ofNullable(
                            TrialCell.construct(instruments, legs, (_, context) -> factory.create(kind, context))
                                    .engine()
                                    .strategies()
                                    .find(0))
                    .map(slot -> slot.context().parameters())
                    .map(all -> IntStream.range(0, all.end()).mapToObj(all::get).toList());
        } catch (IOException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** A quantity depends on the exchange's lot size, so only the running cell checks it. */
    private static void compare(ListedStrategy strategy, List<Parameter> known, String quote) {
        final List<String> names =
                known.stream().map(each -> Unit.plainName(each.name())).toList();
        final Unit lots = Unit.amount(0, "lots");
        strategy.parameters().forEach((name, value) -> {
            final Parameter parameter = known.stream()
                    .filter(each -> Unit.plainName(each.name()).equalsIgnoreCase(Unit.plainName(name)))
                    .min(Comparator.comparing(each -> !each.name().equals(name)))
                    .orElseThrow(() -> new IllegalArgumentException(
                            strategy.name() + " has no parameter " + name + ": use one of " + names));
            final Unit unit = Unit.of(parameter.name(), lots, quote);
            if (!unit.equals(lots)) {
                unit.parse(name + " of " + strategy.name(), value, parameter.min(), parameter.max());
            }
        });
    }
}
