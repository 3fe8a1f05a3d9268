package io.lockstep.history.pairs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.history.VenueStandIn;
import io.lockstep.history.download.HistorySettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The responses have the documented fields of each exchange. */
final class PairScannerTest {
    private static final Ticker ETH = new Ticker("ETH", "USDT", 20, 19, 21, 0.01, 10, 600);

    @AutoClose
    private final VenueStandIn venue = new VenueStandIn("2025-02-10T12:30");

    @TempDir
    private Path folder;

    PairScannerTest() throws IOException {}

    private void respond(String pathPart, String json) {
        venue.faults.add(new VenueStandIn.Fault(pathPart, 200, "", json.replace('\'', '"')));
    }

    private List<Ticker> select(String exchange, String rule) throws IOException {
        return new PairScanner(HistorySettings.load(null, venue.settings(folder)), exchange, venue, _ -> {})
                .select(PairRule.parse(rule))
                .pairs();
    }

    private void respondAsBinance() {
        final String listed = "'quoteAsset':'USDT','filters':[{'stepSize':'1'},{'tickSize':'0.01'}],'status':";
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
            {'code':'0','data':[{'instId':'ETH-USDT-SWAP','state':'live','ctType':'linear','tickSz':'0.01'},
             {'instId':'BTC-USDT-SWAP','state':'suspend','ctType':'linear','tickSz':'0.01'}]}""");
        respond("market/tickers", """
            {'code':'0','data':[{'instId':'BTC-USDT-SWAP','last':'1','bidPx':'','askPx':'','open24h':'1','volCcy24h':'1'},
             {'instId':'ETH-USDT-SWAP','last':'20','bidPx':'19','askPx':'21','open24h':'10','volCcy24h':'30'}]}""");

        assertThat(select("okx", "perpetual USDT")).containsExactly(ETH);
    }

    @Test
    void shouldReadAllPagesAtBybit() throws IOException {
        final String page = """
            {'retCode':0,'result':{'nextPageCursor':'%s','list':[{'symbol':'%s','baseCoin':'ETH','quoteCoin':'USDT',
             'status':'Trading','priceFilter':{'tickSize':'0.01'}}]}}""";
        respond("limit=1000$", page.formatted("first%3DA", "ETHUSDT-28MAR25"));
        respond("cursor=first%3DA$", page.formatted("", "ETHUSDT"));
        respond("market/tickers", """
            {'retCode':0,'result':{'list':[{'symbol':'ETHUSDT','lastPrice':'20','bid1Price':'19','ask1Price':'21',
             'prevPrice24h':'10','turnover24h':'600'}]}}""");

        assertThat(select("bybit", "perpetual USDT")).containsExactly(ETH);
    }
}
