package io.lockstep.marketfiles.text;

import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognises exchanges in the columns, file names and folders of market data. Every method returns an empty text for none. */
public final class DataExchanges {
    private static final String NAMES =
            "binance[-_]?us(?!d)|binance|bingx|bitfinex|bitget|bitmart|bitmex|bitstamp|bitvavo|bybit"
                    + "|coinbase|deribit|gate[-_.]?io|gate|htx|huobi|hyperliquid|kraken|kucoin|mexc|myokx|okex|okx|upbit";
    private static final String MARKETS =
            "spot|futures|swap|linear|perps?|perpetuals?|usdm|coinm|um|cm|dm|delivery|derivatives";
    private static final Pattern WORD =
            Pattern.compile("(?i)(?<![a-z0-9])(" + NAMES + ")(?:[-_ ]?(?:" + MARKETS + "|data))*+(?![a-z0-9])");
    private static final Map<String, String> ALIASES =
            Map.of("okex", "okx", "myokx", "okx", "gateio", "gate", "huobi", "htx");

    private DataExchanges() {}

    /** The exchange of an id such as {@code okex-swap} or {@code Binance Futures}. */
    public static String ofId(String id) {
        final Matcher word = WORD.matcher(id);
        return word.matches() ? canonical(word.group(1)) : "";
    }

    private static String canonical(String name) {
        final String letters = name.toLowerCase(Locale.ROOT).replaceAll("[-_.]", "");
        return ALIASES.getOrDefault(letters, letters);
    }

    /** The exchange in a file's name, or else that of the innermost folder that is named after one. */
    public static String ofPath(Path file) {
        String found = ofName(String.valueOf(file.getFileName()));
        for (Path folder = file.toAbsolutePath().normalize().getParent();
                folder != null && found.isEmpty();
                folder = folder.getParent()) {
            found = ofId(String.valueOf(folder.getFileName()));
        }
        return found;
    }

    static String ofName(String name) {
        final Matcher word = WORD.matcher(name);
        // In HTX_USDT, the word is a coin.
        return word.find()
                        && !String.valueOf(FileNames.pair(name))
                                .startsWith(word.group(1).toUpperCase(Locale.ROOT))
                ? canonical(word.group(1))
                : "";
    }

    /** A file name without its exchange, which could otherwise be taken for the base asset of okx_BTC-USDT. */
    static String removeFrom(String name) {
        return WORD.matcher(name).replaceFirst("");
    }
}
