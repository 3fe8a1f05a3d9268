package io.lockstep.cell.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import io.lockstep.cell.ChildProcess;
import io.lockstep.cell.deploy.doctor.DoctorMain;
import io.lockstep.cell.deploy.status.StatusMain;
import io.lockstep.cell.deploy.up.ProcessMain;
import io.lockstep.cell.deploy.upgrade.UpgradeMain;
import io.lockstep.cli.LockstepMain;
import io.lockstep.gatewayingress.command.CommandMain;
import io.lockstep.gatewayingress.command.OperatorDesk;
import io.lockstep.process.RuntimeDirectory;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.supervision.PidFile;
import io.lockstep.services.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator's commands against a cell that {@code init} has created and {@code up} runs. */
@Tag("slow")
final class UpTest {
    @TempDir
    private Path directory;

    @Test
    void shouldKeepAnOrderThroughAnUpgradeAndCancelItWithABrokenFile() throws Exception {
        append("""
            deployment { members = ["%s"], edge = "" }
            venue.speed = "0.2"
            node { idle = sleep, session-timeout = 10s }
            operator.timeout = 60s
            cell {
              btc { stale-after = 60s, place-within = 5s }
              instruments = [{ id = 0, venue = BINANCE_USDM, symbol = BTCUSDT }]
              shards = [{ id = 0, account = 1, instrument = 0, limits = ${cell.btc} }]
              strategies = []
            }
            """.formatted(
                        Cli.init(directory).all(ProcessKind.MEMBER).getFirst().address()));
        final ChildProcess up = new ChildProcess(
                "up",
                directory,
                ChildProcess.command(
                        "-Xmx128m", LockstepMain.class.getName(), List.of("up", "--config", file().toString())));
        final Deployment deployment = Deployment.load(file());
        up.start();
        try {
            run(new StatusMain(), "--wait 150s").expect(0);
            Await.until(
                    "an accepted order",
                    () -> run(new CommandMain(), "submit --shard 0 BUY 0.01 --price 20000")
                                    .exitCode()
                            == 0);
            Await.until("the order at the venue", () -> facts("accepted") == 1);
            upgradeTheGateway();
            tightenALimit();

            run(new ProcessMain(), "STOP feed-1").expect(0);
            assertThat(run(new StatusMain(), "").expect(1)).containsPattern("feed-1 .* down");
            run(new ProcessMain(), "START feed-1").expect(0);
            run(new StatusMain(), "--wait 150s").expect(0);

            append("cell {");
            assertThat(run(new CommandMain(OperatorDesk::new, RuntimeDirectory.parents()), "kill")
                            .expect(0))
                    .contains("the file is invalid", "HALTED");
            Await.until("the cancellation", () -> facts("cancelled") == 1);
            assertThat(facts("accepted")).isOne();
        } finally {
            up.stop();
            for (final DeployedProcess process : deployment.processes()) {
                PidFile.of(deployment, process).running().ifPresent(ProcessHandle::destroyForcibly);
            }
        }
    }

    private void upgradeTheGateway() throws IOException {
        assertThat(run(new UpgradeMain(), "").expect(0)).contains("all processes are up to date");
        append("gateway.absence-margin = 9s");
        assertThat(run(new UpgradeMain(), "").expect(0)).contains("restarting gateway-1", "restarted 1 ");
        assertThat(facts("cancelled")).isZero();
    }

    private void tightenALimit() throws IOException {
        append("cell.btc.max-position = 0.25");
        assertThat(run(new CommandMain(), "apply --dry-run").expect(0)).contains("→ 0.25", "1 change(s)");
        assertThat(run(new DoctorMain(), "").output()).containsPattern("not applied: .*MAX_POSITION_LOTS");
        run(new CommandMain(), "apply").expect(0);
        assertThat(run(new DoctorMain(), "").output()).contains("OK    limits");
    }

    private Path file() {
        return directory.resolve("lockstep.conf");
    }

    private void append(String text) throws IOException {
        Files.writeString(file(), text + "\n", StandardOpenOption.APPEND);
    }

    private Cli run(Object command, String words) {
        return Cli.run(
                command,
                Stream.concat(
                                Stream.of("--config=" + file()),
                                Stream.of(words.split(" ")).filter(word -> !word.isEmpty()))
                        .toArray(String[]::new));
    }

    private long facts(String kind) {
        return contentOf(directory.resolve("data/venue/venue-ledger.jsonl").toFile())
                .lines()
                .filter(line -> line.contains("\"fact\":\"" + kind + "\""))
                .count();
    }
}
