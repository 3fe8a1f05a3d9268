package io.lockstep.backtest.data;

import io.lockstep.codecs.venue.InstrumentName;
import io.lockstep.marketfiles.SampleCandles;
import io.lockstep.marketfiles.text.FreqtradeFolders;
import io.lockstep.marketfiles.text.TextTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Selects files by their paths, from folders that hold several exchanges and many pairs. */
final class DataFolders {
    private static final String SYNTHETIC = "the candles are synthetic: this result says nothing about a real market";

    private final String exchange;
    private final Set<String> symbols = new HashSet<>();
    private final boolean namesExchanges;

    DataFolders(DataChoice choice) {
        exchange = choice.folder().toLowerCase(Locale.ROOT);
        namesExchanges = !choice.namedExchanges().isEmpty();
        for (final String text : choice.symbols()) {
            final InstrumentName name = InstrumentName.tryParse(text);
            symbols.add(
                    DataChoice.joined(name == null ? text.replaceFirst("(?i)\\.(?:spot|usdm)$", "") : name.symbol()));
        }
    }

    /** Keeps the files of other symbols if there are no others, so that an error can list them. */
    List<Path> select(List<Path> files) throws IOException {
        final boolean hasExchange = !exchange.isEmpty()
                && files.stream().anyMatch(file -> exchangeOf(file).equals(exchange));
        final List<Path> ofExchange = files.stream()
                .filter(file -> !hasExchange || List.of("", exchange).contains(exchangeOf(file)))
                .toList();
        final List<Path> wanted = ofExchange.stream().filter(this::mayBeWanted).toList();
        final Map<String, String> exchanges = new HashMap<>();
        for (final Path file : wanted) {
            final String pair = String.valueOf(file.getFileName()).replaceFirst("-.*", "");
            final String other = exchangeOf(file).isEmpty() ? null : exchanges.put(pair, exchangeOf(file));
            if (!namesExchanges && other != null && !other.equals(exchangeOf(file))) {
                throw new IOException("the data has " + pair + " from both " + other + " and " + exchangeOf(file)
                        + ": set --source to the folder of one exchange, or name the exchanges in --symbol, as " + other
                        + ":SYMBOL");
            }
        }
        return wanted.isEmpty() ? ofExchange : wanted;
    }

    /** The mark candles that belong to the selected files. */
    List<Path> marksOf(List<Path> selected, List<Path> marks) {
        final Set<String> exchanges = selected.stream().map(this::exchangeOf).collect(Collectors.toSet());
        return marks.stream()
                .filter(file -> exchanges.contains(exchangeOf(file)) && mayBeWanted(file))
                .toList();
    }

    List<String> warnings(List<Path> selected) {
        final Stream<String> synthetic =
                selected.stream().anyMatch(SampleCandles::isMarked) ? Stream.of(SYNTHETIC) : Stream.empty();
        final Stream<String> otherExchanges = selected.stream()
                .map(this::exchangeOf)
                .distinct()
                .filter(each -> !exchange.isEmpty() && !each.isEmpty() && !each.equals(exchange))
                .map(each -> "the configured exchange is " + exchange + ", but the data is from " + each);
        return Stream.concat(synthetic, otherExchanges).toList();
    }

    private boolean mayBeWanted(Path file) {
        final String symbol = TextTable.freqtradeSymbol(String.valueOf(file.getFileName()));
        return symbol == null || symbols.isEmpty() || symbols.contains(DataChoice.joined(symbol));
    }

    private String exchangeOf(Path file) {
        return FreqtradeFolders.exchangeOf(file, exchange);
    }
}
