package io.lockstep.backtest.cell;

import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.log.FillOrigin;
import io.lockstep.codecs.log.Side;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.PlaceRequest;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.MarginChange;
import io.lockstep.gatewayegress.venue.OrderParameters;
import io.lockstep.gatewayegress.venue.SessionFigures;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueBalance;
import io.lockstep.gatewayegress.venue.VenueBooking;
import io.lockstep.gatewayegress.venue.VenueFunding;
import io.lockstep.gatewayegress.venue.VenueMargin;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.VenuePosition;
import io.lockstep.gatewayegress.venue.VenueSession;
import io.lockstep.gatewayegress.venue.VenueTrade;
import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.account.Execution;
import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.account.PaperIncome;
import io.lockstep.venue.exchange.account.PaperOrder;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.order.PaperTrade;
import io.lockstep.venue.exchange.request.Caller;
import io.lockstep.venue.exchange.request.Lane;
import io.lockstep.venue.exchange.request.Parameters;
import io.lockstep.venue.exchange.service.Outcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * An account at the paper venue, asked and heard without a wire between: the same parameters, the same latencies, and events
 * in the same order as over a web socket. Connection and venue never fail.
 */
final class PaperSession implements VenueSession {
    private static final OrderParameters PARAMETERS = OrderParameters.load();
    private static final int MANY = 1_000;
    private static final int UNKNOWN_ORDER = -2013;
    private static final int NO_BALANCE = -2010;
    private static final int NO_MARGIN = -2019;

    /** The gateway reads a booking five seconds after it is announced. */
    private static final long BOOKING_READ_NS = TimeUnit.SECONDS.toNanos(6);

    private final PaperVenue venue;
    private final PaperMargins margins = new PaperMargins();
    private final Market market;
    private final int cell;
    private final String account;

    @SuppressWarnings("NullAway.Init")
    private Listener listener;

    private final Lane requests = new Lane();
    private final Lane events = new Lane();
    private final Map<String, VenueShard> bySymbol = new HashMap<>();
    private final List<VenueFunding> fundings = new ArrayList<>();
    private final Queue<Runnable> inbox = new ArrayDeque<>();
    private @Nullable PaperAccount paperAccount;
    private boolean hasDirectFills;
    private @Nullable Predicate<PlaceRequest> rejects;

    PaperSession(PaperVenue venue, Market market, int cell, String account) {
        this.venue = venue;
        this.market = market;
        this.cell = cell;
        this.account = account;
    }

    /** From here on somebody is told. */
    VenueSession open(Listener newListener) {
        listener = newListener;
        return this;
    }

    /** The venue rejects these orders, as if the account lacked the funds. */
    void reject(Predicate<PlaceRequest> orders) {
        rejects = orders;
    }

    boolean mayReject() {
        return rejects != null;
    }

    Lane requests() {
        return requests;
    }

    /** Puts an event into the inbox when the response latency has passed. */
    void deliver(Runnable event) {
        venue.deliver(events, () -> inbox.add(event));
    }

    /** The events and answers that have arrived, in order. The gateway runs them when it works. */
    Queue<Runnable> inbox() {
        return inbox;
    }

    /** The account has traded without the gateway. */
    void onDirectFill() {
        hasDirectFills = true;
    }

    /** Brings the gateway's view of balances and positions up to date after such trades. */
    void reportDirectFills() {
        if (hasDirectFills) {
            hasDirectFills = false;
            balances().forEach(listener::onBalance);
            positions().forEach(listener::onPosition);
        }
    }

    // What the venue says by itself

    /** Something happened to an order of the account: it is told when the venue's latency is over. */
    void onExecution(Execution execution) {
        final PaperOrder order = execution.order();
        final VenueShard shard = bySymbol.get(order.listing().symbol());
        if (shard == null
                || order.listing().market() != market
                || !order.account().equals(account)) {
            return;
        }
        final VenueOrder now = order(order);
        final PaperTrade traded = execution.trade();
        final VenueTrade trade = traded == null ? null : trade(shard, order, traded);
        final List<VenueBalance> balances = market == Market.SPOT
                ? List.of(balance(shard.baseAsset()), balance(shard.quoteAsset()))
                : List.of(); // of USD-M's the event tells only the wallet, not what is available
        final List<VenuePosition> positions =
                trade == null || market == Market.SPOT ? List.of() : List.of(position(order.listing()));
        deliver(() -> {
            tell(shard, now, trade, execution.timeNs());
            balances.forEach(listener::onBalance);
            positions.forEach(listener::onPosition);
        });
    }

    private void tell(VenueShard shard, VenueOrder order, @Nullable VenueTrade trade, long timeNs) {
        if (trade != null) {
            listener.onTrade(shard, trade);
        }
        if (trade == null || order.status() == VenueOrder.Status.FILLED) {
            listener.onOrder(shard, order, timeNs);
        }
    }

    void onFunding(PaperAccount payer, PaperIncome income) {
        if (market == Market.USDM && payer.name().equals(account)) {
            fundings.add(new VenueFunding(income.symbol(), income.transactionId(), income.units(), income.timeNs()));
            deliver(listener::onBooked);
            venue.later(BOOKING_READ_NS, () -> inbox.add(() -> {})); // makes the gateway work then
        }
    }

    private static VenueOrder order(PaperOrder order) {
        return new VenueOrder(
                order.clientOrderId(),
                order.orderId(),
                switch (order.status()) {
                    case NEW, PARTIALLY_FILLED -> VenueOrder.Status.OPEN;
                    case FILLED -> VenueOrder.Status.FILLED;
                    case CANCELED -> VenueOrder.Status.CANCELLED;
                    case EXPIRED -> VenueOrder.Status.EXPIRED;
                },
                FillOrigin.ORDER,
                order.listing().quantity(order.filledLots()));
    }

    private VenueTrade trade(VenueShard shard, PaperOrder order, PaperTrade trade) {
        // The engine halts a shard after a liquidation, but the loss of one isolated margin must not end a test.
        final FillOrigin forced =
                venue.margins().liquidation().isIsolated(order) ? FillOrigin.SETTLEMENT : FillOrigin.LIQUIDATION;
        return new VenueTrade(
                order.clientOrderId(),
                order.orderId(),
                trade.tradeId(),
                Side.valueOf(trade.side().name()),
                Decimals.parse(order.listing().price(trade.priceTicks()), shard.priceExponent()),
                Decimals.parse(order.listing().quantity(trade.quantityLots()), shard.quantityExponent()),
                trade.feeUnits(),
                trade.feeUnits() == 0 ? "" : trade.feeAsset(),
                trade.isMaker(),
                trade.timeNs(),
                order.isForced() ? forced : FillOrigin.ORDER);
    }

    // What the gateway asks

    @Override
    public void shards(List<VenueShard> shards) {
        shards.forEach(shard -> bySymbol.put(shard.symbol(), shard));
    }

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public long contractUnits(VenueShard shard) {
        return listing(shard).rules().terms().contractUnits();
    }

    private Listing listing(VenueShard shard) {
        return Objects.requireNonNull(venue.listings().find(market, shard.symbol()));
    }

    @Override
    public boolean isHeldUp() {
        return false;
    }

    /** {@link DirectOrders} passes its fills straight to the engine. */
    @Override
    public boolean reportsAllFills() {
        return false;
    }

    @Override
    public void onTimer(long nowNs) {}

    @Override
    public void place(long nowNs, PlaceRequest request, VenueShard shard, Consumer<VenueAnswer<VenueOrder>> then) {
        if (rejects != null && rejects.test(request)) {
            final VenueAnswer<VenueOrder> refusal =
                    new VenueAnswer.Refused<>(market == Market.SPOT ? NO_BALANCE : NO_MARGIN, "rejected by the test");
            venue.immediateOrders().onArrival(requests, () -> deliver(() -> then.accept(refusal)));
            return;
        }
        venue.orderRequests().place(caller(), parameters(PARAMETERS.place(cell, request, shard)), answer(then));
    }

    @Override
    public void cancel(long nowNs, AttemptId id, VenueShard shard, Consumer<VenueAnswer<VenueOrder>> then) {
        venue.orderRequests()
                .cancel(caller(), named(nowNs, shard, "origClientOrderId", id.clientOrderId(cell)), answer(then));
    }

    @Override
    public void query(long nowNs, AttemptId id, VenueShard shard, Consumer<VenueAnswer<VenueOrder>> then) {
        venue.orderRequests()
                .status(caller(), named(nowNs, shard, "origClientOrderId", id.clientOrderId(cell)), answer(then));
    }

    @Override
    public void query(long nowNs, long venueOrderId, VenueShard shard, Consumer<VenueAnswer<VenueOrder>> then) {
        venue.orderRequests()
                .status(caller(), named(nowNs, shard, "orderId", Long.toString(venueOrderId)), answer(then));
    }

    private Caller caller() {
        return new Caller(requests, market, account);
    }

    private static Parameters named(long nowNs, VenueShard shard, String by, String value) {
        final Map<String, String> words = PARAMETERS.about(shard, nowNs);
        words.put(by, value);
        return parameters(words);
    }

    private static Parameters parameters(Map<String, String> words) {
        final Parameters parameters = new Parameters();
        try {
            for (final Map.Entry<String, String> word : words.entrySet()) {
                parameters.put(word.getKey(), word.getValue());
            }
        } catch (Refusal refusal) {
            throw new IllegalStateException("the paper venue rejected a request as malformed: " + words, refusal);
        }
        return parameters;
    }

    private Outcome.Answer answer(Consumer<VenueAnswer<VenueOrder>> then) {
        return outcome -> {
            final VenueAnswer<VenueOrder> answer = switch (outcome) {
                case Outcome.Placed placed -> new VenueAnswer.Ok<>(order(placed.order()));
                case Outcome.Cancelled cancelled -> new VenueAnswer.Ok<>(order(cancelled.order()));
                case Outcome.Found found -> new VenueAnswer.Ok<>(order(found.order()));
                case Outcome.Refused refused ->
                    new VenueAnswer.Refused<>(
                            refused.error().code(), refused.error().message());
                default -> throw new IllegalStateException("unexpected response to an order request: " + outcome);
            };
            return () -> inbox.add(() -> then.accept(answer));
        };
    }

    @Override
    public void openOrders(long nowNs, VenueShard shard, Consumer<VenueAnswer<List<VenueOrder>>> then) {
        then.accept(new VenueAnswer.Ok<>(List.of())); // asked before the first order only
    }

    /** What the events have not told yet, they will. */
    @Override
    public void trades(long nowNs, VenueShard shard, long fromTradeId, Consumer<VenueAnswer<List<VenueTrade>>> then) {
        then.accept(new VenueAnswer.Ok<>(List.of()));
    }

    @Override
    public void orders(
            long nowNs, VenueShard shard, long fromVenueOrderId, Consumer<VenueAnswer<List<VenueOrder>>> then) {
        then.accept(new VenueAnswer.Ok<>(List.of()));
    }

    @Override
    public void bookings(long nowNs, long fromNs, Consumer<VenueAnswer<List<VenueBooking>>> then) {
        final List<VenueBooking> booked = List.copyOf(fundings);
        fundings.clear();
        then.accept(new VenueAnswer.Ok<>(booked));
    }

    @Override
    public void balances(long nowNs, Consumer<VenueAnswer<List<VenueBalance>>> then) {
        then.accept(new VenueAnswer.Ok<>(balances()));
    }

    private List<VenueBalance> balances() {
        return account().balances(market).stream()
                .map(balance -> balance(balance.getKey()))
                .toList();
    }

    private VenueBalance balance(String asset) {
        final PaperAccount of = account();
        final long walletUnits = of.balance(market, asset);
        final long availableUnits = market == Market.USDM
                ? venue.margins().margin(of, asset).availableUnits()
                : walletUnits - of.lockedUnits(asset);
        return new VenueBalance(
                asset,
                walletUnits,
                availableUnits,
                market == Market.SPOT ? venue.time().epochNs() : 0);
    }

    @Override
    public void positions(long nowNs, Consumer<VenueAnswer<List<VenuePosition>>> then) {
        then.accept(new VenueAnswer.Ok<>(positions()));
    }

    @Override
    public void margin(long nowNs, VenueShard shard, Consumer<VenueAnswer<VenueMargin>> then) {
        then.accept(margins.read(account(), listing(shard)));
    }

    @Override
    public void setMargin(long nowNs, VenueShard shard, MarginChange change, Consumer<VenueAnswer<Boolean>> then) {
        then.accept(margins.set(account(), listing(shard), change));
    }

    private List<VenuePosition> positions() {
        if (market == Market.SPOT) {
            return List.of();
        }
        return account().holdings(market).stream()
                .map(holding -> position(holding.listing()))
                .toList();
    }

    private VenuePosition position(Listing listing) {
        final long lots = account().holdingOf(listing).positionLots();
        return new VenuePosition(listing.symbol(), VenuePosition.Side.BOTH, listing.baseUnits(lots), 0);
    }

    PaperMargins margins() {
        return margins;
    }

    PaperAccount account() {
        if (paperAccount == null) {
            paperAccount = venue.account(account);
        }
        return paperAccount;
    }

    @Override
    public boolean hasDeadManSwitch() {
        return false;
    }

    @Override
    public void countDown(long nowNs, VenueShard shard, long lengthNs, Consumer<VenueAnswer<Long>> then) {
        then.accept(new VenueAnswer.Ok<>(0L));
    }

    @Override
    public int unknownOrderCode() {
        return UNKNOWN_ORDER;
    }

    @Override
    public int tradesAtOnce() {
        return MANY;
    }

    @Override
    public SessionFigures figures(long nowNs) {
        return new SessionFigures(true, "", 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, Map.of());
    }

    @Override
    public void close() {}
}
