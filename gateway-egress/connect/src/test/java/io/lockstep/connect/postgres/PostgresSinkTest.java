package io.lockstep.connect.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.connect.ConnectConfig;
import io.lockstep.connect.SampleEvents;
import io.lockstep.connect.SampleLog;
import io.lockstep.connect.runtime.ConnectorStatus;
import io.lockstep.connect.runtime.ConnectorThread;
import io.lockstep.events.Cursor;
import io.lockstep.events.StrategyRef;
import io.lockstep.events.stream.EventPoller;
import io.lockstep.events.stream.Fork;
import io.lockstep.events.stream.StreamStart;
import io.lockstep.services.Await;
import io.lockstep.services.PostgresServer;
import io.lockstep.statemachine.engine.order.OrderState;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class PostgresSinkTest {
    private static final AtomicInteger DATABASES = new AtomicInteger();

    @AutoClose
    @SuppressWarnings("NullAway.Init")
    private static PostgresServer server;

    private final SampleEvents sample = new SampleEvents();
    private final SampleLog log = new SampleLog();
    private String url = server.jdbcUrl();

    @BeforeAll
    static void startServer() throws IOException {
        server = new PostgresServer();
        server.start();
    }

    @BeforeEach
    void createDatabase() throws SQLException {
        final String name = "test_" + DATABASES.incrementAndGet();
        query("CREATE DATABASE " + name);
        url = url.replace("/postgres?", "/" + name + "?");
    }

    private PostgresSettings settings() {
        return Objects.requireNonNull(
                ConnectConfig.load(null, List.of("postgres.url=" + url)).postgres());
    }

    private ConnectorThread start(SampleLog source, boolean rebuild) {
        return new ConnectorThread(PostgresSink.connector(settings(), source, rebuild));
    }

    private void copyAll(boolean rebuild) throws Exception {
        try (ConnectorThread connector = start(log, rebuild)) {
            log.awaitCopy(connector);
        }
    }

    /** Each row as its values, separated by spaces. */
    private List<String> query(String sql) throws SQLException {
        final List<String> rows = new ArrayList<>();
        try (Connection connection = DriverManager.getConnection(url + "&currentSchema=lockstep,public");
                Statement statement = connection.createStatement()) {
            final ResultSet result = statement.execute(sql) ? statement.getResultSet() : null;
            while (result != null && result.next()) {
                final List<String> values = new ArrayList<>();
                for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
                    values.add(String.valueOf(result.getString(column)));
                }
                rows.add(String.join(" ", values));
            }
        }
        return rows;
    }

    @Test
    void shouldFillEveryTableWithExactValues() throws Exception {
        log.append(sample.oneOfEach());
        log.append(sample.mark(null, "0", "1"));
        final String text = "tab\t line\n\\N \\u0000 ü€😀 '); --";
        log.append(sample.attempt(7, true), sample.order(7, OrderState.FILLED), sample.command(200, 2, text + '\0'));
        copyAll(false);
        for (final Table table : Table.values()) {
            assertThat(query("SELECT 1 FROM " + table.sqlName()))
                    .as(table.sqlName())
                    .isNotEmpty();
        }
        assertThat(
                        query(
                                "SELECT order_id, side, price, quantity, state, ended, reduce_only, parent_order_id FROM orders"))
                .containsExactly("7 BUY 60000.10 0.002 FILLED t t 5");
        assertThat(query("SELECT order_id, attempt, post_only, reduce_only FROM attempts"))
                .containsExactly("7 1 t f");
        assertThat(query("SELECT asset, balance FROM balances")).containsExactly("USDT 123456789012345678901.00000001");
        assertThat(query("SELECT venue_order_id, price FROM execution_reports"))
                .containsExactly(Long.MAX_VALUE + " null");
        assertThat(query("SELECT shard, quantity, cost FROM positions")).containsExactly("BTCUSDT.usdm#1 0.002 120");
        assertThat(query("SELECT text, details->>'text' FROM audit_trail WHERE details->>'writerId' = '2'"))
                .containsExactly(text + "\uFFFD " + text + "\uFFFD");
    }

    @Test
    void shouldReportByUtcDayAcrossPartitions() throws Exception {
        log.append(sample.at("2026-01-31T23:59:59.999999999Z").strategy(StrategyState.RUNNING));
        log.append(sample.trade(1, "10.5", "0.1"));
        log.append(sample.trade(2, "-0.2", "-0.00000001"));
        log.append(sample.at("2026-02-01T00:00:00Z").trade(3, "1", "0.25"));
        log.append(
                sample.funding("-0.5"), sample.strategy(StrategyState.FAULTED), sample.strategy(StrategyState.STOPPED));
        log.append(
                sample.at("2026-02-02T00:00:00Z").strategy(StrategyState.RUNNING),
                sample.strategy(StrategyState.PAUSED));
        copyAll(false);
        assertThat(query("SELECT day, strategy, asset, realised, fees, funding, net FROM daily_pnl ORDER BY day"))
                .containsExactly(
                        "2026-01-31 maker USDT 10.3 0.09999999 0 10.20000001",
                        "2026-02-01 maker USDT 1 0.25 -0.5 0.25");
        assertThat(query("SELECT day, trades, fees FROM daily_fees ORDER BY day"))
                .containsExactly("2026-01-31 2 0.09999999", "2026-02-01 1 0.25");
        assertThat(query("SELECT tableoid::regclass, count(*) FROM fills GROUP BY 1 ORDER BY 2 DESC"))
                .containsExactly("fills_2026_01 2", "fills_2026_02 1");
        assertThat(query("SELECT state, ended_at IS NULL FROM strategy_runs ORDER BY started_at"))
                .containsExactly("FAULTED f", "PAUSED t");

        final Path manual = Path.of(System.getProperty("lockstep.root"), "ops/docs/integrations/postgres.md");
        final List<String> examples = Pattern.compile("```sql\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(manual))
                .results()
                .map(match -> match.group(1))
                .toList();
        assertThat(examples).hasSizeGreaterThan(2);
        for (final String example : examples) {
            query(example);
        }
    }

    @Test
    void shouldMovePnlFromTheLastTraderToItsOwner() throws Exception {
        final StrategyRef trend = new StrategyRef(9, "trend");
        log.append(sample.trade(1, "10", "1"));
        log.append(sample.mark(trend, "4", "2"), sample.mark(null, "-4", "0.5"), sample.mark(trend, "0", "3"));
        copyAll(false);

        assertThat(query("SELECT strategy, net, total FROM daily_pnl ORDER BY 1"))
                .containsExactly("maker 5 5.5", "trend 4 7");
    }

    @Test
    void shouldKeepTheSharedPartWithItsTraderWhileAnotherStrategyTrades() throws Exception {
        log.append(sample.sharedMark("by hand", "0.5", "2"));
        log.append(sample.trade(1, "10", "1"));
        log.append(sample.sharedMark(null, "0", "3"));
        copyAll(false);

        assertThat(query("SELECT strategy, fees, total FROM daily_pnl ORDER BY 1"))
                .containsExactly("maker 1 9", "null 0.5 2.5");
    }

    @Test
    void shouldHoldEachEventOnceAfterACrashAndAFailover() throws Exception {
        final Runnable trade = () -> log.append(sample.trade(log.events().size(), "1", "0"));
        trade.run();
        try (ConnectorThread first = start(log, false)) {
            log.awaitCopy(first);
            IntStream.range(0, 3_000).forEach(_ -> trade.run());
            server.kill();
            trade.run();
            Await.until("three failures", () -> first.status().failures() >= 3);
            assertThat(log.openStreams()).as("streams while the server is down").isZero();
            server.start();
            log.awaitCopy(first);
            try (ConnectorThread second = start(log, false)) {
                Await.until("the standby", () -> second.status().state() == ConnectorStatus.Phase.STANDBY);
                first.stop(); // it can still write one batch
                Await.until("the takeover", () -> second.status().state() != ConnectorStatus.Phase.STANDBY);
                log.append(sample.fill(-1, "0", "0"));
                log.awaitCopy(second);
            }
        }
        assertThat(query("SELECT count(*), count(DISTINCT trade_id) FROM fills"))
                .containsExactly("3003 3003");
        assertThat(query("SELECT count(*), sum(amount) FROM postings")).containsExactly("9006 0");
    }

    @Test
    void shouldResumeWithTheTimestampUnlessAnOlderBuildMovedTheCursor() throws Exception {
        final EventPoller.Batch batch = SampleLog.batch(sample.fill(1, "0", "0"));
        try (PostgresSink sink = new PostgresSink(settings(), new AtomicBoolean())) {
            sink.acquire();
            sink.prepare(batch).commit();
            assertThat(sink.acquire()).isEqualTo(StreamStart.resume(batch.cell(), batch.cursor(), batch.timeNs()));
            query("UPDATE log_cursor SET log_position = 6400, log_index = 1");
            assertThat(sink.acquire()).isEqualTo(StreamStart.resume(batch.cell(), new Cursor(6400, 1)));
        }
    }

    @Test
    void shouldRefuseToCommitAfterAnotherWriter() throws Exception {
        try (PostgresSink sink = new PostgresSink(settings(), new AtomicBoolean())) {
            assertThat(sink.acquire()).isEqualTo(StreamStart.BEGINNING);
            query("UPDATE log_cursor SET log_position = 32");
            assertThatThrownBy(() -> sink.prepare(SampleLog.batch(sample.fill(1, "0", "0")))
                            .commit())
                    .hasMessageContaining("another writer");
        }
        assertThat(query("SELECT 1 FROM fills")).isEmpty();
    }

    @Test
    void shouldRebuildOnlyOnRequestAndFromACompleteLog() throws Exception {
        log.append(sample.oneOfEach());
        copyAll(false);
        query("UPDATE fills SET fee = 99; CREATE VIEW own_view AS SELECT fee FROM fills");
        try (ConnectorThread connector = start(new SampleLog().ofCell("00000000000000c2"), false)) {
            Await.until(
                    "the refusal",
                    () -> String.valueOf(connector.status().error()).contains("00000000000000c2"));
        }

        try (PostgresSink sink = new PostgresSink(settings(), new AtomicBoolean(true))) {
            Await.until(
                    "the lock",
                    () -> query("SELECT 1 FROM pg_locks WHERE locktype = 'advisory'")
                            .isEmpty());
            sink.acquire();
            final EventPoller.Batch foreign =
                    new EventPoller.Batch(List.of(), "00000000000000c2", Cursor.endOf(32), 1, true, false);
            assertThatThrownBy(() -> sink.prepare(foreign).commit()).hasMessageContaining("set a new postgres.schema");
        }
        final SampleLog purged = new SampleLog();
        purged.purge();
        try (ConnectorThread connector = start(purged, true)) {
            Await.until(
                    "the refusal",
                    () -> String.valueOf(connector.status().error()).contains("0 to 32"));
        }
        assertThat(query("SELECT fee FROM own_view")).containsExactly("99");
        copyAll(true);
        assertThat(query("SELECT fee FROM own_view")).containsExactly("0.024");
    }

    /** No package has TimescaleDB: a catalogue row and a function with its documented signature stand in for it. */
    @Test
    void shouldCreateHypertablesWhereTheExtensionExists() throws Exception {
        query("""
            CREATE SCHEMA timescale;
            CREATE TABLE public.hypertables (name text);
            CREATE FUNCTION timescale.create_hypertable(relation regclass, time_column_name name, create_default_indexes boolean = true)
                RETURNS void LANGUAGE sql AS 'INSERT INTO public.hypertables SELECT relname FROM pg_class WHERE oid = relation AND relkind = ''r''';
            INSERT INTO pg_extension (oid, extname, extowner, extnamespace, extrelocatable, extversion)
                VALUES (999999, 'timescaledb', 10, 'timescale'::regnamespace, false, '2')""");
        log.append(sample.oneOfEach());
        copyAll(false);
        assertThat(query("SELECT name FROM hypertables"))
                .isEqualTo(Stream.of(Table.values()).map(Table::sqlName).toList());
        assertThat(query("SELECT tableoid::regclass FROM fills")).containsExactly("fills");
    }

    @Test
    void shouldStoreOnlyDurableEventsAndSetAsideThoseThatARestoreUndid() throws Exception {
        log.append(sample.fill(1, "0", "0"), sample.fill(2, "0", "0"));
        log.setDurablePosition(0);
        try (ConnectorThread connector = start(log, false)) {
            Await.until(
                    "the timeout", () -> "not fsynced".equals(connector.status().error()));
            assertThat(query("SELECT 1 FROM fills")).isEmpty();
            log.setDurablePosition(Long.MAX_VALUE);
            log.awaitCopy(connector);
        }
        final Fork fork = log.restore(1);
        log.append(sample.fill(3, "0", "0"));
        copyAll(false);
        assertThat(query("SELECT trade_id FROM fills WHERE venue_time = '2026-01-01Z' ORDER BY 1"))
                .containsExactly("1", "3");
        assertThat(
                        query(
                                "SELECT log_position, table_name, content->>'trade_id' FROM lost_rows JOIN log_resets ON id = reset_id"))
                .containsExactly(fork.position() + " fills 2");
    }

    @Test
    void shouldAddTheOwnersOfPositionsFromBeforeTheirColumn() throws Exception {
        log.append(sample.position("1"), sample.position("2"));
        copyAll(false);
        query("UPDATE position_updates SET owners = NULL; ALTER TABLE log_cursor DROP COLUMN lacks_owners;"
                + " DELETE FROM flyway_schema_history WHERE version::int >= 7");
        assertThat(query("SELECT * FROM position_owners")).isEmpty();

        log.setState(sample.position("2"));
        log.append(sample.bar());
        copyAll(false);

        assertThat(query("SELECT quantity FROM position_owners")).containsExactly("2");
        assertThat(query("SELECT quantity FROM position_updates WHERE owners IS NULL"))
                .containsExactly("1");
        assertThat(query("SELECT lacks_owners FROM log_cursor")).containsExactly("f");
    }

    @Test
    void shouldContinueInTheTablesOfRelease030(@TempDir Path directory) throws Exception {
        final Path dump = Path.of(
                System.getProperty("lockstep.root"), "ops/compatibility/src/test/stored/c04bf2de/postgres.sql.gz");
        final Path script = directory.resolve("dump.sql");
        try (InputStream sql = new GZIPInputStream(Files.newInputStream(dump))) {
            Files.copy(sql, script);
        }
        final Process psql = new ProcessBuilder(
                        "psql", "-v", "ON_ERROR_STOP=1", "-f", script.toString(), url.substring("jdbc:".length()))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        assertThat(psql.waitFor(Duration.ofMinutes(1))).isTrue();
        assertThat(psql.errorReader().lines()).isEmpty();
        final String fills = "SELECT log_position, trade_id, price, quantity, fee FROM fills";
        final List<String> stored = query(fills);

        try (PostgresSink sink = new PostgresSink(settings(), new AtomicBoolean())) {
            assertThat(sink.acquire()).isEqualTo(StreamStart.resume("4027ba0e532727a9", Cursor.endOf(22_313_632)));
            sink.prepare(new EventPoller.Batch(
                            sample.oneOfEach(), "4027ba0e532727a9", Cursor.endOf(22_313_664), 7, true, false))
                    .commit();
        }
        assertThat(query(fills + " WHERE venue_time IS NULL")).isNotEmpty().containsExactlyInAnyOrderElementsOf(stored);
        assertThat(query(fills)).hasSize(stored.size() + 1);
        assertThat(query("SELECT entry_time_ns FROM log_cursor")).containsExactly("7");
    }
}
