package io.lockstep.gatewayegress.account;

import io.lockstep.codecs.log.Side;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.VenueTrade;
import io.lockstep.gatewayegress.venue.VenueTransfer;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** By how much the bookings have changed each wallet since the baseline, which is an earlier report of the venue. */
final class WalletChanges {
    private final Map<String, BigInteger> booked = new HashMap<>();
    private final Set<Long> transferIds = new HashSet<>();

    /** Each amount of a fill may have been rounded by one unit. */
    private long roundingUnits;

    private @Nullable Holdings baseline;

    void setBaseline(@Nullable Holdings holdings) {
        baseline = holdings;
        booked.clear();
        transferIds.clear();
        roundingUnits = 0;
    }

    void onFee(VenueTrade trade) {
        if (trade.feeUnits() != 0) {
            add(trade.feeAsset(), BigInteger.valueOf(-trade.feeUnits()));
            roundingUnits++;
        }
    }

    void onSpotFill(VenueShard shard, VenueTrade trade) {
        final BigDecimal units = trade.exactLots().movePointRight(shard.quantityExponent() + 8);
        final BigDecimal bought = trade.side() == Side.BUY ? units : units.negate();
        final BigDecimal price = BigDecimal.valueOf(trade.priceTicks(), -shard.priceExponent());
        add(shard.baseAsset(), bought.toBigInteger());
        add(shard.quoteAsset(), bought.multiply(price).negate().toBigInteger());
        roundingUnits++;
        onFee(trade);
    }

    void onTransfer(VenueTransfer transfer) {
        if (transferIds.add(transfer.transactionId())) {
            add(transfer.asset(), BigInteger.valueOf(transfer.amountUnits()));
        }
    }

    private void add(String asset, BigInteger units) {
        booked.merge(asset, units, BigInteger::add);
    }

    BigInteger bookedUnits(String asset) {
        return booked.getOrDefault(asset, BigInteger.ZERO);
    }

    /** The wallet's change that no booking explains. 0 if that is only rounding, or if it is unknown. */
    BigInteger unexplainedUnits(String asset, Holdings holdings) {
        if (baseline == null || !baseline.knows(asset) || !holdings.knows(asset)) {
            return BigInteger.ZERO;
        }
        final BigInteger units = holdings.walletUnits(asset)
                .subtract(baseline.walletUnits(asset))
                .subtract(bookedUnits(asset));
        return units.abs().compareTo(BigInteger.valueOf(roundingUnits)) > 0 ? units : BigInteger.ZERO;
    }
}
