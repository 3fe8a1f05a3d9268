package io.lockstep.simulation.model;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.ledger.LedgerKind;
import io.lockstep.statemachine.engine.order.Side;
import java.math.BigInteger;

/** Whether a spot wallet covers an order and all others that spend the same asset, once the venue has reported it. */
final class ModelWallets {
    private ModelWallets() {}

    static RejectReason check(ModelWorld world, ModelRisk.Wish wish) {
        final String asset = spent(wish.shard().instrument, wish.side());
        final int account = wish.shard().account.id;
        if (!world.ledger.isOpened(account, asset)) {
            return RejectReason.NONE;
        }
        BigInteger pays = cost(wish.shard().instrument, wish.side(), wish.valuedAt(), wish.additional());
        for (ModelOrder order : world.open.values()) {
            final ModelInstrument other = order.shard.instrument;
            if (order.shard.account.id == account
                    && other.rules.kind().isSpot()
                    && spent(other, order.leg.side()).equals(asset)) {
                pays = pays.add(cost(
                        other,
                        order.leg.side(),
                        ModelOrder.isAtMarket(order.leg.type()) ? other.ask : order.price,
                        order.reserved()));
            }
        }
        return Amounts.fits(pays) && pays.compareTo(world.ledger.balance(LedgerKind.WALLET, account, asset)) <= 0
                ? RejectReason.NONE
                : RejectReason.BALANCE;
    }

    private static String spent(ModelInstrument instrument, Side side) {
        return side == Side.BUY ? instrument.settleAsset() : instrument.quantityAsset();
    }

    private static BigInteger cost(ModelInstrument instrument, Side side, long price, long lots) {
        if (side == Side.SELL) {
            return instrument.units(Amounts.whole(lots));
        }
        final BigInteger value = instrument.notional(price, Amounts.whole(lots));
        return value.add(
                value.multiply(Amounts.whole(instrument.rules.takerFeePpm())).divide(Amounts.PPM));
    }
}
