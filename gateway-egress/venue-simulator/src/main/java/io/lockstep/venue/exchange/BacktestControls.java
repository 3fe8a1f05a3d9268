package io.lockstep.venue.exchange;

import io.lockstep.venue.exchange.account.FundingPayments;
import io.lockstep.venue.exchange.account.Holding;
import io.lockstep.venue.exchange.account.OrderTable;
import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.account.Position;
import io.lockstep.venue.exchange.book.LiquidationFee;
import io.lockstep.venue.exchange.book.OrderRecorder;
import io.lockstep.venue.exchange.book.PaperBook;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.margin.Liquidation;
import io.lockstep.venue.exchange.margin.MarginControl;
import io.lockstep.venue.exchange.margin.MarginEstimate;
import io.lockstep.venue.exchange.order.OrderSide;
import java.util.List;

/** Controls of the venue that only a backtest uses, because its data is coarser than a live feed. */
public final class BacktestControls {
    private final OrderTable table;
    private final OrderRecorder recorder;
    private final FundingPayments funding;
    private final MarginControl margins;

    BacktestControls(OrderTable table, OrderRecorder recorder, FundingPayments funding, MarginControl margins) {
        this.table = table;
        this.recorder = recorder;
        this.funding = funding;
        this.margins = margins;
    }

    /** Displays a quote with fresh liquidity, even if it equals the previous one, and matches resting orders against it. */
    public void quote(PaperBook book, long sequence, long bidTicks, long askTicks, long lots) {
        book.restoreLiquidity();
        book.onQuote(sequence, bidTicks, lots, askTicks, lots);
        recorder.commit();
    }

    /** Whether a limit order would execute on arrival. */
    public boolean isMarketable(PaperBook book, OrderSide side, long priceTicks) {
        return book.wouldTake(side, priceTicks);
    }

    /** Orders that arrive from now on rest in this book without being matched, until {@link #matchAllOrders}. */
    public void matchExistingOrdersOnly(PaperBook book) {
        book.matchBelow(table.nextOrderId());
    }

    public void matchAllOrders(PaperBook book) {
        book.matchBelow(Long.MAX_VALUE);
    }

    /** Values a contract at a price where the data has no mark price. Funding and price bands are unaffected. */
    public void revalue(Listing listing, long priceTicks) {
        funding.revalue(listing, priceTicks);
    }

    public void charge(LiquidationFee fee) {
        recorder.charge(fee);
    }

    public Liquidation liquidation() {
        return margins.liquidation();
    }

    /** Liquidates the holders of a contract whose margin balance is below the maintenance margin. */
    public void checkMargins(Listing listing) {
        margins.onMark(listing);
        recorder.commit();
    }

    /**
     * The fraction by which the prices of all contracts that settle in an asset may move at once, in any direction, without a
     * liquidation; infinite without positions.
     */
    public double safeMove(String asset) {
        double safe = Double.POSITIVE_INFINITY;
        for (final PaperAccount account : table.accounts()) {
            safe = Math.min(safe, MarginEstimate.of(account, asset, funding).safeMove());
        }
        return safe;
    }

    /**
     * The nearest price at which a move of this contract alone liquidates an account.
     *
     * @param direction 1 for a rising price, -1 for a falling one
     * @return 0 if there is none
     */
    public long liquidationTicks(Listing listing, int direction) {
        long nearest = 0;
        for (final PaperAccount account : table.accounts()) {
            final Holding holding = account.findHolding(listing);
            if (holding == null) {
                continue;
            }
            for (final Position position : holding.positions()) {
                final long ticks = direction * position.lots() < 0 ? margins.liquidationTicks(account, position) : 0;
                if (ticks > 0 && (nearest == 0 || direction * (ticks - nearest) < 0)) {
                    nearest = ticks;
                }
            }
        }
        return nearest;
    }

    /** Discards all but the latest ended orders, trades and bookings, so that memory does not grow with the run. */
    public void trimHistory(int kept) {
        table.forgetEnded(kept);
        for (final PaperAccount account : table.accounts()) {
            trim(account.incomes(), kept);
            for (final Market each : Market.values()) {
                account.holdings(each).forEach(holding -> trim(holding.trades(), kept));
            }
        }
    }

    private static void trim(List<?> history, int kept) {
        history.subList(0, Math.max(0, history.size() - kept)).clear();
    }
}
