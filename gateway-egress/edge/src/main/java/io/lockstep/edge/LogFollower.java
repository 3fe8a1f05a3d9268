package io.lockstep.edge;

import io.aeron.driver.MediaDriver;
import io.lockstep.edge.model.LogPoint;
import io.lockstep.edge.view.CellHistory;
import io.lockstep.edge.view.HistoryKeeper;
import io.lockstep.edge.view.Replica;
import io.lockstep.events.stream.StreamStart;
import io.lockstep.gatewayegress.observer.LiveEventStream;
import io.lockstep.gatewayegress.observer.ObservedLog;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.RuntimeDirectory;
import io.lockstep.process.log.EmbeddedDriver;
import io.lockstep.process.wake.Bell;
import io.lockstep.process.wake.SocketSleeper;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.strategies.KeptStrategies;
import io.lockstep.strategies.StrategyFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Function;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows a cell's log from a separate process, with an event stream and its own media driver. */
final class LogFollower implements Replica, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LogFollower.class);

    private final Bell bell = new Bell();
    private final SocketSleeper sleeper;

    private final long startNs = ProcessClock.epochNs();
    private final RuntimeDirectory runtime;
    private final MediaDriver driver;
    private final LiveEventStream stream;
    private final @Nullable HistoryKeeper keeper;

    /** Reads the whole log, and stores nothing. */
    LogFollower(EdgeConfig config, CellHistory history) throws IOException {
        this(config, history, 0, null);
    }

    /**
     * @param index among the followers of this process
     * @param store the file of the history. With one, the follower starts at the latest snapshot, and must be polled
     */
    LogFollower(EdgeConfig config, CellHistory history, int index, @Nullable Path store) throws IOException {
        final ObservedLog source = ObservedLog.of(config.cluster(), config.principals());
        runtime = new RuntimeDirectory(index == 0 ? "edge" : "edge-" + index);
        sleeper = bell.socketSleeper();
        driver = EmbeddedDriver.launchWaking(runtime, sleeper);
        final Function<StreamStart, LiveEventStream> streams =
                start -> new LiveEventStream(source, driver.aeronDirectoryName(), strategies(config), start, null);
        stream = streams.apply(store == null ? StreamStart.BEGINNING : StreamStart.LATEST_SNAPSHOT);
        keeper = store == null ? null : new HistoryKeeper(history, this, store, streams::apply);
        stream.start(keeper == null ? history : history.and(keeper), bell.sleeper());
    }

    /** The directory of the edge's own files. */
    static Path directory(EdgeConfig config) {
        return Objects.requireNonNull(config.people()).resolveSibling("edge");
    }

    void poll() {
        if (keeper != null) {
            keeper.poll();
        }
    }

    /** The included strategies and those from jars, of which the edge keeps its own copies. */
    private static StrategyFactory strategies(EdgeConfig config) {
        return new StrategyFolder(config.strategies(), new KeptStrategies(directory(config)), LOG::warn);
    }

    LiveEventStream stream() {
        return stream;
    }

    @Override
    public <T extends @Nullable Object> T ask(Function<EngineHost, T> question) {
        return stream.ask(question);
    }

    @Override
    public boolean isBehind() {
        final long timeNs = ask(host -> host.state().clock().nowNs());
        return timeNs < startNs || LogPoint.isStale(timeNs);
    }

    @Override
    public boolean hasFailed() {
        return stream.failure() != null;
    }

    void wakeDriver() {
        bell.ring();
    }

    String aeronDirectory() {
        return driver.aeronDirectoryName();
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(keeper, stream, driver, sleeper, runtime);
    }
}
