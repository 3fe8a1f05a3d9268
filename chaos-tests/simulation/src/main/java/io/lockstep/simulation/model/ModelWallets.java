package io.lockstep.simulation.model;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.ledger.LedgerKind;
import io.lockstep.statemachine.engine.order.Side;
import java.math.BigInteger;

/** Whether a spot wallet covers an order and all others that spend the same asset, once the venue has reported it. */
final class ModelWallets {
    private ModelWallets() {}

    static RejectReason check(ModelWorld world, ModelRisk.Wish wish) {
        final ModelShard shard = wish.shard();
        final String asset = spent(shard.instrument, wish.side());
        if (!world.ledger.isOpened(shard.account.id, asset)) {
            return RejectReason.NONE;
        }
        final BigInteger pays = withFee(
                        shard, wish.side(), value(shard.instrument, wish.side(), wish.valuedAt(), wish.additional()))
                .add(reserved(world, shard.account, asset, false))
                .add(reserved(world, shard.account, asset, true))
                .add(Amounts.whole(wish.side() == Side.BUY ? shard.account.locked.getOrDefault(asset, 0L) : 0));
        return Amounts.fits(pays)
                        && pays.compareTo(world.ledger.balance(LedgerKind.WALLET, shard.account.id, asset)) <= 0
                ? RejectReason.NONE
                : RejectReason.BALANCE;
    }

    static RejectReason report(ModelWorld world, int session, Input.SpotFunds report) {
        final ModelShard shard = world.shards.get(report.shard());
        if (shard == null) {
            return RejectReason.UNKNOWN_SHARD;
        }
        if (!shard.account.isHeldBy(session, report.epoch())) {
            return RejectReason.NOT_LEASE_HOLDER;
        }
        if (!shard.instrument.isSpot() || report.feePpm() < -1 || report.feePpm() > 999_999 || report.locked() < -1) {
            return RejectReason.INVALID_VALUE;
        }
        if (report.feePpm() >= 0) {
            shard.feePpm = report.feePpm();
        }
        final String asset = shard.instrument.settleAsset();
        final long foreign = Amounts.whole(report.locked())
                .subtract(reserved(world, shard.account, asset, false))
                .max(BigInteger.ZERO)
                .longValueExact();
        if (report.locked() >= 0 && (report.settled() || foreign < shard.account.locked.getOrDefault(asset, 0L))) {
            shard.account.locked.put(asset, foreign);
        }
        return RejectReason.NONE;
    }

    /** By market purchases, or by all other orders. Fees are rounded once for each shard. */
    private static BigInteger reserved(ModelWorld world, ModelAccount account, String asset, boolean atMarket) {
        BigInteger sum = BigInteger.ZERO;
        for (ModelShard shard : world.shards.values()) {
            for (Side side : Side.values()) {
                if (shard.account == account
                        && shard.instrument.isSpot()
                        && spent(shard.instrument, side).equals(asset)) {
                    final BigInteger value = world.open.values().stream()
                            .filter(order -> order.shard == shard
                                    && order.leg.side() == side
                                    && atMarket == (side == Side.BUY && order.isAtMarket()))
                            .map(order -> value(
                                    shard.instrument,
                                    side,
                                    atMarket ? shard.instrument.ask : order.price,
                                    order.reserved()))
                            .reduce(BigInteger.ZERO, BigInteger::add);
                    sum = sum.add(withFee(shard, side, value));
                }
            }
        }
        return sum;
    }

    private static String spent(ModelInstrument instrument, Side side) {
        return side == Side.BUY ? instrument.settleAsset() : instrument.quantityAsset();
    }

    private static BigInteger value(ModelInstrument instrument, Side side, long price, long lots) {
        return side == Side.SELL
                ? instrument.units(Amounts.whole(lots))
                : instrument.notional(price, Amounts.whole(lots));
    }

    private static BigInteger withFee(ModelShard shard, Side side, BigInteger value) {
        final long feePpm = shard.feePpm == null ? shard.instrument.rules.takerFeePpm() : shard.feePpm;
        return side == Side.SELL
                ? value
                : value.add(value.multiply(Amounts.whole(feePpm)).divide(Amounts.PPM));
    }
}
