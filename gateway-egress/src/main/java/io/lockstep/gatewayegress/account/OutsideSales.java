package io.lockstep.gatewayegress.account;

import io.lockstep.codecs.log.Side;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueTrade;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Holds a spot sale outside the cell while the venue's wallet has coins that the ledger lacks. Without their deposit, the engine
 * would take a position's coins. Other fills and bookings overtake the sale.
 */
final class OutsideSales {
    interface Books {
        /** Whether the sale can be reported without a check of the wallet. */
        boolean isExplained(VenueShard shard, VenueTrade sale);

        /** Reports new bookings. The callback also follows a failure, but not a change of the lease. */
        void readDeposits(long nowNs, boolean hadSurplus, Runnable then);

        void readWallets(long nowNs, Consumer<VenueAnswer<Holdings>> then);
    }

    /** The coins may be a position's, and its stop then stays in place for this long. */
    private static final long UNCHECKED_WAIT_NS = TimeUnit.SECONDS.toNanos(10);

    /** Leaves time for one more read of Binance's history. */
    private static final long SURPLUS_WAIT_NS = BookingReader.LATE_NS + TimeUnit.SECONDS.toNanos(25);

    /** A series of sales shares the reads, whose rate limit is low. */
    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(1);

    /** A new lease reads only a shard's latest 256 fills again, and must find the sale among them. */
    private static final int MAX_OVERTAKING_FILLS = 200;

    private static final class Sale {
        private final long receivedNs;
        private final VenueShard shard;
        private final VenueTrade trade;
        private boolean hasSurplus;
        private int overtakingFills;

        /** False if the latest check is older than the sale, or a fill of the coin was reported during that check. */
        private boolean isInCheck;

        private Sale(long receivedNs, VenueShard shard, VenueTrade trade) {
            this.receivedNs = receivedNs;
            this.shard = shard;
            this.trade = trade;
        }

        private String coin() {
            return shard.baseAsset();
        }
    }

    private final Books books;
    private final LedgerWallets ledger;
    private final TradeReader.Sink sink;
    private final List<Sale> waiting = new ArrayList<>();

    /** Recent transfers less sales, by coin. A sale that they cover needs no check, and keeps its place among the fills of an outage. */
    private final Map<String, BigInteger> deposited = new HashMap<>();

    private DistinctFills seen = new DistinctFills();
    private long nowNs;
    private long leaseNs;
    private long checkNs;
    private boolean isChecking;
    private boolean isLedgerQueried;

    /** The venue's wallets, while the check waits for the ledger's. */
    private @Nullable Holdings held;

    OutsideSales(Books books, LedgerWallets ledger, TradeReader.Sink sink) {
        this.books = books;
        this.ledger = ledger;
        this.sink = sink;
    }

    /** Reports any spot fill, now or later. */
    void onFill(AttemptId id, VenueShard shard, VenueTrade trade) {
        if (id.orderId() == 0
                && trade.side() == Side.SELL
                && seen.isNew(id.shardId(), trade)
                && deposited.getOrDefault(shard.baseAsset(), BigInteger.ZERO).compareTo(units(shard, trade)) < 0
                && !books.isExplained(shard, trade)) {
            waiting.add(new Sale(nowNs, shard, trade));
            return;
        }
        for (final Sale sale : waiting) {
            if (sale.shard.shardId() == id.shardId()) {
                if (sale.trade.tradeId() == trade.tradeId()) {
                    return; // both a read and the stream have delivered it
                }
                sale.overtakingFills++;
            }
        }
        report(sale -> sale.overtakingFills > MAX_OVERTAKING_FILLS);
        report(id, shard, trade);
    }

    void addDeposited(String coin, BigInteger units) {
        deposited.put(
                coin, units.add(deposited.getOrDefault(coin, BigInteger.ZERO)).max(BigInteger.ZERO));
    }

    /** An operator can give deposited coins to a position, so they must not count for long. */
    void forgetDeposited() {
        deposited.clear();
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** A new lease reads all fills again. */
    void onLease(long timeNs) {
        leaseNs = timeNs;
        waiting.clear();
        deposited.clear();
        seen = new DistinctFills();
        seen.onLease(0);
    }

    /** @param mayRead false during a takeover, which has not read all fills, and whose read of the bookings would fail beside another one */
    void poll(long newNowNs, boolean mayRead) {
        nowNs = newNowNs;
        if (waiting.isEmpty()) {
            return;
        }
        decide();
        report(sale -> nowNs - sale.receivedNs >= (sale.hasSurplus ? SURPLUS_WAIT_NS : UNCHECKED_WAIT_NS)
                || books.isExplained(sale.shard, sale.trade));
        if (mayRead && !waiting.isEmpty()) {
            final boolean isUrgent = !isChecking && nowNs - waiting.getLast().receivedNs < UNCHECKED_WAIT_NS;
            if (nowNs - checkNs >= (isUrgent ? PAUSE_NS : BookingReader.ASK_AGAIN_NS)) {
                check(nowNs);
            }
        }
    }

    private void check(long startNs) {
        final Runnable queryLedger = beginCheck(startNs);
        isChecking = true;
        books.readDeposits(startNs, waiting.getFirst().hasSurplus, () -> {
            queryLedger.run();
            books.readWallets(nowNs, answer -> {
                isChecking &= checkNs != startNs;
                if (checkNs == startNs && answer instanceof VenueAnswer.Ok<Holdings>(var wallets)) {
                    onWallets(wallets);
                }
            });
        });
    }

    /** Replaces any earlier check. The caller reads the bookings, runs the result, and reads the wallets for {@link #onWallets}. */
    Runnable beginCheck(long startNs) {
        checkNs = waiting.isEmpty() ? checkNs : startNs;
        isChecking = false;
        isLedgerQueried = false;
        held = null;
        waiting.forEach(sale -> sale.isInCheck = true);
        return () -> {
            if (checkNs == startNs) {
                isLedgerQueried = true;
                ledger.query();
            }
        };
    }

    void onWallets(Holdings wallets) {
        held = isLedgerQueried ? wallets : null;
        decide();
    }

    private void decide() {
        final Holdings wallets = held;
        if (wallets == null || !ledger.hasResponse()) {
            return;
        }
        held = null;
        final Predicate<Sale> isChecked = sale -> sale.isInCheck && wallets.knows(sale.coin());
        for (final Sale sale : waiting) {
            if (isChecked.test(sale) && ledger.knows(sale.coin())) {
                final BigInteger venueUnits = wallets.walletUnits(sale.coin());
                final BigInteger soldUnits = unbookedUnits(sale.coin());
                sale.hasSurplus = mayBeBooked(sale)
                        ? ledger.isCoveredBy(sale.coin(), venueUnits.add(soldUnits))
                        : ledger.lacksDeposit(sale.coin(), venueUnits, soldUnits);
            }
        }
        report(isChecked.and(sale -> !sale.hasSurplus));
    }

    /**
     * A new lease reads earlier fills again, and only the engine can recognise them. A sale that the ledger already has would look
     * like a surplus, so an earlier sale waits only while none of the ledger's coins are missing.
     */
    private boolean mayBeBooked(Sale sale) {
        return sale.trade.venueTimeNs() < leaseNs;
    }

    private BigInteger unbookedUnits(String coin) {
        return waiting.stream()
                .filter(each -> each.coin().equals(coin) && !mayBeBooked(each))
                .map(each -> units(each.shard, each.trade))
                .reduce(BigInteger.ZERO, BigInteger::add);
    }

    private void report(Predicate<Sale> isDue) {
        for (final Sale sale : waiting.stream().filter(isDue).toList()) {
            waiting.remove(sale);
            report(new AttemptId(sale.shard.shardId(), 0, 0), sale.shard, sale.trade);
        }
    }

    private void report(AttemptId id, VenueShard shard, VenueTrade trade) {
        waiting.forEach(sale -> sale.isInCheck &= !sale.coin().equals(shard.baseAsset()));
        if (trade.side() == Side.SELL) {
            addDeposited(shard.baseAsset(), units(shard, trade).negate());
        }
        sink.onTrade(id, trade);
    }

    private static BigInteger units(VenueShard shard, VenueTrade trade) {
        return trade.exactLots().movePointRight(shard.quantityExponent() + 8).toBigInteger();
    }
}
