package io.lockstep.statemachine.engine.risk;

import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.outbox.Account;
import io.lockstep.statemachine.engine.sum.ShardSum;
import io.lockstep.statemachine.engine.sum.Summation;
import org.agrona.collections.Hashing;
import org.agrona.collections.Long2ObjectHashMap;

/** The funds that spot orders need, in 10^-8 of the asset that they spend, or {@link Money#OVERFLOW}. */
public final class SpotFunds {
    /** Left unspent by a portfolio's market purchase, besides the fee, in case the price moves before the order arrives. */
    public static final long HEADROOM_PPM = 1_000;

    /** The funds that the open orders of all shards reserve in one wallet. */
    private record Reservations(ShardSum priced, ShardSum atMarket, ShardSum withHeadroom) {}

    private final Valuation valuation;
    private final Summation summation;
    private final Long2ObjectHashMap<Reservations> byWallet = new Long2ObjectHashMap<>();

    SpotFunds(Valuation valuation, Summation summation) {
        this.valuation = valuation;
        this.summation = summation;
    }

    /** The funds that are reserved or locked in the wallet from which an order on this shard and side is paid. */
    public long reservedUnits(Shard shard, Side side, boolean hasHeadroom) {
        final Reservations wallet = reservations(shard, side);
        final long ownUnits =
                Money.sum(wallet.priced.total(), (hasHeadroom ? wallet.withHeadroom : wallet.atMarket).total());
        return Money.sum(ownUnits, side == Side.BUY ? shard.accounts().lockedUnits() : 0);
    }

    /**
     * Records how much of the venue's locked funds the cell's own orders do not explain.
     *
     * @param isSettled false if the report may still include an order that has ended; it then only lowers the amount
     */
    public void onLocked(Shard shard, long lockedUnits, boolean isSettled) {
        final long ownUnits = reservations(shard, Side.BUY).priced.total();
        final long units = ownUnits == Money.OVERFLOW ? 0 : Math.max(0, lockedUnits - ownUnits);
        shard.accounts()
                .setLockedUnits(
                        isSettled ? units : Math.min(units, shard.accounts().lockedUnits()));
    }

    private Reservations reservations(Shard shard, Side side) {
        final int assetId = side == Side.BUY
                ? shard.instrument().settleAssetId()
                : shard.instrument().quantityAssetId();
        final long key = Hashing.compoundKey(shard.account().accountId(), assetId);
        Reservations wallet = byWallet.get(key);
        if (wallet == null) {
            wallet = newReservations(shard.account(), assetId);
            byWallet.put(key, wallet);
        }
        return wallet;
    }

    private Reservations newReservations(Account account, int assetId) {
        final ShardSum.Filter spends = shard -> shard.account() == account
                && shard.instrument().kind().isSpot()
                && (shard.instrument().settleAssetId() == assetId
                        || shard.instrument().quantityAssetId() == assetId);
        final ShardSum.Filter pays =
                shard -> spends.includes(shard) && shard.instrument().settleAssetId() == assetId;
        return new Reservations(
                summation.of(
                        spends,
                        shard -> pays.includes(shard)
                                ? withCosts(shard, shard.exposure().bidUnits(), 0)
                                : neededUnits(
                                        shard, Side.SELL, 0, shard.exposure().workingLots(Side.SELL), 0)),
                summation.of(pays, shard -> marketUnits(shard, 0)),
                summation.of(pays, shard -> marketUnits(shard, HEADROOM_PPM)));
    }

    private long marketUnits(Shard shard, long headroomPpm) {
        final long lots = shard.exposure().marketBuyLots();
        return lots == 0 ? 0 : neededUnits(shard, Side.BUY, valuation.askTicks(shard.book()), lots, headroomPpm);
    }

    /** The funds that one order reserves, with headroom if it is at market. */
    public static long reservedUnits(SyntheticOrder order) {
        final boolean isAtMarket = order.terms().type().isAtMarket();
        final long ticks = isAtMarket ? order.shard().book().askTicks() : order.priceTicks();
        return neededUnits(order.shard(), order.side(), ticks, order.reservedLots(), isAtMarket ? HEADROOM_PPM : 0);
    }

    public static long neededUnits(Shard shard, Side side, long ticks, long lots, long headroomPpm) {
        return side == Side.SELL
                ? Money.multiply(lots, shard.instrument().unitsPerLot())
                : withCosts(shard, shard.instrument().notionalUnits(ticks, lots), headroomPpm);
    }

    /** Every purchase includes the taker fee, because a limit order can take too. */
    private static long withCosts(Shard shard, long units, long headroomPpm) {
        final long extraPpm = shard.takerFeePpm() + headroomPpm;
        return units == Money.OVERFLOW || extraPpm == 0
                ? units
                : Money.multiplyDivide(units, Money.PPM + extraPpm, Money.PPM);
    }
}
