package io.lockstep.gatewayegress.account;

import io.lockstep.codecs.WideUnits;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.VenueTrade;
import io.lockstep.gatewayegress.venue.VenueTransfer;
import java.math.BigInteger;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reconciles the wallets that only pay fees, such as BNB: between two settled reports, each must change by what was booked. A difference
 * is a warning, because no position depends on these wallets.
 */
final class FeeWallets {
    private final Collection<VenueShard> shards;
    private final Consumer<String> warnings;
    private final Set<String> feeAssets = new TreeSet<>();
    private final Map<String, BigInteger> booked = new HashMap<>();
    private final Set<Long> transferIds = new HashSet<>();
    private long fees;
    private @Nullable Holdings baseline;

    /** @param shards a live view */
    FeeWallets(Collection<VenueShard> shards, Consumer<String> warnings) {
        this.shards = shards;
        this.warnings = warnings;
    }

    /** Under a new lease, earlier bookings are reported again. */
    void reset() {
        baseline = null;
    }

    void onNewFill(VenueTrade trade) {
        if (trade.feeUnits() != 0) {
            feeAssets.add(trade.feeAsset());
            booked.merge(trade.feeAsset(), BigInteger.valueOf(-trade.feeUnits()), BigInteger::add);
            fees++;
        }
    }

    void onTransfer(VenueTransfer transfer) {
        if (transferIds.add(transfer.transactionId())) {
            booked.merge(transfer.asset(), BigInteger.valueOf(transfer.amountUnits()), BigInteger::add);
        }
    }

    void onSettled(Holdings holdings) {
        feeAssets.removeAll(Holdings.assets(shards));
        if (baseline != null) {
            for (final String asset : feeAssets) {
                if (holdings.knows(asset) && baseline.knows(asset)) {
                    compare(asset, holdings.walletUnits(asset).subtract(baseline.walletUnits(asset)));
                }
            }
        }
        baseline = holdings;
        booked.clear();
        transferIds.clear();
        fees = 0;
    }

    /** Each fee may have been rounded by one unit. */
    private void compare(String asset, BigInteger change) {
        final BigInteger expected = booked.getOrDefault(asset, BigInteger.ZERO);
        if (change.subtract(expected).abs().compareTo(BigInteger.valueOf(fees)) > 0) {
            warnings.accept("the " + asset + " wallet changed by " + WideUnits.text(change)
                    + " at the venue, but the booked fees and transfers amount to " + WideUnits.text(expected)
                    + ". Trading continues; compare the fees with the venue's history");
        }
    }
}
