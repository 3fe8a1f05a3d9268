package io.lockstep.venue.exchange.account;

import io.lockstep.venue.exchange.common.Decimals;
import io.lockstep.venue.exchange.common.VenueLimits;
import io.lockstep.venue.exchange.common.VenueTime;
import io.lockstep.venue.exchange.ledger.Fact;
import io.lockstep.venue.exchange.ledger.VenueLedger;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Market;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Keeps mark prices and settles funding. Funding is due when the played market announces a later funding time, so each symbol
 * keeps its interval regardless of the venue's clock. A payment uses the last rate announced before that, and the position's
 * value at the first mark price after it.
 */
public final class FundingPayments {
    /** Is told of every payment, at the moment of it. */
    @FunctionalInterface
    public interface Listener {
        /** @param walletUnits of the income's asset, after it */
        void onFunding(PaperAccount account, PaperIncome income, long walletUnits);
    }

    /** A payment of all who had a position. */
    public record Paid(Listing listing, long ratePpb, long markTicks, long timeNs) {
        public String rate() {
            return PaperMark.rate(ratePpb);
        }
    }

    private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);

    private final VenueTime time;
    private final VenueLedger ledger;
    private final OrderTable table;
    private final Map<Listing, PaperMark> marks = new HashMap<>();
    private final Map<Listing, Long> intervalsNs = new HashMap<>();
    private final List<Paid> history = new ArrayList<>();
    private Listener listener = (_, _, _) -> {};

    public FundingPayments(VenueTime time, VenueLedger ledger, OrderTable table) {
        this.time = time;
        this.ledger = ledger;
        this.table = table;
    }

    public void listen(Listener newListener) {
        final Listener before = listener;
        listener = (account, income, walletUnits) -> {
            before.onFunding(account, income, walletUnits);
            newListener.onFunding(account, income, walletUnits);
        };
    }

    public void onMark(Listing listing, long markTicks, long indexTicks, long ratePpb, long nextFundingNs) {
        final PaperMark mark = new PaperMark(markTicks, indexTicks, ratePpb, nextFundingNs, time.epochNs());
        final PaperMark last = marks.put(listing, mark);
        if (last == null || nextFundingNs > last.nextFundingNs()) {
            intervalsNs.put(listing, intervalNs(listing, last == null ? 0 : last.nextFundingNs(), nextFundingNs));
        }
        if (last != null && last.nextFundingNs() > 0 && nextFundingNs > last.nextFundingNs()) {
            if (history.size() >= VenueLimits.FUNDINGS) {
                history.removeFirst();
            }
            history.add(new Paid(listing, last.fundingRatePpb(), markTicks, time.epochNs()));
            pay(listing, mark, last.fundingRatePpb());
        }
    }

    /** Changes only the price that positions are valued at. The mark keeps its age, so no price band is based on the new price. */
    public void revalue(Listing listing, long markTicks) {
        final PaperMark last = marks.get(listing);
        marks.put(
                listing,
                last == null
                        ? new PaperMark(markTicks, 0, 0, 0, 0)
                        : new PaperMark(
                                markTicks,
                                last.indexTicks(),
                                last.fundingRatePpb(),
                                last.nextFundingNs(),
                                last.timeNs()));
    }

    private void pay(Listing listing, PaperMark mark, long ratePpb) {
        for (final PaperAccount account : table.accounts()) {
            final Holding holding = account.findHolding(listing);
            if (holding == null) {
                continue;
            }
            for (final Position position : holding.positions()) {
                pay(account, listing, position.lots(), mark, ratePpb);
            }
        }
    }

    private void pay(PaperAccount account, Listing listing, long positionLots, PaperMark mark, long ratePpb) {
        final long units = mark.fundingUnits(listing, positionLots, ratePpb);
        if (units == 0) {
            return;
        }
        final Fact.Funded fact = new Fact.Funded(
                time.epochNs(),
                table.nextTransactionId(),
                account.name(),
                listing.symbol(),
                listing.quantity(positionLots),
                listing.price(mark.markTicks()),
                PaperMark.rate(ratePpb),
                Decimals.money(units),
                listing.rules().terms().settleAsset());
        ledger.append(fact);
        table.apply(fact);
        final PaperIncome income = account.incomes().getLast();
        listener.onFunding(account, income, account.balance(Market.USDM, income.asset()));
    }

    /**
     * How often funding is paid, as the announced times tell: the time between two of them; before there are two, the usual
     * one or the longest that the first fits.
     */
    private static long intervalNs(Listing listing, long fromNs, long toNs) {
        if (fromNs > 0 && DAY_NS % (toNs - fromNs) == 0) {
            return toNs - fromNs;
        }
        long intervalNs = listing.rules().terms().fundingIntervalNs();
        while (intervalNs > HOUR_NS && toNs % intervalNs != 0) {
            intervalNs /= 2;
        }
        return intervalNs;
    }

    /** How often a contract pays funding; 0 is never. */
    public long intervalNs(Listing listing) {
        return intervalsNs.getOrDefault(listing, listing.rules().terms().fundingIntervalNs());
    }

    /** The rates that were paid since the venue runs, the oldest first. */
    public List<Paid> history() {
        return history;
    }

    /** @return null while no mark of it was heard */
    public @Nullable PaperMark mark(Listing listing) {
        return marks.get(listing);
    }
}
