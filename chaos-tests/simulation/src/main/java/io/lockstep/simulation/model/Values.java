package io.lockstep.simulation.model;

import static io.lockstep.simulation.model.Amounts.known;
import static io.lockstep.simulation.model.Amounts.sum;
import static io.lockstep.simulation.model.Amounts.whole;

import io.lockstep.statemachine.engine.ledger.LedgerKind;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.risk.Scope;
import java.math.BigInteger;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What things are worth in the reporting asset; null is not known. */
final class Values {
    /** What an instrument costs; 0 is not known. */
    interface Prices {
        long of(ModelInstrument instrument, long nowNs);
    }

    static final Prices FRESH = ModelInstrument::valuationTicks;
    static final Prices LAST = ModelInstrument::lastTicks;

    private final ModelWorld world;
    /** Assets that a fee may be in. */
    final Set<String> assets = new TreeSet<>();

    @Nullable
    String reportingAsset;

    Values(ModelWorld world) {
        this.world = world;
    }

    /** Returns a fill's fee in the settlement asset. One in a third asset keeps this value; without a price it is the taker fee. */
    BigInteger fixFee(ModelShard shard, String asset, BigInteger fee, BigInteger tradedValue) {
        final String settle = shard.instrument.settleAsset();
        if (asset.equals(settle)) {
            return fee;
        }
        final long takerPpm = shard.feePpm == null ? shard.instrument.rules.takerFeePpm() : shard.feePpm;
        final BigInteger estimate = fee.signum() > 0 && Amounts.fits(tradedValue)
                ? tradedValue
                        .abs()
                        .multiply(whole(takerPpm > 0 ? takerPpm : 1_000))
                        .divide(Amounts.PPM)
                : BigInteger.ZERO;
        final BigInteger value = Objects.requireNonNullElse(convert(asset, fee, settle, LAST), estimate);
        if (value.signum() != 0 && (shard.converted.signum() == 0 || shard.convertedAsset.equals(asset))) {
            shard.convertedAsset = asset;
            shard.converted = shard.converted.add(fee);
            shard.convertedValue = shard.convertedValue.add(value);
        }
        return value;
    }

    /** A spot remainder that cannot be sold needs no fresh price. */
    private boolean isDormant(ModelShard shard) {
        final ModelInstrument instrument = shard.instrument;
        final BigInteger lots = world.positionLots(shard).abs();
        return instrument.isSpot()
                && world.working(shard, Side.BUY) == 0
                && world.working(shard, Side.SELL) == 0
                && (lots.compareTo(whole(Math.max(
                                        instrument.rules.minQuantityLots(), instrument.rules.quantityStepLots())))
                                < 0
                        || instrument
                                        .notional(instrument.lastTicks(world.nowNs), lots)
                                        .compareTo(whole(instrument.rules.minNotionalUnits()))
                                < 0);
    }

    /** The open quantity of one sender's orders. */
    long working(ModelShard shard, int strategy, Side side) {
        return world.open.values().stream()
                .filter(order -> order.shard == shard && order.strategy == strategy && order.leg.side() == side)
                .mapToLong(ModelOrder::reserved)
                .sum();
    }

    /** A strategy's scope has that strategy's part, and the operator's what all strategies leave. */
    private @Nullable BigInteger partOf(
            ModelScope scope,
            ModelShard shard,
            @Nullable BigInteger ofShard,
            Function<ModelProber, @Nullable BigInteger> ofStrategy) {
        BigInteger rest = ofShard;
        for (ModelProber strategy : world.strategies.values()) {
            if (scope.kind == Scope.STRATEGY && strategy.shard == shard) {
                final BigInteger part = ofStrategy.apply(strategy);
                if (strategy.id == scope.id) {
                    return part;
                }
                rest = part == null ? null : sum(rest, part.negate());
            }
        }
        return rest;
    }

    private @Nullable BigInteger inReporting(String asset, @Nullable BigInteger amount, Prices prices) {
        if (amount == null || amount.signum() == 0 || reportingAsset == null || asset.equals(reportingAsset)) {
            return amount;
        }
        return convert(asset, amount, reportingAsset, prices);
    }

    private @Nullable BigInteger fee(ModelShard shard, String asset, Prices prices) {
        final BigInteger amount = world.ledger
                .balance(LedgerKind.FEES, shard.id, asset)
                .subtract(asset.equals(shard.convertedAsset) ? shard.converted : BigInteger.ZERO);
        final String settle = shard.instrument.settleAsset();
        if (reportingAsset != null || asset.equals(settle)) {
            return inReporting(asset, amount, prices);
        }
        return Objects.requireNonNullElse(convert(asset, amount, settle, LAST), BigInteger.ZERO);
    }

    private @Nullable BigInteger convert(String asset, BigInteger amount, String to, Prices prices) {
        for (ModelInstrument instrument : world.instruments.values()) {
            if (!instrument.isInverse()
                    && instrument.quantityAsset().equals(asset)
                    && instrument.settleAsset().equals(to)) {
                final long ticks = prices.of(instrument, world.nowNs);
                return ticks == 0 ? null : known(instrument.value(ticks, amount));
            }
        }
        return null;
    }

    /** Of a shard's lots: long is positive, also where inverse. */
    private @Nullable BigInteger exposure(ModelShard shard, BigInteger lots, Prices prices) {
        if (lots.signum() == 0) {
            return BigInteger.ZERO;
        }
        final ModelInstrument instrument = shard.instrument;
        final long ticks = prices.of(instrument, world.nowNs);
        final BigInteger units = known(instrument.units(lots));
        if (ticks == 0 || units == null || !Amounts.fits(lots)) {
            return null;
        }
        final BigInteger value = known(instrument.value(ticks, units));
        if (value == null) {
            return null;
        }
        return inReporting(instrument.settleAsset(), instrument.isInverse() ? value.negate() : value, prices);
    }

    private @Nullable BigInteger exposureWith(ModelScope scope, ModelShard shard, Side side, long more) {
        final BigInteger working = whole(
                        scope.kind == Scope.STRATEGY ? working(shard, scope.id, side) : world.working(shard, side))
                .add(whole(more));
        final BigInteger held = partOf(scope, shard, world.positionLots(shard), strategy -> whole(strategy.heldLots));
        return held == null
                ? null
                : exposure(
                        shard,
                        held.add(whole(side.sign()).multiply(working)),
                        more == 0 && isDormant(shard) ? LAST : FRESH);
    }

    boolean isWithin(ModelShard shard, ModelScope scope) {
        return switch (scope.kind) {
            case TOTAL -> true;
            case ACCOUNT -> shard.account.id == scope.id;
            case SHARD -> shard.id == scope.id;
            case STRATEGY -> !world.strategies.containsKey(scope.id) || world.strategies.get(scope.id).shard == shard;
        };
    }

    private @Nullable BigInteger larger(ModelScope scope, ModelShard shard, Side side, long more) {
        final BigInteger up = exposureWith(scope, shard, Side.BUY, side == Side.BUY ? more : 0);
        final BigInteger down = exposureWith(scope, shard, Side.SELL, side == Side.SELL ? more : 0);
        return up == null || down == null ? null : up.abs().max(down.abs());
    }

    /** Of all shards of a scope, each with its working orders, and some lots more on one. */
    @Nullable
    BigInteger gross(ModelScope scope, ModelShard on, Side side, long more) {
        BigInteger total = BigInteger.ZERO;
        for (ModelShard shard : world.shards.values()) {
            if (isWithin(shard, scope)) {
                total = sum(total, larger(scope, shard, side, shard == on ? more : 0));
            }
        }
        return total;
    }

    /** The same, each over its leverage. */
    @Nullable
    BigInteger used(ModelScope scope, ModelShard on, Side side, long more) {
        BigInteger total = BigInteger.ZERO;
        for (ModelShard shard : world.shards.values()) {
            if (isWithin(shard, scope)) {
                final BigInteger worth = larger(scope, shard, side, shard == on ? more : 0);
                total = sum(total, worth == null ? null : worth.divide(whole(Math.max(1, shard.leverage))));
            }
        }
        return total;
    }

    /** Longs less shorts, toward a side. */
    @Nullable
    BigInteger net(ModelScope scope, ModelShard on, Side side, long more) {
        BigInteger total = BigInteger.ZERO;
        for (ModelShard shard : world.shards.values()) {
            if (isWithin(shard, scope)) {
                total = sum(total, exposureWith(scope, shard, side, shard == on ? more : 0));
            }
        }
        return total == null ? null : total.multiply(whole(side.sign()));
    }

    /** Realised, unrealised and funding less fees of all shards of a scope. */
    @Nullable
    BigInteger profit(ModelScope scope, Prices prices) {
        BigInteger total = BigInteger.ZERO;
        for (ModelShard shard : world.shards.values()) {
            if (isWithin(shard, scope)) {
                total = sum(
                        total,
                        partOf(
                                scope,
                                shard,
                                profit(shard, isDormant(shard) ? LAST : prices),
                                strategy -> profit(strategy, prices)));
            }
        }
        return total;
    }

    private @Nullable BigInteger profit(ModelProber strategy, Prices prices) {
        final ModelInstrument instrument = strategy.shard.instrument;
        final long ticks = prices.of(instrument, world.nowNs);
        final BigInteger unrealised = strategy.heldLots == 0
                ? BigInteger.ZERO
                : ticks == 0 ? null : sum(known(instrument.value(ticks, strategy.units())), strategy.cost.negate());
        return inReporting(instrument.settleAsset(), sum(strategy.realised, unrealised), prices);
    }

    private @Nullable BigInteger profit(ModelShard shard, Prices prices) {
        final String settle = shard.instrument.settleAsset();
        final BigInteger settled = world.ledger
                .balance(LedgerKind.REALISED, shard.id, settle)
                .add(world.ledger.balance(LedgerKind.FUNDING, shard.id, settle))
                .add(shard.convertedValue)
                .negate();
        BigInteger profit = inReporting(settle, sum(known(settled), unrealised(shard, prices)), prices);
        for (String asset : assets) {
            final BigInteger fees = fee(shard, asset, prices);
            profit = fees == null ? null : sum(profit, fees.negate());
        }
        return profit;
    }

    @Nullable
    BigInteger unrealised(ModelShard shard) {
        return unrealised(shard, FRESH);
    }

    @Nullable
    BigInteger unrealised(ModelShard shard, Prices prices) {
        final BigInteger units = world.position(shard);
        if (units.signum() == 0) {
            return BigInteger.ZERO;
        }
        final long ticks = prices.of(shard.instrument, world.nowNs);
        if (ticks == 0) {
            return null;
        }
        return sum(
                known(shard.instrument.value(ticks, units)), world.cost(shard).negate());
    }

    /** Whether amounts of an asset can be expressed in the reporting asset. */
    boolean hasPrice(String asset) {
        return asset.equals(reportingAsset)
                || world.instruments.values().stream()
                        .anyMatch(instrument -> !instrument.isInverse()
                                && instrument.quantityAsset().equals(asset)
                                && instrument.settleAsset().equals(reportingAsset));
    }
}
