package io.lockstep.gatewayegress.venue.okx;

import io.lockstep.gatewayegress.venue.VenuePosition;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** OKX has no margin mode for an instrument: each order names one, and each mode has its own position. */
final class MarginModes {
    private final Set<String> isolated = new HashSet<>();
    private Set<String> positions = Set.of();
    private boolean hasReadPositions;

    void use(String symbol, boolean isIsolated) {
        if (isIsolated) {
            isolated.add(symbol);
        } else {
            isolated.remove(symbol);
        }
    }

    /** Reads a list of all positions, and remembers their modes. */
    List<VenuePosition> read(FlatJson body) throws IOException {
        final List<VenuePosition> all = OkxHoldings.positions(body);
        positions = IntStream.range(0, all.size())
                .filter(i -> all.get(i).quantityUnits() != 0)
                .mapToObj(i -> all.get(i).symbol() + body.optional("data." + i + ".mgnMode"))
                .collect(Collectors.toSet());
        hasReadPositions = true;
        return all;
    }

    /** Until then, {@link #isIsolated} may not be the mode of an open position. */
    boolean hasReadPositions() {
        return hasReadPositions;
    }

    boolean hasPosition(String symbol, boolean isIsolated) {
        return positions.contains(symbol + name(isIsolated));
    }

    /** An exit must name the mode of its position, whichever is selected. */
    boolean isIsolated(String symbol) {
        final boolean selected = isolated.contains(symbol);
        return selected ^ (hasPosition(symbol, !selected) && !hasPosition(symbol, selected));
    }

    static String name(boolean isIsolated) {
        return isIsolated ? "isolated" : "cross";
    }
}
