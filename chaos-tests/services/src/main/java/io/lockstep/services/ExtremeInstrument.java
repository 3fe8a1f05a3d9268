package io.lockstep.services;

import io.lockstep.codecs.log.Venue;
import java.math.BigDecimal;
import java.util.List;

/**
 * An instrument at an extreme of the exchanges' lists: the largest or smallest contract, tick, step or price, or an unusual name.
 *
 * @param price a typical one, in the quote asset for one of the base asset
 * @param step of quantities, which count contracts
 * @param minNotional in the quote asset; 0 at OKX, which has no such rule
 * @param contractSize in the base asset; 1 except for OKX's perpetuals
 */
public record ExtremeInstrument(
        Venue venue,
        String symbol,
        String base,
        String quote,
        BigDecimal price,
        BigDecimal tick,
        BigDecimal step,
        BigDecimal minQuantity,
        BigDecimal maxQuantity,
        BigDecimal minNotional,
        BigDecimal contractSize) {
    /** The columns are the record's components. HUGE is invented: its contract is ten times the largest real one. */
    private static final String TABLE = """
        BINANCE_SPOT BTCUSDT             BTC             USDT 100000       0.01    0.00001  0.00001  9000        5      1
        BINANCE_SPOT SHIBUSDT            SHIB            USDT 0.00001      1e-8    1        1        46116860414 1      1
        BINANCE_SPOT 1INCHUSDT           1INCH           USDT 0.25         0.0001  0.1      0.1      900000      5      1
        BINANCE_SPOT DOGEBTC             DOGE            BTC  0.000002     1e-8    1        1        90000000    0.0001 1
        BINANCE_SPOT BTCBIDR             BTC             BIDR 800000000    1       0.000001 0.000001 90          20000  1
        BINANCE_USDM BTCUSDT             BTC             USDT 100000       0.1     0.001    0.001    1000        100    1
        BINANCE_USDM YFIUSDT             YFI             USDT 5000         1       0.001    0.001    500         5      1
        BINANCE_USDM 1000PEPEUSDT        1000PEPE        USDT 0.01         1e-7    1        1        800000000   5      1
        BINANCE_USDM 1000SATSUSDT        1000SATS        USDT 0.00002      1e-8    1        1        60000000000 5      1
        BINANCE_USDM 1000000MOGUSDT      1000000MOG      USDT 0.5          0.0001  0.1      0.1      4000000     5      1
        BINANCE_USDM 1MBABYDOGEUSDT      1MBABYDOGE      USDT 0.001        1e-7    1        1        900000000   5      1
        BINANCE_USDM 4USDT               4               USDT 0.02         0.00001 1        1        30000000    5      1
        BINANCE_USDM 币安人生USDT            币安人生            USDT 0.2          0.00001 1        1        4000000     5      1
        BINANCE_USDM 我踏马来了USDT          我踏马来了           USDT 0.02         0.00001 1        1        30000000    5      1
        BINANCE_USDM BTCU                BTC             U    100000       0.1     0.001    0.001    1000        100    1
        BINANCE_USDM BTCUSDT_991225      BTC             USDT 100000       0.1     0.001    0.001    500         5      1
        BYBIT_SPOT   BTCUSDT             BTC             USDT 100000       0.1     0.000001 0.000001 230         5      1
        BYBIT_SPOT   YFIUSDT             YFI             USDT 5000         1       0.00001  0.00001  15          5      1
        BYBIT_SPOT   BABYDOGEUSDT        BABYDOGE        USDT 5e-10        1e-13   1        1        26e12       5      1
        BYBIT_SPOT   ETHBTC              ETH             BTC  0.03         1e-6    0.00001  0.00001  7700        6.5e-5 1
        BYBIT_SPOT   USD1USDT            USD1            USDT 1            0.0001  0.01     0.01     4000000     5      1
        BYBIT_LINEAR BTCUSDT             BTC             USDT 100000       0.1     0.001    0.001    1500        5      1
        BYBIT_LINEAR 10000SATSUSDT       10000SATS       USDT 0.0002       1e-8    100      100      410000000   5      1
        BYBIT_LINEAR 1000000BABYDOGEUSDT 1000000BABYDOGE USDT 0.0005       1e-7    100      100      200000000   5      1
        BYBIT_LINEAR 1000PEPEPERP        1000PEPE        USDC 0.01         1e-6    100      100      50000000    5      1
        OKX_SPOT     BTC-USDT            BTC             USDT 100000       0.1     1e-8     0.00001  9999999999  0      1
        OKX_SPOT     YFI-USDT            YFI             USDT 5000         1       0.000001 0.0001   1e12        0      1
        OKX_SPOT     BABYDOGE-USDT       BABYDOGE        USDT 2e-9         1e-12   1        1e9      1e16        0      1
        OKX_SPOT     LUNA-USDT           LUNA            USDT 0.00002      1e-8    0.000001 0.01     1e12        0      1
        OKX_SPOT     LTC-OKB             LTC             OKB  4            0.001   0.000001 0.01     1e12        0      1
        OKX_SWAP     BTC-USDT-SWAP       BTC             USDT 100000       0.1     0.01     0.01     1e8         0      0.01
        OKX_SWAP     YFI-USDT-SWAP       YFI             USDT 5000         1       1        1        1e8         0      0.0001
        OKX_SWAP     1INCH-USDT-SWAP     1INCH           USDT 0.25         0.0001  1        1        1e8         0      1
        OKX_SWAP     EWJ-USD_UM-SWAP     EWJ             USD  90           0.01    1        1        1e8         0      1
        OKX_SWAP     DOGE-USDT-SWAP      DOGE            USDT 0.2          0.00001 0.01     0.01     1e8         0      1000
        OKX_SWAP     SHIB-USDT-SWAP      SHIB            USDT 0.00001      1e-9    0.1      0.1      1e11        0      1e6
        OKX_SWAP     PEPE-USDT-SWAP      PEPE            USDT 0.00001      1e-9    0.1      0.1      1e8         0      1e7
        OKX_SWAP     BABYDOGE-USDT-SWAP  BABYDOGE        USDT 2e-9         1e-11   1        1        1e8         0      1e9
        OKX_SWAP     HUGE-USDT-SWAP      HUGE            USDT 2e-10        1e-13   1        1        1e8         0      1e10
        """;

    public static List<ExtremeInstrument> all() {
        return TABLE.lines().map(line -> parse(line.split(" +", -1))).toList();
    }

    public static List<ExtremeInstrument> of(Venue venue) {
        return all().stream().filter(each -> each.venue == venue).toList();
    }

    public static ExtremeInstrument named(Venue venue, String symbol) {
        return of(venue).stream()
                .filter(each -> each.symbol.equals(symbol))
                .findFirst()
                .orElseThrow();
    }

    private static ExtremeInstrument parse(String[] row) {
        return new ExtremeInstrument(
                Venue.valueOf(row[0]),
                row[1],
                row[2],
                row[3],
                plain(row[4]),
                plain(row[5]),
                plain(row[6]),
                plain(row[7]),
                plain(row[8]),
                plain(row[9]),
                plain(row[10]));
    }

    private static BigDecimal plain(String number) {
        return new BigDecimal(new BigDecimal(number).toPlainString());
    }

    /** The exchange's response to a request for its instruments, with these {@linkplain #entry entries}. */
    public static String response(Venue venue, List<String> entries) {
        final String envelope = switch (venue) {
            case OKX_SPOT, OKX_SWAP, OKX_FUTURES -> "{\"data\":[%s],\"code\":\"0\"}";
            case BYBIT_SPOT, BYBIT_LINEAR -> "{\"result\":{\"list\":[%s]},\"retCode\":0}";
            default -> "{\"symbols\":[%s]}";
        };
        return envelope.formatted(String.join(",", entries));
    }

    /** Binance appends the delivery date to the symbol of a dated contract. */
    public boolean isDated() {
        return symbol.matches(".*_\\d{6}");
    }

    /** The JSON object that the exchange lists for the instrument. */
    public String entry() {
        final String entry = switch (venue) {
            case OKX_SPOT, OKX_SWAP -> """
                {'instType':'%s','instId':'<symbol>','uly':'<base>-<quote>','baseCcy':'<base>','quoteCcy':'<quote>',
                'settleCcy':'<quote>','ctVal':'<contract>','ctMult':'1','ctValCcy':'<base>','ctType':'linear','expTime':'',
                'tickSz':'<tick>','lotSz':'<step>','minSz':'<min>','maxLmtSz':'<max>','state':'live'}""".formatted(venue == Venue.OKX_SPOT ? "SPOT" : "SWAP");
            case BYBIT_SPOT, BYBIT_LINEAR -> """
                {'symbol':'<symbol>','baseCoin':'<base>','quoteCoin':'<quote>','settleCoin':'<quote>','status':'Trading',
                'contractType':'LinearPerpetual','fundingInterval':480,'deliveryTime':'0',
                'priceFilter':{'tickSize':'<tick>','minPrice':'<tick>','maxPrice':'<maxPrice>'},
                'lotSizeFilter':{'basePrecision':'<step>','qtyStep':'<step>','minOrderQty':'<min>','maxOrderQty':'<max>',
                'maxMktOrderQty':'<max>','maxMarketOrderQty':'<max>','minOrderAmt':'<notional>','minNotionalValue':'<notional>'}}""";
            default ->
                """
                {'symbol':'<symbol>','baseAsset':'<base>','quoteAsset':'<quote>','marginAsset':'<quote>','status':'TRADING',
                'contractType':'%s','deliveryDate':%d,'pricePrecision':%d,'quantityPrecision':%d,
                'filters':[{'filterType':'PRICE_FILTER','tickSize':'<tick>','minPrice':'<tick>','maxPrice':'<maxPrice>'},
                {'filterType':'LOT_SIZE','stepSize':'<step>','minQty':'<min>','maxQty':'<max>'},
                {'filterType':'MARKET_LOT_SIZE','stepSize':'<step>','minQty':'<min>','maxQty':'<max>'},
                {'filterType':'NOTIONAL','minNotional':'<notional>','maxNotional':'90000000000'},
                {'filterType':'PERCENT_PRICE','multiplierUp':'1.15','multiplierDown':'0.85'}]}""".formatted(
                                isDated() ? "CURRENT_QUARTER" : "PERPETUAL",
                                isDated() ? 4_101_868_800_000L : 4_133_404_800_000L,
                                tick.scale(),
                                step.scale());
        };
        return entry.replace("\n", "")
                .replace('\'', '"')
                .replace("<symbol>", symbol)
                .replace("<base>", base)
                .replace("<quote>", quote)
                .replace("<tick>", tick.toPlainString())
                .replace("<step>", step.toPlainString())
                .replace("<min>", minQuantity.toPlainString())
                .replace("<max>", maxQuantity.toPlainString())
                .replace("<maxPrice>", price.movePointRight(3).toPlainString())
                .replace("<notional>", minNotional.toPlainString())
                .replace("<contract>", contractSize.toPlainString());
    }
}
