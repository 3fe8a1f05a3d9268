package io.lockstep.venue.exchange.account;

import io.lockstep.venue.exchange.common.Decimals;
import io.lockstep.venue.exchange.common.VenueLimits;
import io.lockstep.venue.exchange.common.VenueTime;
import io.lockstep.venue.exchange.ledger.Fact;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Listings;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.order.FactTerms;
import io.lockstep.venue.exchange.order.OrderSide;
import io.lockstep.venue.exchange.order.OrderTerms;
import io.lockstep.venue.exchange.order.PaperTrade;
import io.lockstep.venue.exchange.order.PositionSide;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The state derived from the facts: accounts, orders, trades and the next ids. Only {@link #apply} changes it, so live
 * operation and a replay of the ledger give the same state.
 */
public final class OrderTable {
    private final VenueTime time;
    private final Listings listings;
    private final Map<String, Long> startUnits;
    private final Map<String, PaperAccount> accounts = new LinkedHashMap<>();
    private final Long2ObjectHashMap<Fact.Received> undecided = new Long2ObjectHashMap<>();
    private final AlgoTable algos = new AlgoTable();
    private final Map<Long, OrderList> listed = new HashMap<>();
    private final Long2ObjectHashMap<PaperOrder> orders = new Long2ObjectHashMap<>();
    private final Deque<PaperOrder> ended = new ArrayDeque<>();
    private final Map<String, Long> insuranceUnits = new TreeMap<>();
    private TableTotals.Counters counters = new TableTotals.Counters();
    private boolean truncatesPnl = true;
    private long openCount;
    private @Nullable PaperTrade latestTrade;

    /** @param startUnits what every account has at first, by asset, in 10^-8 of it */
    public OrderTable(VenueTime time, Listings listings, Map<String, Long> startUnits) {
        this.time = time;
        this.listings = listings;
        this.startUnits = startUnits;
    }

    public void apply(Fact fact) {
        switch (fact) {
            case Fact.Received order -> {
                undecided.put(order.orderId(), order);
                counters.nextOrderId = order.orderId() + 1;
            }
            case Fact.Accepted accepted -> accept(accepted);
            case Fact.Listed list -> list(list);
            case Fact.Released released -> require(released.orderId()).release(released.timeNs());
            case Fact.Waiting waiting -> algos.add(waiting);
            case Fact.Waited waited -> algos.end(waited);
            case Fact.Triggered triggered -> require(triggered.orderId()).trigger(triggered.timeNs());
            case Fact.Rejected rejected -> {
                decide(rejected.orderId());
                counters.rejectedCount++;
            }
            case Fact.Filled fill -> fill(fill);
            case Fact.Amended amended -> amend(amended);
            case Fact.Cancelled cancelled -> {
                final PaperOrder order = require(cancelled.orderId());
                order.cancel(cancelled.timeNs());
                end(order);
            }
            case Fact.Expired expired -> {
                final PaperOrder order = require(expired.orderId());
                order.expire(expired.timeNs(), expired.reason());
                end(order);
            }
            case Fact.Insured insured ->
                insuranceUnits.merge(
                        insured.asset(),
                        Decimals.parseSigned(insured.amount(), Decimals.MONEY_EXPONENT),
                        Decimals::sum);
            case Fact.Margined margin -> account(margin.account()).settings().restore(listings, margin);
            case Fact.Funded funded -> fund(funded);
            case Fact.Transferred transfer -> {
                account(transfer.account()).book(transfer);
                counters.nextTransactionId = transfer.transactionId() + 1;
            }
        }
    }

    private void accept(Fact.Accepted accepted) {
        final Fact.Received request = decide(accepted.orderId());
        final Listing listing = listings.find(request.market(), request.symbol());
        if (listing == null) {
            throw new IllegalStateException("order " + request.orderId() + " is of " + request.symbol() + " on "
                    + request.market() + ", which is not listed");
        }
        final PaperAccount account = account(request.account());
        final Holding holding = account.holding(listing);
        final OrderList list = listed.remove(accepted.orderId());
        final PaperOrder order =
                new PaperOrder(request, holding, FactTerms.of(listing, request, accepted), accepted.timeNs(), list);
        if (list != null) {
            list.add(order);
        }
        orders.put(order.orderId(), order);
        holding.add(order);
        if (listing.market() == Market.USDM) {
            account.settings().onOrder(order.terms().positionSide());
        }
        counters.acceptedCount++;
        openCount++;
    }

    private void list(Fact.Listed fact) {
        final Listing listing = listings.find(Market.SPOT, fact.symbol());
        if (listing == null) {
            throw new IllegalStateException("a list of " + fact.symbol() + ", which is not listed");
        }
        final OrderList list = new OrderList(fact, listing);
        fact.orderIds().forEach(orderId -> listed.put(orderId, list));
        account(fact.account()).add(list);
        counters.nextListId = fact.listId() + 1;
    }

    /** The newest of an account; only to be asked for where there is one. */
    public OrderList latestList(String account) {
        return account(account).lists().getLast();
    }

    private void fill(Fact.Filled fill) {
        final PaperOrder order = require(fill.orderId());
        final Listing listing = order.listing();
        final long priceTicks =
                FactTerms.exact(fill, fill.price(), listing.rules().priceExponent());
        final long quantityLots =
                FactTerms.exact(fill, fill.quantity(), listing.rules().quantityExponent());
        final FactTerms.Fee fee = FactTerms.fee(fill.fee());
        final PaperTrade trade = new PaperTrade(
                fill.tradeId(),
                fill.orderId(),
                order.listId(),
                order.terms().side(),
                fill.timeNs(),
                priceTicks,
                quantityLots,
                listing.notionalUnits(priceTicks, quantityLots),
                fee.units(),
                fill.feeAsset(),
                fill.isMaker(),
                listing.market() == Market.SPOT
                        ? 0
                        : order.position()
                                .realisedUnits(order.terms().side(), priceTicks, quantityLots, fill.truncatesPnl()),
                order.terms().positionSide(),
                fee.refundMicros());
        truncatesPnl &= listing.market() == Market.SPOT || fill.truncatesPnl();
        order.fill(trade);
        book(account(order.account()), listing, trade);
        if (!order.status().isOpen()) {
            end(order);
        }
    }

    /** Reserves the id of an order that is executed without facts, in a venue that keeps no ledger. */
    public long takeOrderId() {
        counters.acceptedCount++;
        return counters.nextOrderId++;
    }

    public void book(PaperAccount account, Listing listing, PaperTrade trade) {
        latestTrade = trade;
        counters.nextTradeId = trade.tradeId() + 1;
        if (listing.market() == Market.SPOT) {
            account.bookSpot(listing, trade);
            return;
        }
        account.holding(listing).add(trade);
        final String settleAsset = listing.rules().terms().settleAsset();
        book(account, listing, PaperIncome.Kind.REALIZED_PNL, trade.realisedUnits(), settleAsset, trade);
        book(account, listing, PaperIncome.Kind.COMMISSION, -trade.feeUnits(), trade.feeAsset(), trade);
    }

    private void book(
            PaperAccount account, Listing listing, PaperIncome.Kind kind, long units, String asset, PaperTrade trade) {
        if (units != 0) {
            account.book(new PaperIncome(
                    counters.nextTransactionId++, listing, kind, units, asset, trade.timeNs(), trade.tradeId()));
        }
    }

    private void fund(Fact.Funded funded) {
        final Listing listing = listings.find(Market.USDM, funded.symbol());
        if (listing == null) {
            throw new IllegalStateException("funding of " + funded.symbol() + ", which is not listed");
        }
        account(funded.account())
                .book(new PaperIncome(
                        funded.transactionId(),
                        listing,
                        PaperIncome.Kind.FUNDING_FEE,
                        Decimals.parseSigned(funded.amount(), Decimals.MONEY_EXPONENT),
                        funded.asset(),
                        funded.timeNs(),
                        0));
        counters.nextTransactionId = funded.transactionId() + 1;
    }

    private void amend(Fact.Amended amended) {
        final PaperOrder order = require(amended.orderId());
        final Listing listing = order.listing();
        final OrderTerms terms = order.terms()
                .with(
                        FactTerms.exact(
                                amended, amended.price(), listing.rules().priceExponent()),
                        FactTerms.exact(
                                amended, amended.quantity(), listing.rules().quantityExponent()));
        final Holding holding = account(order.account()).holding(listing);
        holding.forgetName(order);
        order.amend(terms, amended.clientOrderId(), amended.timeNs());
        holding.name(order);
        if (!order.status().isOpen()) {
            end(order);
        }
    }

    private void end(PaperOrder order) {
        account(order.account()).holding(order.listing()).end(order);
        openCount--;
        ended.add(order);
        forgetEnded(VenueLimits.ENDED_ORDERS);
    }

    public void forgetEnded(int kept) {
        while (ended.size() > kept) {
            final PaperOrder oldest = ended.remove();
            orders.remove(oldest.orderId());
            account(oldest.account()).holding(oldest.listing()).forget(oldest);
        }
    }

    private Fact.Received decide(long orderId) {
        final Fact.Received request = undecided.remove(orderId);
        if (request == null) {
            throw new IllegalStateException("order " + orderId + " is not waiting for a decision");
        }
        return request;
    }

    private PaperOrder require(long orderId) {
        final PaperOrder order = orders.get(orderId);
        if (order == null) {
            throw new IllegalStateException("the paper venue has no order " + orderId);
        }
        return order;
    }

    /** For a cell at a behaviour level that halts on rounding. A ledger that began with exact PnL keeps it by itself. */
    public void keepPnlExact() {
        truncatesPnl = false;
    }

    public boolean truncatesPnl() {
        return truncatesPnl;
    }

    private PaperAccount account(String name) {
        return accounts.computeIfAbsent(name, key -> new PaperAccount(key, startUnits, time.epochNs()));
    }

    /** @return null where there is no such account and no room for one more */
    public @Nullable PaperAccount openAccount(String name) {
        final PaperAccount account = accounts.get(name);
        if (account != null || accounts.size() >= VenueLimits.ACCOUNTS) {
            return account;
        }
        return account(name);
    }

    /** How much of an account's position an order of a side could close. */
    public long closableLots(String account, Listing listing, PositionSide position, OrderSide by) {
        final PaperAccount found = accounts.get(account);
        final Holding holding = found == null ? null : found.findHolding(listing);
        return holding == null ? 0 : holding.position(position).closableLots(by);
    }

    /** @return null where there is none yet */
    public @Nullable PaperAccount findAccount(String name) {
        return accounts.get(name);
    }

    /** What the insurance fund won, by asset, in 10^-8 of it; negative is lost. */
    public Map<String, Long> insuranceUnits() {
        return Collections.unmodifiableMap(insuranceUnits);
    }

    public @Nullable PaperOrder find(long orderId) {
        return orders.get(orderId);
    }

    public Collection<PaperAccount> accounts() {
        return Collections.unmodifiableCollection(accounts.values());
    }

    public boolean isUndecided(long orderId) {
        return undecided.containsKey(orderId);
    }

    /** Requests without a decision, in the order of their arrival. */
    public List<Fact.Received> undecided() {
        final List<Fact.Received> requests = new ArrayList<>(undecided.values());
        requests.sort((a, b) -> Long.compare(a.orderId(), b.orderId()));
        return requests;
    }

    /** Open orders of all accounts, in the order of their arrival. */
    public List<PaperOrder> open() {
        final List<PaperOrder> open = new ArrayList<>();
        orders.values().stream().filter(order -> order.status().isOpen()).forEach(open::add);
        open.sort((a, b) -> Long.compare(a.orderId(), b.orderId()));
        return open;
    }

    public long nextOrderId() {
        return counters.nextOrderId;
    }

    public AlgoTable algos() {
        return algos;
    }

    public long nextListId() {
        return counters.nextListId;
    }

    public long nextTradeId() {
        return counters.nextTradeId;
    }

    public long nextTransactionId() {
        return counters.nextTransactionId;
    }

    /** Only to be asked for where there has been one. */
    public PaperTrade latestTrade() {
        if (latestTrade == null) {
            throw new IllegalStateException("the paper venue's ledger refers to a trade before any was recorded");
        }
        return latestTrade;
    }

    /** Order requests that ever arrived. */
    public long receivedCount() {
        return counters.nextOrderId - 1;
    }

    public long acceptedCount() {
        return counters.acceptedCount;
    }

    public long rejectedCount() {
        return counters.rejectedCount;
    }

    public long openCount() {
        return openCount;
    }

    public long tradeCount() {
        return counters.nextTradeId - 1;
    }

    TableTotals totals() {
        final var ofAccounts = accounts().stream().map(PaperAccount::totals).toList();
        return new TableTotals(counters, algos.nextId(), truncatesPnl, insuranceUnits, ofAccounts);
    }

    /** Replaces all sums and ids, and keeps the orders. */
    void restore(TableTotals totals) {
        counters = totals.counters();
        algos.restore(totals.nextAlgoId());
        truncatesPnl = totals.truncatesPnl();
        insuranceUnits.putAll(totals.insuranceUnits());
        totals.accounts().forEach(each -> account(each.name()).restore(each, listings));
    }
}
