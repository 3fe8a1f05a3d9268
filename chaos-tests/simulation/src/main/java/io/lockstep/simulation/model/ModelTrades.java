package io.lockstep.simulation.model;

import static io.lockstep.simulation.model.Amounts.whole;

import io.lockstep.simulation.model.ModelLedger.LedgerKey;
import io.lockstep.statemachine.engine.ledger.LedgerKind;
import io.lockstep.statemachine.engine.order.FillOrigin;
import io.lockstep.statemachine.engine.order.Side;
import java.math.BigInteger;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Books whatever changes a position: fills, corrections, and spot coins that have left their wallet. */
final class ModelTrades {
    private final ModelWorld world;
    private final ModelCoins coins;

    ModelTrades(ModelWorld world) {
        this.world = world;
        coins = new ModelCoins(world);
    }

    /** A trade and its fee; a fee in the base asset of a spot trade is paid by selling so much at the same price. */
    boolean book(ModelShard shard, @Nullable ModelOrder order, Side side, Input.Report fill, String feeAsset) {
        if (fill.fee() == Long.MIN_VALUE) {
            return false; // no amount has this value, so no fee can
        }
        final ModelInstrument instrument = shard.instrument;
        final BigInteger traded = instrument.units(whole(fill.lots()));
        final BigInteger unowned =
                instrument.isSpot() && side == Side.SELL ? unowned(shard, order, fill) : BigInteger.ZERO;
        final BigInteger bought = traded.subtract(unowned).multiply(whole(side.sign()));
        final BigInteger capitalFee = whole(fill.fee()).multiply(unowned).divide(traded);
        final BigInteger fee = whole(fill.fee()).subtract(capitalFee);
        final LedgerKey wallet = new LedgerKey(LedgerKind.WALLET, shard.account.id, feeAsset);
        final LedgerKey fees = new LedgerKey(LedgerKind.FEES, shard.id, feeAsset);
        final boolean isFeeInBase = instrument.isSpot() && feeAsset.equals(instrument.quantityAsset());
        if (!Amounts.fits(traded) || !Amounts.fits(instrument.value(fill.price(), traded))) {
            return false;
        }
        final Holding before = new Holding(world.position(shard), world.cost(shard));
        final Holding after = exchange(shard, before, bought, fill.price(), null);
        if (unowned.signum() > 0) {
            final BigInteger ofSale = instrument.value(fill.price(), traded.negate());
            final BigInteger ofOwned = instrument.value(fill.price(), bought);
            exchangeCapital(shard, unowned.negate(), ofOwned.subtract(ofSale));
        }
        world.ledger.move(wallet, new LedgerKey(LedgerKind.CAPITAL, shard.account.id, feeAsset), capitalFee);
        if (isFeeInBase && fee.signum() != 0) {
            exchange(
                    shard,
                    after,
                    fee.negate(),
                    fill.price(),
                    new LedgerKey(LedgerKind.FEES, shard.id, instrument.settleAsset()));
        } else {
            world.ledger.move(wallet, fees, fee);
        }
        if (!world.ledger.post()) {
            return false;
        }
        final BigInteger feeValue = isFeeInBase
                ? BigInteger.ZERO
                : world.values.fixFee(shard, feeAsset, fee, instrument.value(fill.price(), traded));
        if (order == null || order.strategy == ModelWorld.OPERATORS) {
            final boolean onlyReduces = order != null && order.leg.reduceOnly();
            coins.divide(
                    shard,
                    before.units,
                    order == null || (!onlyReduces && shard.isLate(fill) && order.id <= shard.lastOrderBeforeSuspense),
                    order == null || onlyReduces);
        } else {
            final ModelProber strategy = Objects.requireNonNull(world.strategies.get(order.strategy));
            book(strategy, side.sign() * fill.lots(), fill.price(), feeValue);
        }
        shard.funding.onPositions(world, fill.venueNs());
        shard.isUnowned |= order == null && isOfLostOrder(fill);
        reviewOwner(shard);
        return true;
    }

    private static void book(ModelProber strategy, long lots, long price, BigInteger fee) {
        final ModelInstrument instrument = strategy.shard.instrument;
        final BigInteger units = instrument.units(whole(lots));
        final BigInteger realised = realised(instrument, new Holding(strategy.units(), strategy.cost), units, price);
        strategy.heldLots += lots;
        strategy.cost = strategy.cost.add(instrument.value(price, units)).add(realised);
        strategy.realised = strategy.realised.add(realised).subtract(fee);
    }

    private static boolean isOfLostOrder(Input.Report fill) {
        return fill.order() != 0 && fill.origin() == FillOrigin.ORDER;
    }

    /** The coins of a spot sale that belong to no position. Until the wallet is known, a plain sale opens a short. */
    private BigInteger unowned(ModelShard shard, @Nullable ModelOrder order, Input.Report fill) {
        final BigInteger sold = shard.instrument.units(whole(fill.lots()));
        if (order == null) {
            return isOfLostOrder(fill) ? BigInteger.ZERO : coins.soldFromWallet(shard, sold);
        }
        return order.leg.reduceOnly() || coins.isKnown(shard) ? coins.beyondPosition(shard, sold) : BigInteger.ZERO;
    }

    private void reviewOwner(ModelShard shard) {
        final long ofStrategies = world.strategies.values().stream()
                .filter(each -> each.shard == shard)
                .mapToLong(each -> each.heldLots)
                .sum();
        shard.isUnowned &= world.positionLots(shard)
                        .subtract(whole(ofStrategies))
                        .abs()
                        .compareTo(whole(ModelReductions.step(shard)))
                >= 0;
    }

    /** After each input, no spot position exceeds its wallet, and neither the suspense account nor the operator is short. */
    void writeOffMissingCoins() {
        for (ModelShard shard : world.shards.values()) {
            if (shard.instrument.isSpot()) {
                writeOff(shard, shard.suspense.min(BigInteger.ZERO));
                writeOff(shard, coins.isKnown(shard) ? world.position(shard).min(BigInteger.ZERO) : BigInteger.ZERO);
                writeOff(shard, coins.missing(shard));
            }
        }
    }

    private void writeOff(ModelShard shard, BigInteger units) {
        if (units.signum() == 0) {
            return;
        }
        final Holding before = new Holding(world.position(shard), world.cost(shard));
        final long middle = shard.instrument.twiceMiddle().shiftRight(1).longValueExact();
        if ((middle > 0 && postWriteOff(shard, before, units, middle))
                || postWriteOff(shard, before, units, entryPrice(shard.instrument, before))) {
            coins.divide(shard, before.units, true, true);
            reviewOwner(shard);
        }
    }

    private boolean postWriteOff(ModelShard shard, Holding before, BigInteger units, long price) {
        exchange(shard, before, units.negate(), price, null);
        exchangeCapital(shard, units, shard.instrument.value(price, units.negate()));
        return world.ledger.post();
    }

    private static long entryPrice(ModelInstrument instrument, Holding held) {
        final BigInteger scaledCost = held.cost.multiply(BigInteger.TEN.pow(-instrument.rules.priceExponent()));
        return held.units.signum() == 0
                ? 1
                : Math.max(1, scaledCost.divide(held.units).abs().longValue());
    }

    private void exchangeCapital(ModelShard shard, BigInteger bought, BigInteger proceeds) {
        deposit(shard, shard.instrument.quantityAsset(), bought);
        deposit(shard, shard.instrument.settleAsset(), proceeds);
    }

    private void deposit(ModelShard shard, String asset, BigInteger amount) {
        world.ledger.move(
                new LedgerKey(LedgerKind.CAPITAL, shard.account.id, asset),
                new LedgerKey(LedgerKind.WALLET, shard.account.id, asset),
                amount);
    }

    /** A trade that operators entered: it has no fee. */
    boolean bookCorrection(ModelShard shard, long lots, long price) {
        final Holding before = new Holding(world.position(shard), world.cost(shard));

        exchange(shard, before, shard.instrument.units(whole(lots)), price, null);
        if (!world.ledger.post()) {
            return false;
        }
        reviewOwner(shard);
        world.ledger.lastPosted().forEach(world.differences::corrected);
        coins.divide(shard, before.units, true, false);
        shard.funding.onPositions(world, world.nowNs);
        return true;
    }

    /** What is held, and what it cost. */
    private record Holding(BigInteger units, BigInteger cost) {}

    /** @param payer who gives or gets the value, where it is not who holds it otherwise */
    private Holding exchange(
            ModelShard shard, Holding before, BigInteger units, long price, @Nullable LedgerKey payer) {
        final ModelInstrument instrument = shard.instrument;
        final String quantity = instrument.quantityAsset();
        final String settle = instrument.settleAsset();
        final LedgerKey wallet = new LedgerKey(LedgerKind.WALLET, shard.account.id, settle);
        final LedgerKey exchangedValue = new LedgerKey(LedgerKind.EXCHANGE, shard.id, settle);
        final LedgerKey heldQuantity = instrument.isSpot()
                ? new LedgerKey(LedgerKind.WALLET, shard.account.id, quantity)
                : new LedgerKey(LedgerKind.CONTRACTS, shard.id, quantity);
        final LedgerKey heldValue =
                instrument.isSpot() ? wallet : new LedgerKey(LedgerKind.UNSETTLED, shard.id, settle);
        final BigInteger value = instrument.value(price, units);
        final BigInteger realised = realised(instrument, before, units, price);
        world.ledger
                .move(new LedgerKey(LedgerKind.EXCHANGE, shard.id, quantity), heldQuantity, units)
                .move(payer == null ? heldValue : payer, exchangedValue, value)
                .move(new LedgerKey(LedgerKind.REALISED, shard.id, settle), exchangedValue, realised);
        if (!instrument.isSpot()) {
            world.ledger.move(heldValue, wallet, realised);
        }
        return new Holding(before.units.add(units), before.cost.add(value).add(realised));
    }

    /** What is closed is worth its value now less its share of the cost. */
    private static BigInteger realised(ModelInstrument instrument, Holding before, BigInteger units, long price) {
        if (before.units.signum() * units.signum() >= 0) {
            return BigInteger.ZERO;
        }
        final BigInteger closed = before.units.abs().min(units.abs());
        final BigInteger cost = before.cost.multiply(closed).divide(before.units.abs());
        final BigInteger value = instrument.value(price, closed.multiply(whole(before.units.signum())));
        return value.subtract(cost);
    }
}
