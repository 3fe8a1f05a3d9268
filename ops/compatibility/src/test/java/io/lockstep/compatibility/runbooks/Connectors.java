package io.lockstep.compatibility.runbooks;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.services.Await;
import io.lockstep.services.KafkaServer;
import io.lockstep.services.Kcat;
import io.lockstep.services.PostgresServer;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;

/** The servers of the connectors that keep a cursor, and what they have received. */
record Connectors(PostgresServer postgres, KafkaServer kafka) {
    /** Returns the settings for the deployment file. */
    String start() throws IOException {
        postgres.start();
        kafka.start();
        return """
            deployment.connectors = ["%s:20140"]
            connect { postgres.url = "%s", kafka.bootstrap-servers = "%s" }
            """.formatted(PackagedCell.host(1), postgres.jdbcUrl(), kafka.bootstrapServers());
    }

    long count(String rows) throws SQLException {
        try (Connection connection = DriverManager.getConnection(postgres.jdbcUrl() + "&currentSchema=lockstep");
                Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery("SELECT count(*) FROM " + rows)) {
            result.next();
            return result.getLong(1);
        }
    }

    void awaitCount(String rows, long atLeast) throws Exception {
        Await.until(atLeast + " rows of " + rows, Duration.ofSeconds(1), () -> count(rows) >= atLeast);
    }

    /** The cell must have stopped trading. */
    void assertEachFillOnce(int fills) throws Exception {
        awaitCount("fills", fills);
        assertThat(count("fills")).isEqualTo(fills);
        final Kcat client = new Kcat(kafka.bootstrapServers());
        Await.until(
                "the fills in Kafka", () -> client.read("evt.trading.fill.v1").size() >= fills);
        assertThat(client.read("evt.trading.fill.v1")).hasSize(fills).doesNotHaveDuplicates();
    }
}
