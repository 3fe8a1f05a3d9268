package io.lockstep.backtest.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.gatewayingress.feed.FeedInstrument;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TableMarketTest {
    @TempDir
    private Path folder;

    private PastMarket market(String name, String text) throws IOException {
        Files.writeString(folder.resolve(name), text);
        return Sources.open(List.of(folder.toString()), List.of());
    }

    @Test
    void shouldPlayCandlesThatCloseTogetherInOneStep() throws IOException {
        market("AAA-1m.csv", """
            time,open,high,low,close,volume
            2024-01-01 00:00,10.0,12.0,9.5,11.0,40
            2024-01-01 00:01,11.0,11.0,11.0,11.0,40
            """);
        final PastMarket both = market("BBB-1m.csv", """
            time,open,high,low,close,volume
            2024-01-01 00:00,5,6,4,4,8
            2024-01-01 00:01,4,4,4,4,8
            """);
        assertThat(Heard.of(both))
                .startsWith(
                        "00:00:00Z",
                        "0 opens at 10000",
                        "1 opens at 50000",
                        "00:00:59.999999999Z",
                        "0 candle 10000 12000 9500 11000, volume 40",
                        "1 candle 50000 60000 40000 40000, volume 8",
                        "00:01:59.999999999Z");
    }

    @Test
    void shouldGuessQuotesFromTrades() throws IOException {
        final PastMarket market = market("XYZ-trades.csv", "time,price,quantity,side\n1704067200000,1.25,3,sell\n");
        assertThat(Heard.of(market))
                .containsExactly("00:00:00Z", "0 SYNCED", "0 SELL 3@12500", "0 quote 3@12500 3@12501");
        assertThat(market.notes()).anyMatch(note -> note.contains("bid and ask of XYZ are estimated from trades"));
    }

    /** The last trade is often much smaller than what stands in the book. */
    @Test
    void shouldLetOrdersTakeAsMuchAsIsTradedInAMinute() throws IOException {
        final PastMarket market = market("XYZ-trades.csv", """
            time,price,quantity,side
            2024-01-01 00:00:00,1.25,3,sell
            2024-01-01 00:00:50,1.25,2,sell
            2024-01-01 00:01:10,1.25,1,sell
            2024-01-01 00:05:00,1.25,1,sell
            """);

        assertThat(Heard.of(market))
                .filteredOn(text -> text.contains("quote"))
                .extracting(text -> text.substring(0, 9))
                .containsExactly("0 quote 3", "0 quote 5", "0 quote 5", "0 quote 1");
    }

    /** A level that is crossed by a newer one is gone, even if the file never says so. */
    @Test
    void shouldTakeQuotesFromTheBookWhereThereAreNoOthers() throws IOException {
        final PastMarket market = market("XYZ-depth.csv", """
            EventTime,IsAsk,Price,Quantity
            1704067200000,0,99,1
            1704067200000,1,101,2
            1704067200100,0,101,3
            1704067200200,1,102,4
            """);
        assertThat(Heard.of(market))
                .containsExactly(
                        "00:00:00Z",
                        "0 SYNCED",
                        "0 book BUY 1@99000 SELL 2@101000",
                        "0 quote 1@99000 2@101000",
                        "00:00:00.100Z",
                        "0 update BUY 3@101000",
                        "00:00:00.200Z",
                        "0 update SELL 4@102000",
                        "0 quote 3@101000 4@102000");
    }

    /** A payment is due when a later one is announced. */
    @Test
    void shouldAnnounceFundingThatIsOnlyKnownAfterwards() throws IOException {
        market("XYZ-trades.csv", "time,price,quantity\n2024-01-01 07:59,50,1\n");
        final PastMarket market = market("XYZ-funding.csv", "time,funding_rate\n2024-01-01 08:00,0.0001\n");
        assertThat(Heard.of(market))
                .endsWith(
                        "08:00:00Z",
                        "0 mark 50000 100000 ppb, next at 2024-01-01T08:00:00Z",
                        "0 mark 50000 100000 ppb, next at 2024-01-01T16:00:00Z");
    }

    /** Quotes alone say what a position is worth, too. */
    @Test
    void shouldLetPositionsPayFundingWhereThereAreOnlyQuotes() throws IOException {
        market("XYZ-quotes.csv", "time,bid_price,ask_price\n2024-01-01 07:59,49,51\n");
        final PastMarket market = market("XYZ-funding.csv", "time,funding_rate\n2024-01-01 08:00,0.0001\n");

        assertThat(Heard.of(market)).endsWith("0 mark 50000 100000 ppb, next at 2024-01-01T16:00:00Z");
    }

    @Test
    void shouldTellNoTradesOfACandleInWhichNobodyTraded() throws IOException {
        final PastMarket market = market("AAA-1m.csv", """
            time,open,high,low,close,volume
            2024-01-01 00:00,10.0,10.0,10.0,10.0,40
            2024-01-01 00:01,10.0,10.0,10.0,10.0,0
            """);

        assertThat(Heard.of(market)).endsWith("00:01:59.999999999Z", "0 candle 10000 10000 10000 10000, volume 0");
    }

    /** Otherwise an order would fill at a price of an hour ago. */
    @Test
    void shouldTellOnlyTheShortestCandlesOfATime() throws IOException {
        market("AAA-1m.csv", """
            time,open,high,low,close
            2024-01-01 00:00,10,11,10,11
            2024-01-01 00:01,11,11,11,11
            """);
        final PastMarket market = market("AAA-2m.csv", """
            time,open,high,low,close
            2024-01-01 00:00,10,11,10,11
            2024-01-01 00:02,11,11,11,12
            """);

        assertThat(Heard.of(market))
                .filteredOn(text -> text.contains("candle"))
                .extracting(text -> text.substring(0, text.indexOf(',')))
                .containsExactly(
                        "0 candle 10000 11000 10000 11000",
                        "0 candle 11000 11000 11000 11000",
                        "0 candle 11000 12000 11000 12000");
    }

    @Test
    void shouldUseCandlesOnlyForBarsWhereThereAreQuotes() throws IOException {
        market("AAA-quotes.csv", "time,bid_price,ask_price\n2024-01-01 00:00:30,10,11\n");
        final PastMarket market = market("AAA-1m.csv", """
            time,open,high,low,close,volume
            2024-01-01 00:00,10,11,10,11,3
            2024-01-01 00:01,11,11,11,11,3
            """);

        assertThat(Heard.of(market))
                .filteredOn(text -> text.contains("candle"))
                .containsExactly(
                        "0 candle 10000 11000 10000 11000, volume 3, for bars only",
                        "0 candle 11000 11000 11000 11000, volume 3");
    }

    /** Both are called the same, and each has what its own files tell. */
    @Test
    void shouldTellSpotAndPerpetualApart() throws IOException {
        Files.createDirectories(folder.resolve("spot"));
        Files.createDirectories(folder.resolve("futures"));
        market("spot/XYZ-trades.csv", "time,price,quantity,side\n2024-01-01 00:00,50,3,sell\n");
        final PastMarket market = market(
                "futures/XYZ-quotes.csv", "time,bid_price,bid_qty,ask_price,ask_qty\n2024-01-01 00:01,49,1,51,2\n");

        assertThat(Heard.of(market))
                .filteredOn(text -> text.contains("quote"))
                .containsExactly("1 quote 3@50000 3@50001", "0 quote 1@49000 2@51000");
    }

    @Test
    void shouldFindWhatBeginsLateInAFile() throws IOException {
        final StringBuilder rows = new StringBuilder("time,symbol,price,quantity\n");
        for (int second = 0; second < 1_500; second++) {
            rows.append(1_704_067_200 + second).append(",AAA,1,1\n");
        }
        final PastMarket market = market("all.csv", rows + "1704070000,BBB,2,1\n");

        assertThat(market.instruments()).extracting(FeedInstrument::symbol).containsExactly("AAA", "BBB");
    }

    @Test
    void shouldKnowTheRulesOfWhatTheVenueLists() throws IOException {
        final PastMarket market = market("BTCUSDT-trades-2024-01.csv", "1,42000.1,0.5,21000,1704067200000,True\n");
        final FeedInstrument bitcoin = market.instruments().getFirst();
        assertThat(bitcoin.minNotionalUnits()).isPositive();
        assertThat(bitcoin.baseAsset()).isEqualTo("BTC");
    }

    @Test
    void shouldPreferTheQuoteAssetThatAllSymbolsShare() throws IOException {
        final String trade = "time,price,quantity\n1704067200000,1,1\n";
        market("BNBUSD-trades.csv", trade);

        assertThat(market("DOTUSD-trades.csv", trade).instruments())
                .extracting(FeedInstrument::baseAsset)
                .containsExactly("BNB", "DOT");
    }

    @Test
    void shouldSayWhatThereIsWhereNothingIsWanted() throws IOException {
        Files.writeString(folder.resolve("ETHUSDT-trades.csv"), "time,price,quantity\n1704067200000,1,1\n");
        assertThatThrownBy(() -> Sources.open(List.of(folder.toString()), List.of("BTCUSDT")))
                .hasMessage("no data for BTCUSDT: set --symbol to one of ETHUSDT");
    }
}
