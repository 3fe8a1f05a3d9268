package io.lockstep.venue.exchange.book;

import io.lockstep.venue.exchange.account.Execution;
import io.lockstep.venue.exchange.account.Holding;
import io.lockstep.venue.exchange.account.OrderList;
import io.lockstep.venue.exchange.account.OrderTable;
import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.account.PaperMark;
import io.lockstep.venue.exchange.account.PaperOrder;
import io.lockstep.venue.exchange.common.Decimals;
import io.lockstep.venue.exchange.common.VenueError;
import io.lockstep.venue.exchange.common.VenueTime;
import io.lockstep.venue.exchange.ledger.Fact;
import io.lockstep.venue.exchange.ledger.VenueLedger;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.order.AlgoOrder;
import io.lockstep.venue.exchange.order.ClientOrderIds;
import io.lockstep.venue.exchange.order.Fees;
import io.lockstep.venue.exchange.order.OrderSide;
import io.lockstep.venue.exchange.order.OrderTerms;
import io.lockstep.venue.exchange.order.PaperTrade;
import io.lockstep.venue.exchange.order.PositionSide;
import io.lockstep.venue.exchange.request.Parameters;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/**
 * Records order events in the ledger and the table, and notifies listeners. It makes no decisions, and fails only on a disk
 * error.
 */
public final class OrderRecorder implements PaperBook.Fills {
    private final VenueTime time;
    private final VenueLedger ledger;
    private final OrderTable table;
    private final Fees fees;
    private Execution.Listener listener = _ -> {};
    private final List<PaperTrade> recentTrades = new ArrayList<>();
    private final SequencedSet<Holding> traded = new LinkedHashSet<>();
    private final SequencedSet<OrderList> changedLists = new LinkedHashSet<>();
    private LiquidationFee liquidationFee = new LiquidationFee(0);
    private @Nullable PaperBook feeCoin;
    private Settling settling = _ -> {};
    private ListSettling listSettling = _ -> {};
    private OrderList.Listener listListener = _ -> {};

    public OrderRecorder(VenueTime time, VenueLedger ledger, OrderTable table, Fees fees) {
        this.time = time;
        this.ledger = ledger;
        this.table = table;
        this.fees = fees;
    }

    /** Is told, when all fills of a moment are over, where there were any. */
    public interface Settling {
        void settle(Holding holding);
    }

    /** Is told, likewise, which lists had orders to which anything happened. */
    public interface ListSettling {
        void settle(OrderList list);
    }

    public void settle(Settling newSettling, ListSettling newListSettling) {
        settling = newSettling;
        listSettling = newListSettling;
    }

    public void charge(LiquidationFee fee) {
        liquidationFee = fee;
    }

    public void listenToLists(OrderList.Listener newListener) {
        listListener = newListener;
    }

    public void listen(Execution.Listener newListener) {
        final Execution.Listener before = listener;
        listener = execution -> {
            before.onExecution(execution);
            newListener.onExecution(execution);
        };
    }

    public Fact.Received receive(Market market, String apiKey, Parameters parameters) {
        final Fact.Received order = describe(table.nextOrderId(), market, apiKey, parameters);
        say(order);
        return order;
    }

    /** An order request, which is put down nowhere. */
    public Fact.Received describe(long orderId, Market market, String apiKey, Parameters parameters) {
        final String clientOrderId = parameters.printable("newClientOrderId");
        return new Fact.Received(
                time.epochNs(),
                orderId,
                Parameters.printableText(apiKey),
                market,
                parameters.printable("symbol"),
                clientOrderId.isEmpty() ? ClientOrderIds.ofOrder(orderId) : clientOrderId,
                parameters.printable("side"),
                parameters.printable("type"),
                parameters.printable("timeInForce"),
                parameters.printable("price"),
                parameters.printable("quantity"),
                parameters.printable("timestamp"),
                parameters.printable("recvWindow"),
                parameters.printable("positionSide"),
                parameters.printable("reduceOnly"),
                parameters.printable("stopPrice"),
                parameters.printable("trailingDelta"),
                parameters.printable(Fact.Received.MORE));
    }

    public void reject(long orderId, VenueError error) {
        say(new Fact.Rejected(time.epochNs(), orderId, error.code(), error.message()));
    }

    /** Rejects an order request unless that was done. */
    public void rejectUndecided(long orderId, VenueError error) {
        if (table.isUndecided(orderId)) {
            reject(orderId, error);
        }
    }

    public PaperOrder accept(long orderId) {
        return accept(new Fact.Accepted(time.epochNs(), orderId, "", ""));
    }

    /** The order is taken with the price and the quantity that the book gave it. */
    public PaperOrder accept(long orderId, Listing listing, OrderTerms terms) {
        return accept(new Fact.Accepted(
                time.epochNs(), orderId, listing.price(terms.priceTicks()), listing.quantity(terms.quantityLots())));
    }

    private PaperOrder accept(Fact.Accepted accepted) {
        final long number = say(accepted);
        final long orderId = accepted.orderId();
        final PaperOrder order = require(orderId);
        tell(Execution.Kind.NEW, order, "", number);
        return order;
    }

    /** These orders depend on each other: they are accepted next, in this order. */
    public OrderList list(String contingency, @Nullable String name, List<Fact.Received> orders) {
        final Fact.Received first = orders.getFirst();
        final long listId = table.nextListId();
        say(new Fact.Listed(
                time.epochNs(),
                listId,
                first.account(),
                first.symbol(),
                contingency,
                name == null ? ClientOrderIds.ofList(listId) : name,
                orders.stream().map(Fact.Received::orderId).toList()));
        return table.latestList(first.account());
    }

    /** A conditional order waits from here on. */
    public Fact.Waiting await(long algoId, String account, String clientAlgoId, Map<String, String> words) {
        final Fact.Waiting waiting =
                new Fact.Waiting(time.epochNs(), algoId, Parameters.printableText(account), clientAlgoId, words);
        say(waiting);
        return waiting;
    }

    /** A conditional order waits no longer. */
    public void end(long algoId, AlgoOrder.Status status, long orderId) {
        say(new Fact.Waited(time.epochNs(), algoId, status.name(), orderId));
    }

    /** A list has begun, or has ended. */
    public void tell(OrderList list) {
        listListener.onList(list);
    }

    /** The order need not wait for the first of its list any more. */
    public void release(PaperOrder order) {
        final long number = say(new Fact.Released(time.epochNs(), order.orderId()));
        tell(Execution.Kind.NEW, order, "", number);
    }

    /** The order has waited long enough. */
    public void trigger(PaperOrder order) {
        final long number = say(new Fact.Triggered(time.epochNs(), order.orderId()));
        tell(Execution.Kind.NEW, order, "", number);
    }

    /** Binance's spot accounts pay their fees in this book's base asset while they have enough of it. Null turns that off. */
    public void payFeesIn(@Nullable PaperBook book) {
        feeCoin = book;
    }

    private record Fee(String amount, String asset) {}

    private Fee fee(PaperOrder order, long priceTicks, long lots, boolean isMaker) {
        final Listing listing = order.listing();
        final PaperAccount account = Objects.requireNonNull(table.findAccount(order.account()));
        final long quoteUnits = order.isForced()
                ? liquidationFee.units(order, priceTicks, lots)
                : fees.feeUnits(listing.market(), isMaker, listing.notionalUnits(priceTicks, lots));
        if (feeCoin != null && listing.market() == Market.SPOT && !account.isUnified()) {
            final Listing coin = feeCoin.listing();
            final long coinLots = coin.rules().quantityStepLots() * 1_000;
            final long valueUnits = coin.notionalUnits(feeCoin.referenceTicks(OrderSide.SELL), coinLots);
            final long units = valueUnits <= 0 ? 0 : Decimals.share(quoteUnits, coin.baseUnits(coinLots), valueUnits);
            if (units > 0
                    && coin.rules().quoteAsset().equals(listing.rules().quoteAsset())
                    && units <= account.balance(Market.SPOT, coin.rules().baseAsset())) {
                return new Fee(Decimals.money(units), coin.rules().baseAsset());
            }
        }
        if (!fees.isInBase(listing.market(), order.terms().side())) {
            return new Fee(Decimals.money(quoteUnits), listing.rules().quoteAsset());
        }
        final long baseUnits = listing.baseUnits(lots);
        return new Fee(
                account.isUnified()
                        ? fees.exactSpotFee(isMaker, baseUnits).toPlainString()
                        : Decimals.money(fees.feeUnits(Market.SPOT, isMaker, baseUnits)),
                listing.rules().baseAsset());
    }

    @Override
    public void onFill(PaperOrder order, long priceTicks, long lots, boolean isMaker) {
        final Listing listing = order.listing();
        final Fee fee = fee(order, priceTicks, lots, isMaker);
        final long number = say(new Fact.Filled(
                time.epochNs(),
                order.orderId(),
                table.nextTradeId(),
                listing.price(priceTicks),
                listing.quantity(lots),
                fee.amount,
                fee.asset,
                isMaker,
                listing.market() == Market.USDM && table.truncatesPnl()));
        final PaperTrade trade = table.latestTrade();
        recentTrades.add(trade);
        traded.add(order.holding());
        touch(order);
        final Execution.Kind kind = order.isForced() ? Execution.Kind.CALCULATED : Execution.Kind.TRADE;
        listener.onExecution(new Execution(kind, order, trade, "", time.epochNs(), number));
    }

    /** Books a fill of an immediate order, with its fee in the quote asset. No listener is called. */
    public PaperTrade bookTakerFill(
            PaperAccount account, Holding holding, long orderId, OrderSide side, long priceTicks, long lots) {
        final Listing listing = holding.listing();
        final long notionalUnits = listing.notionalUnits(priceTicks, lots);
        final PaperTrade trade = new PaperTrade(
                table.nextTradeId(),
                orderId,
                -1,
                side,
                time.epochNs(),
                priceTicks,
                lots,
                notionalUnits,
                fees.feeUnits(listing.market(), false, notionalUnits),
                listing.rules().quoteAsset(),
                false,
                listing.market() == Market.SPOT
                        ? 0
                        : holding.position(PositionSide.BOTH)
                                .realisedUnits(side, priceTicks, lots, table.truncatesPnl()),
                PositionSide.BOTH,
                0);
        table.book(account, listing, trade);
        if (!holding.open().isEmpty()) {
            traded.add(holding);
        }
        return trade;
    }

    /** The insurance fund takes over what is left of a forced order. */
    public void insure(PaperOrder order, long priceTicks, PaperMark mark, long amountUnits) {
        final Listing listing = order.listing();
        final long lots = order.leavesLots();
        onFill(order, priceTicks, lots, false);
        say(new Fact.Insured(
                time.epochNs(),
                order.orderId(),
                order.account(),
                listing.symbol(),
                listing.quantity(lots),
                listing.price(priceTicks),
                listing.price(mark.markTicks()),
                Decimals.money(amountUnits),
                listing.rules().terms().settleAsset()));
    }

    /** @return the number of the execution */
    public long amend(PaperOrder order, OrderTerms terms, String clientOrderId, String originalClientOrderId) {
        final Listing listing = order.listing();
        final long number = say(new Fact.Amended(
                time.epochNs(),
                order.orderId(),
                clientOrderId,
                listing.price(terms.priceTicks()),
                listing.quantity(terms.quantityLots())));
        tell(
                listing.market() == Market.SPOT ? Execution.Kind.REPLACED : Execution.Kind.AMENDMENT,
                order,
                originalClientOrderId,
                number);
        return number;
    }

    public void cancel(PaperOrder order, String cancelClientOrderId) {
        final long number = say(new Fact.Cancelled(time.epochNs(), order.orderId(), cancelClientOrderId));
        tell(Execution.Kind.CANCELED, order, cancelClientOrderId, number);
    }

    public void expire(PaperOrder order, String reason) {
        final long number = say(new Fact.Expired(time.epochNs(), order.orderId(), reason));
        tell(Execution.Kind.EXPIRED, order, "", number);
    }

    /** The trades since the last call. */
    public List<PaperTrade> takeRecentTrades() {
        final List<PaperTrade> trades = List.copyOf(recentTrades);
        recentTrades.clear();
        return trades;
    }

    private void touch(PaperOrder order) {
        if (order.list() != null) {
            changedLists.add(order.list());
        }
    }

    /** What the fills have left over, and what lists bring about. */
    public void settle() {
        while (!traded.isEmpty() || !changedLists.isEmpty()) {
            if (traded.isEmpty()) {
                listSettling.settle(changedLists.removeFirst());
            } else {
                settling.settle(traded.removeFirst());
            }
        }
    }

    /** What was said may be told from here on; before that, what it brings about is settled. */
    public void commit() {
        settle();
        ledger.commit();
        recentTrades.clear();
    }

    private long say(Fact fact) {
        final long number = ledger.append(fact);
        table.apply(fact);
        return number;
    }

    private void tell(Execution.Kind kind, PaperOrder order, String cancelClientOrderId, long number) {
        touch(order);
        listener.onExecution(new Execution(kind, order, null, cancelClientOrderId, time.epochNs(), number));
    }

    private PaperOrder require(long orderId) {
        final PaperOrder order = table.find(orderId);
        if (order == null) {
            throw new IllegalStateException("order " + orderId + " was accepted, but is missing from the order table");
        }
        return order;
    }
}
