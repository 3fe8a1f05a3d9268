package io.lockstep.venue.exchange.account;

import io.lockstep.venue.exchange.common.Decimals;
import io.lockstep.venue.exchange.common.VenueLimits;
import io.lockstep.venue.exchange.common.VenueTime;
import io.lockstep.venue.exchange.ledger.Fact;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Listings;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.order.OrderSide;
import io.lockstep.venue.exchange.order.PaperTrade;
import io.lockstep.venue.exchange.order.PositionSide;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An account: whoever uses the same API key. It begins with the venue's start balances, and its trades move them; in spot
 * nothing stops it from spending more than it has. On USD-M the wallet has one currency per contract: profit of what is closed,
 * fees and funding move it, each as an income; what is open does not.
 */
public final class PaperAccount {
    private static final long MICROS_PER_UNIT = 1_000_000;

    private final String name;
    private final Map<String, Long> startUnits;
    private final long openedNs;
    private final Map<Listing, Holding> holdings = new LinkedHashMap<>();
    private final Map<Market, Map<String, BigInteger>> balances = new EnumMap<>(Market.class);

    private final List<OrderList> lists = new ArrayList<>();
    private final UsdmSettings settings = new UsdmSettings();
    private final List<PaperIncome> incomes = new ArrayList<>();
    private final List<Fact.Transferred> transfers = new ArrayList<>();
    private final Map<String, Long> fractionMicros = new TreeMap<>();
    private long transferredNs;
    private boolean isUnified;

    public PaperAccount(String name, Map<String, Long> startUnits, long openedNs) {
        this.name = name;
        this.startUnits = startUnits;
        this.openedNs = openedNs;
        for (final Market market : Market.values()) {
            final Map<String, BigInteger> wallet = new TreeMap<>();
            startUnits.forEach((asset, units) -> wallet.put(asset, BigInteger.valueOf(units)));
            balances.put(market, wallet);
        }
    }

    public String name() {
        return name;
    }

    public UsdmSettings settings() {
        return settings;
    }

    /** From here on there is one wallet for both markets, with what each won or lost. */
    public void unify() {
        final Map<String, BigInteger> wallet = of(Market.SPOT);
        if (!isUnified) {
            of(Market.USDM)
                    .forEach((asset, units) -> wallet.merge(
                            asset,
                            units.subtract(BigInteger.valueOf(startUnits.getOrDefault(asset, 0L))),
                            BigInteger::add));
            balances.put(Market.USDM, wallet);
            isUnified = true;
        }
    }

    /** Whether both markets share a wallet. */
    public boolean isUnified() {
        return isUnified;
    }

    public Holding holding(Listing listing) {
        return holdings.computeIfAbsent(listing, Holding::new);
    }

    /** What it has on an instrument, empty where it had nothing yet. */
    public Holding holdingOf(Listing listing) {
        return holding(listing);
    }

    /** When its balances last changed: at the latest when it got its first ones, for clients take no others for known. */
    public long updatedMs(Market market) {
        long latestNs = Math.max(openedNs, transferredNs);
        if (market == Market.USDM && !incomes.isEmpty()) {
            latestNs = Math.max(latestNs, incomes.getLast().timeNs());
        }
        for (final Holding holding : holdings(market)) {
            latestNs = Math.max(latestNs, holding.updatedNs());
        }
        return VenueTime.toMs(latestNs);
    }

    /** Its spot order lists that are remembered, the oldest first. */
    public List<OrderList> lists() {
        return lists;
    }

    public void add(OrderList list) {
        if (lists.size() >= VenueLimits.ORDER_LISTS) {
            lists.removeIf(each -> !each.isOpen());
        }
        lists.add(list);
    }

    public @Nullable Holding findHolding(Listing listing) {
        return holdings.get(listing);
    }

    /** Of all markets; a view. */
    public Collection<Holding> holdings() {
        return holdings.values();
    }

    public List<Holding> holdings(Market market) {
        final List<Holding> found = new ArrayList<>();
        for (final Holding holding : holdings.values()) {
            if (holding.listing().market() == market) {
                found.add(holding);
            }
        }
        return found;
    }

    public Collection<Map.Entry<String, BigInteger>> balances(Market market) {
        return of(market).entrySet();
    }

    /** Of one asset, including what is locked in orders. */
    public BigInteger exactBalance(Market market, String asset) {
        return of(market).getOrDefault(asset, BigInteger.ZERO);
    }

    /** The same, clamped to 64 bits. */
    public long balance(Market market, String asset) {
        return Decimals.clamp(exactBalance(market, asset));
    }

    /** How much of a spot balance open orders would take. */
    public long lockedUnits(String asset) {
        long units = 0;
        for (final Holding holding : holdings(Market.SPOT)) {
            for (final PaperOrder order : holding.open()) {
                units = Decimals.sum(units, lockedUnits(order, asset));
            }
        }
        return units;
    }

    private static long lockedUnits(PaperOrder order, String asset) {
        final Listing listing = order.listing();
        final boolean isBuy = order.terms().side() == OrderSide.BUY;
        if (order.isPending()
                || order.isDormant()
                || !asset.equals(
                        isBuy ? listing.rules().quoteAsset() : listing.rules().baseAsset())) {
            return 0;
        }
        final long ownUnits = order.terms().neededUnits(listing, order.leavesLots());
        final List<PaperOrder> pair =
                order.list() == null ? List.of() : order.list().pair();
        if (pair.stream().filter(each -> each.status().isOpen()).count() < 2) {
            return ownUnits;
        }
        // only one of a pair fills: the first stands for both, with what the dearer takes
        final PaperOrder second = pair.getLast();
        return order == second ? 0 : Math.max(ownUnits, second.terms().neededUnits(listing, second.leavesLots()));
    }

    /** Bookings on the USD-M wallet that are remembered, the oldest first. */
    public List<PaperIncome> incomes() {
        return incomes;
    }

    /** A spot trade. */
    public void bookSpot(Listing listing, PaperTrade trade) {
        holding(listing).add(trade);
        final int sign = trade.side().sign();
        move(Market.SPOT, listing.rules().baseAsset(), sign * listing.baseUnits(trade.quantityLots()));
        move(Market.SPOT, listing.rules().quoteAsset(), -sign * trade.quoteUnits());
        move(Market.SPOT, trade.feeAsset(), -trade.feeUnits());
        if (trade.feeRefundMicros() != 0) {
            final long micros = fractionMicros.getOrDefault(trade.feeAsset(), 0L) + trade.feeRefundMicros();
            move(Market.SPOT, trade.feeAsset(), micros / MICROS_PER_UNIT);
            fractionMicros.put(trade.feeAsset(), micros % MICROS_PER_UNIT);
        }
    }

    /** Adds the fraction of a unit that unrounded fees have left in the wallet. */
    public BigDecimal withFraction(String asset, BigInteger units) {
        final BigDecimal whole = new BigDecimal(units, -Decimals.MONEY_EXPONENT);
        final long micros = fractionMicros.getOrDefault(asset, 0L);
        return micros == 0 ? whole : whole.add(BigDecimal.valueOf(micros, PaperTrade.MICRO_DECIMALS));
    }

    /** A booking on the USD-M wallet. */
    public void book(PaperIncome income) {
        if (incomes.size() >= VenueLimits.INCOMES) {
            incomes.subList(0, VenueLimits.INCOMES / 10).clear();
        }
        incomes.add(income);
        move(Market.USDM, income.asset(), income.units());
    }

    public void book(Fact.Transferred transfer) {
        transferredNs = transfer.timeNs();
        if (transfer.isReported()) {
            transfers.add(transfer);
        }
        if (transfer.isReported() && transfer.market() == Market.USDM) {
            book(new PaperIncome(
                    transfer.transactionId(),
                    null,
                    PaperIncome.Kind.TRANSFER,
                    transfer.units().longValueExact(),
                    transfer.asset(),
                    transfer.timeNs(),
                    0));
        } else {
            of(transfer.market()).merge(transfer.asset(), transfer.units(), BigInteger::add);
        }
    }

    /** Deposits and withdrawals that were reported, the oldest first. */
    public List<Fact.Transferred> transfers() {
        return transfers;
    }

    private void move(Market market, String asset, long units) {
        of(market).merge(asset, BigInteger.valueOf(units), BigInteger::add);
    }

    private Map<String, BigInteger> of(Market market) {
        final Map<String, BigInteger> ofMarket = balances.get(market);
        if (ofMarket == null) {
            throw new IllegalStateException("the paper account has no balances in the market " + market);
        }
        return ofMarket;
    }

    /** @param changes of the balances since the account's start */
    record Totals(
            String name,
            Map<Market, Map<String, BigInteger>> changes,
            Map<String, Long> fractionMicros,
            boolean isHedged,
            List<Holding.Totals> holdings) {}

    /** Only for an account without start balances. */
    Totals totals() {
        return new Totals(
                name,
                balances,
                fractionMicros,
                settings.isHedged(),
                holdings.values().stream().map(Holding::totals).toList());
    }

    void restore(Totals totals, Listings listings) {
        totals.changes.forEach((market, changes) -> {
            balances.put(market, new TreeMap<>(changes));
            startUnits.forEach((asset, units) -> move(market, asset, units));
        });
        fractionMicros.putAll(totals.fractionMicros);
        incomes.clear();
        settings.onOrder(totals.isHedged ? PositionSide.LONG : PositionSide.BOTH);
        for (final Holding.Totals each : totals.holdings) {
            holding(Objects.requireNonNull(
                            listings.find(each.market(), each.symbol()), each.symbol() + " is not listed"))
                    .restore(each);
        }
    }
}
