package io.lockstep.backtest.cell;

import io.lockstep.gatewayegress.venue.MarginChange;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueMargin;
import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.margin.MarginBracket;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** An account's margin settings in a backtest. {@link MarginMonitor} liquidates isolated positions, so the venue keeps cross margin. */
final class PaperMargins {
    private static final long UNITS_PER_USDT = 100_000_000;
    private static final List<VenueMargin.Bracket> BRACKETS = MarginBracket.ALL.stream()
            .map(each -> new VenueMargin.Bracket(
                    each.floorUsdt() * UNITS_PER_USDT, each.ratePpm(), each.deductedUsdt() * UNITS_PER_USDT))
            .toList();

    private final Set<Listing> isolated = new HashSet<>();

    VenueAnswer<VenueMargin> read(PaperAccount account, Listing listing) {
        return new VenueAnswer.Ok<>(
                new VenueMargin(isolated.contains(listing), account.settings().leverage(listing), false, BRACKETS));
    }

    VenueAnswer<Boolean> set(PaperAccount account, Listing listing, MarginChange change) {
        if (change.changesMode() && !account.holding(listing).isIdle()) {
            return new VenueAnswer.Ok<>(false);
        }
        try {
            account.settings().setLeverage(listing, change.leverage());
        } catch (Refusal refusal) {
            return new VenueAnswer.Refused<>(
                    refusal.error().code(), refusal.error().message());
        }
        setIsolated(listing, change.isIsolated());
        return new VenueAnswer.Ok<>(true);
    }

    void setIsolated(Listing listing, boolean isIsolated) {
        if (isIsolated) {
            isolated.add(listing);
        } else {
            isolated.remove(listing);
        }
    }
}
