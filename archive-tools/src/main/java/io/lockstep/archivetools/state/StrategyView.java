package io.lockstep.archivetools.state;

import io.lockstep.archivetools.text.UnitWords;
import io.lockstep.codecs.Unit;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.strategy.Parameter;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.wire.Names;
import java.util.Map;

/** Strategies, with their parameters and what they remember. */
public final class StrategyView {
    private final EngineState state;
    private final Names names;

    public StrategyView(EngineState state, Names names) {
        this.state = state;
        this.names = names;
    }

    Part all() {
        final Part strategies = Part.of("strategies");
        for (int id = 0; id < state.strategies().end(); id++) {
            final StrategySlot slot = state.strategies().find(id);
            if (slot != null) {
                strategies.with(of(slot));
            }
        }
        return strategies;
    }

    /** One of them. */
    public Part of(StrategySlot slot) {
        final Instrument instrument = slot.context().shard().instrument();
        final Part parameters = Part.of("parameters");
        for (int i = 0; i < slot.context().parameters().end(); i++) {
            final Parameter parameter = slot.context().parameters().get(i);
            parameters.with(
                    Unit.plainName(parameter.name()), UnitWords.of(parameter.name(), parameter.get(), instrument));
        }
        final Part variables = Part.of("variables");
        for (final Map.Entry<String, Long> variable : Variables.of(slot).entrySet()) {
            variables.with(variable.getKey(), variable.getValue());
        }
        PortfolioView.addTo(variables, slot, names);
        return Part.of(slot.name())
                .with("kind", slot.kind())
                .with("state", slot.state().name())
                .with("shard", names.shard(slot.context().shard().shardId()))
                .with(parameters)
                .with(variables);
    }
}
