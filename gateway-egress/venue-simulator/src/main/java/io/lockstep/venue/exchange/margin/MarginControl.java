package io.lockstep.venue.exchange.margin;

import io.lockstep.venue.exchange.account.FundingPayments;
import io.lockstep.venue.exchange.account.Holding;
import io.lockstep.venue.exchange.account.OrderTable;
import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.account.PaperMark;
import io.lockstep.venue.exchange.account.PaperOrder;
import io.lockstep.venue.exchange.account.Position;
import io.lockstep.venue.exchange.account.UsdmSettings;
import io.lockstep.venue.exchange.common.Decimals;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.common.VenueError;
import io.lockstep.venue.exchange.common.VenueTime;
import io.lockstep.venue.exchange.ledger.Fact;
import io.lockstep.venue.exchange.ledger.VenueLedger;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.order.OrderTerms;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Enforces USD-M margin: rejects orders that exceed the available margin, issues margin calls, and liquidates accounts at the
 * mark price.
 */
public final class MarginControl {
    /** An account is called when this much of its balance must be there at least, in hundredths. */
    private static final long CALLED_AT_PERCENT = 80;

    /** Is told when an account nears its liquidation, once until it is far from it again. */
    @FunctionalInterface
    public interface Listener {
        void onMarginCall(PaperAccount account, String asset);

        default void onLeverage(PaperAccount account, Listing listing) {}
    }

    private final OrderTable table;
    private final FundingPayments funding;
    private final Liquidation liquidation;
    private final VenueTime time;
    private final VenueLedger ledger;
    private final Set<PaperAccount> called = new HashSet<>();
    private Listener listener = (_, _) -> {};

    public MarginControl(
            OrderTable table, FundingPayments funding, Liquidation liquidation, VenueTime time, VenueLedger ledger) {
        this.time = time;
        this.ledger = ledger;
        this.table = table;
        this.funding = funding;
        this.liquidation = liquidation;
    }

    public Liquidation liquidation() {
        return liquidation;
    }

    public void listen(Listener newListener) {
        listener = newListener;
    }

    /** How an account stands in a currency. */
    public Margin margin(PaperAccount account, String asset) {
        return Margin.of(account, asset, funding, null, null);
    }

    /**
     * Whether an order may come.
     *
     * @param priceTicks what a market order is judged by; 0 is not known, and then it is not judged
     * @param replaced what it is instead of, null where of nothing
     */
    public void check(
            PaperAccount account, Holding holding, OrderTerms terms, long priceTicks, @Nullable PaperOrder replaced)
            throws Refusal {
        if (terms.mustReduce()) {
            return;
        }
        final Listing listing = holding.listing();
        final String asset = listing.rules().terms().settleAsset();
        final long ticks = terms.type().isMarket() ? priceTicks : terms.priceTicks();
        final long lots = terms.quantityLots() - (replaced == null ? 0 : replaced.filledLots());
        final Margin.Wanted wanted = new Margin.Wanted(holding, terms, listing.notionalUnits(ticks, lots));
        final Margin before = margin(account, asset);
        final Margin after = Margin.of(account, asset, funding, wanted, replaced);
        final boolean opensMore = after.orderUnits() > before.orderUnits();
        if (opensMore && after.positionUnits() + after.orderUnits() > after.balanceUnits()) {
            throw new Refusal(VenueError.USDM_MARGIN);
        }
        final long largestUnits = Margin.largestUnits(
                holding,
                terms.positionSide(),
                Margin.notionalUnits(holding.position(terms.positionSide()), funding.mark(listing)),
                wanted,
                replaced);
        if (opensMore
                && largestUnits > MarginBracket.capUnits(account.settings().leverage(listing))) {
            throw new Refusal(VenueError.USDM_MAX_POSITION);
        }
    }

    /** Lends more or less for a contract from here on, unless the account has not enough for less. */
    public void setLeverage(PaperAccount account, Listing listing, long leverage) throws Refusal {
        final UsdmSettings settings = account.settings();
        final int before = settings.leverage(listing);
        settings.setLeverage(listing, leverage);
        final Margin margin = margin(account, listing.rules().terms().settleAsset());
        if (leverage < before && margin.positionUnits() + margin.orderUnits() > margin.balanceUnits()) {
            settings.setLeverage(listing, before);
            throw new Refusal(VenueError.USDM_LEVERAGE_TOO_SMALL);
        }
        store(account, listing);
        listener.onLeverage(account, listing);
    }

    /** @param type ISOLATED or CROSSED */
    public void setMarginType(PaperAccount account, Listing listing, String type) throws Refusal {
        account.settings().setMarginType(account.holding(listing), type);
        store(account, listing);
    }

    /** Does nothing if the contract has this mode. */
    public void ensureMode(PaperAccount account, Listing listing, boolean isIsolated) throws Refusal {
        if (account.settings().isIsolated(listing) != isIsolated) {
            setMarginType(account, listing, isIsolated ? "ISOLATED" : "CROSSED");
        }
    }

    private void store(PaperAccount account, Listing listing) {
        final UsdmSettings settings = account.settings();
        ledger.append(new Fact.Margined(
                time.epochNs(),
                account.name(),
                listing.symbol(),
                settings.isIsolated(listing),
                settings.leverage(listing)));
        ledger.commit();
    }

    /**
     * The mark at which an account would be liquidated if only this contract moved, and stayed in its bracket; 0 is none.
     */
    public long liquidationTicks(PaperAccount account, Position position) {
        final PaperMark mark = funding.mark(position.listing());
        if (mark == null || position.lots() == 0) {
            return 0;
        }
        final Margin margin = margin(account, position.listing().rules().terms().settleAsset());
        final long spareUnits = account.settings().isIsolated(position.listing())
                ? IsolatedMargin.of(account, position).spareUnits(mark)
                : margin.balanceUnits() - margin.maintenanceUnits();
        final long notionalUnits = Math.abs(mark.notionalUnits(position));
        // the mark's way down costs a long position less than it seems, for less must be there; a short one more
        final int sign = Long.signum(position.lots());
        final long maintainedUnits =
                Decimals.product(notionalUnits, MarginBracket.of(notionalUnits).ratePpm(), -6);
        final long awayTicks =
                Decimals.share(spareUnits, mark.markTicks(), Math.max(1, notionalUnits - sign * maintainedUnits));
        return Math.max(0, mark.markTicks() - sign * awayTicks);
    }

    /** A contract is valued anew: who has a position of it may have to be called or liquidated. */
    public void onMark(Listing listing) {
        final String asset = listing.rules().terms().settleAsset();
        for (final PaperAccount account : List.copyOf(table.accounts())) {
            final Holding holding = account.findHolding(listing);
            if (holding != null && !holding.isFlat()) {
                if (account.settings().isIsolated(listing)) {
                    holding.positions().stream()
                            .filter(each -> each.lots() != 0)
                            .forEach(each -> IsolatedMargin.of(account, each)
                                    .liquidateIfDue(account, funding.mark(listing), liquidation));
                } else {
                    value(account, asset);
                }
            }
        }
    }

    private void value(PaperAccount account, String asset) {
        final Margin margin = margin(account, asset);
        if (margin.balanceUnits() < margin.maintenanceUnits()) {
            liquidation.run(account, asset);
        } else if (margin.balanceUnits() / 100 * CALLED_AT_PERCENT >= margin.maintenanceUnits()) {
            called.remove(account);
        } else if (called.add(account)) {
            listener.onMarginCall(account, asset);
        }
    }
}
