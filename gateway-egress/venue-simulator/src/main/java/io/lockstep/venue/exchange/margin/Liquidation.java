package io.lockstep.venue.exchange.margin;

import io.lockstep.venue.exchange.account.FundingPayments;
import io.lockstep.venue.exchange.account.Holding;
import io.lockstep.venue.exchange.account.OrderTable;
import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.account.PaperMark;
import io.lockstep.venue.exchange.account.PaperOrder;
import io.lockstep.venue.exchange.account.Position;
import io.lockstep.venue.exchange.book.OrderRecorder;
import io.lockstep.venue.exchange.book.PaperMarket;
import io.lockstep.venue.exchange.common.Decimals;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.order.ClientOrderIds;
import io.lockstep.venue.exchange.request.Parameters;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What happens to an account whose margin is used up: its orders expire, and its positions are closed, the largest first,
 * each down to the next smaller bracket, until what is left suffices. The venue places an order at the price at which nothing of the account would be left, the
 * bankruptcy price; what the book does not take of it the insurance fund takes over at that price, and gains or loses the
 * difference to the mark. Forced orders pay no fee.
 */
public final class Liquidation {
    private final OrderTable table;
    private final OrderRecorder recorder;
    private final PaperMarket market;
    private final FundingPayments funding;
    private final Set<Long> isolatedOrderIds = new HashSet<>();

    public Liquidation(OrderTable table, OrderRecorder recorder, PaperMarket market, FundingPayments funding) {
        this.table = table;
        this.recorder = recorder;
        this.market = market;
        this.funding = funding;
    }

    void run(PaperAccount account, String asset) {
        final List<Position> positions = new ArrayList<>();
        for (final Holding holding : account.holdings(Market.USDM)) {
            if (holding.listing().rules().terms().settleAsset().equals(asset)
                    && !account.settings().isIsolated(holding.listing())) {
                expireOrders(holding);
                positions.addAll(holding.positions());
            }
        }
        positions.removeIf(position -> position.lots() == 0 || funding.mark(position.listing()) == null);
        positions.sort(Comparator.comparingLong(this::notionalUnits).reversed());
        for (final Position position : positions) {
            Margin margin = Margin.of(account, asset, funding, null, null);
            while (position.lots() != 0 && margin.balanceUnits() < margin.maintenanceUnits()) {
                close(account, position, margin.balanceUnits());
                margin = Margin.of(account, asset, funding, null, null);
            }
        }
    }

    /** Closes one position with isolated margin at a price, and leaves the rest of the account as it is. */
    public void closeIsolated(PaperAccount account, Position position, long priceTicks, long bankruptcyTicks) {
        final long lots = Math.abs(position.lots());
        expireOrders(account.holding(position.listing()));
        final PaperOrder order = place(account, position, bankruptcyTicks, lots);
        isolatedOrderIds.add(order.orderId());
        recorder.onFill(order, priceTicks, lots, false);
        recorder.commit();
    }

    /** Auto-deleveraging: closes a part of every position in a contract at its mark price, rounded up to the step. Their orders expire. */
    public void deleverage(Listing listing, long partPpm) {
        final PaperMark mark = funding.mark(listing);
        if (mark == null) {
            throw new IllegalArgumentException(
                    "deleverage needs a perpetual with a mark price, but " + listing + " has none");
        }
        final long step = listing.rules().quantityStepLots();
        for (final PaperAccount account : List.copyOf(table.accounts())) {
            final Holding holding = account.findHolding(listing);
            if (holding == null || holding.isFlat()) {
                continue;
            }
            expireOrders(holding);
            for (final Position position : List.copyOf(holding.held())) {
                final long heldLots = Math.abs(position.lots());
                final long lots = Math.min(
                        heldLots, Math.max(1, Math.ceilDiv(Decimals.product(heldLots, partPpm, -6), step)) * step);
                recorder.onFill(
                        place(account, position, mark.markTicks(), lots, ClientOrderIds.DELEVERAGING),
                        mark.markTicks(),
                        lots,
                        false);
            }
        }
        recorder.commit();
    }

    /** Whether {@link #closeIsolated} has placed this order since the venue started. */
    public boolean isIsolated(PaperOrder order) {
        return isolatedOrderIds.contains(order.orderId());
    }

    private long notionalUnits(Position position) {
        return Math.abs(Margin.notionalUnits(position, funding.mark(position.listing())));
    }

    private void expireOrders(Holding holding) {
        for (final PaperOrder order : List.copyOf(holding.open())) {
            market.book(holding.listing()).remove(order);
            recorder.expire(order, "LIQUIDATION");
        }
    }

    private void close(PaperAccount account, Position position, long balanceUnits) {
        final PaperMark mark = funding.mark(position.listing());
        if (mark == null) {
            throw new IllegalStateException("a position that was not marked cannot be liquidated");
        }
        final long limitTicks = bankruptcyTicks(position, mark, balanceUnits);
        final PaperOrder order = place(account, position, limitTicks, closedLots(position, mark));
        market.book(position.listing()).take(order);
        if (order.status().isOpen()) {
            final long lots = order.leavesLots();
            final long worthUnits = position.listing()
                    .notionalUnits(
                            mark.markTicks() - limitTicks,
                            lots * order.terms().side().opposite().sign());
            recorder.insure(order, limitTicks, mark, worthUnits);
        }
    }

    /** So much that the rest is of a smaller bracket; in the smallest, everything. */
    private static long closedLots(Position position, PaperMark mark) {
        final long lots = Math.abs(position.lots());
        final long notionalUnits = Math.abs(mark.notionalUnits(position));
        final long floorUnits = MarginBracket.of(notionalUnits).floorUnits();
        final long keptLots = floorUnits == 0 ? 0 : Decimals.share(lots, floorUnits - 1, notionalUnits);
        final long step = position.listing().rules().quantityStepLots();
        return lots - keptLots + keptLots % step;
    }

    /** Where the whole position could be closed for exactly what the account has; a little better where ticks are coarse. */
    static long bankruptcyTicks(Position position, PaperMark mark, long balanceUnits) {
        final long unitsPerTick = Math.max(1, position.listing().notionalUnits(1, Math.abs(position.lots())));
        final long lossTicks = Math.floorDiv(balanceUnits, unitsPerTick);
        return Math.max(1, mark.markTicks() - Long.signum(position.lots()) * lossTicks);
    }

    private PaperOrder place(PaperAccount account, Position position, long limitTicks, long lots) {
        return place(account, position, limitTicks, lots, ClientOrderIds.FORCED + table.nextOrderId());
    }

    private PaperOrder place(PaperAccount account, Position position, long limitTicks, long lots, String name) {
        final Listing listing = position.listing();
        final Parameters parameters = new Parameters();
        try {
            parameters.put("symbol", listing.symbol());
            parameters.put("newClientOrderId", name);
            parameters.put("side", position.lots() > 0 ? "SELL" : "BUY");
            parameters.put("type", "LIMIT");
            parameters.put("timeInForce", "IOC");
            parameters.put("price", listing.price(limitTicks));
            parameters.put("quantity", listing.quantity(lots));
            parameters.put("positionSide", position.side().name());
            parameters.put("reduceOnly", "true");
        } catch (Refusal impossible) {
            throw new IllegalStateException("the venue's liquidation order was rejected", impossible);
        }
        return recorder.accept(
                recorder.receive(Market.USDM, account.name(), parameters).orderId());
    }
}
