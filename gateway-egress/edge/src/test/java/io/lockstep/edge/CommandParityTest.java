package io.lockstep.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.CheckpointRequestEncoder;
import io.lockstep.codecs.log.DirectoryQueryEncoder;
import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.log.InstrumentQueryEncoder;
import io.lockstep.codecs.log.InstrumentStatus;
import io.lockstep.codecs.log.LedgerQueryEncoder;
import io.lockstep.codecs.log.LevelRaisedEncoder;
import io.lockstep.codecs.log.MessageHeaderDecoder;
import io.lockstep.codecs.log.OpenAttemptsQueryEncoder;
import io.lockstep.codecs.log.OriginEncoder;
import io.lockstep.codecs.log.ParametersQueryEncoder;
import io.lockstep.codecs.log.PositionsQueryEncoder;
import io.lockstep.codecs.log.RiskStatusQueryEncoder;
import io.lockstep.codecs.log.ShardStatusQueryEncoder;
import io.lockstep.codecs.log.SourceHelloEncoder;
import io.lockstep.codecs.log.SubmitOrdersEncoder;
import io.lockstep.codecs.log.Venue;
import io.lockstep.commands.ControlStrategy;
import io.lockstep.commands.OperatorCommand;
import io.lockstep.commands.PlaceOrder;
import io.lockstep.commands.json.RecordBinder;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.command.CommandMain;
import io.lockstep.gatewayingress.command.Commands;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FeedTerms;
import io.lockstep.process.ProcessClock;
import io.lockstep.statemachine.engine.strategy.StrategyAction;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** The command line and the API write the same inputs to the log, for every row of commands.txt. */
@Tag("slow")
final class CommandParityTest {
    private static final long START_NS = 1_700_000_000_000_000_000L;
    private static final long ONE = 100_000_000;
    private static final int HEADER = MessageHeaderDecoder.ENCODED_LENGTH;

    /** Only the command line sends these, because the edge reads its replica instead. */
    private static final Set<Integer> NOT_COMMANDS = Set.of(
            SourceHelloEncoder.TEMPLATE_ID,
            DirectoryQueryEncoder.TEMPLATE_ID,
            InstrumentQueryEncoder.TEMPLATE_ID,
            ParametersQueryEncoder.TEMPLATE_ID,
            RiskStatusQueryEncoder.TEMPLATE_ID,
            LedgerQueryEncoder.TEMPLATE_ID,
            PositionsQueryEncoder.TEMPLATE_ID,
            OpenAttemptsQueryEncoder.TEMPLATE_ID,
            ShardStatusQueryEncoder.TEMPLATE_ID);

    private record Row(String type, String principal, String outcome, String commandLine, String request) {
        static Row parse(String line) {
            final String[] columns = line.replaceFirst("^2: ", "").split(" \\| ");
            return new Row(
                    columns[0], line.startsWith("2: ") ? "operator-2" : "operator", columns[1], columns[2], columns[3]);
        }
    }

    private final Map<String, String> latest = new HashMap<>();
    private final Map<String, Browser> users = new HashMap<>();
    private final StringWriter printed = new StringWriter();
    private PlayCell cliCell;
    private PlayCell apiCell;
    private Edge edge;

    @BeforeEach
    void open() throws IOException, InterruptedException {
        cliCell = cell();
        apiCell = cell();
        edge = PlayMain.edge(apiCell, 0);
        for (final String name : List.of("operator", "operator-2")) {
            users.put(name, new Browser(edge.linkFor(name)));
        }
    }

    @AfterEach
    void close() {
        users.values().forEach(Browser::close);
        edge.close();
    }

    /** Strategies are stopped, shard 1 holds more than one order can close, and account 0 has a wallet of BNB. */
    private static PlayCell cell() throws IOException {
        final PlayCell cell = new PlayCell(START_NS, 7);
        final Commands setup = new Commands(new PlayDesk(cell), 1_000_000_000);
        for (final CellConfig.Strategy strategy :
                CellConfig.load(null, List.of()).strategies()) {
            setup.execute(new ControlStrategy(strategy.name(), StrategyAction.STOP));
        }
        for (int i = 0; i < 3; i++) {
            run(cell, 20);
            setup.execute(RecordBinder.read(
                    PlaceOrder.class,
                    json("'shard': 1, 'side': 'BUY', 'quantity': 0.09").getBytes(StandardCharsets.UTF_8)));
        }
        cell.atVenue(venue -> venue.balance("BNB", 1_000 * ONE));
        run(cell, 20);
        cell.takeOperatorInputs();
        return cell;
    }

    private static void run(PlayCell cell, int steps) {
        for (int i = 0; i < steps; i++) {
            cell.tick(cell.nowNs() + 50_000_000);
        }
    }

    private static String json(String fields) {
        return "{" + fields.replace('\'', '"') + "}";
    }

    private static List<Row> rows() throws IOException {
        try (InputStream table = Objects.requireNonNull(CommandParityTest.class.getResourceAsStream("commands.txt"))) {
            return new String(table.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(Row::parse)
                    .toList();
        }
    }

    private static Stream<String> records(Class<?> type) {
        return type.isRecord()
                ? Stream.of(type.getSimpleName())
                : Stream.of(type.getPermittedSubclasses()).flatMap(CommandParityTest::records);
    }

    @Test
    void shouldHaveARowForEveryCommand() throws IOException {
        assertThat(rows().stream()
                        .filter(row -> !row.outcome().equals("invalid"))
                        .map(Row::type)
                        .distinct())
                .containsExactlyInAnyOrderElementsOf(
                        records(OperatorCommand.class).toList());
    }

    @Test
    void shouldWriteTheSameInputsForEveryRow() throws IOException, InterruptedException {
        for (final Row row : rows()) {
            final int exitCode = commandLine(row.principal(), fill(row.commandLine()));
            final HttpResponse<String> response = request(row.principal(), fill(row.request()));
            final String context = row.commandLine() + "\n" + printed + response.body();
            final List<String> inputs = commands(apiCell);

            assertThat(exitCode).as(context).isEqualTo(row.outcome().equals("done") ? 0 : 1);
            assertThat(response.statusCode())
                    .as(context)
                    .isIn(
                            switch (row.outcome()) {
                                case "done" -> List.of(200);
                                case "pending" -> List.of(202);
                                case "rejected" -> List.of(409);
                                default -> List.of(400, 409);
                            });
            assertThat(inputs.isEmpty()).as(context).isEqualTo(row.outcome().equals("invalid"));
            assertThat(commands(cliCell)).as(context).isEqualTo(inputs);

            latest.putAll(Browser.fields(response.body()));
            run(cliCell, 2);
            run(apiCell, 2);
        }
    }

    @Test
    void shouldTakeAnExchangeAndCoinsInBothInterfaces() throws IOException, InterruptedException {
        final FeedTerms terms =
                new FeedTerms(InstrumentStatus.TRADING, "USDT", 0, ONE / 100, 0, 0, 0, 0, FeedTerms.EIGHT_HOURS_NS, 0);
        for (final PlayCell cell : List.of(cliCell, apiCell)) {
            cell.addInstrument(
                    new FeedInstrument(
                            4,
                            Venue.OKX_SWAP,
                            InstrumentKind.LINEAR_PERPETUAL,
                            "BTC-USDT-SWAP",
                            "BTC",
                            "USDT",
                            -1,
                            -2,
                            1,
                            1,
                            1,
                            1_000_000,
                            0,
                            terms),
                    1);
            run(cell, 20);
        }
        assertThat(commandLine("operator", "submit --shard BTC/USDT:USDT BUY 0.0005BTC"))
                .isOne();
        assertThat(printed.toString()).contains("is ambiguous", "[binance:BTCUSDT.perp, okx:BTCUSDT.perp]");

        final String holding = "0.0005 BTC (0.05 contracts) on BTC/USDT perpetual at OKX";
        commandLine("operator", "submit --shard okx:BTC/USDT:USDT BUY 0.0005BTC");
        assertThat(printed.toString()).contains(holding);
        run(cliCell, 20);
        commandLine("operator", "show");
        assertThat(printed.toString()).contains(holding);

        assertThat(request(
                                "operator",
                                "POST /v1/orders 'shard': 'okx:BTCUSDT', 'side': 'BUY', 'quantity': '0.0005 BTC'")
                        .statusCode())
                .isEqualTo(200);
        run(apiCell, 20);
        assertThat(request("operator", "GET /v1/positions").body())
                .contains("'quantity':'0.05','quantityAsset':'contracts of 0.01 BTC','coins':'0.0005','coin':'BTC'"
                        .replace('\'', '"'));
    }

    /** The released meanings of a number without a unit differ, and scripts rely on both. */
    @Test
    void shouldKeepTheUnitThatEachInterfaceAssumes() throws IOException, InterruptedException {
        commandLine("operator", "set taker-btc-usdm cooldownNs 500");
        assertThat(printed.toString()).contains("→ 500 ns", "warning: cooldownNs has no unit");
        assertThat(request("operator", "PUT /v1/strategies/taker-btc-usdm/parameters/cooldownNs 'value': 500")
                        .body())
                .contains("\"value\":\"500 ms\"", "cooldownNs has no unit");

        commandLine("operator", "submit --shard 0 BUY 0.01 --price 59000 --for-seconds 120");
        assertThat(printed.toString())
                .endsWith("BUY 0.01 BTC on BTC/USDT at Binance at 59000 USDT, expires after 2 min\n")
                .doesNotContain("warning");
        assertThat(request(
                                "operator",
                                "POST /v1/orders 'shard': 0, 'side': 'BUY', 'quantity': 0.01, 'twapDuration': 120")
                        .body())
                .contains("120 is read as 120 ms");
    }

    @Test
    void shouldCloseAPositionInSeveralOrdersAndNotAgainForTheSameKey() throws IOException, InterruptedException {
        assertThat(commandLine("operator", "close --shard 1")).isZero();
        assertThat(printed.toString())
                .containsPattern("orders \\d+, \\d+, \\d+ submitted: SELL 0.27 BTC on BTC/USDT perpetual at Binance");
        final String close = "POST /v1/closing-orders 'shard': 1";
        final String first =
                request("operator", close, "Idempotency-Key", "close").body();
        assertThat(commands(apiCell)).hasSize(3);
        for (final PlayCell cell : List.of(cliCell, apiCell)) {
            run(cell, 20);
            final long lots =
                    cell.ask(host -> host.state().shards().get(1).position().lots());
            assertThat(lots).isZero();
        }
        assertThat(request("operator", close, "Idempotency-Key", "close").body())
                .isEqualTo(first);

        request("operator", "POST /v1/orders 'shard': 1, 'side': 'BUY', 'quantity': 0.01");
        run(apiCell, 20);
        apiCell.takeOperatorInputs();
        assertThat(request("operator", close, "Idempotency-Key", "close").body())
                .contains("the position is still open");
        assertThat(commands(apiCell)).isEmpty();
    }

    @Test
    void shouldListThePositionsThatAKillLeavesOrCloseThem() {
        assertThat(commandLine("operator", "submit --shard 1 SELL 0.09 --stop 1000 --reduce-only"))
                .isZero();
        assertThat(commandLine("operator", "kill")).isZero();
        assertThat(printed.toString())
                .contains("0.27 BTC on BTC/USDT perpetual at Binance (unassigned), stop 1000 KILLED");
        assertThat(commandLine("operator", "cancel-all")).isZero();
        assertThat(printed.toString()).contains("UNPROTECTED: 0.27 BTC", "CANCELLED");
        assertThat(commandLine("operator", "unkill")).isEqualTo(1);
        assertThat(printed.toString()).containsSubsequence("still restricted", "UNPROTECTED: 0.27 BTC");
        assertThat(commandLine("operator", "kill --flatten --strategy 1")).isEqualTo(2);

        try (ScheduledExecutorService venue = Executors.newSingleThreadScheduledExecutor()) {
            final var _ = venue.scheduleWithFixedDelay(() -> run(cliCell, 1), 0, 20, TimeUnit.MILLISECONDS);
            assertThat(commandLine("operator", "kill --flatten"))
                    .as("%s", printed)
                    .isZero();
        }
        assertThat(printed.toString()).contains("all positions are closed").doesNotContain("stay open");
    }

    @Test
    void shouldListAndFlattenPositionsThroughTheApi() throws Exception {
        request(
                "operator",
                "POST /v1/orders 'shard': 1, 'side': 'SELL', 'quantity': 0.09, 'stop': 1000, 'reduceOnly': true");
        assertThat(request("operator", "POST /v1/cancellations 'shard': 1, 'keepExits': true")
                        .body())
                .contains("PARTIAL");
        assertThat(request("operator", "POST /v1/halts 'shard': 1").body()).contains("BTCUSDT.usdm#1", "KILLED");
        assertThat(request("operator", "POST /v1/cancellations 'shard': 1").body())
                .contains("CANCELLED");
        assertThat(request("operator", "POST /v1/halts 'strategy': 1, 'flatten': true")
                        .statusCode())
                .isEqualTo(400);

        try (ScheduledExecutorService venue = Executors.newSingleThreadScheduledExecutor()) {
            final var _ = venue.scheduleWithFixedDelay(() -> run(apiCell, 1), 0, 20, TimeUnit.MILLISECONDS);
            assertThat(request("operator", "POST /v1/halts 'flatten': true").body())
                    .contains("\"openPositions\":[]")
                    .contains("NOT CONFIRMED")
                    .doesNotContain("NOT CLOSED");
        }
    }

    private String fill(String text) {
        return text.replace("{order}", latest.getOrDefault("order", ""))
                .replace("{change}", latest.getOrDefault("change", ""));
    }

    private int commandLine(String principal, String arguments) {
        printed.getBuffer().setLength(0);
        final PrintWriter out = new PrintWriter(printed, true);
        return new CommandLine(new CommandMain(_ -> new PlayDesk(cliCell, principal)))
                .setOut(out)
                .setErr(out)
                .execute(arguments.split(" "));
    }

    private HttpResponse<String> request(String user, String request, String... headers)
            throws IOException, InterruptedException {
        final String[] parts = request.split(" ", 3);
        return Objects.requireNonNull(users.get(user))
                .send(parts[0], parts[1], json(parts.length == 3 ? parts[2] : ""), headers);
    }

    /** The commands that a cell has received since the last call, as hexadecimal text without their origin. */
    private static List<String> commands(PlayCell cell) {
        final List<String> commands = new ArrayList<>();
        for (final byte[] input : cell.takeOperatorInputs()) {
            final UnsafeBuffer buffer = new UnsafeBuffer(input);
            final int templateId = new MessageHeaderDecoder().wrap(buffer, 0).templateId();
            if (!NOT_COMMANDS.contains(templateId)) {
                new OriginEncoder().wrap(buffer, HEADER).sequence(0).sourceId(0);
                if (templateId == SubmitOrdersEncoder.TEMPLATE_ID) {
                    replaceExpiryByHours(buffer);
                }
                commands.add(HexFormat.of().formatHex(input));
            }
        }
        // upgrade first requests checkpoints, so that restarted members report their levels
        final boolean isUpgrade = commands.stream().anyMatch(each -> isOf(each, LevelRaisedEncoder.TEMPLATE_ID));
        commands.removeIf(each -> isUpgrade && isOf(each, CheckpointRequestEncoder.TEMPLATE_ID));
        return commands;
    }

    private static boolean isOf(String input, int templateId) {
        return new MessageHeaderDecoder()
                        .wrap(new UnsafeBuffer(HexFormat.of().parseHex(input)), 0)
                        .templateId()
                == templateId;
    }

    /** An expiry is relative to the moment of sending, which differs. */
    private static void replaceExpiryByHours(UnsafeBuffer order) {
        final int offset = HEADER
                + SubmitOrdersEncoder.BLOCK_LENGTH
                + SubmitOrdersEncoder.LegsEncoder.HEADER_SIZE
                + SubmitOrdersEncoder.LegsEncoder.expiresNsEncodingOffset();
        if (order.getLong(offset) != 0) {
            order.putLong(
                    offset, Math.ceilDiv(order.getLong(offset) - ProcessClock.epochNs(), TimeUnit.HOURS.toNanos(1)));
        }
    }
}
