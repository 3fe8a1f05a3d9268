package io.lockstep.archivetools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hardwood.InputFile;
import dev.hardwood.reader.ParquetFileReader;
import dev.hardwood.reader.RowReader;
import io.lockstep.archivetools.recorded.RecordedLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ExportCommandTest {
    @TempDir
    private static Path recorded;

    @TempDir
    private Path out;

    private String header = "";

    @BeforeAll
    static void record() throws IOException {
        RecordedLog.record(recorded);
    }

    /** The only day's file, without its first line. */
    private List<String> rows(String table, @Nullable String expected) throws IOException {
        final Cli export = Cli.run("export", "--data-dir", recorded, "--what", table, "--out", out);
        assertThat(export.err()).isEmpty();
        assertThat(export.exitCode()).isZero();
        try (Stream<Path> days = Files.list(out.resolve(table))) {
            final Path day = days.findFirst().orElseThrow();
            assertThat(day.getFileName().toString()).matches("day=[0-9]{4}-[0-9]{2}-[0-9]{2}");
            final List<String> lines = Files.readAllLines(day.resolve(table + ".csv"));
            header = lines.getFirst();
            assertThat(expected == null ? header : expected).isEqualTo(header);
            return lines.subList(1, lines.size());
        }
    }

    @Test
    void shouldWriteOrdersAndFills() throws IOException {
        assertThat(
                        rows(
                                "orders",
                                "time,position,order,shard,owner,side,quantity,price,type,timeInForce,state,filled,attempts,reason"))
                .singleElement()
                .asString()
                .endsWith(",1,SYMBOL3.spot#7,operator,BUY,0.00010,499.90,LIMIT,GTC,FILLED,0.00010,1,");
        assertThat(
                        rows(
                                "fills",
                                "time,position,order,attempt,shard,side,quantity,price,liquidity,fee,feeAsset,trade,origin,venueTime"))
                .singleElement()
                .asString()
                .containsPattern(",1,1,SYMBOL3.spot#7,BUY,0.00010,499.90,MAKER,0.00000001,USDT,601,ORDER,20.*Z$");
    }

    @Test
    void shouldWriteALedgerThatSumsToZero() throws IOException {
        final List<String> postings = rows("ledger", "time,position,reason,reference,account,owner,asset,amount");
        assertThat(postings).hasSizeGreaterThan(3);
        for (final String asset : List.of("BASE", "USDT")) {
            assertThat(postings.stream()
                            .map(row -> row.split(","))
                            .filter(row -> row[6].equals(asset))
                            .map(row -> new BigDecimal(row[7]))
                            .reduce(BigDecimal.ZERO, BigDecimal::add))
                    .isZero();
        }
    }

    @Test
    void shouldWriteTheMarketAndWhatWasDecided() throws IOException {
        assertThat(rows("market", "time,position,instrument,bid,bidQuantity,ask,askQuantity"))
                .hasSizeGreaterThan(1_200)
                .first()
                .asString()
                .endsWith(",SYMBOL3.spot,500.00,0.00100,500.10,0.00200");
        assertThat(rows("decisions", "time,position,owner,wish,order,shard,side,quantity,price,answer"))
                .hasSize(2)
                .allMatch(row -> row.endsWith(",BUY,0.00010,499.90,CARRIED_OUT"));
        assertThat(rows("positions", "time,position,shard,quantity,cost,realised,fees,funding,asset"))
                .hasSize(1);
    }

    /** Whoever writes what is new every hour keeps what was written before. */
    @Test
    void shouldKeepTheBeginningOfADay() throws IOException {
        final List<String> all = rows("market", null);
        final String middle = all.get(all.size() / 2).split(",")[1];
        assertThat(Cli.run("export", "--data-dir", recorded, "--what", "market", "--from", middle, "--out", out))
                .returns("", Cli::err);
        assertThat(out.resolve("market"))
                .isDirectoryRecursivelyContaining(file -> file.toString().endsWith(".csv") && hasLines(file, all));
    }

    private static boolean hasLines(Path file, List<String> rows) {
        try {
            return Files.readAllLines(file).containsAll(rows);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** What is in the csv files is in the Parquet files, typed. */
    @Test
    void shouldWriteTheSameAsParquet() throws IOException {
        for (final String table : List.of("orders", "fills", "ledger", "positions", "market", "decisions")) {
            final List<String> texts = rows(table, null);
            for (int i = 0; i < 2; i++) { // again in place of what is there
                assertThat(Cli.run(
                                "export", "--data-dir", recorded, "--what", table, "--format", "parquet", "--out", out))
                        .returns("", Cli::err);
            }
            try (Stream<Path> files = Files.find(
                            out.resolve(table), 2, (path, _) -> path.toString().endsWith(".parquet"));
                    ParquetFileReader file = ParquetFileReader.open(
                            InputFile.of(files.findFirst().orElseThrow()));
                    RowReader rows = file.rowReader()) {
                final int columns = file.getFileSchema().getColumnCount();
                for (final String text : texts) {
                    assertThat(rows.hasNext()).isTrue();
                    rows.next();
                    final String[] cells = text.split(",", -1);
                    assertThat(cells).hasSize(columns);
                    for (int i = 0; i < columns; i++) {
                        assertThat(isSame(cells[i], rows.getValue(i)))
                                .as("%s: %s and %s", table, cells[i], rows.getValue(i))
                                .isTrue();
                    }
                }
                assertThat(rows.hasNext()).isFalse();
            }
        }
    }

    /** With all columns, in their order. */
    @Test
    void shouldStandInTheManual() throws IOException {
        final String manual =
                Files.readString(Path.of(System.getProperty("lockstep.root", ".."), "ops/docs/reference/ledger.md"));
        for (final String table : List.of("orders", "fills", "ledger", "positions", "market", "decisions")) {
            rows(table, null);
            final String columns = header.replaceFirst("time,position,", "`").replace(",", "`, `") + "` |";
            assertThat(manual).containsPattern("\\| " + table + " \\| [^|]+ \\| " + columns.replace("|", "\\|"));
        }
    }

    private static boolean isSame(String cell, @Nullable Object value) {
        return switch (value) {
            case null -> cell.isEmpty();
            case BigDecimal number -> new BigDecimal(cell).compareTo(number) == 0;
            default -> value.toString().equals(cell);
        };
    }

    @Test
    void shouldSayWhichTablesThereAre() {
        final Cli export = Cli.run("export", "--data-dir", recorded, "--what", "trades", "--out", out);
        assertThat(export.exitCode()).isEqualTo(2);
        assertThat(export.err()).containsIgnoringCase("orders").containsIgnoringCase("decisions");
    }
}
