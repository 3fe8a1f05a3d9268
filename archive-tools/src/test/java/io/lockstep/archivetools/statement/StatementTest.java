package io.lockstep.archivetools.statement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.archivetools.cli.ReportMain;
import io.lockstep.archivetools.figures.Table;
import io.lockstep.archivetools.figures.Tables;
import io.lockstep.archivetools.history.History;
import io.lockstep.archivetools.history.Watcher;
import io.lockstep.archivetools.profit.PnlMain;
import io.lockstep.archivetools.recorded.ScriptedCell;
import io.lockstep.services.JarBuilder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** {@code ./lockstep report}, compared with {@code ./lockstep pnl} and with a calculation from cash flows. */
final class StatementTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final int DAYS = 40;
    private static final String FORMULA = "=1+2";
    private static final String MANUAL = "by hand";
    private static final ObjectMapper JSON =
            new ObjectMapper().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);
    private static final String HOLDER = """
        import io.lockstep.strategyapi.*;

        public final class Holder implements PortfolioStrategy {
            private final Param size;

            public Holder(Portfolio portfolio) {
                size = portfolio.param("size", 0.0, -1.0, 1.0);
            }

            public void onQuote(Instrument coin) {
                coin.targetPosition(size.get());
            }
        }
        """;

    @TempDir
    private static Path folder;

    /** The independent calculation: an owner's PnL is its cash flow plus the value of its position. */
    private record Book(BigDecimal cash, BigDecimal position, BigDecimal fees, BigDecimal funding, int fills) {
        static final Book EMPTY = new Book(BigDecimal.ZERO, BigDecimal.ZERO, BigDecimal.ZERO, BigDecimal.ZERO, 0);

        BigDecimal pnl(BigDecimal price) {
            return cash.add(position.multiply(price)).subtract(fees).add(funding);
        }
    }

    /** The state after one step of six hours. */
    private record Step(Instant time, BigDecimal price, Map<String, Book> books, BigDecimal transferred) {
        BigDecimal sum(List<String> owners, Function<Book, BigDecimal> value) {
            return owners.stream().map(books::get).map(value).reduce(BigDecimal.ZERO, BigDecimal::add);
        }

        BigDecimal pnl(List<String> owners) {
            return sum(owners, book -> book.pnl(price));
        }

        double equity() {
            return 200_000 + transferred.add(pnl(ALL)).doubleValue();
        }
    }

    private static final List<String> ALL = List.of(MANUAL, "trend", FORMULA);
    private static final List<Step> STEPS = new ArrayList<>();

    private static BigDecimal number(String text) {
        return new BigDecimal(text);
    }

    /** An operator trades spot on account 0, and two portfolio strategies share the perpetual on account 1. Nobody is ever flat. */
    @BeforeAll
    static void record() throws IOException {
        Files.writeString(Files.createDirectories(folder.resolve("src")).resolve("Holder.java"), HOLDER);
        JarBuilder.compile(folder.resolve("src"), folder.resolve("classes"), List.of());
        JarBuilder.pack(folder.resolve("classes"), folder.resolve("holder.jar"));
        final ScriptedCell cell = new ScriptedCell(folder, START);
        cell.balance(0, "USDT", number("100000"));
        cell.balance(0, "BTC", BigDecimal.ZERO);
        cell.balance(1, "USDT", number("100000"));
        cell.start(1, "trend", folder.resolve("holder.jar"));
        cell.start(2, FORMULA, folder.resolve("holder.jar"));
        final SplittableRandom random = new SplittableRandom(44);
        final Map<String, Book> books = new HashMap<>();
        ALL.forEach(owner -> books.put(owner, Book.EMPTY));
        BigDecimal price = number("50000");
        BigDecimal transferred = BigDecimal.ZERO;
        for (int step = 0; step < 4 * DAYS; step++) {
            cell.elapse(Duration.ofHours(step == 0 ? 1 : 6));
            price = price.add(BigDecimal.valueOf(random.nextInt(-900, 900)));
            cell.quote(ScriptedCell.SPOT, price);
            cell.quote(ScriptedCell.PERPETUAL, price);
            trade(cell, books, ALL.get(step % 3), price, random);
            if (step % 5 == 4) {
                fund(cell, books);
            }
            if (step == 50 || step == 90) {
                final BigDecimal amount = number(step == 50 ? "150000" : "-120000");
                cell.transfer(0, amount);
                transferred = transferred.add(amount);
            }
            STEPS.add(new Step(cell.now(), price, Map.copyOf(books), transferred));
        }
        cell.save();
    }

    private static void trade(
            ScriptedCell cell, Map<String, Book> books, String owner, BigDecimal mid, SplittableRandom random) {
        final Book book = books.getOrDefault(owner, Book.EMPTY);
        // Odd and even sizes alternate, so that every step trades.
        final int size = 2 * random.nextInt(1, 40) + book.fills % 2;
        final BigDecimal target = BigDecimal.valueOf(owner.equals(MANUAL) || random.nextBoolean() ? size : -size, 2);
        final BigDecimal quantity = target.subtract(book.position);
        if (owner.equals(MANUAL)) {
            cell.submit(ScriptedCell.SPOT, quantity);
        } else {
            cell.set(ALL.indexOf(owner), "size", target);
            cell.quote(ScriptedCell.PERPETUAL, mid);
        }
        final BigDecimal price = mid.add(BigDecimal.valueOf(5L * quantity.signum()));
        final int orders = target.signum() * book.position.signum() < 0 ? 2 : 1; // a reversal closes first
        for (int i = 0; i < orders; i++) {
            cell.fill(price, number("1.25"), "USDT");
        }
        books.put(
                owner,
                new Book(
                        book.cash.subtract(quantity.multiply(price)),
                        target,
                        book.fees.add(number("1.25").multiply(BigDecimal.valueOf(orders))),
                        book.funding,
                        book.fills + orders));
    }

    private static void fund(ScriptedCell cell, Map<String, Book> books) {
        final BigDecimal perCoin = number("-5");
        final BigDecimal net =
                books.getOrDefault("trend", Book.EMPTY).position.add(books.getOrDefault(FORMULA, Book.EMPTY).position);
        if (net.signum() != 0) {
            cell.funding(net.multiply(perCoin));
            books.replaceAll((owner, book) -> owner.equals(MANUAL)
                    ? book
                    : new Book(
                            book.cash,
                            book.position,
                            book.fees,
                            book.funding.add(book.position.multiply(perCoin)),
                            book.fills));
        }
    }

    private static String run(int exitCode, CommandLine command, Object... options) {
        final StringWriter out = new StringWriter();
        final Stream<String> dataDir =
                List.of(options).contains("--data-dir") ? Stream.of() : Stream.of("--data-dir", folder.toString());
        assertThat(command.setOut(new PrintWriter(out))
                        .setErr(new PrintWriter(out))
                        .execute(Stream.concat(dataDir, Stream.of(options).map(Object::toString))
                                .toArray(String[]::new)))
                .as(out.toString())
                .isEqualTo(exitCode);
        return out.toString();
    }

    private static JsonNode report(Object... options) throws IOException {
        return JSON.readTree(run(
                0,
                ReportMain.commandLine(),
                Stream.concat(Stream.of("--json"), Stream.of(options)).toArray()));
    }

    private static BigDecimal sum(JsonNode rows, String field) {
        return rows.valueStream().map(row -> row.get(field).decimalValue()).reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    @Test
    void shouldGiveLateFundingToTheTradeThatHasEarnedIt(@TempDir Path data) throws IOException {
        final BigDecimal price = number("50000");
        final ScriptedCell cell = new ScriptedCell(data, START);
        cell.balance(1, "USDT", number("100000"));
        cell.start(1, "early", folder.resolve("holder.jar"));
        cell.start(2, "late", folder.resolve("holder.jar"));
        for (final String[] step : new String[][] {{"1", "-0.4"}, {"1", "0"}, {"2", "0.39"}}) {
            cell.elapse(Duration.ofMinutes(10));
            cell.set(Integer.parseInt(step[0]), "size", number(step[1]));
            cell.quote(ScriptedCell.PERPETUAL, price);
            cell.fill(price, BigDecimal.ZERO, "USDT");
        }
        cell.funding(number("2"), Duration.ofMinutes(15));
        cell.save();

        final JsonNode early = report("--data-dir", data, "--strategy", "early");
        assertThat(early.get("funding").decimalValue()).isEqualByComparingTo("2");
        assertThat(sum(early.get("tradeList"), "profit")).isEqualByComparingTo("2");
        assertThat(report("--data-dir", data, "--strategy", "late").get("fundingList"))
                .isEmpty();
        assertThat(JSON.readTree(run(0, new CommandLine(new PnlMain()), "--json", "--data-dir", data))
                        .get("byStrategy"))
                .filteredOn(row -> row.get("funding").decimalValue().signum() != 0)
                .extracting(row -> row.get("strategy").asText())
                .containsExactly("early");
    }

    @ParameterizedTest
    @CsvSource({"1, 31", "5, 29", "13, 13"})
    void shouldEqualPnlForEveryStrategyAccountAndDay(int firstDay, int lastDay) throws IOException {
        final LocalDate from = LocalDate.of(2026, 1, firstDay);
        final LocalDate to = LocalDate.of(2026, 1, lastDay);
        final JsonNode pnl =
                JSON.readTree(run(0, new CommandLine(new PnlMain()), "--json", "--from", from, "--to", to));
        assertThat(pnl.get("byStrategy")).hasSize(3);
        assertThat(pnl.get("byAccount")).hasSize(2);
        for (final String group : List.of("Strategy", "Account")) {
            final String option = group.toLowerCase(Locale.ROOT);
            for (final JsonNode row : pnl.get("by" + group)) {
                final JsonNode statement = report(
                        "--from",
                        from,
                        "--to",
                        to,
                        "--" + option,
                        row.get(option).asText());
                for (final String field : List.of("profit", "closed", "open", "fees", "funding")) {
                    assertThat(statement.get(field).decimalValue())
                            .as("%s of %s", field, row)
                            .isEqualByComparingTo(row.get(field).decimalValue());
                }
            }
        }
        final JsonNode all = report("--from", from, "--to", to);
        assertThat(all.get("strategies")).containsExactlyElementsOf(pnl.get("byStrategy"));
        assertThat(all.get("days").findValues("profit"))
                .isEqualTo(pnl.get("byDay").findValues("profit"));
    }

    /** Each period starts and ends in the middle of a day, with open positions. */
    @ParameterizedTest
    @CsvSource({"10, 141", "49, 52", "77, 78"})
    void shouldEqualTheCashFlows(int before, int last) throws IOException {
        final Step opening = STEPS.get(before);
        final Step closing = STEPS.get(last);
        final Map<String, List<String>> selections = Map.of(
                "--asset=usdt",
                ALL,
                "--account=0",
                List.of(MANUAL),
                "--account=1",
                ALL.subList(1, 3),
                "--strategy=by hand",
                List.of(MANUAL),
                "--strategy=trend",
                List.of("trend"),
                "--strategy=" + FORMULA,
                List.of(FORMULA));
        for (final Map.Entry<String, List<String>> each : selections.entrySet()) {
            final List<String> owners = each.getValue();
            final JsonNode statement =
                    report("--from", opening.time.plusSeconds(60), "--to", closing.time, each.getKey());
            final Function<Function<Book, BigDecimal>, BigDecimal> change =
                    value -> closing.sum(owners, value).subtract(opening.sum(owners, value));
            assertThat(statement.get("profit").decimalValue())
                    .as(each.getKey())
                    .isEqualByComparingTo(closing.pnl(owners).subtract(opening.pnl(owners)));
            assertThat(statement.get("fees").decimalValue())
                    .isEqualByComparingTo(change.apply(Book::fees))
                    .isEqualByComparingTo(sum(statement.get("feeList"), "fee"));
            assertThat(statement.get("funding").decimalValue())
                    .isEqualByComparingTo(change.apply(Book::funding))
                    .isEqualByComparingTo(sum(statement.get("fundingList"), "amount"));
            assertThat(statement.get("fillList"))
                    .hasSize(
                            change.apply(book -> BigDecimal.valueOf(book.fills)).intValue());
            assertThat(sum(statement.get("positions"), "opening"))
                    .isEqualByComparingTo(opening.sum(owners, Book::position));
            assertThat(sum(statement.get("positions"), "closing"))
                    .isEqualByComparingTo(closing.sum(owners, Book::position));
            assertThat(sum(statement.get("transferList"), "amount"))
                    .isEqualByComparingTo(
                            owners.contains(MANUAL)
                                    ? closing.transferred.subtract(opening.transferred)
                                    : BigDecimal.ZERO);

            // Trades account for all PnL, except what was unrealised when the period began.
            final JsonNode earlier = report("--to", opening.time, each.getKey());
            final JsonNode trades = statement.get("tradeList");
            assertThat(sum(trades, "profit")
                            .add(sum(trades, "unrealised"))
                            .subtract(sum(earlier.get("tradeList"), "unrealised")))
                    .as(each.getKey())
                    .isEqualByComparingTo(statement.get("profit").decimalValue());
            assertThat(trades.get(0).get("openedBy").asText()).isEqualTo("carried in");
        }
    }

    @Test
    void shouldWeightReturnsByTimeAcrossADepositAndAWithdrawal() throws IOException {
        final JsonNode statement = report("--from", "2026-01-03");
        final double[] daily = new double[DAYS - 2];
        Arrays.fill(daily, 1);
        double index = 1;
        double peak = 1;
        double drawdown = 0;
        for (int i = 8; i < STEPS.size(); i++) {
            final double growth = 1
                    + STEPS.get(i).pnl(ALL).subtract(STEPS.get(i - 1).pnl(ALL)).doubleValue()
                            / STEPS.get(i - 1).equity();
            daily[i / 4 - 2] *= growth;
            index *= growth;
            peak = Math.max(peak, index);
            drawdown = Math.max(drawdown, 1 - index / peak);
        }
        final double mean = Arrays.stream(daily).average().orElseThrow();
        final double variance =
                Arrays.stream(daily).map(each -> Math.pow(each - mean, 2)).sum() / (daily.length - 1);
        assertThat(statement.get("capital").asDouble()).isCloseTo(STEPS.get(7).equity(), within(1e-6));
        assertThat(statement.get("profitPart").asDouble()).isCloseTo(index - 1, within(1e-7));
        assertThat(statement.get("drawdownPart").asDouble()).isCloseTo(drawdown, within(1e-7));
        assertThat(statement.get("sharpe").asDouble())
                .isCloseTo((mean - 1) / Math.sqrt(variance) * Math.sqrt(365), within(1e-5));
        assertThat(statement.get("transferList").findValuesAsText("type")).containsExactly("deposit", "withdrawal");
        assertThat(report().get("capital").decimalValue())
                .as("opening balances are capital")
                .isEqualByComparingTo("200000");
    }

    @Test
    void shouldWriteAllFilesAndKeepTextAsText() throws IOException {
        final Path output = folder.resolve("statement");
        assertThat(run(0, ReportMain.commandLine(), "--output", output))
                .contains("Statement for all strategies and accounts", "Sharpe", "statement.html");
        for (final Listing listing : Listing.values()) {
            assertThat(Files.readString(output.resolve(listing + ".csv")))
                    .hasLineCount(run(0, ReportMain.commandLine(), "--csv", listing)
                            .lines()
                            .mapToInt(_ -> 1)
                            .sum())
                    .contains("\n")
                    .doesNotContainPattern("(?m)(^|,)=");
        }
        assertThat(Files.readString(output.resolve("fills.csv")))
                .contains(",'=1+2,", ",'1000000000000000")
                .hasLineCount(report().get("fills").asInt() + 1);
        assertThat(JSON.readTree(output.resolve("statement.json").toFile())).isEqualTo(report());
        assertThat(Files.readString(output.resolve("statement.html")))
                .contains("Drawdown", "Transfers", "Funding", "withdrawal")
                .doesNotContain("<script");
        assertThat(Table.csv(Tables.row("007", "1e5", "-1", "42", number("-1"), "@x")))
                .isEqualTo("'007,'1e5,'-1,42,-1,'@x");
    }

    @Test
    void shouldCloseATradeWhoseFeeWasPaidInTheBaseAssetAndListOtherFeesApart(@TempDir Path data) throws IOException {
        final ScriptedCell cell = new ScriptedCell(data, START);
        cell.quote(ScriptedCell.SPOT, number("100"));
        cell.submit(ScriptedCell.SPOT, BigDecimal.ONE);
        cell.fill(number("100"), number("0.001"), "BTC");
        cell.elapse(Duration.ofHours(1));
        cell.quote(ScriptedCell.SPOT, number("110"));
        cell.submit(ScriptedCell.SPOT, number("-0.999"));
        cell.fill(number("110"), number("0.02"), "BNB");
        cell.save();
        final JsonNode statement = report("--data-dir", data);
        assertThat(statement.get("trades").asInt()).isOne();
        assertThat(sum(statement.get("tradeList"), "profit"))
                .isEqualByComparingTo("9.89")
                .isEqualByComparingTo(statement.get("profit").decimalValue());
        assertThat(statement.get("feeList").findValuesAsText("asset")).containsExactly("BNB", "BTC");
        assertThat(statement.get("notes").toString()).contains("leave out PnL in BNB", "returns are undefined");
        assertThat(statement.get("profitPart").isNull()).isTrue();
        assertThat(run(0, ReportMain.commandLine(), "--data-dir", data, "-o", data.resolve("out")))
                .doesNotContain("NaN", "Infinity");
    }

    /** A replay leaves a waypoint in its process, at which the next one starts as it would at a snapshot. */
    @Test
    void shouldNotDependOnWhereTheReplayStarts(@TempDir Path copy) throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve("node-0"))) {
            for (final Path file : files.toList()) {
                Files.copy(file, copy.resolve(folder.relativize(file)));
            }
        }
        final JsonNode fromTheBeginning = report("--data-dir", copy, "--from", "2026-01-20", "--strategy", "trend");
        final History history = History.open(copy, null);
        assertThat(history.before(history.end(), new Watcher() {}).position()).isPositive();
        assertThat(report("--data-dir", copy, "--from", "2026-01-20", "--strategy", "trend"))
                .isEqualTo(fromTheBeginning);
    }

    @Test
    void shouldNameWhatDoesNotExist() {
        assertThat(run(2, ReportMain.commandLine(), "--strategy", "tend"))
                .contains("strategy \"tend\" does not exist", "trend, =1+2");
        assertThat(run(2, ReportMain.commandLine(), "--account", 7))
                .contains("account 7 does not exist", "one of 0, 1");
        assertThat(run(2, ReportMain.commandLine(), "--asset", "BTC"))
                .contains("asset BTC does not exist", "one of USDT");
        assertThat(run(2, ReportMain.commandLine(), "--strategy", "trend", "--account", 0))
                .contains("no shard is defined");
        assertThat(run(2, ReportMain.commandLine(), "--from", "2027-01-01")).contains("no entries in this period");
        assertThat(run(2, ReportMain.commandLine(), "--to", "2025-01-01")).contains("no entries in this period");
        assertThat(run(2, ReportMain.commandLine(), "--from", "2026-01-09", "--to", "2026-01-02"))
                .contains("no entries in this period");
    }

    @Test
    void shouldKeepAManualTradeApartFromAStrategyOnItsShard(@TempDir Path shared) throws IOException {
        final ScriptedCell cell = new ScriptedCell(shared, START);
        cell.balance(1, "USDT", number("100000"));
        cell.start(1, "trend", Files.copy(folder.resolve("holder.jar"), shared.resolve("holder.jar")));
        cell.quote(ScriptedCell.PERPETUAL, number("50000"));
        cell.submit(ScriptedCell.PERPETUAL, number("0.1"));
        cell.fill(number("50000"), BigDecimal.ONE, "USDT");
        cell.set(1, "size", number("0.2"));
        cell.quote(ScriptedCell.PERPETUAL, number("50300"));
        cell.fill(number("50300"), BigDecimal.TWO, "USDT");
        cell.quote(ScriptedCell.PERPETUAL, number("51000"));
        cell.submit(ScriptedCell.PERPETUAL, number("-0.1"));
        cell.fill(number("51000"), BigDecimal.ONE, "USDT");
        cell.save();

        final JsonNode manual = report("--data-dir", shared, "--strategy", MANUAL);
        assertThat(manual.get("profit").decimalValue())
                .isEqualByComparingTo("98")
                .isEqualByComparingTo(sum(manual.get("tradeList"), "profit"));
        assertThat(manual.get("open").decimalValue()).isZero();
        assertThat(report("--data-dir", shared, "--strategy", "trend")
                        .get("profit")
                        .decimalValue())
                .isEqualByComparingTo("138");
    }
}
