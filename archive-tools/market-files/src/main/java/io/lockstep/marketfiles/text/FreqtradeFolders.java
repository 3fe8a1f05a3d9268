package io.lockstep.marketfiles.text;

import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;

/** Freqtrade keeps its files in EXCHANGE and EXCHANGE/futures. */
public final class FreqtradeFolders {
    private static final Set<String> EXCHANGES = Set.of(
            "binance",
            "binanceus",
            "binanceusdm",
            "bingx",
            "bitget",
            "bitmart",
            "bitvavo",
            "bybit",
            "coinbase",
            "gate",
            "gateio",
            "htx",
            "huobi",
            "hyperliquid",
            "kraken",
            "kucoin",
            "mexc",
            "myokx",
            "okx");

    private FreqtradeFolders() {}

    /** Empty unless the file is in the folder of a known or the configured exchange. */
    public static String exchangeOf(Path file, String configured) {
        final Path path = file.toAbsolutePath().normalize();
        final String name = String.valueOf(path.getFileName());
        final int folder = path.getNameCount() - (path.endsWith(Path.of("futures", name)) ? 3 : 2);
        final String found = folder < 0 ? "" : path.getName(folder).toString().toLowerCase(Locale.ROOT);
        return TextTable.isFreqtradeName(name) && (found.equals(configured) || EXCHANGES.contains(found)) ? found : "";
    }
}
