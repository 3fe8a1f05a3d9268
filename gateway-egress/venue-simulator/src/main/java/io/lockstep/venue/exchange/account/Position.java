package io.lockstep.venue.exchange.account;

import io.lockstep.venue.exchange.common.Decimals;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.order.OrderSide;
import io.lockstep.venue.exchange.order.PaperTrade;
import io.lockstep.venue.exchange.order.PositionSide;

/** An account's position in a contract, and its cost. */
public final class Position {
    private final Listing listing;
    private final PositionSide side;
    private long lots;
    private long costUnits;
    private long realisedUnits;
    private long roundingUnits;

    Position(Listing listing, PositionSide side) {
        this.listing = listing;
        this.side = side;
    }

    void add(PaperTrade trade) {
        final long exactUnits = listing.market() == Market.SPOT
                ? 0
                : realisedUnits(trade.side(), trade.priceTicks(), trade.quantityLots(), false);
        lots += trade.side().sign() * trade.quantityLots();
        costUnits = Decimals.sum(costUnits, trade.side().sign() * trade.quoteUnits());
        costUnits = Decimals.sum(costUnits, exactUnits);
        realisedUnits = Decimals.sum(realisedUnits, trade.realisedUnits());
        roundingUnits += trade.realisedUnits() - exactUnits;
    }

    /**
     * What a trade would realise by closing some of it: its worth at the trade's price, less its share of what the position
     * cost.
     *
     * @param truncates whether the result is truncated to 10^-8 and the remainder is lost, as at Binance. Otherwise the
     *     remainder stays in the position's cost, and the sum over a round trip is exact
     */
    public long realisedUnits(OrderSide by, long priceTicks, long quantityLots, boolean truncates) {
        final long closedLots = Math.min(closableLots(by), quantityLots);
        if (closedLots == 0) {
            return 0;
        }
        final long closedCostUnits = Decimals.share(costUnits, closedLots, Math.abs(lots));
        final long worthUnits = listing.notionalUnits(priceTicks, Long.signum(lots) * closedLots);
        final long units = Decimals.sum(worthUnits, -closedCostUnits);
        // The products may wrap, but they differ by less than the position, so the comparison is exact.
        final boolean hasRemainder = costUnits * closedLots != closedCostUnits * Math.abs(lots);
        // Truncating the cost has moved the result away from zero exactly if both have the same sign.
        final boolean isRoundedUp = hasRemainder && Long.signum(units) == Long.signum(costUnits);
        return truncates && isRoundedUp ? units - Long.signum(units) : units;
    }

    /** How much an order of this side could close. */
    public long closableLots(OrderSide by) {
        return Long.signum(lots) == -by.sign() ? Math.abs(lots) : 0;
    }

    public Listing listing() {
        return listing;
    }

    public PositionSide side() {
        return side;
    }

    /** Bought less sold since the ledger began. */
    public long lots() {
        return lots;
    }

    /** What it cost as far as it is open, in 10^-8 of the settlement asset; of a short one it is negative. */
    public long costUnits() {
        return costUnits;
    }

    /** Profit of what was closed since the ledger began, before fees. */
    public long realisedUnits() {
        return realisedUnits;
    }

    /** What the truncation of realised PnL has added to the wallet; negative was lost. */
    public long roundingUnits() {
        return roundingUnits;
    }

    /** Profit of closing it at a price, before the fee. */
    public long unrealisedUnits(long priceTicks) {
        return Decimals.sum(listing.notionalUnits(priceTicks, lots), -costUnits);
    }

    /** What a lot of it cost on the average, as the venue writes it. */
    public String entryPrice() {
        return listing.averagePrice(Math.abs(costUnits), Math.abs(lots));
    }

    record Totals(PositionSide side, long lots, long costUnits, long realisedUnits, long roundingUnits) {}

    Totals totals() {
        return new Totals(side, lots, costUnits, realisedUnits, roundingUnits);
    }

    void restore(Totals totals) {
        lots = totals.lots;
        costUnits = totals.costUnits;
        realisedUnits = totals.realisedUnits;
        roundingUnits = totals.roundingUnits;
    }
}
