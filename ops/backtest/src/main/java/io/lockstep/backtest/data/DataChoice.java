package io.lockstep.backtest.data;

import io.lockstep.codecs.venue.InstrumentName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a user wants of the market data.
 *
 * @param symbols typed names; empty selects all instruments
 * @param folder the exchange whose Freqtrade folder to use, if there are several; may be empty
 * @param exchanges those that options or a cell file name
 * @param inContracts whether quantities must have the unit of a live cell, because its file supplies limits and parameters, or a
 *     tick strategy counts them
 */
public record DataChoice(List<String> symbols, String folder, Set<String> exchanges, boolean inContracts) {
    public static DataChoice of(List<String> symbols) {
        return new DataChoice(symbols, "", Set.of(), false);
    }

    /** For files that have already been selected by the symbols. */
    public DataChoice withoutSymbols() {
        return new DataChoice(List.of(), "", namedExchanges(), inContracts);
    }

    /** The symbols that state an exchange. */
    List<InstrumentName> qualified() {
        return symbols.stream()
                .flatMap(text -> Stream.ofNullable(InstrumentName.tryParse(text)))
                .filter(name -> !name.exchange().isEmpty())
                .toList();
    }

    Set<String> namedExchanges() {
        return Stream.concat(exchanges.stream(), qualified().stream().map(InstrumentName::exchange))
                .collect(Collectors.toSet());
    }

    /**
     * The candidates that any symbol selects, in the order of the symbols. A symbol without a market or an exchange selects all that have it.
     */
    public <T> List<T> select(List<T> candidates, Function<T, InstrumentName> nameOf) {
        if (symbols.isEmpty()) {
            return candidates;
        }
        final Map<String, List<T>> bySymbol = candidates.stream()
                .collect(Collectors.groupingBy(each -> nameOf.apply(each).symbol()));
        final Map<String, List<T>> bySpelling = new HashMap<>();
        for (final T each : candidates) {
            final InstrumentName name = nameOf.apply(each);
            for (final String suffix : List.of("", name.isDerivative() ? ".USDM" : ".SPOT")) {
                bySpelling
                        .computeIfAbsent(joined(name.spelling()) + suffix, _ -> new ArrayList<>())
                        .add(each);
            }
        }
        final Set<T> selected = new LinkedHashSet<>();
        for (final String text : symbols) {
            final InstrumentName typed = InstrumentName.tryParse(text);
            final List<T> named =
                    typed == null ? List.of() : select(typed, bySymbol.getOrDefault(typed.symbol(), List.of()), nameOf);
            final List<T> spelled = bySpelling.getOrDefault(joined(text), List.of());
            // Within one exchange the spelling decides: BTC-USDT is not BTC-USDT-SWAP, and BRK.B has no suffix.
            final long exchangeCount = Stream.concat(named.stream(), spelled.stream())
                    .map(each -> nameOf.apply(each).exchange())
                    .distinct()
                    .count();
            selected.addAll(named.isEmpty() || (exchangeCount == 1 && !spelled.isEmpty()) ? spelled : named);
        }
        return List.copyOf(selected);
    }

    private static <T> List<T> select(InstrumentName typed, List<T> candidates, Function<T, InstrumentName> nameOf) {
        return typed.suffix().isEmpty() && !typed.spelling().endsWith("-SWAP")
                ? candidates.stream()
                        .filter(each -> typed.matches(nameOf.apply(each)))
                        .toList()
                : typed.select(candidates, nameOf);
    }

    /** A mistyped exchange must not leave a test with only the other leg. */
    void requireExchanges(List<InstrumentName> known) throws IOException {
        for (final InstrumentName typed : qualified()) {
            if (!known.isEmpty() && known.stream().noneMatch(typed::matches)) {
                throw new IOException("no data for " + typed + ": use one of "
                        + known.stream()
                                .map(InstrumentName::qualified)
                                .distinct()
                                .collect(Collectors.joining(", ")));
            }
        }
    }

    static String joined(String symbol) {
        return symbol.toUpperCase(Locale.ROOT).replace("-", "").replace("/", "").replace("_", "");
    }
}
