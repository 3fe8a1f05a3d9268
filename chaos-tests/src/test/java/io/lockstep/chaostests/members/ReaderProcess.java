package io.lockstep.chaostests.members;

import io.aeron.archive.client.AeronArchive;
import io.aeron.driver.MediaDriver;
import io.aeron.security.CredentialsSupplier;
import io.lockstep.codecs.Principals;
import io.lockstep.events.stream.EventListener;
import io.lockstep.events.stream.StreamStart;
import io.lockstep.gatewayegress.observer.LiveEventStream;
import io.lockstep.gatewayegress.observer.ObservedLog;
import io.lockstep.process.RuntimeDirectory;
import io.lockstep.process.log.EmbeddedDriver;
import io.lockstep.statemachine.engine.strategy.Strategies;
import java.io.IOException;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/** The media driver of a program that reads a {@link MemberCluster}'s log. */
final class ReaderProcess implements AutoCloseable {
    private final RuntimeDirectory runtime = new RuntimeDirectory("reader");
    private final MediaDriver driver = EmbeddedDriver.launch(runtime);
    private final MemberCluster cluster;

    ReaderProcess(MemberCluster cluster) {
        this.cluster = cluster;
    }

    Principals.Principal principal(String name) throws IOException {
        return Principals.read(cluster.directory().resolve("principals")).require(name);
    }

    AeronArchive connect(int memberId, CredentialsSupplier credentials) {
        return AeronArchive.connect(new AeronArchive.Context()
                .aeronDirectoryName(driver.aeronDirectoryName())
                .credentialsSupplier(credentials)
                .controlRequestChannel("aeron:udp?term-length=64k|endpoint="
                        + cluster.address().archive(memberId))
                .controlResponseChannel("aeron:udp?term-length=64k|endpoint=127.0.0.1:0"));
    }

    LiveEventStream open(StreamStart start, @Nullable String readerName) throws IOException {
        return new LiveEventStream(
                new ObservedLog(cluster.address(), principal("reader"), 0),
                driver.aeronDirectoryName(),
                Strategies::create,
                start,
                readerName);
    }

    LiveEventStream observe(StreamStart start, EventListener listener) throws IOException {
        final LiveEventStream stream = open(start, null);
        stream.start(listener);
        return stream;
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(driver, runtime);
    }
}
