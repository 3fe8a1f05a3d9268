package io.lockstep.gatewayegress.venue.okx;

import io.lockstep.gatewayegress.venue.Skipping;
import io.lockstep.gatewayegress.venue.UnreadableItem.Kind;
import io.lockstep.gatewayegress.venue.VenuePosition;
import io.lockstep.gatewayegress.venue.protocol.AssetNames;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** OKX has no margin mode for an instrument: each order names one, and each mode has its own position. */
final class MarginModes {
    private record Held(String symbol, String mode) {}

    private final Set<String> isolated = new HashSet<>();
    private final Consumer<String> onChange;
    private Set<Held> positions = Set.of();
    private boolean hasReadPositions;

    /**
     * @param onChange receives a symbol whose mode has changed, by selection or with its position, such as one that was
     *     opened on the website. The margin terms that were read before are those of the other mode.
     */
    MarginModes(Consumer<String> onChange) {
        this.onChange = onChange;
    }

    void use(String symbol, boolean isIsolated) {
        final boolean wasIsolated = isIsolated(symbol);
        if (isIsolated) {
            isolated.add(symbol);
        } else {
            isolated.remove(symbol);
        }
        if (wasIsolated != isIsolated(symbol)) {
            onChange.accept(symbol);
        }
    }

    /** Reads a list of all positions, and remembers their modes. An exit needs the mode even if its position is unreadable. */
    List<VenuePosition> read(FlatJson body, Skipping skipping) throws IOException {
        final Set<Held> open = new HashSet<>();
        final List<VenuePosition> all = body.present("data", (json, p) -> {
            final String mode = json.optional(p + "mgnMode");
            final Optional<VenuePosition> position =
                    skipping.read(Kind.POSITION, json.find(p + "instId"), () -> OkxHoldings.position(json, p));
            if (position.isEmpty() || !isMode(mode)) {
                final String symbol =
                        AssetNames.isSymbol(json.optional(p + "instId")) ? json.optional(p + "instId") : "";
                positions.stream()
                        .filter(known -> symbol.isEmpty() || known.symbol.equals(symbol))
                        .forEach(open::add);
            }
            if (position.filter(each -> each.quantityUnits() == 0).isEmpty()) {
                open.add(new Held(json.optional(p + "instId"), mode));
            }
            return position;
        });
        hasReadPositions = true;
        replacePositions(open);
        return all;
    }

    /** A fill may open a position whose exits cannot wait for the next list of positions. */
    void onFill(String symbol, String mode) {
        if (isMode(mode) && !positions.contains(new Held(symbol, mode))) {
            final Set<Held> open = new HashSet<>(positions);
            open.add(new Held(symbol, mode));
            replacePositions(open);
        }
    }

    private void replacePositions(Set<Held> open) {
        final Map<String, Boolean> before = new TreeMap<>();
        Stream.concat(positions.stream(), open.stream())
                .forEach(each -> before.put(each.symbol, isIsolated(each.symbol)));
        positions = open;
        before.forEach((symbol, wasIsolated) -> {
            if (wasIsolated != isIsolated(symbol)) {
                onChange.accept(symbol);
            }
        });
    }

    /** Until then, {@link #isIsolated} may not be the mode of an open position. */
    boolean hasReadPositions() {
        return hasReadPositions;
    }

    boolean hasPosition(String symbol, boolean isIsolated) {
        return positions.contains(new Held(symbol, name(isIsolated)));
    }

    /** An exit must name the mode of its position, whichever is selected. */
    boolean isIsolated(String symbol) {
        final boolean selected = isolated.contains(symbol);
        return selected ^ (hasPosition(symbol, !selected) && !hasPosition(symbol, selected));
    }

    private static boolean isMode(String text) {
        return text.equals(name(true)) || text.equals(name(false));
    }

    static String name(boolean isIsolated) {
        return isIsolated ? "isolated" : "cross";
    }
}
