package io.lockstep.backtest.cell;

import io.lockstep.venue.exchange.BacktestControls;
import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.book.LiquidationFee;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.order.PositionSide;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Applies margin and liquidation to data without mark prices, by valuing contracts at the latest price. A valuation is expensive,
 * so it is only repeated after a booking, or when a price leaves the range in which no liquidation is possible.
 */
final class MarginMonitor {
    /** A mark price from the data takes precedence over quotes and trades for this long. */
    private static final long MARK_VALID_NS = TimeUnit.MINUTES.toNanos(1);

    /** An order at the previous close has filled by then. */
    private static final long ENTRY_DELAY_NS = TimeUnit.SECONDS.toNanos(5);

    /** Binance's rate for its largest contracts. */
    private static final LiquidationFee FEE = new LiquidationFee(12_500);

    /** The prices of one instrument. For spot all calls do nothing. */
    final class Contract {
        private final Listing listing;
        private final List<IsolatedPosition> isolated = new ArrayList<>();
        private @Nullable MarkCandle marks;
        private long filledNs;
        private long priceTicks;
        private long valuedTicks;
        private long markValidUntilNs = Long.MIN_VALUE;
        private long safeFromTicks;
        private long safeToTicks = Long.MAX_VALUE;

        private Contract(Listing listing) {
            this.listing = listing;
        }

        void isolate(PaperAccount account, double leverage) {
            isolated.removeIf(each -> each.account() == account);
            account.settings().setValuedAtCost(listing, true);
            for (final PositionSide side : PositionSide.values()) {
                isolated.add(
                        new IsolatedPosition(account, account.holding(listing).position(side), leverage));
            }
        }

        void cross(PaperAccount account) {
            isolated.removeIf(each -> each.account() == account);
            account.settings().setValuedAtCost(listing, false);
        }

        void onFill(long nowNs) {
            filledNs = nowNs;
            onBooking();
        }

        /** From now on, the mark price is the traded price within the range of this candle. */
        void onMarkCandle(@Nullable MarkCandle candle) {
            marks = candle;
        }

        private long mark(long ticks) {
            return marks == null ? ticks : Math.clamp(ticks, marks.low(), marks.high());
        }

        /** A position that was held through a whole mark candle has met its extremes, even if no trade reached them. */
        void onClose(long closeNs, long ticks) {
            final MarkCandle ended = marks;
            if (ended != null && ended.closeNs() == closeNs && filledNs < ended.openNs() + ENTRY_DELAY_NS) {
                onPrice(ended.low());
                onPrice(ended.high());
            }
            onPrice(ticks);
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
                marks = null;
                onPrice(ticks);
            }
        }

        void onPrice(long ticks) {
            priceTicks = mark(ticks);
            if (!isSafe(ticks, ticks)) {
                review();
            }
        }

        /** Whether no price in this range can cause a liquidation. */
        boolean isSafe(long lowTicks, long highTicks) {
            if (hasBookings) {
                review();
            }
            return mark(lowTicks) >= safeFromTicks && mark(highTicks) <= safeToTicks;
        }

        /** The first price in a direction (1 up, -1 down) that liquidates an account; 0 if there is none. */
        long liquidationTicks(int direction) {
            revalue();
            final long ticks = nearerIsolated(venue.liquidationTicks(listing, direction), direction);
            return ticks == 0 || direction * (mark(ticks + direction) - ticks) <= 0 ? 0 : ticks + direction;
        }

        /** The nearest of a price, which may be 0 for none, and the last safe prices of the isolated positions. */
        private long nearerIsolated(long otherTicks, int direction) {
            long nearest = otherTicks;
            for (final IsolatedPosition each : isolated) {
                final long ticks = each.side() == -direction ? each.lastSafeTicks(priceTicks) : 0;
                nearest = ticks > 0 && (nearest == 0 || direction * (ticks - nearest) < 0) ? ticks : nearest;
            }
            return nearest;
        }
    }

    private final BacktestControls venue;
    private final List<Contract> derivatives = new ArrayList<>();
    private final List<String> settleAssets = new ArrayList<>();
    private boolean hasBookings;

    MarginMonitor(BacktestControls venue) {
        this.venue = venue;
        venue.charge(FEE);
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
        for (final Contract contract : derivatives) {
            for (final IsolatedPosition each : contract.isolated) {
                each.liquidateIfDue(contract.priceTicks, venue.liquidation());
            }
        }
        double move = safeMove();
        if (move == 0) {
            derivatives.forEach(contract -> venue.checkMargins(contract.listing));
            move = safeMove();
        }
        for (int i = 0; i < derivatives.size(); i++) {
            final Contract contract = derivatives.get(i);
            final long distance = (long) Math.min(Long.MAX_VALUE / 2.0, Math.max(1, contract.priceTicks) * move);
            contract.safeFromTicks = contract.nearerIsolated(contract.priceTicks - distance, -1);
            contract.safeToTicks = contract.nearerIsolated(contract.priceTicks + distance, 1);
        }
    }
}
