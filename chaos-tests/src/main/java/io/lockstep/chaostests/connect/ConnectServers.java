package io.lockstep.chaostests.connect;

import io.lockstep.services.KafkaServer;
import io.lockstep.services.Kcat;
import io.lockstep.services.PostgresServer;
import io.lockstep.services.Programs;
import io.lockstep.services.Server;
import io.lockstep.services.ValkeyServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.agrona.CloseHelper;
import redis.clients.jedis.Jedis;

/** Kafka, PostgreSQL and Valkey. Each requires a password of the connectors, which read it through a secret reference. */
final class ConnectServers implements AutoCloseable {
    private static final String POSTGRES_PASSWORD = "password-for-postgres";
    private static final String VALKEY_PASSWORD = "password-for-valkey";

    /** By server. */
    static final Map<String, String> PASSWORDS =
            Map.of("kafka", KafkaServer.PASSWORD, "postgres", POSTGRES_PASSWORD, "valkey", VALKEY_PASSWORD);

    private final List<Server> servers = new ArrayList<>();
    private final ValkeyServer valkey;
    private final PostgresServer postgres;
    private final KafkaServer kafka;

    ConnectServers() throws IOException {
        Programs.require("kcat");
        try {
            valkey = added(new ValkeyServer());
            postgres = added(new PostgresServer());
            kafka = added(new KafkaServer(false));
            final Path rules = postgres.directory().resolve("data/pg_hba.conf");
            Files.writeString(rules, "host all connector 127.0.0.1/32 scram-sha-256\n" + Files.readString(rules));
            for (final Server server : servers) {
                server.start();
            }
            setPasswords();
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private <S extends Server> S added(S server) {
        servers.add(server);
        return server;
    }

    private void setPasswords() throws IOException {
        try (Jedis client = new Jedis(URI.create(valkey.url()));
                Connection database = DriverManager.getConnection(postgres.jdbcUrl());
                Statement statement = database.createStatement()) {
            client.configSet("requirepass", VALKEY_PASSWORD);
            statement.execute("CREATE ROLE connector LOGIN PASSWORD '" + POSTGRES_PASSWORD + "';"
                    + " GRANT CREATE ON DATABASE postgres TO connector");
        } catch (SQLException e) {
            throw new IOException("cannot create the connector's role in PostgreSQL", e);
        }
    }

    /** Writes the secrets into a directory, and returns the connectors' settings that refer to them. */
    List<String> settings(Path secrets) throws IOException {
        final String jaas =
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"%s\" password=\"%s\";"
                        .formatted(KafkaServer.USER, KafkaServer.PASSWORD);
        final Path properties = Files.writeString(secrets.resolve("kafka.properties"), """
            security.protocol=SASL_SSL
            ssl.truststore.location=%s
            ssl.truststore.password=%s
            sasl.mechanism=PLAIN
            sasl.jaas.config=%s
            """.formatted(
                        kafka.keyStore(),
                        reference(secrets.resolve("truststore"), KafkaServer.PASSWORD),
                        reference(secrets.resolve("jaas"), jaas)));
        return List.of(
                "kafka.bootstrap-servers=" + kafka.secureBootstrapServers(),
                "kafka.properties-file=" + properties,
                "postgres.url=" + postgres.jdbcUrl().replace("user=postgres", "user=connector"),
                "postgres.password=" + reference(secrets.resolve("postgres"), POSTGRES_PASSWORD),
                "redis.url=" + reference(secrets.resolve("valkey"), valkeyUrl()));
    }

    private static String reference(Path file, String secret) throws IOException {
        Files.setPosixFilePermissions(Files.writeString(file, secret), PosixFilePermissions.fromString("rw-------"));
        return "file:" + file;
    }

    KafkaServer kafka() {
        return kafka;
    }

    Kcat kcat() {
        return new Kcat(kafka.bootstrapServers());
    }

    PostgresServer postgres() {
        return postgres;
    }

    String valkeyUrl() {
        return valkey.url().replace("://", "://:" + VALKEY_PASSWORD + "@");
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(servers);
    }
}
