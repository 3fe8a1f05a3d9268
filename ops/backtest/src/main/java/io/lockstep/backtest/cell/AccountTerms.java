package io.lockstep.backtest.cell;

import io.lockstep.venue.exchange.listing.Market;
import org.jspecify.annotations.Nullable;

/**
 * How the accounts of a backtest are set up.
 *
 * @param leverage of all perpetuals, unless a strategy sets one for a trade; 0 is the venue's default
 * @param isIsolated whether a position can lose only its own margin
 * @param tradedMarket the only market that has capital, while the other supplies prices; null if both have it
 * @param isExplicit whether the margin settings replace those of a cell's shards
 */
public record AccountTerms(
        int leverage, boolean isIsolated, @Nullable Market tradedMarket, boolean isExplicit) {
    public static final AccountTerms DEFAULT = new AccountTerms(0, false, null, false);

    boolean hasCapital(Market market) {
        return tradedMarket == null || tradedMarket == market;
    }
}
