package io.lockstep.clusternode.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aeron.Image;
import io.aeron.LogBuffers;
import io.aeron.RethrowingErrorHandler;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusterTerminationException;
import io.aeron.logbuffer.LogBufferDescriptor;
import io.lockstep.clusternode.NodeState;
import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.statemachine.wire.CorruptSnapshotException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicLongPosition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class EngineServiceTest {
    private final NodeState state = new NodeState();
    private final EngineService service =
            new EngineService(0, Strategies::create, (position, timeNs, hash) -> {}, state);

    /**
     * A leader whose first entry is committed, and who is alone from there on, has nothing to do: its watchdog must not take
     * that for an engine that hangs.
     */
    @Test
    void shouldHaveReachedEntriesThatAreNoInputs() {
        service.onNewLeadershipTermEvent(4, 12_388_192, 1, 12_388_032, 0, 1, TimeUnit.NANOSECONDS, 0);
        assertThat(state.reached()).isEqualTo(12_388_192);
        assertThat(state.position()).isZero();
    }

    /** Aeron says only that a service has not started, and waits for ever where that was an error. */
    @Test
    void shouldKeepWhyItCannotStart(@TempDir Path directory) throws IOException {
        final Cluster cluster = (Cluster) Proxy.newProxyInstance(
                Cluster.class.getClassLoader(), new Class<?>[] {Cluster.class}, (proxy, method, arguments) -> {
                    throw new UnsupportedOperationException(method.getName());
                });
        try (LogBuffers nothing = emptyLog(directory.resolve("snapshot"))) {
            final Image image =
                    new Image(null, 1, new AtomicLongPosition(), nothing, RethrowingErrorHandler.INSTANCE, "", 1);
            assertThatThrownBy(() -> service.onStart(cluster, image)).isInstanceOf(ClusterTerminationException.class);
        }
        assertThat(state.failure()).isInstanceOf(CorruptSnapshotException.class);
    }

    /** One that has ended where it began. */
    private static LogBuffers emptyLog(Path file) throws IOException {
        final int termLength = LogBufferDescriptor.TERM_MIN_LENGTH;
        final byte[] metaData = new byte[LogBufferDescriptor.LOG_META_DATA_LENGTH];
        LogBufferDescriptor.termLength(new UnsafeBuffer(metaData), termLength);
        LogBufferDescriptor.pageSize(new UnsafeBuffer(metaData), LogBufferDescriptor.PAGE_MIN_SIZE);
        try (RandomAccessFile log = new RandomAccessFile(file.toFile(), "rw")) {
            log.seek((long) LogBufferDescriptor.PARTITION_COUNT * termLength);
            log.write(metaData);
        }
        return new LogBuffers(file.toString());
    }
}
