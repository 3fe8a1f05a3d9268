package io.lockstep.connect.postgres;

import io.lockstep.connect.runtime.Connector;
import io.lockstep.connect.runtime.EventSource;
import io.lockstep.connect.runtime.HistorySink;
import io.lockstep.connect.runtime.SinkConnector;
import io.lockstep.connect.runtime.StoredCursor;
import io.lockstep.events.Cursor;
import io.lockstep.events.Event;
import io.lockstep.events.EventKind;
import io.lockstep.events.PositionUpdated;
import io.lockstep.events.stream.EventContext;
import io.lockstep.events.stream.EventPoller;
import io.lockstep.events.stream.Fork;
import io.lockstep.events.stream.StreamStart;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.YearMonth;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.agrona.CloseHelper;
import org.flywaydb.core.Flyway;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyIn;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies events into tables, and updates their cursor in the same transaction. An advisory lock elects one instance, and ends with its
 * session. The cursor is also compared and set, so a writer that has lost the lock cannot commit.
 */
public final class PostgresSink implements HistorySink {
    private static final Logger LOG = LoggerFactory.getLogger(PostgresSink.class);

    /** The first half of the advisory lock's key: "LOCK" in ASCII. The second is derived from the schema. */
    private static final int LOCK_CLASS = 0x4C4F434B;

    /** The server ends the session of a stalled or unreachable writer, which releases the lock for the standby. */
    private static final String SESSION_TIMEOUTS = "SET idle_session_timeout = '15s';"
            + " SET idle_in_transaction_session_timeout = '15s';"
            + " SET tcp_keepalives_idle = 5; SET tcp_keepalives_interval = 5; SET tcp_keepalives_count = 2";

    private record Partition(Table table, YearMonth month) {}

    private final String schema;
    private final AtomicBoolean isRebuildDue;
    private final DataSource dataSource;
    private final Connection connection;
    private final Set<Partition> partitions = new HashSet<>();
    private StoredCursor stored = StoredCursor.of("", Cursor.START);
    private volatile boolean lacksOwners;
    private volatile @Nullable List<Event> stateAtCursor;

    PostgresSink(PostgresSettings settings, AtomicBoolean isRebuildDue) throws IOException, SQLException {
        schema = settings.schema();
        this.isRebuildDue = isRebuildDue;
        dataSource = settings.dataSource();
        connection = dataSource.getConnection();
    }

    /** @param rebuild whether to discard all rows once, and start from the beginning of the log */
    public static Connector connector(PostgresSettings settings, EventSource source, boolean rebuild) {
        final Set<EventKind> kinds = EventKind.withoutMarketData();
        kinds.add(EventKind.BAR);
        kinds.add(EventKind.PNL_MARKED);
        final AtomicBoolean isRebuildDue = new AtomicBoolean(rebuild);
        return new SinkConnector("postgres", "postgres", kinds, source, () -> new PostgresSink(settings, isRebuildDue));
    }

    @Override
    public @Nullable StreamStart acquire() throws SQLException {
        if (!isTrue("SELECT pg_try_advisory_lock(" + LOCK_CLASS + ", " + schema.hashCode() + ")")) {
            if (isRebuildDue.get()) {
                throw new SQLException(
                        "--rebuild must be the only writer of the schema " + schema + ": stop the other instance");
            }
            return null;
        }
        migrate();
        connection.setSchema(schema);
        execute(SESSION_TIMEOUTS);
        stored = readCursor();
        lacksOwners = isTrue("SELECT lacks_owners FROM log_cursor");
        connection.setAutoCommit(false);
        return isRebuildDue.get() ? StreamStart.BEGINNING : stored.resumeOr(StreamStart.BEGINNING);
    }

    private void migrate() throws SQLException {
        final boolean hasTimescale = isTrue("SELECT EXISTS (SELECT FROM pg_extension WHERE extname = 'timescaledb')");
        final int applied = Flyway.configure()
                .dataSource(dataSource)
                .schemas(schema)
                .locations("classpath:io/lockstep/connect/postgres")
                .placeholders(Map.of("partitioning", hasTimescale ? "" : "PARTITION BY RANGE (time)"))
                .loggers("slf4j")
                .load()
                .migrate()
                .migrationsExecuted;
        if (applied > 0) {
            LOG.info("applied {} migrations to the schema {}", applied, schema);
        }
    }

    private StoredCursor readCursor() throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT cell, log_position, log_index,"
                        + " CASE entry_position WHEN log_position THEN entry_time_ns ELSE 0 END FROM log_cursor")) {
            if (!row.next()) {
                throw new SQLException(
                        "the table " + schema + ".log_cursor is empty: drop the schema, and it is rebuilt");
            }
            return new StoredCursor(row.getString(1), row.getLong(2), row.getInt(3), row.getLong(4));
        }
    }

    @Override
    public void onStart(EventContext context) {
        if (lacksOwners) {
            stateAtCursor = context.currentState();
        }
    }

    /** A position has not changed since its latest row, so its owners at the cursor are those of that row. */
    private void addMissingOwners(List<Event> state) throws SQLException {
        try (PreparedStatement update = connection.prepareStatement("""
                UPDATE position_updates SET owners = ?::jsonb
                WHERE owners IS NULL AND quantity = ? AND (log_position, log_index) = (
                    SELECT log_position, log_index FROM position_updates WHERE shard_id = ? ORDER BY 1 DESC, 2 DESC LIMIT 1)
                """)) {
            for (final Event event : state) {
                if (event instanceof PositionUpdated position
                        && position.quantity().signum() != 0) {
                    update.setString(1, Projection.owners(position));
                    update.setBigDecimal(2, position.quantity());
                    update.setInt(3, position.shard().id());
                    update.executeUpdate();
                }
            }
        }
        execute("UPDATE log_cursor SET lacks_owners = false");
    }

    @Override
    public Transaction prepare(EventPoller.Batch batch) {
        final Map<Table, CopyRows> tables = Projection.of(batch.events());
        return () -> commit(batch, tables);
    }

    /** A rebuild discards the old rows only once the beginning of the log has proved readable. */
    private void commit(EventPoller.Batch batch, Map<Table, CopyRows> tables) throws SQLException {
        final boolean hasStarted = batch.cursor().position() > 0;
        final boolean rebuilds = hasStarted && isRebuildDue.get();
        final StoredCursor next = hasStarted ? StoredCursor.of(batch) : stored;
        if (rebuilds && !stored.cell().isEmpty() && !stored.cell().equals(next.cell())) {
            throw new SQLException("--rebuild would delete the history of another cell, " + stored.cell()
                    + ": set a new postgres.schema, or drop the schema " + schema + " first");
        }
        moveCursor(next);
        final List<Event> state = stateAtCursor;
        if (state != null) {
            stateAtCursor = null;
            addMissingOwners(state);
        }
        if (rebuilds) {
            execute(Stream.of(Table.values()).map(Table::sqlName).collect(Collectors.joining(", ", "TRUNCATE ", "")));
        }
        for (final Map.Entry<Table, CopyRows> rows : tables.entrySet()) {
            copy(rows.getKey(), rows.getValue());
        }
        connection.commit();
        stored = next;
        if (rebuilds) {
            isRebuildDue.set(false);
            LOG.info("emptied the schema {}: refilling it from the beginning of the log", schema);
        }
    }

    /** The search for the fork follows, which can outlast the timeouts of an idle session. */
    @Override
    public @Nullable Fork lastFork() throws SQLException {
        execute("SET LOCAL idle_in_transaction_session_timeout = 0");
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(
                        "SELECT log_position, entry_time_ns, restart_time_ns FROM log_resets ORDER BY id DESC LIMIT 1")) {
            return row.next() ? new Fork(row.getLong(1), row.getLong(2), row.getLong(3)) : null;
        }
    }

    @Override
    public void reset(StreamStart lost, Fork fork) throws SQLException {
        moveCursor(StoredCursor.of(lost.cell(), Cursor.endOf(fork.position()), fork.timeNs()));
        execute(
                "INSERT INTO log_resets (log_position, lost_position, entry_time_ns, restart_time_ns) VALUES (%s, %s, %s, %s)"
                        .formatted(fork.position(), lost.after().position(), fork.timeNs(), fork.restartNs()));
        for (final Table table : Table.values()) {
            execute("""
                    WITH lost AS (DELETE FROM %1$s WHERE log_position > %2$s RETURNING *)
                    INSERT INTO lost_rows SELECT (SELECT max(id) FROM log_resets), '%1$s', to_jsonb(lost) FROM lost
                    """.formatted(table.sqlName(), fork.position()));
        }
        connection.commit();
    }

    private void moveCursor(StoredCursor next) throws SQLException {
        try (PreparedStatement update = connection.prepareStatement("UPDATE log_cursor SET cell = ?, log_position = ?,"
                + " log_index = ?, entry_position = ?, entry_time_ns = ?, updated_at = now()"
                + " WHERE log_position = ? AND log_index = ?")) {
            update.setString(1, next.cell());
            update.setLong(2, next.position());
            update.setInt(3, next.index());
            update.setLong(4, next.position());
            update.setLong(5, next.timeNs());
            update.setLong(6, stored.position());
            update.setInt(7, stored.index());
            if (update.executeUpdate() != 1) {
                throw new SQLException("another writer has changed " + schema + ".log_cursor");
            }
        }
    }

    private void copy(Table table, CopyRows rows) throws SQLException {
        for (final YearMonth month : rows.months()) {
            if (partitions.add(new Partition(table, month))) {
                execute("SELECT create_partition('" + table.sqlName() + "', '" + month + "-01T00:00:00Z')");
            }
        }
        final byte[] bytes = rows.bytes();
        final CopyIn copy =
                connection.unwrap(PGConnection.class).getCopyAPI().copyIn("COPY " + table.sqlName() + " FROM STDIN");
        copy.writeToCopy(bytes, 0, bytes.length);
        copy.endCopy();
    }

    private boolean isTrue(String query) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            return row.next() && row.getBoolean(1);
        }
    }

    private void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Override
    public void close() {
        CloseHelper.quietClose(connection);
    }
}
