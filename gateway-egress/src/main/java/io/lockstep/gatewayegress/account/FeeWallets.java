package io.lockstep.gatewayegress.account;

import io.lockstep.codecs.WideUnits;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.VenueTrade;
import io.lockstep.gatewayegress.venue.VenueTransfer;
import java.math.BigInteger;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Reconciles the wallets that only pay fees, such as BNB: between two settled reports, each must change by what was booked. A difference
 * is a warning, because no position depends on these wallets.
 */
final class FeeWallets {
    private final Collection<VenueShard> shards;
    private final Consumer<String> warnings;
    private final Set<String> feeAssets = new TreeSet<>();
    private final WalletChanges changes = new WalletChanges();

    /** @param shards a live view */
    FeeWallets(Collection<VenueShard> shards, Consumer<String> warnings) {
        this.shards = shards;
        this.warnings = warnings;
    }

    /** Under a new lease, earlier bookings are reported again. */
    void reset() {
        changes.setBaseline(null);
    }

    void onNewFill(VenueTrade trade) {
        if (trade.feeUnits() != 0) {
            feeAssets.add(trade.feeAsset());
            changes.onFee(trade);
        }
    }

    void onTransfer(VenueTransfer transfer) {
        changes.onTransfer(transfer);
    }

    void onSettled(Holdings holdings) {
        feeAssets.removeAll(Holdings.assets(shards));
        for (final String asset : feeAssets) {
            final BigInteger unexplained = changes.unexplainedUnits(asset, holdings);
            if (unexplained.signum() != 0) {
                final BigInteger expected = changes.bookedUnits(asset);
                warnings.accept("the " + asset + " wallet changed by " + WideUnits.text(expected.add(unexplained))
                        + " at the venue, but the booked fees and transfers amount to " + WideUnits.text(expected)
                        + ". Trading continues; compare the fees with the venue's history");
            }
        }
        changes.setBaseline(holdings);
    }
}
