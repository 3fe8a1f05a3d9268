package io.lockstep.gatewayingress.feed;

import io.lockstep.codecs.venue.VenueRegistry;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/** The source {@code synthetic}: a generated market in the wire format of {@link VenueRegistry#DEFAULT}. It has BTCUSDT and ETHUSDT;
 * {@code synthetic:SOLUSDT,XRPUSDT} adds the symbols that the methods call {@code extra}, each optionally a {@link SyntheticCoin}. */
public interface SyntheticSource {
    String NAME = "synthetic";
    int MAX_EXTRA = 200;

    /** A running synthetic market. */
    interface Frames extends FrameSource {
        /** Makes all prices jump to a multiple of their {@link #startPrice}, in billionths. */
        void movePrices(long startMultiplePpb);

        /** Adds a funding time to the regular ones. */
        void fundIn(long delayNs);
    }

    /** The markets of several exchanges, which follow the same prices. One thread must read them all. */
    interface Exchanges {
        /** @param number 0 is the plain synthetic market; the others add a moving basis and have other funding rates */
        FrameSource frames(int number, List<String> extra, long seed, long startNs);
    }

    static boolean is(String source) {
        return source.equals(NAME) || source.startsWith(NAME + ":");
    }

    /** @throws IllegalArgumentException for symbols that the synthetic market cannot have */
    static List<String> extra(String source) {
        final List<String> symbols = source.equals(NAME)
                ? List.of()
                : List.of(source.substring(NAME.length() + 1).split(",", -1));
        if (symbols.size() > MAX_EXTRA || !symbols.stream().allMatch(SyntheticCoin::isValid)) {
            throw new IllegalArgumentException("the synthetic market takes up to " + MAX_EXTRA
                    + " symbols of the form SOLUSDT, but the source is \"" + source + "\"");
        }
        final Set<String> standard = load().symbols(List.of());
        return symbols.stream()
                .distinct()
                .filter(symbol -> !standard.contains(SyntheticCoin.symbol(symbol)))
                .toList();
    }

    static SyntheticSource load() {
        return VenueRegistry.DEFAULT.load(SyntheticSource.class);
    }

    /** The symbols that each of its markets lists. */
    Set<String> symbols(List<String> extra);

    /** The trading rules of those of the instruments that it lists. */
    List<FeedInstrument> rules(List<String> extra, List<InstrumentKey> keys) throws IOException;

    /** In USDT. */
    double startPrice(String symbol);

    FrameSource frames(List<String> extra, long seed, long startNs);

    Exchanges exchanges(long seed);
}
