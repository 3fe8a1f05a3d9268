package io.lockstep.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.Principals;
import io.lockstep.codecs.snapshot.Role;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.SendJournal;
import io.lockstep.venue.VenueConfig;
import io.lockstep.venue.VenueProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The beginnings of files that the first release has written, opened by those that go on from them. Logs and snapshots are in
 * RecordedInputsTest; whole cells, where there are some, in {@link StoredCellsTest}.
 */
final class StoredFilesTest {
    private static final Path STORED = Path.of("src/test/resources/released/files");

    @TempDir
    private Path directory;

    private void copy(String name) throws IOException {
        Files.copy(STORED.resolve(name), directory.resolve(name));
    }

    @Test
    void shouldKnowWhatAGatewayHadSent() throws IOException {
        copy("sent-1.journal");
        try (SendJournal journal = new SendJournal(directory, 1)) {
            journal.onLease(1);
            final long laterNs = Long.MAX_VALUE;
            for (int order = 1; order <= 5; order++) {
                final int shard = order == 3 || order == 4 ? 1 : 0;
                assertThat(journal.provesNotSent(new AttemptId(shard, order, 1), laterNs))
                        .isFalse();
            }
            assertThat(journal.provesNotSent(new AttemptId(0, 6, 1), laterNs)).isTrue();
        }
    }

    @Test
    void shouldGoOnFromTheVenuesLedger() throws IOException, InterruptedException {
        copy("venue-ledger.jsonl");
        final VenueConfig config =
                VenueConfig.load(null, List.of("data-dir=" + directory, "port=0", "http-port=0", "start=listener"));
        try (VenueProcess venue = new VenueProcess(config);
                HttpClient http = HttpClient.newHttpClient()) {
            assertThat(venue.port()).isPositive();
            final URI ledger = URI.create("http://127.0.0.1:" + venue.statusPort() + "/admin/ledger");
            final var answer = http.sendAsync(
                    HttpRequest.newBuilder(ledger)
                            .timeout(Duration.ofSeconds(20))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            while (!answer.isDone()) {
                venue.poll();
            }
            assertThat(answer.join().body())
                    .startsWith(Files.readString(STORED.resolve("venue-ledger.jsonl")))
                    .contains("\"balance\"");
        }
    }

    @Test
    void shouldKnowPrincipals() throws IOException {
        copy("principals");
        final Path file = directory.resolve("principals");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        assertThat(Principals.read(file).require("operator").role()).isEqualTo(Role.OPERATOR);
    }
}
