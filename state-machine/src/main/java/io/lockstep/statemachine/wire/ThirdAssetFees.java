package io.lockstep.statemachine.wire;

import io.lockstep.codecs.Decimals;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.ledger.LedgerAccount;
import io.lockstep.statemachine.engine.market.Instrument;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Fees that shards paid in an asset other than their settlement asset, such as BNB, for PnL reports. Such a fee is converted to
 * the settlement asset if the cell has an instrument that prices it. Otherwise it stays in its own asset.
 */
public final class ThirdAssetFees {
    /** The totals that {@link #takeNew} has returned, by shard and asset. */
    private final Map<List<Integer>, Long> taken = new HashMap<>();

    /** All that a shard has paid, valued at the last prices: units by asset. */
    public static Map<String, Long> of(EngineState state, Shard shard) {
        return new ThirdAssetFees().takeNew(state, shard);
    }

    /** What a shard has paid since the previous call, valued at the last prices: units by asset. */
    public Map<String, Long> takeNew(EngineState state, Shard shard) {
        final Map<String, Long> fees = new TreeMap<>();
        final int settleAssetId = shard.instrument().settleAssetId();
        for (LedgerAccount paid = state.ledger().firstFees(shard.shardId()); paid != null; paid = paid.nextFees()) {
            final int assetId = paid.assetId();
            final long total = paid.balanceUnits();
            if (assetId == settleAssetId) {
                continue;
            }
            final long units =
                    total - Objects.requireNonNullElse(taken.put(List.of(shard.shardId(), assetId), total), 0L);
            final long value = state.valuation().feeInSettlement(shard, assetId, units);
            if (value == Money.OVERFLOW) {
                fees.put(new Names(state).asset(assetId), units);
            } else if (value != 0) {
                fees.merge(shard.instrument().settleAsset(), value, Long::sum);
            }
        }
        return fees;
    }

    /** All of a shard's fees that can be expressed in its settlement asset. */
    public static long allInSettlement(EngineState state, Shard shard) {
        return shard.position().feesUnits()
                + of(state, shard).getOrDefault(shard.instrument().settleAsset(), 0L);
    }

    /** The fees that {@link #allInSettlement} leaves out because nothing prices them: units by asset. */
    public static Map<String, Long> unpriced(EngineState state, Shard shard) {
        final Map<String, Long> fees = of(state, shard);
        fees.remove(shard.instrument().settleAsset());
        return fees;
    }

    /** The same as text, such as {@code 0.0015 BNB}; empty if there are none. */
    public static String unpricedText(EngineState state, Shard shard) {
        return String.join(
                " + ",
                unpriced(state, shard).entrySet().stream()
                        .map(fee -> Decimals.plain(fee.getValue(), Instrument.UNIT_EXPONENT) + " " + fee.getKey())
                        .toList());
    }
}
