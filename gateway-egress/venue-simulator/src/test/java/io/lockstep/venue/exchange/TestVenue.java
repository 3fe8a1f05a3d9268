package io.lockstep.venue.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.FeedFilters;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FeedTerms;
import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.account.PaperOrder;
import io.lockstep.venue.exchange.common.Decimals;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.ledger.VenueLedger;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Listings;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.order.Fees;
import io.lockstep.venue.exchange.order.PositionSide;
import io.lockstep.venue.exchange.request.Caller;
import io.lockstep.venue.exchange.request.Lane;
import io.lockstep.venue.exchange.request.Latency;
import io.lockstep.venue.exchange.request.Parameters;
import io.lockstep.venue.exchange.service.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A venue with one instrument and one account, that is told the time by its test. Prices in ticks of 0.01, quantities in lots
 * of 0.001, no fees.
 */
public final class TestVenue implements AutoCloseable {
    private static final long SECOND_NS = 1_000_000_000L;
    private static final long START_NS = 1_700_000_000L * SECOND_NS;
    private static final String KEY = "paper";

    private static FeedInstrument instrument(Market market, FeedTerms terms) {
        final boolean isSpot = market == Market.SPOT;
        return new FeedInstrument(
                0,
                isSpot ? Venue.BINANCE_SPOT : Venue.BINANCE_USDM,
                isSpot ? InstrumentKind.SPOT : InstrumentKind.LINEAR_PERPETUAL,
                "BTCUSDT",
                "BTC",
                "USDT",
                -2,
                -3,
                1,
                1,
                1,
                1_000_000,
                0,
                terms);
    }

    private final Market market;
    private final FeedTerms terms;
    private final Path ledger;
    private final long walletUnits;
    private final Lane lane = new Lane();
    private PaperVenue venue;
    private long nowNs;
    private long sequence;

    /** What the account's stream told of orders: kind, name and status. */
    public final List<String> told = new ArrayList<>();

    /** Of USD-M. */
    public TestVenue(Path directory, String wallet) throws IOException {
        this(Market.USDM, directory, wallet);
    }

    public TestVenue(Market market, Path directory, String wallet) throws IOException {
        this(market, market == Market.SPOT ? FeedTerms.spot("USDT") : FeedTerms.perpetual("USDT"), directory, wallet);
    }

    /** @param terms what the market's exchangeInfo says */
    public TestVenue(Market market, FeedTerms terms, Path directory, String wallet) throws IOException {
        this.market = market;
        this.terms = terms;
        ledger = directory.resolve(VenueLedger.FILE_NAME);
        walletUnits = Decimals.parseSigned(wallet, Decimals.MONEY_EXPONENT);
        venue = open();
    }

    private PaperVenue open() throws IOException {
        final PaperVenue opened = PaperVenue.open(
                nowNs,
                START_NS + nowNs,
                new Listings(List.of(instrument(market, terms))),
                new Fees(0, 0, 0, 0),
                new Latency(new Latency.Bounds(10, 0, 20, 0), 1),
                Map.of("USDT", walletUnits),
                ledger);
        opened.listen(execution -> told.add(execution.kind() + " "
                + execution.order().clientOrderId() + " " + execution.order().status()));
        opened.marketData().feedState(0, FeedState.SYNCED);
        return opened;
    }

    /** The venue stops, and starts again from its ledger. */
    public void restart() throws IOException {
        venue.close();
        venue = open();
    }

    public Listing listing() {
        return venue.listings().in(market).getFirst();
    }

    public void filters(FeedFilters filters) {
        listing().change(listing().rules().withFilters(filters));
    }

    public PaperVenue venue() {
        return venue;
    }

    public Path ledger() {
        return ledger;
    }

    /** Plenty is displayed on both sides. */
    public void book(long bidTicks, long askTicks) {
        book(bidTicks, askTicks, 1_000_000);
    }

    public void book(long bidTicks, long askTicks, long lots) {
        sequence++;
        venue.marketData().depthBegin(nowNs, 0, sequence, true);
        venue.marketData().depthLevel(Side.BUY, bidTicks, lots);
        venue.marketData().depthLevel(Side.SELL, askTicks, lots);
        venue.marketData().depthEnd();
    }

    public void mark(long ticks) {
        mark(ticks, 0);
    }

    /** @param nextFundingNs when funding is paid next, as the market says */
    public void mark(long ticks, long nextFundingNs) {
        venue.marketData().mark(nowNs, 0, ticks, ticks, 0, nextFundingNs);
        advance();
    }

    public void trade(long ticks, long lots) {
        venue.marketData().trade(nowNs, 0, Side.BUY, ++sequence, ticks, lots);
        advance();
    }

    private void advance() {
        nowNs += 30;
        venue.advance(nowNs, START_NS + nowNs);
    }

    public void pass(long ms) {
        nowNs += ms * 1_000_000;
        advance();
    }

    public interface Request {
        void send(Caller caller, Parameters parameters, Outcome.Answer answer);
    }

    /** @param words {@code name=value} each */
    public Outcome ask(Request request, String... words) throws Refusal {
        final Parameters parameters = new Parameters();
        parameters.put("timestamp", Long.toString((START_NS + nowNs) / 1_000_000));
        for (final String word : words) {
            final int equals = word.indexOf('=');
            parameters.put(word.substring(0, equals), word.substring(equals + 1));
        }
        final List<Outcome> outcomes = new ArrayList<>();
        request.send(new Caller(lane, market, KEY), parameters, outcome -> {
            outcomes.add(outcome);
            return () -> {};
        });
        advance();
        assertThat(outcomes).hasSize(1);
        return outcomes.getFirst();
    }

    /** @param words side, quantity and, of a limit order, price; then more {@code name=value} */
    public Outcome place(String name, String side, String quantity, String price, String... words) throws Refusal {
        final List<String> all = new ArrayList<>(List.of(words));
        all.addAll(List.of("symbol=BTCUSDT", "newClientOrderId=" + name, "side=" + side, "quantity=" + quantity));
        all.addAll(
                price.isEmpty() ? List.of("type=MARKET") : List.of("type=LIMIT", "timeInForce=GTC", "price=" + price));
        return ask(venue.orderRequests()::place, all.toArray(String[]::new));
    }

    public PaperOrder placed(String name, String side, String quantity, String price, String... words) throws Refusal {
        final Outcome outcome = place(name, side, quantity, price, words);
        assertThat(outcome).isInstanceOf(Outcome.Placed.class);
        return ((Outcome.Placed) outcome).order();
    }

    public static int code(Outcome outcome) {
        return outcome instanceof Outcome.Refused refused ? refused.error().code() : 0;
    }

    public PaperAccount account() {
        return Objects.requireNonNull(venue.orders().openAccount(KEY));
    }

    public long lots(PositionSide side) {
        return account().holdings(Market.USDM).getFirst().position(side).lots();
    }

    /** The USDT in the wallet, as text. */
    public String wallet() {
        return Decimals.money(account().balance(Market.USDM, "USDT"));
    }

    @Override
    public void close() throws IOException {
        venue.close();
    }
}
