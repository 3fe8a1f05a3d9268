package io.lockstep.codecs.venue;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The coin behind a listed base asset. Exchanges list low-priced coins in multiples, and state that only in the asset's name.
 *
 * @param name SHIB for the assets SHIB, 1000SHIB and SHIB1000
 * @param multiple the number of coins in one unit of the listed asset, which is what a price refers to
 */
public record Coin(String name, long multiple) {
    private static final Pattern PREFIX = Pattern.compile("(10{3,9})(\\p{L}.*)");
    private static final Pattern SUFFIX = Pattern.compile("(\\p{L}{2,})(10{3,9})");

    /** A short remainder, as in 1MIL, belongs to the coin's own name. */
    private static final Pattern MILLION = Pattern.compile("1M(\\p{L}{3,})");

    public static Coin of(String baseAsset) {
        if (baseAsset.indexOf('1') < 0) {
            return new Coin(baseAsset, 1);
        }
        final Matcher prefix = PREFIX.matcher(baseAsset);
        if (prefix.matches()) {
            return new Coin(prefix.group(2), Long.parseLong(prefix.group(1)));
        }
        final Matcher suffix = SUFFIX.matcher(baseAsset);
        if (suffix.matches()) {
            return new Coin(suffix.group(1), Long.parseLong(suffix.group(2)));
        }
        final Matcher million = MILLION.matcher(baseAsset);
        return million.matches() ? new Coin(million.group(1), 1_000_000) : new Coin(baseAsset, 1);
    }
}
