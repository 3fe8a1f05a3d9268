package io.lockstep.bots.link;

import io.lockstep.codecs.Principals;
import io.lockstep.gatewayegress.observer.ObservedLog;
import io.lockstep.gatewayegress.observer.Observer;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.RuntimeDirectory;
import io.lockstep.process.RuntimeWatch;
import io.lockstep.process.log.ClusterAddress;
import io.lockstep.process.log.ClusterLink;
import io.lockstep.process.log.LogWriter;
import io.lockstep.process.log.LoopDriver;
import io.lockstep.process.wake.Bell;
import io.lockstep.statemachine.wire.OutputSink;
import io.lockstep.strategies.KeptStrategies;
import io.lockstep.strategies.StrategyFolder;
import java.time.Duration;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.slf4j.LoggerFactory;

/**
 * A process's session with the cluster, and the means to follow its log. The session has a thread of its own, which also drives the
 * media driver, so it stays open while Python works. Both directions wake on a packet, and do not poll.
 */
public final class CellLink implements AutoCloseable {
    /** What is sent and received. Its methods are called on the link's thread. */
    public interface Protocol extends ClusterLink.Listener {
        /** @return the number of messages sent */
        int poll(long nowNs, LogWriter.Ingress ingress);

        /** The link has stopped because of an error. */
        void onFailure(RuntimeException failure);
    }

    private final ClusterAddress cluster;
    private final Principals.Principal principal;
    private final Bell bell = new Bell();
    private final RuntimeDirectory runtime;
    private final LoopDriver driver;
    private final ClusterLink link;
    private final Thread thread;
    private volatile boolean isRunning = true;

    /** @param role names the process's runtime directory */
    public CellLink(String role, ClusterAddress cluster, Principals.Principal principal, Protocol protocol) {
        this.cluster = cluster;
        this.principal = principal;
        runtime = new RuntimeDirectory(role);
        RuntimeWatch.start();
        driver = LoopDriver.launch(runtime, bell);
        link = new ClusterLink(cluster, principal, driver, protocol);
        thread = Thread.ofPlatform().daemon().name("cell-link").start(() -> run(protocol));
    }

    private void run(Protocol protocol) {
        final IdleStrategy idle = driver.idle();
        try {
            while (isRunning) {
                final long nowNs = ProcessClock.epochNs();
                idle.idle(protocol.poll(nowNs, link) + link.poll(nowNs));
            }
        } catch (RuntimeException e) {
            protocol.onFailure(e);
        }
    }

    /** Makes the link poll its protocol now. May be called on any thread. */
    public void wake() {
        bell.ring();
    }

    /** For further sessions of this process. */
    public String aeronDirectory() {
        return driver.directory();
    }

    /**
     * Starts a replica of the engine, which must be closed before this link.
     *
     * @param position the replica begins at the last snapshot at or before it
     * @param jars the folder or pattern with the jars of the cell's Java strategies
     */
    public Observer follow(long position, String jars, OutputSink outputs, Observer.Listener listener) {
        final StrategyFolder strategies = new StrategyFolder(
                jars,
                new KeptStrategies(runtime.file("kept").toPath()),
                problem -> LoggerFactory.getLogger(CellLink.class).warn("{}", problem));
        return new Observer(
                new ObservedLog(cluster, principal, position),
                driver.directory(),
                strategies,
                outputs,
                (_, _, _) -> {},
                listener,
                bell.sleeper());
    }

    @Override
    public void close() {
        isRunning = false;
        wake();
        CloseHelper.quietCloseAll(() -> thread.join(Duration.ofSeconds(5)), link, driver, runtime);
    }
}
