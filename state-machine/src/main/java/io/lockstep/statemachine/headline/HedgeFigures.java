package io.lockstep.statemachine.headline;

import io.lockstep.codecs.venue.Coin;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.hedge.Hedges;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.protection.OwnedPosition;
import io.lockstep.statemachine.engine.protection.Protection;
import io.lockstep.statemachine.engine.risk.Margins;
import io.lockstep.statemachine.wire.Names;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The figures of a hedged position: see {@code ops/docs/trading/hedging.md}. Quantities are in coins, and rates are ratios.
 *
 * @param target of the first leg; null if the owner has its own fills hedged
 * @param basis the second leg's mid price over the first's, less 1; null without both prices
 * @param slippage like {@code hedgedValue}, in the second leg's settlement asset
 * @param cooldownSeconds how much longer it waits for its cooldown, rounded up; null if it does not
 */
public record HedgeFigures(
        String owner,
        String coin,
        Leg first,
        Leg second,
        @Nullable BigDecimal target,
        BigDecimal imbalance,
        @Nullable BigDecimal basis,
        BigDecimal unhedgedSeconds,
        BigDecimal longestUnhedgedSeconds,
        BigDecimal slippage,
        BigDecimal hedgedValue,
        @Nullable BigDecimal cooldownSeconds,
        @Nullable HedgeProblem problem) {
    private static final int PPM_SCALE = 6;
    private static final int NANO_SCALE = 9;

    /**
     * @param asset the settlement asset
     * @param funding what the owner has received on this shard
     * @param fundingRate for one interval; null without funding
     * @param estimatedPrice the price at which it is valued while it has no quotes; otherwise null
     * @param passedBackstopPrice the trigger price of its backstop, if {@code estimatedPrice} has reached it; otherwise null
     */
    public record Leg(
            String shard,
            BigDecimal coins,
            String asset,
            BigDecimal funding,
            @Nullable BigDecimal fundingRate,
            @Nullable BigDecimal fundingIntervalSeconds,
            @Nullable BigDecimal liquidationDistance,
            @Nullable BigDecimal estimatedPrice,
            @Nullable BigDecimal passedBackstopPrice) {}

    public static List<HedgedPosition> positions(EngineState state) {
        final Slots<HedgedPosition> all = Hedges.list(state.shards());
        return IntStream.range(0, all.end()).mapToObj(all::get).toList();
    }

    public boolean hasLeg(String legOwner, String shard) {
        return owner.equals(legOwner)
                && (first.shard().equals(shard) || second.shard().equals(shard));
    }

    public static List<HedgeFigures> of(EngineState state) {
        return positions(state).stream().map(each -> of(state, each)).toList();
    }

    public static HedgeFigures of(EngineState state, HedgedPosition position) {
        final Shard first = position.first().shard();
        final BigDecimal coinsPerLot =
                NetPosition.coins(first, first.instrument().unitsPerLot());
        final long cooldownNs = position.cooldownLeftNs();
        return new HedgeFigures(
                new Names(state).strategy(position.ownerId()),
                NetPosition.coin(first),
                leg(state, position, first),
                leg(state, position, position.second().shard()),
                position.hedgesFills()
                        ? null
                        : coinsPerLot
                                .multiply(BigDecimal.valueOf(position.targetLots()))
                                .stripTrailingZeros(),
                imbalance(position),
                basis(position),
                decimal(position.unhedgedNs(), NANO_SCALE),
                decimal(position.longestUnhedgedNs(), NANO_SCALE),
                decimal(position.slippageUnits(), -Instrument.UNIT_EXPONENT),
                decimal(position.hedgedValueUnits(), -Instrument.UNIT_EXPONENT),
                cooldownNs == 0 ? null : decimal(cooldownNs, NANO_SCALE).setScale(0, RoundingMode.UP),
                HedgeProblem.of(state, position).orElse(null));
    }

    private static Leg leg(EngineState state, HedgedPosition position, Shard shard) {
        final long intervalNs = shard.instrument().fundingIntervalNs();
        final boolean hasRate = intervalNs > 0 && shard.book().markTicks() > 0;
        final long distancePpm = new Margins(state).knownDistancePpm(shard);
        return new Leg(
                new Names(state).shard(shard.shardId()),
                coins(position, shard),
                shard.instrument().settleAsset(),
                decimal(shard.owners().get(position.ownerId()).view().fundingUnits(), -Instrument.UNIT_EXPONENT),
                hasRate ? decimal(shard.book().fundingRatePpb(), NANO_SCALE) : null,
                hasRate ? decimal(intervalNs, NANO_SCALE) : null,
                distancePpm == Long.MAX_VALUE ? null : decimal(distancePpm, PPM_SCALE),
                shard.book().isEstimated() ? price(shard, shard.book().reportedTicks()) : null,
                shard.book().isEstimated() ? passedBackstopPrice(state, position, shard) : null);
    }

    private static @Nullable BigDecimal passedBackstopPrice(EngineState state, HedgedPosition position, Shard shard) {
        for (final OwnedPosition owned : new Protection(state).positions(shard)) {
            final long ticks = owned.backstop().ticks();
            final boolean isPassed = Long.signum(owned.lots()) * (shard.book().reportedTicks() - ticks) <= 0;
            if (owned.strategyId() == position.ownerId() && ticks > 0 && isPassed) {
                return price(shard, ticks);
            }
        }
        return null;
    }

    private static BigDecimal price(Shard shard, long ticks) {
        return decimal(ticks, -shard.instrument().priceExponent());
    }

    static BigDecimal imbalance(HedgedPosition position) {
        return coins(position, position.first().shard())
                .add(coins(position, position.second().shard()))
                .stripTrailingZeros();
    }

    private static BigDecimal coins(HedgedPosition position, Shard shard) {
        return NetPosition.coins(shard, shard.owners().units(position.ownerId()));
    }

    public static @Nullable BigDecimal basis(HedgedPosition position) {
        final BigDecimal first = twiceCoinPrice(position.first().shard());
        final BigDecimal second = twiceCoinPrice(position.second().shard());
        return first.signum() == 0 || second.signum() == 0
                ? null
                : second.subtract(first)
                        .divide(first, PPM_SCALE, RoundingMode.HALF_UP)
                        .stripTrailingZeros();
    }

    private static BigDecimal twiceCoinPrice(Shard shard) {
        final Book book = shard.book();
        return BigDecimal.valueOf(
                        book.isEstimated() ? 2 * book.reportedTicks() : book.twiceMidTicks(),
                        -shard.instrument().priceExponent())
                .divide(
                        BigDecimal.valueOf(
                                Coin.of(shard.instrument().baseAsset()).multiple()),
                        MathContext.DECIMAL128);
    }

    private static BigDecimal decimal(long value, int scale) {
        return BigDecimal.valueOf(value, scale).stripTrailingZeros();
    }
}
