package io.lockstep.venue.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.process.FreeSpace;
import io.lockstep.process.NotThereYetException;
import io.lockstep.process.ProcessClock;
import io.lockstep.venue.VenueConfig;
import io.lockstep.venue.VenueProcess;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A paper venue without room for its ledger. */
@Tag("slow")
final class FullDiskTest {
    @TempDir
    private Path directory;

    private static int code(RunningVenue venue, String path) {
        return venue.ask(HttpRequest.newBuilder(venue.admin(path))).statusCode();
    }

    @Test
    void shouldStandStillUntilThereIsRoom() throws Exception {
        try (RunningVenue venue = new RunningVenue(directory)) {
            venue.leave(0);
            venue.await("a standstill", () -> code(venue, "/health") == 503);
            assertThat(code(venue, "/health/live")).isEqualTo(200);
            final CompletableFuture<Integer> answer = CompletableFuture.supplyAsync(
                    () -> venue.get("/api/v3/depth?symbol=BTCUSDT").statusCode());
            assertThatThrownBy(() -> answer.get(300, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);
            venue.leave(Long.MAX_VALUE);
            assertThat(answer.get(30, TimeUnit.SECONDS)).isEqualTo(200);
            assertThat(code(venue, "/health")).isEqualTo(200);
        }
    }

    @Test
    void shouldWaitWithItsStart() {
        final VenueConfig config = VenueConfig.load(null, List.of("port=0", "http-port=0", "data-dir=" + directory));
        assertThatThrownBy(() -> new VenueProcess(config, new FreeSpace(directory, 0, () -> 0), ProcessClock::epochNs))
                .isInstanceOf(NotThereYetException.class);
        assertThat(directory).isEmptyDirectory();
    }
}
