package io.lockstep.venue.exchange.account;

import io.lockstep.venue.exchange.common.Decimals;
import io.lockstep.venue.exchange.common.VenueLimits;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.order.PaperTrade;
import io.lockstep.venue.exchange.order.PositionSide;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What an account has on one instrument: its orders, its trades, and its positions. */
public final class Holding {

    private final Listing listing;
    private final Map<String, PaperOrder> latestByClientOrderId = new HashMap<>();
    private final TreeMap<Long, PaperOrder> all = new TreeMap<>();
    private final TreeMap<Long, PaperOrder> open = new TreeMap<>();
    private final List<PaperTrade> trades = new ArrayList<>();
    private final Map<PositionSide, Position> positions = new EnumMap<>(PositionSide.class);

    private final List<Position> held = new ArrayList<>(2);

    Holding(Listing listing) {
        this.listing = listing;
        for (final PositionSide side : PositionSide.values()) {
            positions.put(side, new Position(listing, side));
        }
    }

    /** Of a side, empty where there was none yet. */
    public Position position(PositionSide side) {
        final Position position = positions.get(side);
        if (position == null) {
            throw new IllegalStateException("the paper account has no position on the side " + side);
        }
        return position;
    }

    public void add(PaperOrder order) {
        if (!isOpen(order.clientOrderId())) {
            name(order);
        }
        all.put(order.orderId(), order);
        open.put(order.orderId(), order);
    }

    /** The order has ended. */
    public void end(PaperOrder order) {
        open.remove(order.orderId());
    }

    /** The order is to be known no longer. */
    public void forget(PaperOrder order) {
        all.remove(order.orderId());
        forgetName(order);
    }

    /** The order can be found by its client order id. */
    public void name(PaperOrder order) {
        latestByClientOrderId.put(order.clientOrderId(), order);
    }

    /** The order cannot be found by its client order id any more. */
    public void forgetName(PaperOrder order) {
        latestByClientOrderId.remove(order.clientOrderId(), order);
    }

    public void add(PaperTrade trade) {
        if (trades.size() >= VenueLimits.TRADES) {
            trades.subList(0, VenueLimits.TRADES / 10).clear();
        }
        trades.add(trade);
        final Position position = position(trade.positionSide());
        position.add(trade);
        held.remove(position);
        if (position.lots() != 0) {
            held.add(position);
        }
    }

    public Listing listing() {
        return listing;
    }

    /** Open orders, the oldest first. */
    public Collection<PaperOrder> open() {
        return open.values();
    }

    /** All orders that are remembered, the oldest first. */
    public Collection<PaperOrder> all() {
        return all.values();
    }

    /** All trades that are remembered, the oldest first. */
    public List<PaperTrade> trades() {
        return trades;
    }

    /** Those of a time, the oldest first, by the venue's clock. */
    public List<PaperTrade> tradesBetween(long startNs, long endNs) {
        int low = 0;
        int high = trades.size();
        while (low < high) {
            final int middle = (low + high) >>> 1;
            if (trades.get(middle).timeNs() < startNs) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        int end = low;
        while (end < trades.size() && trades.get(end).timeNs() <= endNs) {
            end++;
        }
        return trades.subList(low, end);
    }

    /** One of each side: only one is ever of something, or in hedge mode two. */
    public Collection<Position> positions() {
        return positions.values();
    }

    /** Bought less sold since the ledger began. */
    public long positionLots() {
        return positions.values().stream().mapToLong(Position::lots).sum();
    }

    /** Whether there is none, in neither direction. */
    public boolean isFlat() {
        return held.isEmpty();
    }

    /** The positions that are not flat. Not to be changed. */
    public List<Position> held() {
        return held;
    }

    /** Whether it has neither a position nor an open order. */
    public boolean isIdle() {
        return isFlat() && open.isEmpty();
    }

    /** Profit of closing all positions at a price, before the fee. */
    public long unrealisedUnits(long priceTicks) {
        long units = 0;
        for (final Position position : positions.values()) {
            units = Decimals.sum(units, position.unrealisedUnits(priceTicks));
        }
        return units;
    }

    /** When the position last changed, by the venue's clock; 0 is never. */
    public long updatedNs() {
        return trades.isEmpty() ? 0 : trades.getLast().timeNs();
    }

    /** Of all orders with this client order id the one that was accepted last. */
    public @Nullable PaperOrder find(String clientOrderId) {
        return latestByClientOrderId.get(clientOrderId);
    }

    /** Whether an open order has this client order id: only among those it must be unique. */
    public boolean isOpen(String clientOrderId) {
        final PaperOrder latest = latestByClientOrderId.get(clientOrderId);
        return latest != null && latest.status().isOpen();
    }

    /** The first of the trades from this id on, as an index. */
    public int indexOf(long tradeId) {
        int low = 0;
        int high = trades.size();
        while (low < high) {
            final int middle = (low + high) >>> 1;
            if (trades.get(middle).tradeId() < tradeId) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** @param lastTrades at most one, from which a gateway continues */
    record Totals(
            Market market,
            String symbol,
            int priceExponent,
            int quantityExponent,
            List<Position.Totals> positions,
            List<PaperTrade> lastTrades) {}

    Totals totals() {
        return new Totals(
                listing.market(),
                listing.symbol(),
                listing.rules().priceExponent(),
                listing.rules().quantityExponent(),
                positions.values().stream().map(Position::totals).toList(),
                trades.isEmpty() ? List.of() : List.of(trades.getLast()));
    }

    void restore(Totals totals) {
        if (totals.priceExponent != listing.rules().priceExponent()
                || totals.quantityExponent != listing.rules().quantityExponent()) {
            throw new IllegalStateException("the tick or lot of " + listing + " has changed");
        }
        totals.positions.forEach(each -> position(each.side()).restore(each));
        held.clear();
        positions.values().stream().filter(each -> each.lots() != 0).forEach(held::add);
        trades.clear();
        trades.addAll(totals.lastTrades);
    }
}
