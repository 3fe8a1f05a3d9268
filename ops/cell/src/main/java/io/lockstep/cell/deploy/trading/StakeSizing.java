package io.lockstep.cell.deploy.trading;

import io.lockstep.codecs.Unit;
import io.lockstep.codecs.venue.Coin;
import io.lockstep.codecs.venue.QuantityUnit;
import io.lockstep.commands.cell.CellQueries;
import io.lockstep.commands.cell.Directory;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.command.Commands;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Converts the stake of an included strategy to quantities, at the current price of its first leg. */
record StakeSizing(Commands commands) {
    /** The engine counts a position in 10^-8 of the base asset, in 63 bits. */
    private static final BigDecimal MAX_POSITION = BigDecimal.valueOf(92_000_000_000L);

    /**
     * @param lot in coins, and the price is that of one coin
     * @param multiple the coins in one of the base asset, such as 1,000 for 1000PEPE
     */
    record Leg(String name, BigDecimal lot, long stepLots, BigDecimal price, long multiple) {
        BigDecimal step() {
            return lot.multiply(BigDecimal.valueOf(stepLots));
        }
    }

    /** Returns the parameters, each with its unit. Empty while a leg has no price. */
    Optional<Map<String, String>> sizes(IncludedStrategy listed, CellConfig.Strategy copy) throws IOException {
        final List<Leg> legs = new ArrayList<>();
        for (final int id : copy.shardIds()) {
            priced(commands.directory().shard(id)).ifPresent(legs::add);
        }
        if (legs.size() < copy.shardIds().size()) {
            return Optional.empty();
        }
        final Unit unit = commands.directory().shard(copy.shardId()).quantities();
        final Map<String, String> sizes = new TreeMap<>();
        for (final Map.Entry<String, Integer> size : listed.derivedSizes().entrySet()) {
            sizes.put(
                    size.getKey(),
                    unit.format(lots(copy.name(), Objects.requireNonNull(listed.stake()), size.getValue(), legs)));
        }
        return Optional.of(sizes);
    }

    /** Rounds down to a quantity that every leg can trade. */
    static long lots(String strategy, BigDecimal stake, int divisor, List<Leg> legs) throws IOException {
        final Leg coarsest = Collections.max(legs, Comparator.comparing(Leg::step));
        final BigDecimal minStake =
                coarsest.step().multiply(legs.getFirst().price()).multiply(BigDecimal.valueOf(divisor));
        if (stake.compareTo(minStake) < 0) {
            throw new IOException("the stake of " + strategy + " must be at least "
                    + minStake.setScale(0, RoundingMode.UP) + " for the quantity step of " + coarsest.name()
                    + ", but is " + stake.toPlainString() + ". Raise it in trading.strategies, and run lockstep apply");
        }
        final Leg smallest = Collections.min(legs, Comparator.comparingLong(Leg::multiple));
        final BigDecimal maxStake = MAX_POSITION
                .multiply(BigDecimal.valueOf(smallest.multiple()))
                .multiply(legs.getFirst().price());
        if (stake.compareTo(maxStake) > 0) {
            throw new IOException("the stake of " + strategy + " must be at most "
                    + maxStake.setScale(0, RoundingMode.DOWN) + " for the limit of 92 billion coins on "
                    + smallest.name()
                    + ", but is " + stake.toPlainString() + ". Lower it in trading.strategies, and run lockstep apply");
        }
        return stake.divideToIntegralValue(minStake)
                .multiply(coarsest.step())
                .divideToIntegralValue(legs.getFirst().lot())
                .longValueExact();
    }

    private static BigDecimal lot(Directory.Shard shard) throws IOException {
        final QuantityUnit unit = QuantityUnit.ofLabel(shard.quantities().symbol());
        if (!unit.asset().equals(shard.baseAsset())) {
            throw new IOException("the cell has not reported the contract size of " + shard.name()
                    + ", which a stake needs: run lockstep command upgrade, and apply again");
        }
        return unit.coins(BigDecimal.ONE).scaleByPowerOfTen(shard.quantities().exponent());
    }

    private Optional<Leg> priced(Directory.Shard shard) throws IOException {
        final CellQueries.ShardStatus status = commands.status(shard)
                .orElseThrow(
                        () -> new IOException("a stake needs a newer behaviour level: run lockstep command upgrade"));
        if (status.askTicks() > 0) {
            final long multiple = Coin.of(shard.baseAsset()).multiple();
            return Optional.of(new Leg(
                    shard.name(),
                    lot(shard),
                    status.stepLots(),
                    new BigDecimal(shard.prices().number(status.askTicks()))
                            .divide(BigDecimal.valueOf(multiple), MathContext.DECIMAL128),
                    multiple));
        }
        return Optional.empty();
    }
}
