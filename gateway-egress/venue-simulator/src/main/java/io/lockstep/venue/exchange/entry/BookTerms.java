package io.lockstep.venue.exchange.entry;

import io.lockstep.venue.exchange.book.PaperBook;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.common.VenueError;
import io.lockstep.venue.exchange.ledger.Fact;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.order.OrderSide;
import io.lockstep.venue.exchange.order.OrderTerms;

/** Terms that are resolved against the book at matching: the quantity for a quote amount, and a price by book level. */
final class BookTerms {
    private BookTerms() {}

    /** The terms with what the book gives them now; the same where they leave nothing to it. */
    static OrderTerms settle(Listing listing, Fact.Received order, OrderTerms terms, PaperBook book) throws Refusal {
        final long quoteUnits = quoteUnits(order);
        if (quoteUnits > 0) {
            final long lots = book.lotsWorth(terms.side(), quoteUnits);
            final long wholeLots = lots - lots % listing.rules().quantityStepLots();
            if (wholeLots < listing.rules().minQuantityLots()) {
                throw new Refusal(VenueError.TOO_LITTLE_ON_BOOK);
            }
            return terms.with(0, wholeLots);
        }
        final String place = order.more("priceMatch");
        if (place.isEmpty() || place.equals("NONE")) {
            return terms;
        }
        final long priceTicks = priceTicks(terms.side(), place, book);
        if (priceTicks == 0) {
            throw new Refusal(VenueError.USDM_NO_PRICE_TO_MATCH);
        }
        return terms.with(priceTicks, terms.quantityLots());
    }

    /** What is to be spent or got, in 10^-8 of the quote asset; 0 where a quantity is named instead. */
    static long quoteUnits(Fact.Received order) throws Refusal {
        final String quote = order.more("quoteOrderQty");
        return quote.isEmpty() ? 0 : OrderTerms.money("quoteOrderQty", quote);
    }

    /** OPPONENT_5 is the fifth best price of the other side, QUEUE the best of the order's own. */
    private static long priceTicks(OrderSide side, String place, PaperBook book) throws Refusal {
        final int underscore = place.indexOf('_');
        final String whose = underscore < 0 ? place : place.substring(0, underscore);
        final int level = switch (underscore < 0 ? "1" : place.substring(underscore + 1)) {
            case "1" -> 1;
            case "5" -> 5;
            case "10" -> 10;
            case "20" -> 20;
            default -> 0;
        };
        if (level == 0 || (!whose.equals("OPPONENT") && !whose.equals("QUEUE"))) {
            throw new Refusal(VenueError.USDM_PRICE_MATCH);
        }
        return book.levelTicks(whose.equals("QUEUE") ? side : side.opposite(), level);
    }
}
