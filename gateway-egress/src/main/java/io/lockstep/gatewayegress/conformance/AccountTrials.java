package io.lockstep.gatewayegress.conformance;

import io.lockstep.codecs.log.Side;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.AccountQueries;
import io.lockstep.gatewayegress.venue.AccountReview;
import io.lockstep.gatewayegress.venue.ListedOrder;
import io.lockstep.gatewayegress.venue.TradePayment;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueBalance;
import io.lockstep.gatewayegress.venue.VenueBooking;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.VenuePosition;
import io.lockstep.gatewayegress.venue.VenueTrade;
import io.lockstep.gatewayegress.venue.VenueTransfer;
import io.lockstep.gatewayegress.venue.protocol.ProtocolSession;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The tests that concern the account as a whole. */
final class AccountTrials {
    private static final int UNIT_DECIMALS = 8;
    private static final long TAKEOVER_NS = 15 * Probe.SECOND_NS;

    /** The ledger allows this much rounding for a fill, and on a derivative one more unit for each coin. */
    private static final long ROUNDING_UNITS = 3;

    private final Probe probe;
    private final TestPlan plan;
    private final TestOrders orders;
    private final VenueShard shard;
    private final ProtocolSession session;
    private BigDecimal walletAtStart = BigDecimal.ZERO;

    AccountTrials(Probe probe, TestPlan plan, TestOrders orders) {
        this.probe = probe;
        this.plan = plan;
        this.orders = orders;
        shard = plan.shard();
        session = probe.session;
    }

    void begin() throws CheckEnded {
        walletAtStart = balance();
    }

    /** Once a linear derivative is flat, its realised PnL is the sum of its fills' values, as on spot. */
    void wallet() throws CheckEnded {
        CheckEnded.skipUnless(!probe.events.fills().isEmpty(), "no test order has traded");
        CheckEnded.skipUnless(shard.settleAsset().equals(shard.quoteAsset()), "inverse contracts are not tested");
        orders.closePosition();
        final BigDecimal allowance = amount(probe.events.fills().stream()
                .mapToLong(fill ->
                        ROUNDING_UNITS + (shard.isSpot() ? 0 : coins(fill).longValue()))
                .sum());
        if (!probe.eventually(() -> difference().abs().compareTo(allowance) <= 0)) {
            throw new CheckEnded(
                    CheckEnded.Cause.VIOLATED,
                    "the wallet differs by " + difference().stripTrailingZeros().toPlainString() + " "
                            + shard.settleAsset()
                            + ", which would halt a cell. Stop other trading on the account, or set a tolerance");
        }
    }

    private BigDecimal difference() throws CheckEnded {
        BigDecimal expected = walletAtStart;
        for (final VenueTrade fill : probe.events.fills()) {
            final BigDecimal value =
                    coins(fill).multiply(BigDecimal.valueOf(fill.priceTicks(), -shard.priceExponent()));
            expected = expected.add(fill.side() == Side.BUY ? value.negate() : value)
                    .subtract(amount(fill.feeAsset().equals(shard.settleAsset()) ? fill.feeUnits() : 0));
        }
        for (final VenueBooking booking : Stream.concat(
                        bookings(plan.startNs()).stream(), probe.events.transfers().stream())
                .toList()) {
            expected = expected.add(amount(booking.asset().equals(shard.settleAsset()) ? booking.amountUnits() : 0));
        }
        return balance().subtract(expected);
    }

    void lists(boolean withStop) throws CheckEnded {
        final List<String> names = new ArrayList<>(List.of(orders.name(orders.place(TestOrders.Kind.RESTING))));
        if (withStop) {
            names.add(orders.name(orders.place(TestOrders.Kind.STOP)));
        }
        CheckEnded.violatedUnless(
                probe.eventually(() -> ListedOrder.of(shard, accountOrders()).stream()
                        .map(VenueOrder::clientOrderId)
                        .toList()
                        .containsAll(names)),
                "an open order is missing from the account's list");
        probe.<List<VenueTransfer>>get(
                "the transfer history", then -> session.transferHistory(probe.nowNs(), plan.startNs(), then));
        final List<VenueTrade> fills = probe.get("trades", then -> session.trades(probe.nowNs(), shard, 1, then));
        final VenueAnswer<Map<Integer, List<VenueTrade>>> all =
                probe.ask(then -> session.accountTrades(probe.nowNs(), List.of(shard), 0, then));
        // A gateway does without this list if it fails, but relies on one that it gets.
        CheckEnded.violatedUnless(
                !(all instanceof VenueAnswer.Ok<Map<Integer, List<VenueTrade>>>(var byShard))
                        || byShard.getOrDefault(shard.shardId(), List.of()).containsAll(fills),
                "a fill is missing from the account's list");
    }

    private List<ListedOrder> accountOrders() throws CheckEnded {
        final VenueAnswer<List<ListedOrder>> answer = probe.ask(then -> session.accountOrders(probe.nowNs(), then));
        CheckEnded.skipUnless(
                !Probe.describe(answer).equals(AccountQueries.ONLY_BY_SYMBOL), AccountQueries.ONLY_BY_SYMBOL);
        return Probe.value("the account's orders", answer);
    }

    void statement() throws CheckEnded {
        CheckEnded.skipUnless(!probe.events.fills().isEmpty(), "no test order has traded");
        CheckEnded.skipUnless(
                session.listsOwnTrades(), "this market has no statement; the fill test covers its trade history");
        final BigDecimal allowance =
                amount(ROUNDING_UNITS * probe.events.fills().size());
        CheckEnded.violatedUnless(
                probe.eventually(() -> unlisted().abs().compareTo(allowance) <= 0),
                "the statement does not add up to the wallet's change, so a trade in a symbol without a shard would halt a cell");
    }

    /** A trade under another symbol is left out, because a gateway would book it twice. */
    private BigDecimal unlisted() throws CheckEnded {
        final List<VenueBooking> rows =
                probe.get("the statement", then -> session.statement(probe.nowNs(), plan.startNs(), then));
        return balance()
                .subtract(walletAtStart)
                .subtract(amount(rows.stream()
                        .filter(row -> row.asset().equals(shard.settleAsset()))
                        .filter(row -> !(row instanceof TradePayment trade)
                                || trade.symbol().equals(shard.symbol()))
                        .mapToLong(VenueBooking::amountUnits)
                        .sum()));
    }

    void keyCheck() throws CheckEnded {
        final BigDecimal before = balance();
        final AccountReview.Rights rights =
                probe.get("the key's permissions", then -> session.review().keyRights(probe.nowNs(), then));
        CheckEnded.violatedUnless(rights.mayTrade(), "it reports that the key may not trade");
        CheckEnded.violatedUnless(balance().compareTo(before) == 0, "the wallet changed during the check");
    }

    void delistings() throws CheckEnded {
        final VenueAnswer<Boolean> answer = probe.ask(session.review()::delistings);
        if (answer instanceof VenueAnswer.Refused<Boolean>) {
            balance(); // shows that the key itself is valid
            throw new CheckEnded(
                    CheckEnded.Cause.VIOLATED,
                    "it was " + Probe.describe(answer)
                            + ", so a delisting would not block entries: follow the exchange's announcements");
        }
        CheckEnded.skipUnless(Probe.value("the delistings", answer), "this system has no separate schedule");
    }

    void takeover() throws CheckEnded {
        final long startNs = probe.nowNs();
        probe.<List<VenueTrade>>get("trades", then -> session.trades(probe.nowNs(), shard, 1, then));
        orders.listed();
        bookings(plan.startNs() - TimeUnit.HOURS.toNanos(1));
        balance();
        probe.<List<VenuePosition>>get("positions", then -> session.positions(probe.nowNs(), then));
        final long elapsedNs = probe.nowNs() - startNs;
        CheckEnded.violatedUnless(
                elapsedNs <= TAKEOVER_NS,
                "they took " + elapsedNs / Probe.SECOND_NS + " s, and a stop waits that long after a failover");
    }

    private List<VenueBooking> bookings(long fromNs) throws CheckEnded {
        return probe.get("funding and transfers", then -> session.bookings(probe.nowNs(), fromNs, then));
    }

    BigDecimal balance() throws CheckEnded {
        return probe.<List<VenueBalance>>get("balances", then -> session.balances(probe.nowNs(), then)).stream()
                .filter(each -> each.asset().equals(shard.settleAsset()))
                .map(each -> new BigDecimal(each.exactWalletUnits(), UNIT_DECIMALS))
                .reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    private BigDecimal coins(VenueTrade fill) {
        return BigDecimal.valueOf(fill.quantityLots(), -shard.quantityExponent())
                .multiply(amount(session.contractUnits(shard)));
    }

    private static BigDecimal amount(long units) {
        return BigDecimal.valueOf(units, UNIT_DECIMALS);
    }
}
