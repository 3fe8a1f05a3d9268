package io.lockstep.venue.exchange.margin;

import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.account.PaperMark;
import io.lockstep.venue.exchange.account.Position;
import io.lockstep.venue.exchange.listing.Market;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A position whose margin is its entry value divided by its leverage. Fees and funding are paid from the wallet. */
public record IsolatedMargin(Position position, int leverage) {
    /** The account's open isolated positions that settle in an asset. */
    public static List<IsolatedMargin> all(PaperAccount account, String asset) {
        return account.holdings(Market.USDM).stream()
                .filter(each -> account.settings().isIsolated(each.listing())
                        && each.listing().rules().terms().settleAsset().equals(asset))
                .flatMap(each -> each.positions().stream())
                .filter(each -> each.lots() != 0)
                .map(each -> of(account, each))
                .toList();
    }

    static IsolatedMargin of(PaperAccount account, Position position) {
        return new IsolatedMargin(position, account.settings().leverage(position.listing()));
    }

    public long units() {
        return Math.abs(position.costUnits()) / leverage;
    }

    public long equityUnits(@Nullable PaperMark mark) {
        return units() + (mark == null ? 0 : position.unrealisedUnits(mark.markTicks()));
    }

    /** Negative once the position is due for liquidation. */
    long spareUnits(PaperMark mark) {
        return equityUnits(mark) - MarginBracket.maintenanceUnits(Math.abs(mark.notionalUnits(position)));
    }

    /** Closes it at its bankruptcy price, so that it loses its margin and no more. */
    void liquidateIfDue(PaperAccount account, @Nullable PaperMark mark, Liquidation liquidation) {
        if (mark != null && spareUnits(mark) < 0) {
            final long ticks = Liquidation.bankruptcyTicks(position, mark, equityUnits(mark));
            liquidation.closeIsolated(account, position, ticks, ticks);
        }
    }
}
