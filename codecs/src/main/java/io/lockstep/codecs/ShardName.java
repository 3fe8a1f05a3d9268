package io.lockstep.codecs;

import io.lockstep.codecs.outbox.PositionSide;
import io.lockstep.codecs.venue.InstrumentName;
import io.lockstep.codecs.venue.VenueRegistry;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The name of a shard in commands and output: {@code BTCUSDT.spot#0}. */
public final class ShardName {
    private static final Pattern PARTS = Pattern.compile("(?is)(.*?)(?:\\.(long|short))?(?:#(\\d+))?");

    /** A part that a typed name omits is null. */
    private record Parts(
            String instrument,
            @Nullable String side,
            @Nullable String account) {
        static Parts of(String name) {
            final Matcher parts = PARTS.matcher(name);
            return parts.matches()
                    ? new Parts(parts.group(1), parts.group(2), parts.group(3))
                    : new Parts(name, null, null);
        }

        boolean allows(Parts known) {
            return (side == null || side.equalsIgnoreCase(known.side))
                    && (account == null || account.equals(known.account));
        }
    }

    private ShardName() {}

    public static String of(Enum<?> venue, String symbol, Enum<?> side, int accountId) {
        return VenueRegistry.instrumentName(venue, symbol)
                + (side.name().equals(PositionSide.NET.name())
                        ? ""
                        : "." + side.name().toLowerCase(Locale.ROOT)) + "#" + accountId;
    }

    /** The instrument in a name that a cell has given to a shard or an instrument. */
    public static InstrumentName instrument(String cellName) {
        final InstrumentName name = InstrumentName.parseOrLiteral(Parts.of(cellName).instrument);
        return VenueRegistry.EXCHANGES.stream()
                .filter(exchange -> exchange.markets().stream()
                        .anyMatch(market -> market.suffix().equals(name.suffix())))
                .findFirst()
                .map(exchange -> new InstrumentName(exchange.name(), name.market(), name.spelling(), name.suffix()))
                .orElse(name);
    }

    /** A form with the exchange's name that {@link #select} accepts, such as {@code okx:BTCUSDT.perp}. */
    public static String typed(String cellName, boolean needsAccount) {
        final Parts parts = Parts.of(cellName);
        return instrument(cellName).qualified()
                + (parts.side == null ? "" : "." + parts.side)
                + (needsAccount ? "#" + parts.account : "");
    }

    /** The shards that a typed name can mean: any form of {@link InstrumentName}, optionally with position side and account. */
    public static <T> List<T> select(String text, List<T> shards, Function<T, String> nameOf) {
        final List<T> exact = shards.stream()
                .filter(each -> nameOf.apply(each).equalsIgnoreCase(text))
                .toList();
        if (!exact.isEmpty()) {
            return exact;
        }
        final Parts parts = Parts.of(text);
        final InstrumentName typed = InstrumentName.parseOrLiteral(parts.instrument);
        final Function<T, InstrumentName> instrumentOf = each -> instrument(nameOf.apply(each));
        // The punctuation of a bare symbol must not decide which exchange receives an order.
        final List<T> named = typed.market() == null
                ? shards.stream()
                        .filter(each -> typed.matches(instrumentOf.apply(each)))
                        .toList()
                : typed.select(shards, instrumentOf);
        return named.stream()
                .filter(each -> parts.allows(Parts.of(nameOf.apply(each))))
                .toList();
    }
}
