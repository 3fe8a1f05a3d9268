package io.lockstep.simulation.month;

import io.lockstep.codecs.log.LogLossReportEncoder;
import io.lockstep.codecs.outbox.RejectReason;
import io.lockstep.commands.cell.EngineQueries;
import io.lockstep.commands.input.LogInput;
import io.lockstep.process.log.LogWriter;
import io.lockstep.simulation.world.RestoreSamples;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.statemachine.wire.Names;
import io.lockstep.statemachine.wire.OutputText;
import io.lockstep.testkit.EngineDriver;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Function;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** One engine without a cluster: inputs are applied at once, and responses wait for their session's next poll. */
public final class MonthLog implements EngineQueries.EngineReader {
    private static final int WINDOW = 1 << 18;
    private static final int INPUTS_PER_RESTORE = 2_000;

    /** One process's connection. */
    public final class Session {
        public final LogWriter writer;
        private final long id;
        private final Queue<DirectBuffer> inbox = new ArrayDeque<>();
        private RejectReason rejection = RejectReason.NONE;

        private Session(String principal, int source) {
            id = log().openSession(principal);
            writer = principal.startsWith("OPERATOR")
                    ? new LogWriter(source, id, WINDOW, (_, reason, _) -> rejection = reason)
                    : new LogWriter(source, id, WINDOW);
            sessions.put(id, this);
            writer.onSessionOpened(time.nowNs());
            flush();
        }

        void poll(Consumer<DirectBuffer> others) {
            do {
                for (DirectBuffer message = inbox.poll(); message != null; message = inbox.poll()) {
                    if (!writer.onMessage(time.nowNs(), message, 0)) {
                        others.accept(message);
                    }
                }
            } while (writer.poll(time.nowNs(), this::offer) > 0);
        }

        public void flush() {
            poll(_ -> {});
        }

        RejectReason send(LogInput input) {
            rejection = RejectReason.NONE;
            writer.commit(input.encode(writer::begin));
            flush();
            return rejection;
        }

        private boolean offer(DirectBuffer buffer, int offset, int length) {
            if (!hasLeader()) {
                return false;
            }
            log().put(id, buffer, offset, length);
            RestoreSamples.requireNoDifference(driver.host(), strategies, INPUTS_PER_RESTORE);
            return true;
        }

        void close() {
            sessions.remove(id);
            log().closeSession(id);
        }
    }

    private final VirtualTime time;
    private final @Nullable Consumer<String> story;
    private final Map<Long, Session> sessions = new HashMap<>();
    private final StrategyFactory strategies;
    private final EngineDriver driver;
    private long clockErrorNs;
    /** When the election ends; 0 if there is none. */
    private long electedNs;

    public MonthLog(VirtualTime time, int level, StrategyFactory strategies, @Nullable Consumer<String> story) {
        this.strategies = strategies;
        this.time = time;
        this.story = story;
        driver = new EngineDriver(strategies, this::onOutput).checkInvariants().start(level);
    }

    public Session open(String principal, int source) {
        return new Session(principal, source);
    }

    public EngineState state() {
        return driver.state();
    }

    public void tick() {
        if (!hasLeader() && time.nowNs() >= electedNs) {
            electedNs = 0;
            sessions.values().forEach(session -> session.writer.onNewLeader(time.nowNs()));
        }
        if (hasLeader()) {
            log().tick();
            RestoreSamples.requireNoDifference(driver.host(), strategies, INPUTS_PER_RESTORE);
        }
    }

    /** Sets how far the leader's clock is ahead. */
    void setClockError(long durationNs) {
        clockErrorNs = durationNs;
    }

    /** The driver, at the time of the leader's clock. */
    private EngineDriver log() {
        return driver.at(time.nowNs() + clockErrorNs);
    }

    public boolean hasLeader() {
        return electedNs == 0;
    }

    /** The leader dies with its undelivered outputs. Its successor starts from a snapshot. */
    public void failOver(long electionNs) {
        sessions.values().forEach(session -> session.inbox.clear());
        restartFromSnapshot();
        electedNs = time.nowNs() + electionNs;
    }

    public List<UnsafeBuffer> backUp() {
        return driver.snapshot();
    }

    /** All sessions end, and a member reports the loss. */
    public void restore(List<UnsafeBuffer> backup) {
        sessions.clear();
        driver.restore(backup);
        for (long id = 1; id <= driver.lastSessionId(); id++) {
            log().closeSession(id);
        }
        driver.put(log().openSession("MEMBER:member-0"), driver.begin(new LogLossReportEncoder()));
    }

    void restartFromSnapshot() {
        driver.restart();
    }

    public void note(String text) {
        if (story != null) {
            story.accept(Instant.ofEpochSecond(0, time.nowNs()) + " " + text);
        }
    }

    private void onOutput(long sessionId, DirectBuffer buffer, int offset, int length) {
        final Session session = sessions.get(sessionId);
        if (session != null) {
            session.inbox.add(EngineDriver.copy(buffer, offset, length));
        } else if (story != null) {
            note("  " + new OutputText(new Names(state())).of(buffer, offset).text());
        }
    }

    @Override
    public <T extends @Nullable Object> T ask(Function<EngineHost, T> query) {
        return query.apply(driver.host());
    }
}
