package io.lockstep.marketfiles;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.marketfiles.events.EventSource;
import io.lockstep.marketfiles.events.Market;
import io.lockstep.marketfiles.text.TextOptions;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.StringJoiner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The layouts of other tools and exchanges are read without options. */
final class LayoutsTest {
    private static final String FIRST =
            "2024-01-01T00:01:00Z ETHUSDT candle since 2024-01-01T00:00:00Z 10 12 9 11 volume 500";
    private static final String SECOND =
            "2024-01-01T00:02:00Z ETHUSDT candle since 2024-01-01T00:01:00Z 11 13 10 10.5 volume 700";

    @TempDir
    private Path folder;

    /** In the text, ~ is a line break and ` a double quote. */
    private Path file(String name, String text) throws IOException {
        final Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text.replace('~', '\n').replace('`', '"'));
    }

    private static Market market(Path file) throws IOException {
        try (EventSource source = MarketFiles.open(List.of(file), TextOptions.NONE)) {
            return source.instruments().getFirst().market();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[[1704067200000,10,12,9,11,500],[1704067260000,11.0,1.3e1,10,10.5,700.0]]",
                "[~  [~    1704067200000,~ 10, 12, 9, 11, 500~  ],~  [1704067260000,11,13,10,10.5,700]~]~",
                "[1704067200000,10,12,9,11,500]~[1704067260000,11,13,10,10.5,700]~",
                "[{`date`:1704067200000,`open`:10,`high`:12,`low`:9,`close`:11,`volume`:500,`info`:{`a`:[[1]]}},"
                        + "{`volume`:700,`date`:1704067260000,`open`:11,`high`:13,`low`:10,`close`:10.5,`rsi`:NaN}]",
                "{`t`:1704067200,`o`:10,`h`:12,`l`:9,`c`:11,`v`:500}~{`t`:1704067260,`o`:11,`h`:13,`l`:10,`c`:10.5,`v`:700}",
                "{`columns`:[`time`,`close`,`high`,`low`,`open`,`volume`],`index`:[0,1],"
                        + "`data`:[[1704067200,11,12,9,10,500],[1704067260,10.5,13,10,11,700]]}",
                // Responses of Bybit (newest first) and Kraken.
                "{`retCode`:0,`result`:{`list`:[[`1704067260000`,`11`,`13`,`10`,`10.5`,`700`,`1`],"
                        + "[`1704067200000`,`10`,`12`,`9`,`11`,`500`,`1`]]}}",
                "{`error`:[],`result`:{`X`:[[1704067200,`10`,`12`,`9`,`11`,`10.7`,`500`,3],"
                        + "[1704067260,`11`,`13`,`10`,`10.5`,`11`,`700`,4]],`last`:1}}",
                // Gate, Coinbase and Bitfinex.
                "1704067200,500,11,12,9,10~1704067260,700,10.5,13,10,11",
                "[[1704067260,10,13,11,10.5,700],[1704067200,9,12,10,11,500]]",
                "[[1704067200000,10,11,12,9,500],[1704067260000,11,10.5,13,10,700]]",
                // NumPy's savetxt.
                "1.704067200000000000e+12,1.0e+01,1.2e+01,9.0e+00,1.1e+01,5.0e+02~1.704067260000000000e+12,11,13,10,10.5,700",
                "[Date],[Open],[High],[Low],[Close],[Volume]~2024-01-01 00:00,10,12,9,11,500~2024-01-01 00:01,11,13,10,10.5,700",
                "Ticker,Date,Open,High,Low,Close,Volume~ETH-USDT,2024-01-01 00:00,10,12,9,11,500~ETH-USDT,2024-01-01 00:01,11,13,10,10.5,700"
            })
    void shouldReadCandles(String text) throws IOException {
        assertThat(Told.by(file("ethusdt.txt", text))).containsExactly(FIRST, SECOND);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Price,Close,High,Low,Open,Volume~Ticker,ETH-USDT,ETH-USDT,ETH-USDT,ETH-USDT,ETH-USDT~Datetime,,,,,",
                "sep=,~Ticker,ETH-USDT,ETH-USDT,ETH-USDT,ETH-USDT,ETH-USDT~Price,Close,High,Low,Open,Volume~Date,,,,,",
                "Date,`('Close', 'ETH-USDT')`,`('High', 'ETH-USDT')`,`('Low', 'ETH-USDT')`,`('Open', 'ETH-USDT')`,`('Volume', 'ETH-USDT')`"
            })
    void shouldReadTheHeadersOfYfinance(String header) throws IOException {
        final Path file = file(
                "download.csv",
                header + "~2024-01-01 00:00:00+00:00,11,12,9,10,500~2024-01-01 00:01:00+00:00,10.5,13,10,11,700");

        assertThat(Told.by(file)).containsExactly(FIRST, SECOND);
    }

    @Test
    void shouldReadEachTickerOfAYfinanceDownload() throws IOException {
        final Path file = file("download.csv", """
                Price,Close,Close,High,High,Low,Low,Open,Open,Volume,Volume
                Ticker,AAPL,ETH-USDT,AAPL,ETH-USDT,AAPL,ETH-USDT,AAPL,ETH-USDT,AAPL,ETH-USDT
                Date,,,,,,,,,,
                2024-01-01 00:00,,11,,12,,9,,10,,500
                2024-01-01 00:01,2,10.5,4,13,1,10,3,11,5,700
                """);

        assertThat(Told.by(file))
                .containsExactly(
                        FIRST, "2024-01-01T00:02:00Z AAPL candle since 2024-01-01T00:01:00Z 3 4 1 2 volume 5", SECOND);
        assertThat(Told.by(TextOptions.NONE.withSymbol("eth-usdt"), file)).containsExactly(FIRST, SECOND);
    }

    /** The small quantity of the first case once made Kraken's trades look like funding rates. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "1704067200,90.540000,0.05 | 0.05@90.54",
                "1704067200.0,90.54,0.05,s,l,,77 | SELL 0.05@90.54 #77",
                "1704067200,90.54,0.05, | 0.05@90.54",
                "90.54,0.05,1704067200.0,b,m,,77 | BUY 0.05@90.54 #77",
                "1704067200.000000, 215782675, 90.54, 0.05, 1 | SELL 0.05@90.54 #215782675",
                "1704067200.000000, 215782675, 90.54, 0.05, 2 | BUY 0.05@90.54 #215782675",
                "1704067200.000000, 5427, 90.54, -2 | SELL 2@90.54 #5427",
                "100022, 1704067200000, 90.54, 0.05, sell | SELL 0.05@90.54 #100022",
                "[[1704067200000,`135`,null,`sell`,90.54,23.0,2082.42]] | SELL 23@90.54 #135",
                "[{`info`:{`p`:`1`},`timestamp`:1704067200000,`id`:`135`,`side`:`buy`,`price`:90.54,`amount`:2,`fees`:[{}]}] | BUY 2@90.54 #135",
                "instrument_name,trade_id,side,price,size,created_time~BCH-EUR,6,buy,90.54,2,1704067200000 | BUY 2@90.54 #6",
                "exchange,symbol,timestamp,local_timestamp,id,side,price,amount~kraken,BCH/EUR,1704067200000000,1704067200004000,,buy,90.54,2 | BUY 2@90.54"
            })
    void shouldReadTrades(String text, String trade) throws IOException {
        assertThat(Told.by(file("BCHEUR.txt", text))).containsExactly("2024-01-01T00:00:00Z BCHEUR trade " + trade);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1704067200,90.54,90.55~1704067201,90.55,90.56",
                "1704067200,0.05,90.54~1704067201,3,90.55",
                "time,interest,value~1704067200,90.54,7~1704067201,90.55,8~1704067202,90.55,8"
            })
    void shouldNotTakeAnyThreeColumnsForTrades(String text) throws IOException {
        final Path file = file("x.csv", text);

        assertThatThrownBy(() -> Told.by(file)).hasMessageContaining("--columns");
    }

    @Test
    void shouldReadHeaderlessTablesDespiteAnOddFirstRowOrMissingVolumes() throws IOException {
        assertThat(Told.by(file("a.csv", "1704067200,n/a,1~1704067201,90.5,2~1704067202,90.6,3")))
                .hasSize(2);
        assertThat(Told.by(file("b.csv", "Export,,~1704067201,90.5,2~1704067202,90.6,3")))
                .hasSize(2);
        assertThat(Told.by(file("c.json", "[[1704067200,2,3,1,2,null],[1704067260,2,3,1,2,7]]")))
                .hasSize(2);
    }

    @Test
    void shouldReadAFreqtradeDataFolder() throws IOException {
        final String candles = "[[1704067200000,10,12,9,11,500],[1704067260000,11,13,10,10.5,700]]";
        final Path spot = file("ETH_USDT-1m.json", candles);
        final Path futures = file("futures/ETH_USDT_USDT-1m-futures.json", candles);
        final Path funding =
                file("futures/ETH_USDT_USDT-8h-funding_rate.json", "[[1704096000017,-0.0001,0.0,0.0,0.0,0.0]]");
        file("futures/ETH_USDT_USDT-8h-mark.json", candles);
        file("futures/leverage_tiers_USDT.json", "{`updated`:`2024`,`data`:{`ETH`:[{`tier`:1,`maxLeverage`:50}]}}");

        assertThat(MarketFiles.paths(List.of(folder.toString()))).containsExactly(spot, futures, funding);
        assertThat(market(spot)).isEqualTo(Market.SPOT);
        assertThat(market(futures)).isEqualTo(Market.LINEAR);
        assertThat(Told.by(futures, funding))
                .containsExactly(FIRST, SECOND, "2024-01-01T08:00:00.017Z ETHUSDT funding -0.0001");
    }

    @Test
    void shouldReadATardisFolder() throws IOException {
        final String trades = "exchange,symbol,timestamp,local_timestamp,id,side,price,amount~"
                + "binance-futures,BTCUSDT,1704067200000000,1704067200004000,1,buy,5,2";
        file("binance-futures_liquidations_2024-01-01_BTCUSDT.csv", trades.replace(",1,", ",,"));
        final Path file = file("binance-futures_trades_2024-01-01_BTCUSDT.csv", trades);
        file("binance-futures_book_snapshot_5_2024-01-01_BTCUSDT.csv", """
                exchange,symbol,timestamp,local_timestamp,asks[0].price,asks[0].amount,bids[0].price,bids[0].amount
                binance-futures,BTCUSDT,1704067201000000,1704067201004000,6,1,5,2
                """);
        file("binance-futures_derivative_ticker_2024-01-01_BTCUSDT.csv", """
                exchange,symbol,timestamp,local_timestamp,funding_timestamp,funding_rate,open_interest,last_price,index_price,mark_price
                binance-futures,BTCUSDT,1704067200000000,1704067200004000,,,7,5,,
                binance-futures,BTCUSDT,1704067202000000,1704067202004000,1704096000000000,0.0001,7,5,5.4,5.5
                """);

        assertThat(market(file)).isEqualTo(Market.LINEAR);
        assertThat(Told.by(MarketFiles.paths(List.of(folder.toString())).toArray(Path[]::new)))
                .containsExactly(
                        "2024-01-01T00:00:00Z BTCUSDT trade BUY 2@5 #1",
                        "2024-01-01T00:00:01Z BTCUSDT quote 2@5 1@6",
                        "2024-01-01T00:00:02Z BTCUSDT mark 5.5 index 5.4 funding 0.0001 at 2024-01-01T08:00:00Z");
    }

    /** Sorted by the exchange's timestamp, the level at 99 would come back after its removal. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldKeepBookUpdatesInTheirOrderOfArrival(boolean hasArrivalTimes) throws IOException {
        final Path file = file("book.csv", "symbol,timestamp," + (hasArrivalTimes ? "local_timestamp" : "other") + """
                ,is_snapshot,side,price,amount
                X,1704067200000000,1704067200100000,true,bid,98,1
                X,1704067200000000,1704067200100000,true,ask,101,1
                X,1704067205000000,1704067205100000,false,bid,99,5
                X,1704067202000000,1704067205200000,false,bid,99,0
                X,1704067206000000,1704067206100000,false,ask,101,2
                """);

        assertThat(Told.by(file))
                .containsExactly(
                        "2024-01-01T00:00:00Z X depth snapshot bid 1@98 ask 1@101",
                        "2024-01-01T00:00:05Z X depth bid 5@99",
                        "2024-01-01T00:00:05Z X depth bid 0@99",
                        "2024-01-01T00:00:06Z X depth ask 2@101");
    }

    /** Prices from 10^-10 to 10^6, and volumes up to 10^18. */
    @Test
    void shouldReadJsonAndCsvAlikeAtAnyMagnitude() throws IOException {
        final Random random = new Random(24);
        for (int round = 0; round < 60; round++) {
            final int scale = random.nextInt(15) - 2;
            final StringJoiner json = new StringJoiner("],[", "[[", "]]");
            final StringJoiner csv = new StringJoiner("~", "time,open,high,low,close,volume~", "");
            final BigDecimal low = BigDecimal.valueOf(1_000 + random.nextInt(9_000), scale);
            final BigDecimal high = low.add(low.ulp());
            final BigDecimal volume = BigDecimal.valueOf(1 + random.nextInt(999_999), -scale);
            for (int row = 0; row < 3; row++) {
                final String fields =
                        "%d,%s,%s,%s,%s,%s".formatted(1_704_067_200 + 60 * row, low, high, low, high, volume);
                json.add(fields);
                csv.add(fields);
            }
            final List<String> candles = Told.by(file("a.json", json.toString()));

            assertThat(candles)
                    .isEqualTo(Told.by(file("a.csv", csv.toString())))
                    .hasSize(3);
            assertThat(candles.getFirst())
                    .contains(" " + low.stripTrailingZeros().toPlainString() + " ");
        }
    }
}
