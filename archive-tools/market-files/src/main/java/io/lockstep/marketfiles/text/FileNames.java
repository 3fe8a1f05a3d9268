package io.lockstep.marketfiles.text;

import io.lockstep.codecs.venue.InstrumentName;
import io.lockstep.marketfiles.events.Market;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** What the names of files and folders tell about their content. */
final class FileNames {
    /** As Binance's data site has it: BTCUSDT-1m-2024-01.zip, BTCUSD_PERP-trades-2024-01-31.csv. */
    private static final Pattern BINANCE =
            Pattern.compile("([A-Z0-9]+(?:_(?:PERP|\\d{6}))?)-(?!USD)(?:[a-zA-Z]+|\\d+[a-z]+)-\\d{4}-\\d{2}.*");

    /** In drift_ETH-PERP and dydx_BTC-USD, the first word is no coin, and the second is no quote asset. */
    private static final String NO_PREFIX = "(?![A-Z0-9]+[-_](?:BTC|ETH|BNB)[-_](?:PERP|USD))";

    private static final Pattern PERPETUAL = Pattern.compile("(?i)(?<![A-Z0-9])([A-Z0-9]+)[-_]PERP(?![A-Z0-9])");

    private static final Pattern PAIR = Pattern.compile("(?<![A-Z0-9])" + NO_PREFIX + "([A-Z0-9]{2,12}?[-_/]?(?:"
            + String.join("|", InstrumentName.QUOTE_ASSETS) + ")(?:_PERP|-SWAP| PERPETUAL|\\.P)?)(?![A-Z0-9])");
    private static final Pattern FIRST_WORD = Pattern.compile("[\\p{L}\\p{N}]+");
    private static final Pattern INVERSE = Pattern.compile("[A-Z0-9]+USD_(?:PERP|\\d{6})");

    /** The innermost folder that names a market, in small letters. */
    private static final Pattern FOLDER =
            Pattern.compile(".*/(spot|futures/cm|futures|futures_usdt|usdm|linear|perps?|perpetuals?|swaps?)/.*");

    /** Freqtrade's names: BTC_USDT-1h.feather is spot, BTC_USDT_USDT-1h-futures.feather has a settlement asset and a type. */
    private static final Pattern FREQTRADE = Pattern.compile(
            "([A-Z0-9]+)_([A-Z0-9]+)(_[A-Z0-9]+)?-(?:trades|\\d+(?:[smhdw]|Mo))(-\\w+)?\\.(?i:feather|parquet|json|json\\.gz)");

    private static final Pattern TARDIS_SPOT = Pattern.compile(
            ".*-spot|binance|binance-us|bitfinex|bitstamp|coinbase|gate-io|gemini|huobi|kraken|kucoin|okex|upbit");

    /** Tardis's ids of the markets that report quantities in contracts. */
    private static final Pattern TARDIS_CONTRACTS = Pattern.compile(
            "okex-(swap|futures)|gate-io-futures|huobi-dm.*|kucoin-futures|bitmex|deribit|binance-delivery");

    /** The name of an OKX swap, or the folder in which Freqtrade stores the futures of Gate and KuCoin. */
    private static final Pattern CONTRACTS =
            Pattern.compile("(?i).*(USD[TC]?-SWAP[^/]*|/(gate|gateio|kucoin)/futures/.*)");

    private static final Pattern INTERVAL = Pattern.compile("-(\\d{1,3})([smhdw]|Mo)[-.]");
    private static final Map<String, Long> SECONDS =
            Map.of("s", 1L, "m", 60L, "h", 3_600L, "d", 86_400L, "w", 604_800L, "Mo", 2_678_400L);

    private FileNames() {}

    /** The candle length in a name of Freqtrade, with 31 days for a month; otherwise 0. */
    static long intervalNs(String name) {
        final Matcher interval = INTERVAL.matcher(file(name));
        return isFreqtrade(name) && interval.find()
                ? TimeUnit.SECONDS.toNanos(
                        Long.parseLong(interval.group(1)) * SECONDS.getOrDefault(interval.group(2), 0L))
                : 0;
    }

    static boolean isFreqtrade(String name) {
        return FREQTRADE.matcher(file(name)).matches();
    }

    static boolean isFreqtradeFunding(String name) {
        final Matcher freqtrade = FREQTRADE.matcher(file(name));
        return freqtrade.matches() && "-funding_rate".equals(freqtrade.group(4));
    }

    /** Most ids of derivatives cover both linear and inverse contracts. */
    static Market marketOfTardis(String exchange, String symbol) {
        if (exchange.equals("binance-futures") || (exchange.equals("bybit") && symbol.endsWith("USDT"))) {
            return Market.LINEAR;
        }
        return TARDIS_SPOT.matcher(exchange).matches() ? Market.SPOT : Market.UNKNOWN;
    }

    /** Whether the quantities are probably numbers of contracts, and not amounts of the base asset. */
    static boolean countsContracts(TextFile file, String exchange, String symbol) {
        return TARDIS_CONTRACTS.matcher(exchange).matches()
                || CONTRACTS.matcher(symbol).matches()
                || CONTRACTS
                        .matcher(file.path().toAbsolutePath().toString().replace('\\', '/'))
                        .matches();
    }

    /** The symbol, the word before {@code -PERP}, or whatever word the name begins with. */
    static String symbol(String name) {
        final String pair = pair(name);
        if (pair != null) {
            return pair;
        }
        final String file = file(name);
        final Matcher perpetual = PERPETUAL.matcher(file);
        if (perpetual.find()) {
            return perpetual.group(1).toUpperCase(Locale.ROOT);
        }
        final Matcher word = FIRST_WORD.matcher(file);
        return word.find() ? word.group().toUpperCase(Locale.ROOT) : file;
    }

    private static String file(String name) {
        return name.substring(name.lastIndexOf('/') + 1);
    }

    /** The symbol; null where no part of the name looks like one. */
    static @Nullable String pair(String name) {
        final String spelling = pairSpelling(name);
        return spelling == null ? null : joined(spelling);
    }

    /** Whether Binance's data site would give a file this name. */
    static boolean isBinanceArchive(String name) {
        return BINANCE.matcher(file(name)).matches();
    }

    /** The symbol with its separators; null where no part of the name looks like one. */
    static @Nullable String pairSpelling(String name) {
        final Matcher binance = BINANCE.matcher(file(name));
        if (binance.matches()) {
            return binance.group(1);
        }
        final Matcher freqtrade = FREQTRADE.matcher(file(name));
        if (freqtrade.matches() && !freqtrade.group(2).equals("PERP")) {
            return freqtrade.group(1) + "/" + freqtrade.group(2);
        }
        final String capitals = file(name).toUpperCase(Locale.ROOT);
        final Matcher pair = PAIR.matcher(DataExchanges.removeFrom(capitals));
        return pair.find() || pair.reset(capitals).find() ? pair.group(1) : null;
    }

    /** BTC/USDT, btc-usdt and BTC/USDT:USDT are BTCUSDT; the underscore of BTCUSD_PERP stays. */
    static String joined(String symbol) {
        return StatedName.of(symbol).symbol();
    }

    static Market market(TextFile file, String symbol, TableKind kind) {
        if (INVERSE.matcher(symbol).matches()) {
            return Market.INVERSE;
        }
        final Matcher folder = FOLDER.matcher(
                file.path().toAbsolutePath().toString().replace('\\', '/').toLowerCase(Locale.ROOT));
        if (folder.matches()) {
            return switch (folder.group(1)) {
                case "spot" -> Market.SPOT;
                case "futures/cm" -> Market.INVERSE;
                default -> Market.LINEAR;
            };
        }
        final Matcher freqtrade = FREQTRADE.matcher(file(file.name()));
        if (freqtrade.matches()) {
            return freqtrade.group(3) == null && freqtrade.group(4) == null ? Market.SPOT : Market.LINEAR;
        }
        // Spot has no funding and no marks; a contract in dollars may be inverse.
        final boolean isOfDerivative = kind == TableKind.FUNDING || kind == TableKind.MARKS;
        return isOfDerivative && !symbol.endsWith("USD") ? Market.LINEAR : Market.UNKNOWN;
    }
}
