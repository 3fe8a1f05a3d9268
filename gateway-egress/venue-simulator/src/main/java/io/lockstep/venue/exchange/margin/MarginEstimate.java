package io.lockstep.venue.exchange.margin;

import io.lockstep.venue.exchange.account.FundingPayments;
import io.lockstep.venue.exchange.account.Holding;
import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.account.PaperOrder;
import io.lockstep.venue.exchange.account.Position;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Market;

/**
 * A quick and cautious version of {@link Margin}, in 10^-8 of a settlement asset. It can only prove that an account has enough
 * margin; where it cannot, the exact calculation decides.
 *
 * @param balanceUnits the wallet and the unrealised PnL
 * @param positionUnits the notional of all positions, long and short added up
 * @param orderUnits the notional of all open orders
 * @param leverage the lowest among all contracts
 */
public record MarginEstimate(double balanceUnits, double positionUnits, double orderUnits, int leverage) {
    /** The share of the balance that the initial margin may take while there is certainly enough. */
    private static final double AMPLE = 0.8;

    public static MarginEstimate of(PaperAccount account, String asset, FundingPayments funding) {
        double balanceUnits = (double) account.balance(Market.USDM, asset);
        double positionUnits = 0;
        double orderUnits = 0;
        for (final Holding holding : account.holdings()) {
            final Listing listing = holding.listing();
            if (holding.isIdle()
                    || listing.market() != Market.USDM
                    || !listing.rules().terms().settleAsset().equals(asset)) {
                continue;
            }
            for (int i = 0; i < holding.held().size(); i++) {
                final Position position = holding.held().get(i);
                final double units = (double) Margin.notionalUnits(
                        position, account.settings().isValuedAtCost(listing) ? null : funding.mark(listing));
                positionUnits += Math.abs(units);
                balanceUnits += units - (double) position.costUnits();
            }
            orderUnits += holding.open().isEmpty() ? 0 : orderUnits(holding);
        }
        return new MarginEstimate(
                balanceUnits, positionUnits, orderUnits, account.settings().lowestLeverage());
    }

    private static double orderUnits(Holding holding) {
        double units = 0;
        for (final PaperOrder order : holding.open()) {
            units += (double) holding.listing().notionalUnits(order.terms().priceTicks(), order.leavesLots());
        }
        return units;
    }

    /** Whether an order of this notional certainly passes the checks of margin and of the position limit. */
    public boolean isAmpleFor(long notionalUnits) {
        final double totalUnits = positionUnits + orderUnits + (double) notionalUnits;
        return totalUnits < AMPLE * balanceUnits * leverage
                && MarginBracket.of((long) totalUnits).leverageMax() >= leverage;
    }

    /** The fraction by which all prices may move at once, in any direction, without a liquidation. */
    public double safeMove() {
        if (positionUnits == 0) {
            return Double.POSITIVE_INFINITY;
        }
        // A move costs its share of the notional, and raises the maintenance margin by at most half as much.
        final double spareUnits = balanceUnits - (double) MarginBracket.maintenanceUnits((long) positionUnits);
        return Math.max(0, spareUnits) / (2 * positionUnits);
    }
}
