import io.lockstep.services.KafkaServer;
import io.lockstep.services.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Runs Kafka and PostgreSQL until it is terminated. Writes their addresses to the file that its argument names. */
final class Servers {
    public static void main(String[] args) throws IOException, InterruptedException {
        final KafkaServer kafka = new KafkaServer(false);
        final PostgresServer postgres = new PostgresServer();
        kafka.start();
        postgres.start();
        Files.writeString(Path.of(args[0]), kafka.bootstrapServers() + " " + postgres.jdbcUrl());
        Thread.currentThread().join();
    }
}
