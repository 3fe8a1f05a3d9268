package io.lockstep.statemachine.wire;

import static io.lockstep.statemachine.wire.WireEnums.code;
import static io.lockstep.statemachine.wire.WireEnums.require;

import io.lockstep.codecs.snapshot.StrategyRowDecoder;
import io.lockstep.codecs.snapshot.StrategyRowEncoder;
import io.lockstep.statemachine.engine.Engine;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.calculation.Calculations;
import io.lockstep.statemachine.engine.portfolio.StateBlocks;
import io.lockstep.statemachine.engine.portfolio.StrategyPortfolio;
import io.lockstep.statemachine.engine.strategy.Calculation;
import io.lockstep.statemachine.engine.strategy.Memory;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.strategy.StrategyState;

/**
 * The table of a snapshot that tells of strategies. One that remembers much has several rows: each goes on with what it
 * remembers where the one before it ended.
 */
final class StrategyTables {
    /** Of the counts of the two groups that follow the parameters. */
    private static final int COUNTS = 2 * 4;

    private static final int CALCULATION = 2 * Long.BYTES;

    /** Writes it. */
    static final class Writer {
        private final SnapshotRows rows;

        Writer(SnapshotRows rows) {
            this.rows = rows;
        }

        void write(EngineState state) {
            for (int id = 0; id < state.strategies().end(); id++) {
                final StrategySlot slot = state.strategies().find(id);
                if (slot != null) {
                    final StrategyPortfolio portfolio = slot.portfolio();
                    if (portfolio != null) {
                        PortfolioTables.write(rows, slot, portfolio);
                    }
                    int remembered = 0;
                    do {
                        remembered = row(slot, remembered);
                    } while (remembered
                            < slot.context().memory().size() + requests(slot).size());
                }
            }
        }

        /** The state of a tick strategy's calculation requests, which follows its memory. */
        private static StateBlocks requests(StrategySlot slot) {
            final Calculations calculations = slot.context().host().calculations();
            return calculations == null || slot.portfolio() != null ? new StateBlocks() : calculations.blocks();
        }

        /** @return up to where it has told what the strategy remembers: as much as a row has room for */
        private int row(StrategySlot slot, int from) {
            final StrategyContext context = slot.context();
            final Shard otherShard = context.otherShard();
            final StrategyRowEncoder row = rows.begin(new StrategyRowEncoder())
                    .strategyId(slot.strategyId())
                    .shardId(context.shard().shardId())
                    .otherShardId(otherShard == null ? Shard.NONE : otherShard.shardId())
                    .state(io.lockstep.codecs.snapshot.StrategyState.get(code(slot.state())))
                    .generation(context.generation())
                    .kind(slot.kind())
                    .name(slot.name());
            final int parameterCount = from == 0 ? context.parameters().end() : 0;
            final StrategyRowEncoder.ParametersEncoder parameters = row.parametersCount(parameterCount);
            for (int i = 0; i < parameterCount; i++) {
                parameters.next().value(context.parameters().get(i).get());
            }
            final int calculationCount = from == 0 ? context.calculations().end() : 0;
            final int room = rows.room(row) - COUNTS - calculationCount * CALCULATION;
            final Memory memory = context.memory();
            final StateBlocks requests = requests(slot);
            final int to = Math.min(memory.size() + requests.size(), from + Math.max(1, room / Long.BYTES));
            final StrategyRowEncoder.VariablesEncoder variables = row.variablesCount(to - from);
            for (int i = from; i < to; i++) {
                variables.next().value(i < memory.size() ? memory.get(i) : requests.get(i - memory.size()));
            }
            final StrategyRowEncoder.CalculationsEncoder calculations = row.calculationsCount(calculationCount);
            for (int i = 0; i < calculationCount; i++) {
                final Calculation calculation = context.calculations().get(i);
                calculations.next().value(calculation.get()).timeNs(calculation.timeNs());
            }
            rows.done(row);
            return to;
        }
    }

    /** Reads it. */
    static final class Reader {
        private final Engine engine;
        private final EngineState state;
        private int latestId = -1;
        private int remembered;

        Reader(Engine engine, EngineState state) {
            this.engine = engine;
            this.state = state;
        }

        int row(StrategyRowDecoder row) {
            final StrategySlot known = state.strategies().find(row.strategyId());
            if (known == null || known.portfolio() == null) {
                SnapshotReader.must(engine.configuration()
                        .onStrategy(row.strategyId(), row.shardId(), row.otherShardId(), row.kind(), row.name()));
            }
            final StrategySlot slot = SnapshotReader.latest(state.strategies().find(row.strategyId()));
            final StrategyContext context = slot.context();
            slot.setState(require(StrategyState.values(), row.stateRaw()));
            context.restoreGeneration(row.generation());
            final StrategyRowDecoder.ParametersDecoder parameters = row.parameters();
            for (int i = 0; parameters.hasNext(); i++) {
                context.parameters().get(i).restore(parameters.next().value());
            }
            remembered = slot.strategyId() == latestId ? remembered : 0;
            latestId = slot.strategyId();
            final StrategyRowDecoder.VariablesDecoder variables = row.variables();
            while (variables.hasNext()) {
                context.restoreValue(remembered++, variables.next().value());
            }
            final StrategyRowDecoder.CalculationsDecoder calculations = row.calculations();
            for (int i = 0; calculations.hasNext(); i++) {
                calculations.next();
                context.calculations().get(i).restore(calculations.value(), calculations.timeNs());
            }
            return row.encodedLength();
        }
    }

    private StrategyTables() {}
}
