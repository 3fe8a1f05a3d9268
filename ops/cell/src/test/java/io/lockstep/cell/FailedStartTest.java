package io.lockstep.cell;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.cluster.service.ClusterClock;
import io.aeron.cluster.service.ClusteredService;
import io.lockstep.clusternode.Member;
import io.lockstep.clusternode.NodeClock;
import io.lockstep.clusternode.NodeConfig;
import io.lockstep.clusternode.NodeEnvironment;
import io.lockstep.clusternode.NodeState;
import io.lockstep.codecs.FreePorts;
import io.lockstep.codecs.Principals;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Aeron only reports the error of a consensus module that cannot start, such as a timeout of its own archive. */
@Tag("slow")
final class FailedStartTest {
    /** Below the minute after which the engine would miss the media driver. */
    private static final long LIMIT_SECONDS = 45;

    private final RuntimeException failure = new IllegalStateException("injected");
    private final CompletableFuture<Boolean> launched = new CompletableFuture<>();
    private final Queue<Throwable> errors = new ConcurrentLinkedQueue<>();

    @ParameterizedTest
    @ValueSource(strings = {"few", "many"})
    void shouldStopTheMember(String threads, @TempDir Path directory) throws IOException, InterruptedException {
        Principals.create(directory.resolve("principals"), List.of("member-0"));
        final List<String> settings = List.of(
                "members=[\"127.0.0.1:" + FreePorts.reserve(10) + "\"]",
                "data-dir=" + directory.resolve("node-0"),
                "principals=" + directory.resolve("principals"),
                "threads=" + threads);

        try (Member member = new Member(NodeConfig.load(null, settings), new FailingStart())) {
            launched.complete(true);

            assertThat(member.awaitStop(TimeUnit.SECONDS.toNanos(LIMIT_SECONDS)))
                    .isTrue();
            assertThat(errors).contains(failure);
        }
    }

    /** The consensus module waits for the engine's start, and then reads the clock for its first election. */
    private final class FailingStart implements NodeEnvironment {
        private volatile boolean hasEngineStarted;

        @Override
        public ClusteredService around(ClusteredService engine, NodeState state) {
            return (ClusteredService) Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {ClusteredService.class}, (_, method, arguments) -> {
                        hasEngineStarted = launched.get(LIMIT_SECONDS, TimeUnit.SECONDS);
                        return method.invoke(engine, arguments);
                    });
        }

        @Override
        public ClusterClock clock() {
            final ClusterClock real = new NodeClock();
            return (ClusterClock) Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {ClusterClock.class}, (_, method, arguments) -> {
                        if (hasEngineStarted && method.getName().equals("timeNanos")) {
                            throw failure;
                        }
                        return method.invoke(real, arguments);
                    });
        }

        @Override
        public void onError(Throwable error) {
            errors.add(error);
        }
    }
}
