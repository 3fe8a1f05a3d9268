package io.lockstep.cell.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.archivetools.history.Replay;
import io.lockstep.archivetools.log.LogFrames;
import io.lockstep.archivetools.log.LogReader;
import io.lockstep.cell.deploy.doctor.DoctorMain;
import io.lockstep.cell.deploy.status.StatusMain;
import io.lockstep.clusternode.Member;
import io.lockstep.clusternode.NodeConfig;
import io.lockstep.clusternode.NodeEnvironment;
import io.lockstep.clusternode.peers.EmptyMemberException;
import io.lockstep.gatewayingress.command.CommandMain;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.statemachine.engine.Levels;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Three members in this JVM create a cell from a deployment file. */
@Tag("slow")
final class NewCellTest {
    @TempDir
    private Path directory;

    private final AtomicBoolean hasFailed = new AtomicBoolean();

    /** Members wait for each other, so one that cannot start ends the others' wait. */
    private Member start(Deployment deployment, int id, String... settings) throws IOException {
        final List<String> all = new ArrayList<>(List.of("id=" + id, "idle=sleep", "leader-heartbeat-timeout=2s"));
        all.addAll(List.of(settings));
        try {
            return new Member(NodeConfig.load(deployment.file(), all), new NodeEnvironment() {
                @Override
                public boolean isStopping() {
                    return hasFailed.get();
                }
            });
        } catch (IOException | RuntimeException e) {
            hasFailed.set(true);
            LoggerFactory.getLogger(NewCellTest.class).error("member {} did not start", id, e);
            throw e;
        }
    }

    @Test
    void shouldRefuseToCreateTheCellAfterItsDeadline() throws IOException {
        final Deployment deployment = Cli.init(directory);

        assertThatThrownBy(() -> start(deployment, 0, "create-before=2020-01-01T00:00:00Z"))
                .isInstanceOf(EmptyMemberException.class)
                .hasMessageContaining("could be created only before 2020-01-01T00:00:00Z");
    }

    @Test
    void shouldRecordTheChosenIdentityInTheLog() throws Exception {
        final Deployment deployment = Cli.init(directory);
        Files.writeString(
                deployment.file(),
                "deployment { gateways = null, gateways = {}, feeds = null, feeds = {}, paper-venue = \"\", edge = \"\" }",
                StandardOpenOption.APPEND);
        final String config = deployment.file().toString();
        final List<Member> members = new CopyOnWriteArrayList<>();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            for (final Future<Boolean> started : threads.invokeAll(
                    IntStream.range(0, 3)
                            .<Callable<Boolean>>mapToObj(id -> () -> members.add(start(deployment, id)))
                            .toList(),
                    2,
                    TimeUnit.MINUTES)) {
                started.get();
            }
            assertThat(Cli.run(new StatusMain(), "--config", config, "--wait", "90s", "--processes-only")
                            .expect(0))
                    .contains("LEADER", "FOLLOWER");
            assertThat(Cli.run(new StatusMain(), "--config", config).expect(1)).contains("NOT READY");
            Cli.run(new CommandMain(), "--config", config, "--set", "timeout=60s", "checkpoint")
                    .expect(0);
            assertThat(Cli.run(new DoctorMain(), "--config", config).output())
                    .contains("OK    secrets")
                    .doesNotContain("does not accept");
        } finally {
            CloseHelper.quietCloseAll(members);
        }

        final Replay replay = new Replay((_, _, _, _) -> {}, (_, _, _) -> {});
        new LogReader(deployment.dataDir().resolve("node-0/archive"), true).read(Long.MAX_VALUE, new LogFrames(replay));
        assertThat(replay.host().cellIdentity()).isEqualTo(deployment.cellIdentity());
        assertThat(replay.host().state().levels().known(0)).isLessThanOrEqualTo(Levels.NEWEST);
    }
}
