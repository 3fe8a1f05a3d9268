package io.lockstep.benchmarks.connect;

import io.lockstep.connect.postgres.Table;
import io.lockstep.events.EpochNanos;
import io.lockstep.process.ProcessClock;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.HdrHistogram.Histogram;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;

/** Reads what the PostgreSQL connector has stored, and loads the same rows with a bare {@code COPY}. */
final class PostgresSide {
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private PostgresSide() {}

    /** Seconds for one transaction with one {@code COPY} for each table, into the same tables and indexes. */
    static double bareSeconds(String url, String schema) throws SQLException, IOException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            connection.setSchema(schema);
            final CopyManager copy = connection.unwrap(PGConnection.class).getCopyAPI();
            final Map<String, byte[]> tables = new LinkedHashMap<>();
            for (final Table table : Table.values()) {
                final ByteArrayOutputStream rows = new ByteArrayOutputStream();
                copy.copyOut("COPY (SELECT * FROM " + table.sqlName() + ") TO STDOUT", rows);
                tables.put(table.sqlName(), rows.toByteArray());
                statement.execute("TRUNCATE " + table.sqlName());
            }
            connection.setAutoCommit(false);
            final long startNs = System.nanoTime();
            for (final Map.Entry<String, byte[]> table : tables.entrySet()) {
                copy.copyIn("COPY " + table.getKey() + " FROM STDIN", new ByteArrayInputStream(table.getValue()));
            }
            connection.commit();
            return (System.nanoTime() - startNs) / 1e9;
        }
    }

    /** The age of each new fill when a query that is repeated every 10 ms first returns it. */
    static Histogram latenciesNs(String url, String schema, LongSupplier sinceNs, BooleanSupplier isRunning)
            throws SQLException {
        final Histogram latencies = new Histogram(3);
        try (Connection connection = DriverManager.getConnection(url);
                PreparedStatement query = connection.prepareStatement("SELECT time, log_position FROM " + schema
                        + ".fills WHERE time >= ? AND log_position > ? ORDER BY 2")) {
            OffsetDateTime time = Instant.EPOCH.atOffset(ZoneOffset.UTC);
            long position = 0;
            while (isRunning.getAsBoolean()) {
                query.setObject(1, time);
                query.setLong(2, position);
                try (ResultSet rows = query.executeQuery()) {
                    final long nowNs = ProcessClock.epochNs();
                    while (rows.next()) {
                        time = rows.getObject(1, OffsetDateTime.class);
                        position = rows.getLong(2);
                        final long timeNs = EpochNanos.of(time.toInstant());
                        if (timeNs >= sinceNs.getAsLong()) {
                            latencies.recordValue(Math.max(0, nowNs - timeNs));
                        }
                    }
                }
                LockSupport.parkNanos(POLL_NS);
            }
        }
        return latencies;
    }
}
