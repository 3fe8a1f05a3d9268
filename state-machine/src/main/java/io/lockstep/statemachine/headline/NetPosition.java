package io.lockstep.statemachine.headline;

import io.lockstep.codecs.venue.Coin;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.risk.Valuation;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The sum of all shards' positions in one coin, over all exchanges and accounts. */
public record NetPosition(String coin, BigDecimal coins) {
    /** For each coin with an open position, in alphabetical order. */
    public static List<NetPosition> of(EngineState state) {
        final Map<String, BigDecimal> sums = new TreeMap<>();
        for (int id = 0; id < state.shards().end(); id++) {
            final Shard shard = state.shards().find(id);
            if (shard != null && shard.position().units() != 0) {
                sums.merge(coin(shard), coins(shard, baseUnits(state, shard)), BigDecimal::add);
            }
        }
        return sums.entrySet().stream()
                .map(each -> new NetPosition(each.getKey(), each.getValue().stripTrailingZeros()))
                .toList();
    }

    /** An inverse contract counts with its value at the last price. */
    private static long baseUnits(EngineState state, Shard shard) {
        final long units = shard.position().units();
        if (!shard.instrument().kind().isInverse()) {
            return units;
        }
        final long ticks = shard.book().lastValuationTicks(state.clock().nowNs(), Valuation.STALE_AFTER_NS);
        return Long.signum(units)
                * Math.abs(
                        ticks == 0
                                ? shard.position().costUnits()
                                : shard.instrument().valueUnits(ticks, units));
    }

    static String coin(Shard shard) {
        return Coin.of(shard.instrument().baseAsset()).name();
    }

    public static BigDecimal coins(Shard shard, long baseUnits) {
        return BigDecimal.valueOf(baseUnits, -Instrument.UNIT_EXPONENT)
                .multiply(BigDecimal.valueOf(
                        Coin.of(shard.instrument().baseAsset()).multiple()))
                .stripTrailingZeros();
    }

    /** Such as "+0.4 BTC". */
    public static String text(BigDecimal amount, String asset) {
        return (amount.signum() > 0 ? "+" : "") + amount.stripTrailingZeros().toPlainString() + " " + asset;
    }
}
