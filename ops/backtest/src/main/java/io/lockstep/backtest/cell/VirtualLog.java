package io.lockstep.backtest.cell;

import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.process.log.LogWriter;
import io.lockstep.statemachine.engine.Engine;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import io.lockstep.statemachine.engine.strategy.StrategyTrace;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.statemachine.wire.HashGuard;
import io.lockstep.statemachine.wire.OutputSink;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The log of a cell with one member, which nobody keeps: what is offered is applied at once, at the virtual time. What the
 * engine answers waits until {@link #deliver}, as it would on its way to a session.
 */
final class VirtualLog implements OutputSink {
    /** Takes what the engine says to a session. */
    @FunctionalInterface
    interface Session {
        void onMessage(DirectBuffer buffer, int offset, int length);
    }

    /** Requests to venues and events have numbers from here on; what is below are answers. */
    private static final int FIRST_OF_ORDERS = 20;

    /** So often a cluster tells its engines the time where nothing else happens. */
    private static final long HEARTBEAT_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private static final int PREFIX = 2 * Integer.BYTES;

    private final List<Session> sessions = new ArrayList<>();
    private final ExpandableArrayBuffer said = new ExpandableArrayBuffer(1 << 16);
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private EventSink events = (_, _, _) -> {};
    private final RestoreProbe restores = new RestoreProbe();
    private final EngineHost host;
    private final Engine engine;
    private @Nullable EventTap tap;
    private final @Nullable VirtualCalculations calculations;
    private final List<Session> gateways = new ArrayList<>();
    private LogWriter.@Nullable Ingress gatewayIngress;
    private long outputCount;
    private int saidBytes;
    private long position;
    private long nowNs;

    VirtualLog(long nowNs, StrategyFactory strategies) {
        this(nowNs, strategies, null);
    }

    /** @param workers run the calculations that strategies request; without them, the requests time out */
    VirtualLog(long nowNs, StrategyFactory strategies, @Nullable BacktestWorkers workers) {
        this.nowNs = nowNs;
        host = new EngineHost(strategies, this, new HashGuard(-1), (_, _, _) -> {});
        host.onNewTerm(0, Levels.NEWEST);
        engine = host.engine();
        calculations = workers == null ? null : new VirtualCalculations(workers, this);
    }

    /** From here on somebody is told what the engine says. */
    void listen(EventSink listener) {
        events = listener;
    }

    void tap(EventTap newTap) {
        tap = newTap;
    }

    void attach(StrategyTrace trace) {
        if (tap == null) {
            host.attach(trace);
        } else {
            tap.attach(host, trace);
        }
    }

    private void onInput() {
        restores.beforeInput(host);
        if (tap != null) {
            tap.onInput(nowNs);
        }
    }

    /**
     * Opens a session.
     *
     * @param principal role and name, as {@code FEED:feed}
     */
    LogWriter.Ingress open(String principal, Session session) {
        sessions.add(session);
        final long id = sessions.size();
        position++;
        onInput();
        host.onSessionOpened(position, nowNs, id, principal.getBytes(StandardCharsets.US_ASCII));
        return (buffer, offset, length) -> {
            append(id, buffer, offset, length);
            return true;
        };
    }

    /** All accounts share one session and get all its messages, because the engine would take a second session for a standby. */
    LogWriter.Ingress openGateway(Session account) {
        gateways.add(account);
        if (gatewayIngress == null) {
            gatewayIngress = open("GATEWAY:gateway", (buffer, offset, length) -> {
                for (int i = 0; i < gateways.size(); i++) {
                    gateways.get(i).onMessage(buffer, offset, length);
                }
            });
        }
        return gatewayIngress;
    }

    void append(long session, DirectBuffer buffer, int offset, int length) {
        position += length;
        onInput();
        host.onMessage(position, nowNs, session, buffer, offset, length);
    }

    /** Market data is applied to it without being encoded, between {@link #beginDirectInput} and {@link #endDirectInput}. */
    Engine engine() {
        return engine;
    }

    /** Advances the engine's clock, as the timestamp of a log entry does. */
    void beginDirectInput() {
        onInput();
        engine.onTime(nowNs);
    }

    /** Carries out what strategies have proposed, and delivers the outputs. */
    void endDirectInput() {
        engine.carryOutProposals();
        deliver();
    }

    /** Grows whenever an order, a position or anything else that the engine reports changes. */
    long outputCount() {
        return outputCount;
    }

    /** It is so late; never earlier than before. */
    void at(long newNowNs) {
        nowNs = newNowNs;
    }

    long nowNs() {
        return nowNs;
    }

    /** When the engine is told the time because a timer or a bar is due; {@link Long#MAX_VALUE} is never. */
    long nextDeadlineNs() {
        final long dueNs = engine.nextDueNs();
        final long tickNs = dueNs == Long.MAX_VALUE ? dueNs : heartbeatNs(dueNs);
        return calculations == null ? tickNs : Math.min(tickNs, calculations.nextDueNs());
    }

    /** The first heartbeat at or after a time. */
    static long heartbeatNs(long timeNs) {
        return Math.ceilDiv(timeNs, HEARTBEAT_NS) * HEARTBEAT_NS;
    }

    void tick() {
        beginDirectInput();
        deliver();
        if (calculations != null) {
            calculations.answerDue();
        }
    }

    EngineState state() {
        return host.state();
    }

    EngineHost host() {
        return host;
    }

    @Override
    public void onOutput(long sessionId, DirectBuffer buffer, int offset, int length) {
        if (tap != null) {
            tap.onOutput(sessionId, buffer, offset, length);
        }
        if (calculations != null) {
            calculations.onOutput(buffer, offset);
        }
        header.wrap(buffer, offset);
        if (header.templateId() >= FIRST_OF_ORDERS) {
            outputCount++;
            events.onEvent(header.templateId(), buffer, offset);
        }
        if (sessionId != EVENT) {
            said.putInt(saidBytes, (int) sessionId);
            said.putInt(saidBytes + Integer.BYTES, length);
            said.putBytes(saidBytes + PREFIX, buffer, offset, length);
            saidBytes += PREFIX + length;
        }
    }

    /** Hands each session what was said to it; none of them may write into the log meanwhile. */
    void deliver() {
        for (int at = 0; at < saidBytes; ) {
            final int length = said.getInt(at + Integer.BYTES);
            sessions.get(said.getInt(at) - 1).onMessage(said, at + PREFIX, length);
            at += PREFIX + length;
        }
        saidBytes = 0;
    }
}
