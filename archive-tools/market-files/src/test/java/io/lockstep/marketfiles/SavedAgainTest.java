package io.lockstep.marketfiles;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files mean the same however they are saved, or it is said why they cannot be understood. */
final class SavedAgainTest {
    private static final long SEED = 20240131;

    /** What two ways together may make ambiguous; then the message must name the way out. */
    private static final int REFUSED_MAX = 12;

    @TempDir
    private Path folder;

    private void check(String name, Table table, List<String> times, List<String> numbers) throws IOException {
        final Path original = Files.write(folder.resolve(name), table.bytes());
        final List<String> expected = Told.by(original);
        assertThat(expected).hasSize(table.rows().size() - 1);
        final List<String> wrong = new ArrayList<>();
        int refused = 0;
        for (final Map.Entry<String, Table> way :
                new SavedAgain(times, numbers).all(table, SEED).entrySet()) {
            Files.write(original, way.getValue().bytes());
            try {
                final List<String> told = Told.by(original);
                if (!told.equals(expected)) {
                    wrong.add(way.getKey() + ": " + told.getFirst());
                }
            } catch (IOException e) {
                refused++;
                final String message = String.valueOf(e.getMessage());
                if (!message.contains("add --") && !message.contains("numbers that contain a comma")) {
                    wrong.add(way.getKey() + ": " + message);
                }
            }
        }
        assertThat(wrong).isEmpty();
        assertThat(refused).isLessThanOrEqualTo(REFUSED_MAX);
    }

    @Test
    void shouldReadCandles() throws IOException {
        final StringBuilder csv = new StringBuilder("open_time,open,high,low,close,volume\n");
        for (int i = 0; i < 30; i++) {
            csv.append(1705276800000L + i * 14_400_000L)
                    .append(String.format(
                            ",%d.5,%d.25,%d.75,%d.5,%d.125\n", 42000 + i, 42100 + i, 41900 + i, 42001 + i, 1000 + i));
        }
        check(
                "btcusdt.csv",
                Table.of(csv.toString()),
                List.of("open_time"),
                List.of("open", "high", "low", "close", "volume"));
    }

    @Test
    void shouldReadTrades() throws IOException {
        final StringBuilder csv = new StringBuilder("id,price,qty,time,is_buyer_maker\n");
        for (int i = 0; i < 25; i++) {
            csv.append(String.format(
                    "%d,%d.01,%d.5,%d,%b\n",
                    77000 + i, 2300 + i % 7, 1 + i, 1706659200123L + i / 2 * 1001L, i % 3 == 0));
        }
        check("ethusdt.csv", Table.of(csv.toString()), List.of("time"), List.of("price", "qty"));
    }

    @Test
    void shouldReadQuotes() throws IOException {
        final StringBuilder csv = new StringBuilder("timestamp,bid_price,bid_qty,ask_price,ask_qty\n");
        for (int i = 0; i < 25; i++) {
            csv.append(String.format("%d,%d.1,%d.25,%d.2,3\n", 1706659200123L + i * 77L, 42000 + i, 1 + i, 42000 + i));
        }
        final Table table = Table.of(csv.toString());
        check(
                "BTCUSDT-quotes.csv",
                table,
                List.of("timestamp"),
                List.of("bid_price", "bid_qty", "ask_price", "ask_qty"));
    }

    @Test
    void shouldReadFundingRates() throws IOException {
        final StringBuilder csv = new StringBuilder("calc_time,funding_interval_hours,last_funding_rate\n");
        for (int i = 0; i < 25; i++) {
            csv.append(String.format(
                    "%d,8,%s0.000%d\n", 1705276800000L + i * 28_800_000L, i % 4 == 0 ? "-" : "", 1000 + i));
        }
        check("BTCUSDT-fundingRate.csv", Table.of(csv.toString()), List.of("calc_time"), List.of("last_funding_rate"));
    }
}
