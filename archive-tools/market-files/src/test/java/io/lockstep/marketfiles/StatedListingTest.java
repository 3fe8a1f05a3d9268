package io.lockstep.marketfiles;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.marketfiles.events.Market;
import io.lockstep.marketfiles.events.SourceInstrument;
import io.lockstep.marketfiles.events.SourceListing;
import io.lockstep.marketfiles.packed.PackedFile;
import io.lockstep.marketfiles.text.TextOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Exchanges, units and funding intervals come from the data. */
final class StatedListingTest {
    private static final String TRADE = "time,price,amount\n1704067200,1.5,1\n";
    private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);

    @TempDir
    private Path folder;

    private Path file(String name, String text) throws IOException {
        final Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private static List<SourceInstrument> instruments(Path... files) throws IOException {
        try (var source = MarketFiles.open(List.of(files), TextOptions.NONE)) {
            return source.instruments();
        }
    }

    private static List<String> warnings(Path... files) throws IOException {
        try (var source = MarketFiles.open(List.of(files), TextOptions.NONE)) {
            while (source.next()) {
                assertThat(source.timeNs()).isPositive();
            }
            return source.remarks();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "BTC-USDT_bybit_2021-01-01_history.csv, bybit, BTCUSDT",
        "okx_BTC-USDT.csv, okx, BTCUSDT",
        "Binance_BTC_USDT.csv, binance, BTCUSDT",
        "ADA-USDT-SWAP-trades-2024-03.csv, okx, ADAUSDT",
        "binance/okex-swap/BTCUSDT.csv, okx, BTCUSDT",
        "binanceusdm/BTCUSDT.csv, binance, BTCUSDT",
        "binanceus/BTCUSDT.csv, binanceus, BTCUSDT",
        "BTCUSDT-trades-2024-01.csv, binance, BTCUSDT",
        "bybit/BTCUSDT-trades-2024-01.csv, bybit, BTCUSDT",
        "my-bybit-bot/BTCUSDT.csv, '', BTCUSDT",
        "HTX_USDT.csv, '', HTXUSDT"
    })
    void shouldFindTheExchangeInAPath(String path, String exchange, String symbol) throws IOException {
        final SourceInstrument found = instruments(file(path, TRADE)).getFirst();
        assertThat(List.of(found.exchange(), found.symbol())).containsExactly(exchange, symbol);
    }

    @ParameterizedTest
    @CsvSource({
        "ADA-USDT-SWAP, ADAUSDT, LINEAR, ADA, USDT",
        "BTC-USD-SWAP, BTCUSD, INVERSE, BTC, BTC",
        "BTC/USD:BTC, BTCUSD, INVERSE, BTC, BTC",
        "BTC-USDT-240628, BTCUSDT_240628, LINEAR, BTC, USDT",
        "1000SHIBUSDT Perpetual, 1000SHIBUSDT, LINEAR, SHIB, USDT",
        "BYBIT:SHIB1000USDT.P, SHIB1000USDT, LINEAR, SHIB, USDT",
        "DOT/USD, DOTUSD, UNKNOWN, DOT, USD",
        "BTC-BRL, BTCBRL, UNKNOWN, BTC, BRL"
    })
    void shouldReadTheNamesOfExchanges(String name, String symbol, Market market, String coin, String settlement)
            throws IOException {
        final SourceInstrument found = instruments(
                        file("a.csv", "symbol,time,price,amount\n" + name + ",1704067200,1,1"))
                .getFirst();
        assertThat(found.market()).isEqualTo(market);
        assertThat(List.of(found.symbol(), found.spec().coin(), found.spec().settlementAsset()))
                .containsExactly(symbol, coin, settlement);
    }

    @Test
    void shouldKeepExchangesApartInOneTableAndWhenPacked() throws IOException {
        final Path table = file("rates.csv", """
                exchange,symbol,time,funding_rate
                Binance,BTCUSDT,2024-01-01 08:00:00.003,0.0001
                bybit,BTCUSDT,2024-01-01 04:00:00,0.0002
                Binance,BTCUSDT,2024-01-01 00:00:00,0.0001
                bybit,BTCUSDT,2024-01-01 00:00:00,0.0002
                """);
        final Path packed = folder.resolve("all.market");
        try (var source = MarketFiles.open(List.of(table), TextOptions.NONE)) {
            assertThat(PackedFile.write(source, packed, _ -> {})).isEqualTo(4);
        }
        assertThat(instruments(packed))
                .isEqualTo(instruments(table))
                .extracting(SourceInstrument::listing)
                .containsExactly(
                        new SourceListing("binance", "", 0, 8 * HOUR_NS),
                        new SourceListing("bybit", "", 0, 4 * HOUR_NS));
        assertThat(Told.by(TextOptions.NONE.withSymbol("bybit:BTCUSDT"), table))
                .hasSize(2)
                .allMatch(line -> line.endsWith("0.0002"));
    }

    @Test
    void shouldJoinAFileWithoutAnExchangeOnlyIfThereIsOne() throws IOException {
        final Path unnamed = file("BTCUSDT.csv", TRADE);
        final Path bybit = file("bybit/BTCUSDT.csv", TRADE);
        final Path okx = file("okx/BTCUSDT.csv", TRADE);
        assertThat(instruments(bybit, okx)).hasSize(2);
        assertThat(instruments(unnamed, bybit)).hasSize(1);
        assertThat(warnings(unnamed, bybit)).anyMatch(line -> line.contains("read as those of bybit"));
        assertThatThrownBy(() -> instruments(unnamed, bybit, okx))
                .hasMessageContainingAll("BTCUSDT.csv names no exchange", "bybit and okx");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Time;Contracts;Funding Interval;Funding Rate | 2024-01-01 00:00;BTCUSDT Perpetual;4h;-0.020000%
            Time;Funding Interval;Funding Rate           | 2024-01-01 00:00;4 hours;-0,02 %
            Time(UTC+8);fundingInterval;Funding Rate (%) | 2024-01-01 08:00;240;-0.02
            Time;Funding Interval;Funding Rate (%)       | 2024-01-01 00:00;4;-0.02%
            time;funding_interval_hours;funding_rate_bps | 2024-01-01 00:00;4.0;-2
            ts;fundingInterval;fundingRate;realizedRate  | 2024-01-01 00:00;4;0.0001;-0.0002
            """)
    void shouldRespectTheUnitsOfFunding(String header, String row) throws IOException {
        final Path file = file("BTCUSDT.csv", header + "\n" + row);
        assertThat(Told.by(file)).containsExactly("2024-01-01T00:00:00Z BTCUSDT funding -0.0002");
        assertThat(instruments(file).getFirst().fundingIntervalNs()).isEqualTo(4 * HOUR_NS);
    }

    @Test
    void shouldReportUnitsThatItCannotConvert() throws IOException {
        assertThatThrownBy(() -> instruments(file("a.csv", "time,Funding Rate (APR)\n1704067200,0.1")))
                .hasMessageContaining("annualised");
        assertThat(warnings(file("BTCUSDT.csv", TRADE.replace("amount", "Amount (USDT)"))))
                .singleElement()
                .asString()
                .contains("quote asset");
    }

    @ParameterizedTest
    @CsvSource({"0.01, 0.01, 1", "-0.2, 0.0001, 1", "-0.02, 0.0001, 0", "0.01%, 0.01%, 0"})
    void shouldReportImplausibleRates(String first, String others, int expected) throws IOException {
        final String rows = IntStream.range(0, 12)
                .mapToObj(i -> (1704067200 + i * 28800) + "," + (i == 0 ? first : others))
                .collect(Collectors.joining("\n"));
        assertThat(warnings(file("BTCUSDT.csv", "time,funding_rate\n" + rows)))
                .hasSize(expected)
                .allMatch(line -> line.contains("implausible"));
    }

    @ParameterizedTest
    @CsvSource({
        "ADA-USDT-SWAP, true, '30,3000,1200', 100",
        "ADA-USDT-SWAP, false, '30,3000,1200', 100",
        "ADA-USDT, true, '3000,1200,1200', 1"
    })
    void shouldReadOkxVolumesInCoins(String symbol, boolean hasHeader, String volumes, String size) throws IOException {
        final String row = ",0.4,0.41,0.39,0.4," + volumes + ",1\n";
        final Path file = file(
                symbol + ".csv",
                (hasHeader ? "ts,o,h,l,c,vol,volCcy,volCcyQuote,confirm\n" : "") + "1704067200000" + row
                        + "1704067260000" + row);
        try (var source = MarketFiles.open(List.of(file), TextOptions.NONE)) {
            assertThat(source.next()).isTrue();
            assertThat(source.event().volume()).isEqualTo(3000 * 100_000_000L);
            assertThat(source.instruments().getFirst().spec().coinsPerContract())
                    .isEqualByComparingTo(size);
            assertThat(source.remarks()).isEmpty();
        }
    }
}
