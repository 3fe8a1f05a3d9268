package io.lockstep.chaostests.reference;

import io.lockstep.codecs.log.Venue;
import io.lockstep.services.ExtremeInstrument;
import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The two coins that the reference cell trades besides BTC and ETH. Its strategies' sources name them SOL and XRP. */
record ReferenceCoins(List<ExtremeInstrument> extremes) {
    private static final List<String> ORDINARY = List.of("SOL", "XRP");

    /** A name that is a number, and Binance's smallest tick and price. Older releases generate only coins like ETH. */
    static ReferenceCoins of(Installation installation) {
        return new ReferenceCoins(
                installation.hasExtremeInstruments()
                        ? Stream.of("4USDT", "1000SATSUSDT")
                                .map(symbol -> ExtremeInstrument.named(Venue.BINANCE_USDM, symbol))
                                .toList()
                        : List.of());
    }

    String source() {
        return "synthetic:"
                + (extremes.isEmpty()
                                ? ORDINARY.stream().map(coin -> coin + "USDT")
                                : extremes.stream().map(ReferenceCoins::entry))
                        .collect(Collectors.joining(","));
    }

    private static String entry(ExtremeInstrument coin) {
        return Stream.of(coin.price(), coin.tick(), coin.step(), coin.maxQuantity())
                .map(BigDecimal::toPlainString)
                .collect(Collectors.joining("/", coin.symbol() + "@", ""));
    }

    /** Further entries of the portfolio's list of pairs. */
    String perpetuals() {
        return extremes.isEmpty() ? "" : ", \"" + extremes.getLast().base() + "/USDT:USDT\"";
    }

    /** Replaces the names and start prices in a strategy's source. */
    String fillIn(String source) {
        String text = source;
        for (int i = 0; i < extremes.size(); i++) {
            final ExtremeInstrument coin = extremes.get(i);
            text = text.replaceAll(
                            "(?<=\"" + ORDINARY.get(i) + "\"(:|\\) \\?) )3000\\.0",
                            coin.price().toPlainString())
                    .replace('"' + ORDINARY.get(i) + '"', '"' + coin.base() + '"');
        }
        return text;
    }
}
