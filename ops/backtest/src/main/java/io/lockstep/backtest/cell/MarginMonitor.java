package io.lockstep.backtest.cell;

import io.lockstep.venue.exchange.BacktestControls;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Market;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Applies margin and liquidation to data without mark prices, by valuing contracts at the latest price. A valuation is expensive,
 * so it is only repeated after a booking, or when a price leaves the range in which no liquidation is possible.
 */
final class MarginMonitor {
    /** A mark price from the data takes precedence over quotes and trades for this long. */
    private static final long MARK_VALID_NS = TimeUnit.MINUTES.toNanos(1);

    /** The prices of one instrument. For spot all calls do nothing. */
    final class Contract {
        private final Listing listing;
        private long priceTicks;
        private long valuedTicks;
        private long markValidUntilNs = Long.MIN_VALUE;
        private long safeFromTicks;
        private long safeToTicks = Long.MAX_VALUE;

        private Contract(Listing listing) {
            this.listing = listing;
        }

        /** The venue has valued the contract at a mark price from the data. */
        void onMark(long nowNs, long markTicks) {
            markValidUntilNs = nowNs + MARK_VALID_NS;
            valuedTicks = markTicks;
            onPrice(markTicks);
        }

        /** A quote's mid price or a trade. */
        void onTick(long nowNs, long ticks) {
            if (nowNs > markValidUntilNs && ticks > 0) {
                onPrice(ticks);
            }
        }

        void onPrice(long ticks) {
            priceTicks = ticks;
            if (!isSafe(ticks, ticks)) {
                review();
            }
        }

        /** Whether no price in this range can cause a liquidation. */
        boolean isSafe(long lowTicks, long highTicks) {
            if (hasBookings) {
                review();
            }
            return lowTicks >= safeFromTicks && highTicks <= safeToTicks;
        }

        /** The first price in a direction (1 up, -1 down) that liquidates an account; 0 if there is none. */
        long liquidationTicks(int direction) {
            revalue();
            final long ticks = venue.liquidationTicks(listing, direction);
            return ticks == 0 ? 0 : ticks + direction;
        }
    }

    private final BacktestControls venue;
    private final List<Contract> derivatives = new ArrayList<>();
    private final List<String> settleAssets = new ArrayList<>();
    private boolean hasBookings;

    MarginMonitor(BacktestControls venue) {
        this.venue = venue;
    }

    Contract add(Listing listing) {
        final Contract contract = new Contract(listing);
        if (listing.market() == Market.USDM) {
            derivatives.add(contract);
            final String asset = listing.rules().terms().settleAsset();
            if (!settleAssets.contains(asset)) {
                settleAssets.add(asset);
            }
        }
        return contract;
    }

    /** A fill or a funding payment has changed an account: the next price triggers a review. */
    void onBooking() {
        hasBookings = true;
    }

    /** Passes the latest prices to the venue, before it checks the margin of an order or reports a balance. */
    void revalue() {
        for (int i = 0; i < derivatives.size(); i++) {
            final Contract contract = derivatives.get(i);
            if (contract.priceTicks != contract.valuedTicks) {
                contract.valuedTicks = contract.priceTicks;
                venue.revalue(contract.listing, contract.priceTicks);
            }
        }
    }

    private double safeMove() {
        double move = Double.POSITIVE_INFINITY;
        for (int i = 0; i < settleAssets.size(); i++) {
            move = Math.min(move, venue.safeMove(settleAssets.get(i)));
        }
        return move;
    }

    private void review() {
        hasBookings = false;
        revalue();
        double move = safeMove();
        if (move == 0) {
            derivatives.forEach(contract -> venue.checkMargins(contract.listing));
            move = safeMove();
        }
        for (int i = 0; i < derivatives.size(); i++) {
            final Contract contract = derivatives.get(i);
            final long distance = (long) Math.min(Long.MAX_VALUE / 2.0, Math.max(1, contract.priceTicks) * move);
            contract.safeFromTicks = contract.priceTicks - distance;
            contract.safeToTicks = contract.priceTicks + distance;
        }
    }
}
