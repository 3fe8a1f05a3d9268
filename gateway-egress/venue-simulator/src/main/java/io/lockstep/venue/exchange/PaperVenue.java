package io.lockstep.venue.exchange;

import io.lockstep.gatewayingress.feed.MarketData;
import io.lockstep.venue.exchange.account.Execution;
import io.lockstep.venue.exchange.account.FundingPayments;
import io.lockstep.venue.exchange.account.LedgerCheckpoint;
import io.lockstep.venue.exchange.account.OrderList;
import io.lockstep.venue.exchange.account.OrderTable;
import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.account.Transfers;
import io.lockstep.venue.exchange.book.MarketTape;
import io.lockstep.venue.exchange.book.OrderRecorder;
import io.lockstep.venue.exchange.book.PaperBook;
import io.lockstep.venue.exchange.book.PaperMarket;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.common.VenueTime;
import io.lockstep.venue.exchange.entry.AlgoOrders;
import io.lockstep.venue.exchange.entry.BatchOrders;
import io.lockstep.venue.exchange.entry.GoodTillDateExpiry;
import io.lockstep.venue.exchange.entry.ImmediateOrders;
import io.lockstep.venue.exchange.entry.OrderChanges;
import io.lockstep.venue.exchange.entry.OrderEntry;
import io.lockstep.venue.exchange.entry.OrderLists;
import io.lockstep.venue.exchange.entry.OrderRequests;
import io.lockstep.venue.exchange.entry.ReduceOnlyRules;
import io.lockstep.venue.exchange.entry.SpotBalanceCheck;
import io.lockstep.venue.exchange.entry.StopOrders;
import io.lockstep.venue.exchange.entry.UnifiedAccountOrders;
import io.lockstep.venue.exchange.ledger.VenueLedger;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Listings;
import io.lockstep.venue.exchange.margin.Liquidation;
import io.lockstep.venue.exchange.margin.MarginControl;
import io.lockstep.venue.exchange.order.AlgoOrder;
import io.lockstep.venue.exchange.order.Fees;
import io.lockstep.venue.exchange.request.AccountKeys;
import io.lockstep.venue.exchange.request.Caller;
import io.lockstep.venue.exchange.request.Lane;
import io.lockstep.venue.exchange.request.Latency;
import io.lockstep.venue.exchange.request.Operation;
import io.lockstep.venue.exchange.request.Parameters;
import io.lockstep.venue.exchange.service.AccountService;
import io.lockstep.venue.exchange.service.OrderHistory;
import io.lockstep.venue.exchange.service.Outcome;
import io.lockstep.venue.exchange.service.RequestPipeline;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The exchange: two markets with their books and accounts. The caller uses one thread, sets the time with {@link #advance}
 * before each call, and calls it again at {@link #nextDeadlineNs}.
 *
 * <p>A request is validated on arrival, delayed by the entry latency, validated again and executed; its response is delayed by
 * the response latency. A venue that runs late, for example after a pause, validates against the actual time.
 */
public final class PaperVenue implements AutoCloseable {
    private final VenueTime time;
    private final Listings listings;
    private final VenueLedger ledger;
    private final OrderTable table;
    private final OrderRecorder recorder;
    private final FundingPayments funding;
    private final PaperMarket market;
    private final MarginControl margins;
    private final OrderEntry entry;
    private final RequestPipeline path;
    private final OrderRequests orderRequests;
    private final AlgoOrders algos;
    private final AccountService accounts;
    private final OrderLists lists;
    private final OrderHistory history;
    private final BatchOrders batches;
    private final UnifiedAccountOrders unified;
    private final SpotBalanceCheck funds = new SpotBalanceCheck();
    private long clockSkewNs;
    private long keyExpiryMs;

    private PaperVenue(
            VenueTime time, Listings listings, Fees fees, Latency latency, VenueLedger ledger, OrderTable table) {
        this.time = time;
        this.listings = listings;
        this.ledger = ledger;
        this.table = table;
        recorder = new OrderRecorder(time, ledger, table, fees);
        funding = new FundingPayments(time, ledger, table);
        market = new PaperMarket(time, listings, recorder, funding);
        listings.all().forEach(listing -> market.book(listing).setSlippage(fees.slippagePpm()));
        margins = new MarginControl(table, funding, new Liquidation(table, recorder, market, funding), time, ledger);
        path = new RequestPipeline(time, latency, table, recorder);
        final GoodTillDateExpiry goodTill = new GoodTillDateExpiry(time, path, market, recorder);
        final StopOrders stops = new StopOrders(
                market,
                recorder,
                goodTill,
                order -> funds.covers(account(order.account()), order, market.book(order.listing())));
        entry = new OrderEntry(time, listings, table, recorder, market, margins, stops, funds);
        final OrderChanges changes = new OrderChanges(time, listings, recorder, market, entry);
        algos = new AlgoOrders(time, listings, table, recorder, entry, market);
        accounts = new AccountService(path, listings, funding, fees, margins, new Transfers(time, ledger, table));
        orderRequests = new OrderRequests(time, listings, path, recorder, entry, changes, algos, accounts);
        history = new OrderHistory(path, listings);
        batches = new BatchOrders(path, recorder, entry, changes);
        unified = new UnifiedAccountOrders(path, listings, recorder, entry, changes);
        market.listenToTape(algos);
        market.listenToTape(stops);
        market.listenToMarks(listing -> {
            margins.onMark(listing);
            algos.onMark(listing);
        });
        lists = new OrderLists(time, table, listings, path, recorder, market, entry, stops);
        recorder.settle(new ReduceOnlyRules(market, recorder), lists::settle);
    }

    /**
     * Opens the venue where its ledger left it.
     *
     * @param startUnits what every account has at first, by asset, in 10^-8 of it
     */
    public static PaperVenue open(
            long monotonicNs,
            long epochNs,
            Listings listings,
            Fees fees,
            Latency latency,
            Map<String, Long> startUnits,
            Path ledgerFile)
            throws IOException {
        final VenueTime time = new VenueTime(monotonicNs, epochNs);
        final LedgerCheckpoint checkpoint =
                LedgerCheckpoint.load(ledgerFile, () -> new OrderTable(time, listings, startUnits));
        final OrderTable table = checkpoint.table();
        final VenueLedger ledger = VenueLedger.open(ledgerFile, checkpoint.mark(), table::apply);
        final PaperVenue venue = new PaperVenue(time, listings, fees, latency, ledger, table);
        venue.entry.settleRestored();
        venue.lists.settleRestored();
        venue.algos.restore();
        return venue;
    }

    /** A venue that keeps no ledger, and ends with its process. */
    public static PaperVenue unwritten(
            long nowNs, Listings listings, Fees fees, Latency latency, Map<String, Long> startUnits) {
        final VenueTime time = new VenueTime(nowNs, nowNs);
        return new PaperVenue(
                time, listings, fees, latency, VenueLedger.unwritten(), new OrderTable(time, listings, startUnits));
    }

    /** Requires these accounts to sign their requests. */
    public void keys(AccountKeys keys) {
        path.keys(keys);
    }

    public AccountKeys keys() {
        return path.keys();
    }

    /** When all API keys expire; 0 is never. */
    public long keyExpiryMs() {
        return keyExpiryMs;
    }

    /** Until then the keys are valid, even if they had expired. Open connections stay open. */
    public void expireKeysIn(long delayNs) {
        final long expiryMs = VenueTime.toMs(time.epochNs() + delayNs);
        keyExpiryMs = expiryMs;
        keys(new AccountKeys(keys().byApiKey(), keys().isOpen()));
        later(delayNs, () -> {
            if (keyExpiryMs == expiryMs) {
                keys(new AccountKeys(keys().byApiKey(), keys().isOpen(), true));
            }
        });
    }

    /** Accepts requests after their receive window. */
    public void ignoreDeadlines() {
        path.ignoreDeadlines();
    }

    public boolean ignoresDeadlines() {
        return path.ignoresDeadlines();
    }

    /** Requires spot orders to be covered by the account's balance. */
    public void checkFunds() {
        funds.check();
    }

    /** See {@link OrderRecorder#payFeesIn}. */
    public void payFeesIn(@Nullable Listing coin) {
        recorder.payFeesIn(coin == null ? null : book(coin));
    }

    public void listen(Execution.Listener listener) {
        recorder.listen(listener);
    }

    public void listenToFunding(FundingPayments.Listener listener) {
        funding.listen(listener);
    }

    public void listenToTape(MarketTape.Listener listener) {
        market.listenToTape(listener);
    }

    public void listenToAlgos(AlgoOrder.Listener listener) {
        algos.listen(listener);
    }

    public void listenToLists(OrderList.Listener listener) {
        recorder.listenToLists(listener);
    }

    public void listenToMargins(MarginControl.Listener listener) {
        margins.listen(listener);
    }

    // Time

    /** Sets the time, and runs everything that is due. */
    public void advance(long monotonicNs, long epochNs) {
        time.advance(monotonicNs, epochNs + clockSkewNs);
        path.run();
    }

    /** When {@link #advance} has something to do next; {@link Long#MAX_VALUE} is never. */
    public long nextDeadlineNs() {
        return path.nextDeadlineNs();
    }

    public VenueTime time() {
        return time;
    }

    /** Offsets the venue's wall clock. */
    public void skewClock(long skewNs) {
        clockSkewNs = skewNs;
    }

    // Orders

    public OrderRequests orderRequests() {
        return orderRequests;
    }

    /** What accounts ask of their orders and trades. */
    public OrderHistory history() {
        return history;
    }

    public AlgoOrders algos() {
        return algos;
    }

    /** Spot's order lists. */
    public OrderLists lists() {
        return lists;
    }

    /** Several orders of USD-M in one request. */
    public BatchOrders batches() {
        return batches;
    }

    /** For accounts with one wallet. */
    public UnifiedAccountOrders unified() {
        return unified;
    }

    // Accounts

    /** An account by its name; it begins now where it was not heard of. */
    public PaperAccount account(String name) {
        final PaperAccount account = table.openAccount(name);
        if (account == null) {
            throw new IllegalStateException("the paper venue has reached its maximum number of accounts");
        }
        return account;
    }

    /** What accounts ask of themselves. */
    public AccountService accounts() {
        return accounts;
    }

    /** Something that is the same for every account: only who asks is checked. */
    public void ask(Caller caller, Parameters parameters, Outcome.Answer answer, Outcome outcome) {
        path.ask(caller, Operation.GENERAL, parameters, answer, _ -> outcome);
    }

    /** Whether a caller may listen to its account; the receive window is checked where the request is to have one. */
    public void subscribe(Caller caller, Parameters parameters, boolean isSigned, Outcome.Answer answer) {
        try {
            if (isSigned) {
                path.admit(caller, Operation.SUBSCRIBE, parameters);
            } else {
                path.keys().requireKnown(caller.apiKey());
            }
            path.answer(caller.lane(), answer, new Outcome.Admitted(path.account(caller)));
        } catch (Refusal refusal) {
            path.answer(caller.lane(), answer, new Outcome.Refused(refusal.error()));
        }
    }

    /** Whether a caller may use a web socket without signing each request. */
    public void logOn(Caller caller, Parameters parameters, Outcome.Answer answer) {
        try {
            path.keys().requireLogOn(caller.apiKey());
            subscribe(caller, parameters, true, answer);
        } catch (Refusal refusal) {
            path.answer(caller.lane(), answer, new Outcome.Refused(refusal.error()));
        }
    }

    /** Runs something on its way to a connection when the response latency is over. */
    public void deliver(Lane lane, Runnable delivery) {
        path.deliver(lane, delivery);
    }

    /** Runs something so much later. */
    public void later(long delayNs, Runnable action) {
        path.later(delayNs, action);
    }

    // The market, and what is to be seen

    public MarketData marketData() {
        return market;
    }

    public PaperBook book(Listing listing) {
        return market.book(listing);
    }

    public MarketTape tape(Listing listing) {
        return market.tape(listing);
    }

    public FundingPayments funding() {
        return funding;
    }

    public MarginControl margins() {
        return margins;
    }

    public BacktestControls backtestControls() {
        return new BacktestControls(table, recorder, funding, margins);
    }

    public ImmediateOrders immediateOrders() {
        return new ImmediateOrders(table, recorder, entry, funding, path);
    }

    public Listings listings() {
        return listings;
    }

    public OrderTable orders() {
        return table;
    }

    public VenueLedger ledger() {
        return ledger;
    }

    @Override
    public void close() throws IOException {
        ledger.close();
    }
}
