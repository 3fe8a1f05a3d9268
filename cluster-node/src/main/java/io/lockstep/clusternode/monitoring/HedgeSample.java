package io.lockstep.clusternode.monitoring;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.risk.Margins;
import io.lockstep.statemachine.headline.HedgeFigures;
import io.lockstep.statemachine.headline.HedgeProblem;
import io.lockstep.statemachine.headline.MarginNeed;
import io.lockstep.statemachine.headline.NetPosition;
import io.lockstep.statemachine.wire.Names;
import java.math.BigDecimal;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The gauges of hedged positions, net positions and liquidation. */
record HedgeSample(EngineState state, Sink sink) {
    static final Set<TradingGauge> GAUGES =
            Set.copyOf(EnumSet.range(TradingGauge.NET_POSITION, TradingGauge.HEDGE_TRADED_VALUE));

    @FunctionalInterface
    interface Sink {
        void add(TradingGauge gauge, double value, String... labels);
    }

    void take() {
        NetPosition.of(state).forEach(each -> add(TradingGauge.NET_POSITION, each.coins(), each.coin()));
        final Set<String> shardsWithRate = new HashSet<>();
        for (final HedgeFigures hedge : HedgeFigures.of(state)) {
            position(hedge);
            for (final HedgeFigures.Leg leg : List.of(hedge.first(), hedge.second())) {
                add(TradingGauge.HEDGE_LEG_POSITION, leg.coins(), hedge.owner(), leg.shard());
                add(TradingGauge.HEDGE_LEG_FUNDING, leg.funding(), hedge.owner(), leg.shard(), leg.asset());
                if (shardsWithRate.add(leg.shard())) {
                    add(TradingGauge.FUNDING_RATE_RATIO, leg.fundingRate(), leg.shard());
                    add(TradingGauge.FUNDING_INTERVAL_SECONDS, leg.fundingIntervalSeconds(), leg.shard());
                }
            }
        }
        final Margins margins = new Margins(state);
        for (int id = 0; id < state.shards().end(); id++) {
            final Shard shard = state.shards().find(id);
            if (shard != null) {
                liquidation(shard, margins.knownDistancePpm(shard));
                if (margins.liquidationDistancePpm(shard) == Money.OVERFLOW) {
                    sink.add(TradingGauge.LIQUIDATION_DISTANCE_UNKNOWN, 1, new Names(state).shard(id));
                }
            }
        }
    }

    private void position(HedgeFigures hedge) {
        final String owner = hedge.owner();
        final String shard = hedge.first().shard();
        add(
                TradingGauge.HEDGE_IMBALANCE,
                hedge.imbalance(),
                owner,
                shard,
                hedge.second().shard(),
                hedge.coin());
        add(TradingGauge.HEDGE_TARGET, hedge.target(), owner, shard);
        add(TradingGauge.HEDGE_BASIS_RATIO, hedge.basis(), owner, shard);
        add(TradingGauge.HEDGE_UNHEDGED_SECONDS, hedge.unhedgedSeconds(), owner, shard);
        add(TradingGauge.HEDGE_LONGEST_UNHEDGED_SECONDS, hedge.longestUnhedgedSeconds(), owner, shard);
        add(TradingGauge.HEDGE_SLIPPAGE, hedge.slippage(), owner, shard);
        add(TradingGauge.HEDGE_TRADED_VALUE, hedge.hedgedValue(), owner, shard);
        final HedgeProblem problem = hedge.problem();
        if (problem != null) {
            sink.add(
                    TradingGauge.HEDGE_PROBLEM, 1, owner, shard, problem.kind().name(), problem.leg(), problem.cause());
        }
    }

    private void liquidation(Shard shard, long distancePpm) {
        if (distancePpm == Long.MAX_VALUE) {
            return;
        }
        final String name = new Names(state).shard(shard.shardId());
        sink.add(TradingGauge.LIQUIDATION_DISTANCE_RATIO, (double) distancePpm / Money.PPM, name);
        if (distancePpm < MarginNeed.warningPpm(shard)) {
            final MarginNeed need = MarginNeed.of(state, shard);
            add(TradingGauge.MARGIN_NEEDED, need.amount(), name, Integer.toString(need.accountId()), need.asset());
        }
    }

    private void add(TradingGauge gauge, @Nullable BigDecimal value, String... labels) {
        if (value != null) {
            sink.add(gauge, value.doubleValue(), labels);
        }
    }
}
