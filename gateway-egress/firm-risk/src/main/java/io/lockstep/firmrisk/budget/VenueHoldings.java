package io.lockstep.firmrisk.budget;

import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayegress.venue.VenueBalance;
import io.lockstep.gatewayegress.venue.VenuePosition;
import io.lockstep.statemachine.engine.ledger.PositionSide;
import io.lockstep.statemachine.engine.market.Venue;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** One account's spot wallets or derivative positions as its venue reports them, and the part of them that no budget covers. */
final class VenueHoldings {
    private static final double ONE = 1e8;

    private Map<Holding, Double> reported = Map.of();
    private Map<Holding, Double> previousUnmanaged = Map.of();
    private Map<Holding, Double> unmanaged = Map.of();
    private boolean isRead;
    private boolean isCompared;
    private boolean hasBeenCompared;
    private long readNs;

    /** @param startNs the timeout of the first reading starts here */
    VenueHoldings(long startNs) {
        readNs = startNs;
    }

    void onReading(int accountId, Venue venue, List<VenueBalance> balances, List<VenuePosition> positions, long nowNs) {
        reported = new HashMap<>();
        if (VenueRegistry.isSpot(venue)) {
            balances.forEach(balance -> reported.put(
                    new Holding(accountId, venue, balance.asset(), PositionSide.NET),
                    balance.exactWalletUnits().doubleValue() / ONE));
        } else {
            positions.forEach(position -> reported.put(
                    new Holding(accountId, venue, position.symbol(), side(position)), position.quantityUnits() / ONE));
        }
        reported.values().removeIf(quantity -> quantity == 0);
        isRead = true;
        isCompared = false;
        readNs = nowNs;
    }

    private static PositionSide side(VenuePosition position) {
        return position.side() == VenuePosition.Side.BOTH
                ? PositionSide.NET
                : PositionSide.valueOf(position.side().name());
    }

    /**
     * Compares a new reading with the cell. Fills between the two make them differ for a moment, so a difference counts only as far as
     * two readings in a row show it. Opening balances and deposits that the cell has booked count at once.
     */
    void compare(int accountId, CellView cell) {
        if (!isRead || isCompared) {
            return;
        }
        final Set<Holding> all = new HashSet<>(reported.keySet());
        cell.positions.keySet().stream()
                .filter(holding -> holding.accountId() == accountId)
                .forEach(all::add);
        final Map<Holding, Double> current = new HashMap<>();
        final boolean isFirst = !hasBeenCompared;
        unmanaged = new HashMap<>();
        for (final Holding holding : all) {
            final double position = cell.positions.getOrDefault(holding, 0.0);
            final double seen = Math.abs(reported.getOrDefault(holding, 0.0) - position);
            final double booked = Math.abs(cell.expected.getOrDefault(holding, position) - position);
            current.put(holding, seen);
            unmanaged.put(
                    holding,
                    Math.max(booked, isFirst ? seen : Math.min(seen, previousUnmanaged.getOrDefault(holding, 0.0))));
        }
        unmanaged.values().removeIf(quantity -> quantity < 1 / ONE);
        previousUnmanaged = current;
        isCompared = true;
        hasBeenCompared = true;
    }

    boolean hasBeenCompared() {
        return hasBeenCompared;
    }

    long readNs() {
        return readNs;
    }

    Map<Holding, Double> reported() {
        return reported;
    }

    Map<Holding, Double> unmanaged() {
        return unmanaged;
    }
}
