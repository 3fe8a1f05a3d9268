package io.lockstep.gatewayingress.feed;

import io.lockstep.codecs.log.Venue;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/** Instruments as people name them: {@code spot:BTCUSDT}, {@code usdm:BTCUSDT}, or {@code BTCUSDT} for every market. */
public final class Symbols {
    private Symbols() {}

    /** What a venue is called: the last word of its name, in lower case. */
    public static String market(Venue venue) {
        return venue.name().substring(venue.name().indexOf('_') + 1).toLowerCase(Locale.ROOT);
    }

    /**
     * Numbers them from 0, in the order of the markets.
     *
     * @param markets of the exchange in question
     * @throws IllegalArgumentException that says what is wrong
     */
    public static List<InstrumentKey> parse(List<String> names, List<Venue> markets) {
        final List<InstrumentKey> keys = new ArrayList<>();
        final Set<String> used = new TreeSet<>();
        for (final Venue venue : markets) {
            for (final String name : names) {
                final String symbol = symbol(name.strip(), venue);
                if (!symbol.isEmpty() && used.add(venue + " " + symbol)) {
                    keys.add(new InstrumentKey(keys.size(), venue, symbol));
                }
            }
        }
        for (final String name : names) {
            if (markets.stream().allMatch(venue -> symbol(name.strip(), venue).isEmpty())) {
                throw new IllegalArgumentException("symbols: " + name + " must have one of the forms "
                        + markets.stream()
                                .map(venue -> market(venue) + ":SYMBOL")
                                .toList() + " or SYMBOL");
            }
        }
        return keys;
    }

    /** @return empty where the name is of another market */
    private static String symbol(String name, Venue venue) {
        final int colon = name.indexOf(':');
        final boolean isOfVenue = colon < 0 || name.substring(0, colon).equalsIgnoreCase(market(venue));
        return isOfVenue ? name.substring(colon + 1).toUpperCase(Locale.ROOT) : "";
    }
}
