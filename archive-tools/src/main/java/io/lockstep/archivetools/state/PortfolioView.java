package io.lockstep.archivetools.state;

import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.portfolio.StrategyPortfolio;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.hosting.HostedStrategy;
import io.lockstep.statemachine.hosting.Relation;
import io.lockstep.statemachine.wire.Names;
import io.lockstep.strategyapi.PerInstrument;
import io.lockstep.strategyapi.Variable;
import java.lang.reflect.Field;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;

/** The own positions, variables and indicators of a portfolio strategy, by the names of its fields. */
final class PortfolioView {
    private PortfolioView() {}

    static void addTo(Part variables, StrategySlot slot, Names names) {
        final StrategyPortfolio portfolio = slot.portfolio();
        if (portfolio == null || !(slot.strategy() instanceof HostedStrategy hosted)) {
            return;
        }
        final Map<String, Object> fields = fields(hosted.strategy());
        fields.forEach((name, field) -> add(variables, name, field));
        for (final PortfolioLeg leg : portfolio.legs()) {
            final int shardId = leg.shard().shardId();
            final Part part = Part.of(names.shard(shardId)).with("position", names.quantity(shardId, leg.lots()));
            fields.forEach((name, field) -> add(
                    part,
                    name,
                    field instanceof PerInstrument<?> each
                            ? each.of(hosted.instruments().get(leg.index()))
                            : null));
            variables.with(part);
        }
    }

    /** Calls none of the strategy's own code, which could change its state. */
    private static void add(Part part, String name, @Nullable Object field) {
        if (field instanceof Variable variable) {
            part.with(name, Relation.text(variable.get()));
        } else if (field instanceof DoubleSupplier indicator
                && indicator.getClass().getName().startsWith(PerInstrument.class.getPackageName())) {
            part.with(name, Relation.text(indicator.getAsDouble()));
        }
    }

    private static Map<String, Object> fields(Object strategy) {
        final Map<String, Object> fields = new LinkedHashMap<>();
        for (final Field field : strategy.getClass().getDeclaredFields()) {
            try {
                if (field.trySetAccessible()) {
                    fields.put(field.getName(), field.get(strategy));
                }
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(
                        "internal error: cannot read the strategy field " + field + " although it was made accessible",
                        e);
            }
        }
        return fields;
    }
}
