package io.lockstep.history.pairs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.history.VenueStandIn;
import io.lockstep.history.download.HistorySettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The responses have the documented fields of each exchange. */
final class PairScannerTest {
    private static final Ticker ETH = new Ticker("ETH", "USDT", 20, 19, 21, 0.01, 10, 600);

    private static final String BINANCE_RULES = """
        'marginAsset':'USDT','filters':[{'filterType':'LOT_SIZE','stepSize':'1','minQty':'1','maxQty':'9'},
        {'filterType':'PRICE_FILTER','tickSize':'0.01'}]""";
    private static final String BYBIT_RULES = """
        'contractType':'LinearPerpetual','settleCoin':'USDT','fundingInterval':480,'lotSizeFilter':{'qtyStep':'1'},
        'priceFilter':{'tickSize':'0.01'}""";
    private static final String OKX_RULES = """
        'instType':'SWAP','uly':'#-USDT','settleCcy':'USDT','ctValCcy':'#','ctVal':'1000','ctMult':'1','tickSz':'0.01',
        'lotSz':'1','minSz':'1','maxLmtSz':'9'""";

    private final List<String> warnings = new ArrayList<>();

    @AutoClose
    private final VenueStandIn venue = new VenueStandIn("2025-02-10T12:30");

    @TempDir
    private Path folder;

    PairScannerTest() throws IOException {}

    private void respond(String pathPart, String json) {
        venue.faults.add(new VenueStandIn.Fault(pathPart, 200, "", json.replace('\'', '"')));
    }

    private List<Ticker> select(String exchange, String rule) throws IOException {
        return new PairScanner(HistorySettings.load(null, venue.settings(folder)), exchange, venue, warnings::add)
                .select(PairRule.parse(rule))
                .pairs();
    }

    private void respondAsBinance() {
        final String listed = BINANCE_RULES + ",'quoteAsset':'USDT','status':";
        respond("exchangeInfo", """
            {'symbols':[{'symbol':'ETHUSDT','baseAsset':'ETH',%1$s'TRADING','contractType':'PERPETUAL'},
             {'symbol':'BTCUSDT','baseAsset':'BTC',%1$s'TRADING','contractType':'CURRENT_QUARTER'},
             {'symbol':'OLDUSDT','baseAsset':'OLD',%1$s'BREAK'}, {'symbol':'NEWUSDT','baseAsset':'NEW',%1$s'TRADING'}]}
            """.formatted(listed));
        respond("ticker/24hr", """
            [{'symbol':'ETHUSDT','lastPrice':'20','openPrice':'10','quoteVolume':'600'},
             {'symbol':'BTCUSDT','lastPrice':'90','openPrice':'90','quoteVolume':'500'},
             {'symbol':'OLDUSDT','lastPrice':'1','openPrice':'1','quoteVolume':'900'},
             {'symbol':'NEWUSDT','lastPrice':'0.00','openPrice':'0.00','quoteVolume':'0.00'}]""");
        respond("ticker/bookTicker", "[{'symbol':'ETHUSDT','bidPrice':'19','askPrice':'21'}]");
    }

    @Test
    void shouldDownloadCandlesOnlyForThePairsThatReachTheirLine() throws IOException {
        respondAsBinance();

        assertThat(select("binance", "spot USDT; top 1 by volume; age >= 3d; range 2d >= 0"))
                .containsExactly(ETH);
        assertThat(venue.requests("ETHUSDT")).isNotEmpty();
        assertThat(venue.requests("BTCUSDT")).isEmpty();
    }

    @Test
    void shouldFailRatherThanDropAPairWithoutData() {
        respondAsBinance();
        for (int i = 0; i < 50; i++) {
            venue.faults.add(new VenueStandIn.Fault("BTCUSDT", 500, "", "down"));
        }

        assertThatThrownBy(() -> select("binance", "spot USDT; age >= 3d")).hasMessageContaining("BTCUSDT");
    }

    @Test
    void shouldSelectOnlyPerpetualsAtBinance() throws IOException {
        respondAsBinance();
        assertThat(select("binance", "perpetual USDT")).containsExactly(ETH);

        respondAsBinance();
        assertThatThrownBy(() -> select("binance", "spot EUR")).hasMessageContaining("trades no spot pair in EUR");
    }

    @Test
    void shouldConvertTheVolumeOfASwapAtOkx() throws IOException {
        respond("public/instruments", """
            {'code':'0','data':[{'instId':'ETH-USDT-SWAP','state':'live','ctType':'linear',%s},
             {'instId':'BTC-USDT-SWAP','state':'suspend','ctType':'linear','tickSz':'0.01'}]}""".formatted(OKX_RULES.replace("#", "ETH")));
        respond("market/tickers", """
            {'code':'0','data':[{'instId':'BTC-USDT-SWAP','last':'1','bidPx':'','askPx':'','open24h':'1','volCcy24h':'1'},
             {'instId':'ETH-USDT-SWAP','last':'20','bidPx':'19','askPx':'21','open24h':'10','volCcy24h':'30'}]}""");

        assertThat(select("okx", "perpetual USDT")).containsExactly(ETH);
    }

    @Test
    void shouldReadAllPagesAtBybit() throws IOException {
        final String page = """
            {'retCode':0,'result':{'nextPageCursor':'%s','list':[{'symbol':'%s','baseCoin':'ETH','quoteCoin':'USDT',
             'status':'Trading',%s}]}}""";
        respond("limit=1000$", page.formatted("first%3DA", "ETHUSDT-28MAR25", BYBIT_RULES));
        respond("cursor=first%3DA$", page.formatted("", "ETHUSDT", BYBIT_RULES));
        respond("market/tickers", """
            {'retCode':0,'result':{'list':[{'symbol':'ETHUSDT','lastPrice':'20','bid1Price':'19','ask1Price':'21',
             'prevPrice24h':'10','turnover24h':'600'}]}}""");

        assertThat(select("bybit", "perpetual USDT")).containsExactly(ETH);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        bybit   | 'symbolType':'innovation','deliveryTime':'0' | 2
        bybit   | 'symbolType':'commodity'                     | 1
        bybit   | 'symbolType':'stock'                         | 1
        bybit   | 'deliveryTime':'1739300000000'               | 1
        okx     | 'instCategory':'1','expTime':''              | 2
        okx     | 'instCategory':'3'                           | 1
        okx     | 'expTime':'1739300000000'                    | 1
        binance | 'deliveryDate':4133404800000                 | 2
        binance | 'deliveryDate':1739300000000                 | 1
        """)
    void shouldLeaveOutContractsThatCannotBeEntered(String exchange, String fields, int selected) throws IOException {
        respondAs(exchange, fields);

        assertThat(select(exchange, "perpetual USDT"))
                .hasSize(selected)
                .map(Ticker::base)
                .contains("ETH");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        okx     | 'settleCcy':'USDC'        | is settled in USDC
        okx     | 'ctVal':''                | has no ctVal
        okx     | 'last':'x'                | expected a decimal number
        bybit   | 'fundingInterval':0       | has a fundingInterval of zero
        bybit   | 'turnover24h':'x'         | expected a decimal number
        binance | 'filters':[]              | has no PRICE_FILTER.tickSize
        binance | 'quoteVolume':'x'         | expected a decimal number
        """)
    void shouldLeaveOutAndNameAnUnreadablePair(String exchange, String field, String reason) throws IOException {
        respondAs(exchange, field);

        assertThat(select(exchange, "perpetual USDT")).map(Ticker::base).containsExactly("ETH");
        assertThat(warnings).singleElement().asString().startsWith("XAU").contains(reason);
    }

    @ParameterizedTest
    @CsvSource({
        "okx, instId state ctType last bidPx askPx open24h volCcy24h tickSz expTime instCategory",
        "bybit, symbol baseCoin quoteCoin status lastPrice bid1Price ask1Price prevPrice24h turnover24h priceFilter",
        "binance, symbol baseAsset quoteAsset status lastPrice bidPrice askPrice openPrice quoteVolume filters"
    })
    void shouldKeepTheOtherPairWhicheverFieldOfATickerIsDamaged(String exchange, String fields) throws IOException {
        final List<String> damages = List.of(
                "null",
                "true",
                "{}",
                "''",
                "'x?'",
                "9".repeat(2_000),
                "'" + "9".repeat(20_000) + "'",
                "[".repeat(2_000) + "]".repeat(2_000));
        for (final String field : fields.split(" ", -1)) {
            for (final String damage : damages) {
                respondAs(exchange, "'" + field + "':" + damage);

                assertThat(select(exchange, "perpetual USDT"))
                        .as(field)
                        .map(Ticker::base)
                        .contains("ETH");
            }
        }
    }

    /** Lists ETH, and XAU with further fields. Each row serves as both instrument and ticker. */
    private void respondAs(String exchange, String fields) {
        final String row = switch (exchange) {
            case "okx" -> "'instId':'#-USDT-SWAP','state':'live','ctType':'linear','last':'1'," + OKX_RULES;
            case "bybit" ->
                "'symbol':'#USDT','baseCoin':'#','quoteCoin':'USDT','status':'Trading','lastPrice':'1'," + BYBIT_RULES;
            default ->
                "'symbol':'#USDT','baseAsset':'#','quoteAsset':'USDT','status':'TRADING','contractType':'PERPETUAL','lastPrice':'1',"
                        + BINANCE_RULES;
        };
        final String rows = "[{" + row.replace("#", "ETH") + "},{" + row.replace("#", "XAU") + "," + fields + "}]";
        if (exchange.equals("binance")) {
            respond("exchangeInfo", "{'symbols':" + rows + "}");
            List.of("24hr", "bookTicker").forEach(path -> respond(path, rows));
        } else {
            final String body = exchange.equals("okx")
                    ? "{'code':'0','data':" + rows + "}"
                    : "{'retCode':0,'result':{'list':" + rows + "}}";
            List.of("instruments", "tickers").forEach(path -> respond(path, body));
        }
    }

    @Test
    void shouldSelectOnlyWhatTheTestnetTradesToo() throws IOException {
        final PairScanner scanner =
                new PairScanner(HistorySettings.load(null, venue.settings(folder)), "okx", venue, _ -> {});
        respondAs("okx", "'state':'suspend'");
        respondAs("okx", "'state':'live'");

        assertThat(scanner.selectListedAt(scanner, PairRule.parse("perpetual USDT"))
                        .pairs())
                .map(Ticker::base)
                .containsExactly("ETH");
    }

    @Test
    void shouldLeaveOutScheduledSpotDelistings() throws IOException {
        final List<String> settings = new ArrayList<>(venue.settings(folder));
        settings.add("live.binance.spot-delistings.rest="
                + HistorySettings.load(null, settings).url("live.binance.spot-rest"));
        settings.add("live.binance.spot-delistings.api-key=key");
        respondAsBinance();
        respond("delist-schedule", "[{'delistTime':1739300000000,'symbols':['BTCUSDT']}]");

        assertThat(new PairScanner(HistorySettings.load(null, settings), "binance", venue, _ -> {})
                        .select(PairRule.parse("spot USDT"))
                        .pairs())
                .containsExactly(ETH);
    }
}
