package io.lockstep.gatewayegress.venue.okx;

import io.lockstep.gatewayegress.venue.VenueTrade;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Orders one instrument's fills as they happened. A liquidation that is booked before its entry would leave the owner a position that does not exist. */
final class FillSequence {
    private FillSequence() {}

    /** By id. The venue's own fills have negative ids, so each goes after the last fill that is not later. */
    static List<VenueTrade> sort(List<VenueTrade> trades) {
        final List<VenueTrade> byId = trades.stream()
                .sorted(Comparator.comparingLong(VenueTrade::tradeId))
                .toList();
        final List<VenueTrade> sorted = new ArrayList<>(byId);
        sorted.removeIf(trade -> trade.tradeId() < 0);
        for (VenueTrade forced : byId.subList(0, byId.size() - sorted.size())) {
            int index = sorted.size();
            while (index > 0 && sorted.get(index - 1).venueTimeNs() > forced.venueTimeNs()) {
                index--;
            }
            sorted.add(index, forced);
        }
        return sorted;
    }
}
