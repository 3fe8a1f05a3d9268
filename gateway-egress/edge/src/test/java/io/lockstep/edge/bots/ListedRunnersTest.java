package io.lockstep.edge.bots;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.codecs.Principals;
import io.lockstep.process.HostPort;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.secrets.PrincipalsSource;
import io.lockstep.process.status.StatusServer;
import io.lockstep.services.Await;
import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ListedRunnersTest {
    @TempDir
    private Path directory;

    private PrincipalsSource principals(String file, String name) throws IOException {
        Principals.create(directory.resolve(file), List.of(name));
        return PrincipalsSource.inFile(directory.resolve(file));
    }

    private static StatusServer runner(PrincipalsSource principals, BotInfo.State state, int version, int restarts)
            throws IOException {
        final RunnerReport.Bot bot =
                new RunnerReport.Bot("cross", state, version, restarts, restarts > 0 ? "NameError" : null, List.of());
        final StatusServer server = new StatusServer(
                "127.0.0.1", 0, new CollectorRegistry(), () -> new ListedRunners.Status(List.of(bot)), () -> true);
        server.route(
                BotLogEndpoint.ROUTE,
                new BotLogEndpoint(principals, (_, _) -> List.of(new BotLogLine(version, state.name()))));
        return server;
    }

    private static DeployedProcess listed(int id, StatusServer server) {
        return new DeployedProcess(ProcessKind.RUNNER, id, new HostPort("127.0.0.1", server.port()));
    }

    private static void awaitResponses(ListedRunners runners, int count) throws Exception {
        Await.until("the runners", () -> {
            runners.refresh();
            return runners.addresses().size() == count;
        });
    }

    @Test
    void shouldCombineTheCopiesOfABot() throws Exception {
        final PrincipalsSource principals = principals("bots", "bot-cross");
        try (StatusServer first = runner(principals, BotInfo.State.BACKOFF, 2, 3);
                StatusServer second = runner(principals, BotInfo.State.RUNNING, 1, 0);
                ListedRunners runners = new ListedRunners(List.of(listed(1, first), listed(2, second)), principals)) {
            awaitResponses(runners, 2);
            assertThat(runners.status("cross", 2))
                    .isEqualTo(new RunnerReport.Bot("cross", BotInfo.State.RUNNING, 1, 3, "NameError", List.of()));
            assertThat(runners.log("cross", 0, 10))
                    .map(BotLogLine::text)
                    .containsExactly("runner-2 | RUNNING", "runner-1 | BACKOFF");
            assertThat(runners.log("cross", 0, 1)).map(BotLogLine::text).containsExactly("runner-1 | BACKOFF");
        }
    }

    @Test
    void shouldServeOutputOnlyForTheBotsSecret() throws Exception {
        try (StatusServer runner = runner(principals("bots", "bot-cross"), BotInfo.State.RUNNING, 1, 0);
                ListedRunners other = new ListedRunners(List.of(listed(1, runner)), principals("other", "bot-cross"))) {
            awaitResponses(other, 1);
            assertThat(other.log("cross", 0, 10)).isEmpty();
            assertThatThrownBy(() -> other.log("dips", 0, 10)).hasMessageContaining("needs the principal bot-dips");
        }
    }
}
