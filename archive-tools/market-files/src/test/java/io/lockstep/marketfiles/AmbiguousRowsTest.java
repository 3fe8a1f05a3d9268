package io.lockstep.marketfiles;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.marketfiles.text.TextOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rows whose time or price could be read in several ways. */
final class AmbiguousRowsTest {
    private static final String HEADER = "time,open,high,low,close\n";

    @TempDir
    private Path folder;

    private List<String> read(String name, String zone, String text) throws IOException {
        return Told.by(
                new TextOptions(null, null, null, Map.of(), ZoneId.of(zone), null, null, null, false),
                Files.writeString(folder.resolve(name), text));
    }

    private List<String> read(String text) throws IOException {
        return read("BTCUSDT.csv", "UTC", text);
    }

    @ParameterizedTest
    @CsvSource({"60, 1, false", "60, 2, false", "60, 2, true", "15, 1, true", "15, 2, false"})
    void shouldKeepBothOccurrencesOfARepeatedHour(int minutes, int symbols, boolean isNewestFirst) throws IOException {
        final ZoneId zone = ZoneId.of("America/New_York");
        final StringBuilder local = new StringBuilder("symbol," + HEADER);
        final StringBuilder utc = new StringBuilder(local);
        for (int i = 0; i < 20 * symbols; i++) {
            final int row = isNewestFirst ? 20 * symbols - 1 - i : i;
            final Instant time = Instant.parse("2024-11-03T03:00:00Z").plusSeconds(60L * minutes * (row / symbols));
            local.append(
                    "C%dUSDT,%s,1,99,1,%d\n".formatted(row % symbols, LocalDateTime.ofInstant(time, zone), row + 1));
            utc.append("C%dUSDT,%s,1,99,1,%d\n".formatted(row % symbols, time, row + 1));
        }

        assertThat(read("local.csv", zone.getId(), local.toString()))
                .hasSize(20 * symbols)
                .isEqualTo(read(utc.toString()));
    }

    @ParameterizedTest
    @CsvSource({
        "UTC, 2024-01-01 2024-02-01 2024-03-01, 2024-03-01T00, 2024-04-01T00",
        "UTC, 2024-01-31 2024-02-29 2024-03-31, 2024-03-01T00, 2024-04-01T00",
        "UTC, 2023-01-01 2023-04-01 2023-07-01, 2023-07-01T00, 2023-10-01T00",
        "UTC, 2022-01-01 2023-01-01 2024-01-01, 2024-01-01T00, 2025-01-01T00",
        "UTC, 2024-01-05 2024-02-02 2024-03-01, 2024-03-01T00, 2024-03-29T00",
        "Europe/Berlin, 2024-01-01 2024-02-01 2024-03-01, 2024-02-29T23, 2024-03-31T22"
    })
    void shouldFollowTheCalendar(String zone, String dates, String open, String close) throws IOException {
        assertThat(read("BTCUSDT.csv", zone, HEADER + (dates + " ").replace(" ", ",1,1,1,1\n"))
                        .getLast())
                .startsWith(close)
                .contains("since " + open);
    }

    @Test
    void shouldTakeTheLengthOfASingleCandleFromItsFileName() throws IOException {
        assertThat(read("BTC_USDT-1Mo.json", "UTC", "[[1706745600000,2,3,1,2,9]]")
                        .getFirst())
                .startsWith("2024-03-01T00");
    }

    @Test
    void shouldKeepAPriceThatMetaTraderLeavesEmpty() throws IOException {
        final String rows = "<TIME>,<BID>,<ASK>,<FLAGS>\n1704067200,10,12,6\n1704067201,9,%s,2\n1704067202,%s,11,4\n";

        assertThat(read(rows.formatted("", ""))).hasSize(3).isEqualTo(read(rows.formatted(12, 9)));
    }

    @Test
    void shouldKeepTheAnnouncedFundingRateWhereItIsEmpty() throws IOException {
        final String rows =
                "time,mark_price,funding_rate,next_funding_time\n1704067201,9,0.01,1704096000\n1704067202,8,%s,1704096000\n";

        assertThat(read(rows.formatted("")))
                .isEqualTo(read(rows.formatted("0.01")))
                .isNotEqualTo(read(rows.formatted(0)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"bid,ask|1,|empty bid or ask", "open,high,low,close,volume|1,1,1,1,|empty volume"})
    void shouldReportOtherEmptyFields(String header, String row, String warning) throws IOException {
        final Path file = Files.writeString(
                folder.resolve("a.csv"), "time,%s\n1704067200,%s\n1704067260,%s\n".formatted(header, row, row));
        try (var source = MarketFiles.open(List.of(file), TextOptions.NONE)) {
            assertThat(source.next()).isTrue();
            assertThat(source.remarks()).singleElement().asString().contains("2 rows", warning);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "BTC-USDT-SWAP-trades.csv, binance, BTCUSDT, 1",
        "gate/futures/a.csv, binance, BTCUSDT, 1",
        "a.csv, gate-io-futures, BTC_USDT, 1",
        "a.csv, other, BTC-USDT-SWAP, 1",
        "gate/a.csv, gate-io, BTC_USDT, 0",
        "futures/a.csv, binance-futures, BTCUSDT, 0"
    })
    void shouldWarnOfQuantitiesInContracts(String name, String exchange, String symbol, int warnings)
            throws IOException {
        final Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(
                file,
                "exchange,symbol,timestamp,local_timestamp,id,side,price,amount\n%s,%s,1704067200000000,1704067200000001,1,buy,10,3\n"
                        .formatted(exchange, symbol));
        try (var source = MarketFiles.open(List.of(file), TextOptions.NONE)) {
            assertThat(source.next()).isTrue();
            assertThat(source.remarks()).hasSize(warnings).allMatch(line -> line.contains("counts contracts"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"volume,base_volume", "Volume USDT,Volume BTC", "Volume (BTC),Volume (ADA)"})
    void shouldPreferTheMostSpecificColumn(String volumes) throws IOException {
        final String rows = "\n1704067259,1704067200,1,1,1,1,8,7\n1704067319,1704067260,1,1,1,1,8,7\n";
        final String other = volumes.startsWith("V") ? "quote_volume" : "y";

        assertThat(read("timestamp,open_time,open,high,low,close," + volumes + rows))
                .isEqualTo(read("x,time,open,high,low,close," + other + ",volume" + rows));
    }

    @ParameterizedTest
    @ValueSource(strings = {"close,Close", "Close (bid),Close (ask)"})
    void shouldRejectTwoDifferentColumnsForOnePrice(String closes) throws IOException {
        final String rows = "time,open,high,low," + closes + "\n1704067200,1,3,1,2,2\n1704067260,1,3,1,2,";

        assertThat(read(rows + 2)).hasSize(2);
        assertThatThrownBy(() -> read(rows + 3)).hasMessageContaining("columns 5 and 6 could both be the close");
    }
}
