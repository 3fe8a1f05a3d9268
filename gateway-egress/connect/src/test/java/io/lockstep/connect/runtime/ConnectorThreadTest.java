package io.lockstep.connect.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.connect.runtime.ConnectorStatus.Phase;
import io.lockstep.process.ProcessClock;
import io.lockstep.services.Await;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class ConnectorThreadTest {
    private static final class Flaky implements Connector {
        private volatile boolean isServerUp;

        @Override
        public String name() {
            return "flaky";
        }

        @Override
        public void run(ConnectorState state) throws IOException, InterruptedException {
            if (!isServerUp) {
                throw new IOException("cannot connect", new IOException("connection refused"));
            }
            state.onProgress(64, ProcessClock.epochNs() - Duration.ofHours(1).toNanos(), 3);
            state.pause(Duration.ofHours(1));
        }
    }

    @Test
    void shouldRetryUntilTheServerIsBackAndStopOnClose() throws Exception {
        final Flaky connector = new Flaky();
        final ConnectorThread thread = new ConnectorThread(connector);
        try (thread) {
            Await.until("two failures", () -> thread.status().failures() >= 2);
            assertThat(thread.status().state()).isEqualTo(Phase.RETRYING);
            assertThat(thread.status().error()).isEqualTo("cannot connect: connection refused");
            assertThat(thread.status().isHealthy(Long.MAX_VALUE)).isFalse();

            connector.isServerUp = true;
            Await.until("recovery", () -> thread.status().state() == Phase.ACTIVE);
            assertThat(thread.status().error()).isNull();
            assertThat(thread.status().position()).isEqualTo(64);
            assertThat(thread.status().isHealthy(Duration.ofHours(2).toMillis()))
                    .isTrue();
            assertThat(thread.status().isHealthy(Duration.ofMinutes(1).toMillis()))
                    .isFalse();
        }
        Await.until("the end of the thread", () -> !thread.isAlive());
    }
}
