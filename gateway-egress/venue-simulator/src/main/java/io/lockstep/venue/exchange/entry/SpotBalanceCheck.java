package io.lockstep.venue.exchange.entry;

import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.account.PaperOrder;
import io.lockstep.venue.exchange.book.PaperBook;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.common.VenueError;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.order.OrderSide;
import io.lockstep.venue.exchange.order.OrderTerms;
import io.lockstep.venue.exchange.order.OrderType;

/** Checks that a spot account's balance covers an order. It is off by default. */
public final class SpotBalanceCheck {
    private boolean isChecked;

    /** From here on orders must be covered. */
    public void check() {
        isChecked = true;
    }

    /** Whether the balance covers a conditional order that triggers now. */
    public boolean covers(PaperAccount account, PaperOrder order, PaperBook book) {
        try {
            if (order.listing().market() == Market.SPOT) {
                check(account, order.listing(), order.terms(), book);
            }
            return true;
        } catch (Refusal _) {
            return false;
        }
    }

    /** An order that is not on the book yet. */
    void check(PaperAccount account, Listing listing, OrderTerms terms, PaperBook book) throws Refusal {
        if (!isChecked) {
            return;
        }
        final boolean isBuy = terms.side() == OrderSide.BUY;
        final String asset =
                isBuy ? listing.rules().quoteAsset() : listing.rules().baseAsset();
        final long neededUnits = isBuy && terms.type() == OrderType.MARKET
                ? book.quoteUnits(terms.side(), terms.quantityLots())
                : terms.neededUnits(listing, terms.quantityLots());
        if (neededUnits > account.balance(Market.SPOT, asset) - account.lockedUnits(asset)) {
            throw new Refusal(VenueError.NO_FUNDS);
        }
    }
}
