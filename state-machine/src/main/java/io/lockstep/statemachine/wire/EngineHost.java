package io.lockstep.statemachine.wire;

import io.lockstep.codecs.CellIdentity;
import io.lockstep.codecs.Principals;
import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Engine;
import io.lockstep.statemachine.engine.EngineInvariants;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.exit.OwnerExits;
import io.lockstep.statemachine.engine.legacy.LegacyExits;
import io.lockstep.statemachine.engine.order.ExitParts;
import io.lockstep.statemachine.engine.risk.RiskTrace;
import io.lockstep.statemachine.engine.session.Role;
import io.lockstep.statemachine.engine.strategy.Quarantine;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import io.lockstep.statemachine.engine.strategy.StrategyTrace;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * An engine with its wire around it: log in, outputs out, hash chain and checkpoints. It is the same in a member of the
 * cluster, in an observer and in a replay, so that all of them come to the same hashes.
 */
public final class EngineHost implements LogInputs, InputDispatcher.HostInputs {
    /** A checkpoint is made whenever so many inputs were applied. */
    public static final int INPUTS_PER_CHECKPOINT = 1_024;

    /** Told of each checkpoint. */
    @FunctionalInterface
    public interface CheckpointListener {
        void onCheckpoint(long position, long timeNs, long hash);
    }

    private final OutputChain chain = new OutputChain();
    private final StrategyFactory strategies;
    private final Engine engine;
    private final EngineState state;
    private final OutputEncoder out;
    private final InputDispatcher dispatcher;
    private final MarketDigest marketDigest = new MarketDigest();
    private final HashGuard guard;
    private final CheckpointListener checkpointListener;
    private long position;
    private long inputCount;
    private long checkpointIndex;
    private long cellIdentity = CellIdentity.NONE;
    private boolean awaitsChosenIdentity;
    private boolean checkpointRequested;
    private @Nullable Quarantine quarantine;
    private boolean checksInvariants;

    public EngineHost(
            StrategyFactory strategies, OutputSink sink, HashGuard guard, CheckpointListener checkpointListener) {
        this(strategies, sink, guard, checkpointListener, OwnerExits::create);
    }

    /** @param exits replaces today's exit rules, for tests that plant a defect */
    public EngineHost(
            StrategyFactory strategies,
            OutputSink sink,
            HashGuard guard,
            CheckpointListener checkpointListener,
            ExitParts.Factory exits) {
        this.strategies = strategies;
        this.guard = guard;
        this.checkpointListener = checkpointListener;
        out = new OutputEncoder(chain, sink);
        engine = new Engine(out, strategies, LegacyExits::create, exits);
        state = engine.state();
        dispatcher = new InputDispatcher(engine, this, state, out);
    }

    @Override
    public void onMessage(long newPosition, long timeNs, long sessionId, DirectBuffer buffer, int offset, int length) {
        beginInput(newPosition, timeNs);
        finishMessage(sessionId, buffer, offset, length);
    }

    /** Completes {@link #beginInput}. A simulation calls both itself, to observe the timers' effects apart from the message's. */
    public void finishMessage(long sessionId, DirectBuffer buffer, int offset, int length) {
        dispatcher.dispatch(sessionId, buffer, offset, length);
        endInput();
    }

    @Override
    public void onNewTerm(int leaderMemberId, int newestLevel) {
        awaitsChosenIdentity |= inputCount == 0 && (newestLevel & CellIdentity.FOLLOWS_FIRST_TERM) != 0;
        engine.onNewTerm(leaderMemberId, newestLevel & ~CellIdentity.FOLLOWS_FIRST_TERM, inputCount == 0);
    }

    @Override
    public void onSessionOpened(long newPosition, long timeNs, long sessionId, byte[] encodedPrincipal) {
        final var role = Principals.role(encodedPrincipal);
        if (awaitsChosenIdentity) {
            awaitsChosenIdentity = false;
            cellIdentity = cellIdentity == CellIdentity.NONE ? CellIdentity.in(encodedPrincipal) : cellIdentity;
        }
        beginInput(newPosition, timeNs);
        if (role != null) {
            engine.onSessionOpened(sessionId, Role.valueOf(role.name()), Principals.name(encodedPrincipal));
        }
        endInput();
    }

    @Override
    public void onSessionClosed(long newPosition, long timeNs, long sessionId) {
        beginInput(newPosition, timeNs);
        engine.onSessionClosed(sessionId);
        endInput();
    }

    @Override
    public void onTimer(long newPosition, long timeNs) {
        beginInput(newPosition, timeNs);
        endInput();
    }

    @Override
    public void onStateReport(int memberId, long reportedPosition, long reportedHash, int newestLevel) {
        engine.onMember(memberId, newestLevel);
        guard.onReport(memberId, reportedPosition, reportedHash);
    }

    @Override
    public void onCheckpointRequest() {
        checkpointRequested = true;
    }

    /** Members call this at each term and timer entry. The first such entry at level 6 gives the cell its identity. */
    public void identifyCell(long timeNs) {
        if (cellIdentity == CellIdentity.NONE
                && !awaitsChosenIdentity
                && state.levels().has(Behaviour.CELL_IDENTITY)) {
            cellIdentity = CellIdentity.at(timeNs);
        }
    }

    /** Whether the next session brings the identity: see {@link CellIdentity#FOLLOWS_FIRST_TERM}. */
    public boolean awaitsChosenIdentity() {
        return awaitsChosenIdentity;
    }

    public long cellIdentity() {
        return cellIdentity;
    }

    void restoreCellIdentity(long identity) {
        cellIdentity = identity;
    }

    /** When the engine must be told the time at the latest; {@link Long#MAX_VALUE} where nothing is to be done. */
    public long nextDueNs() {
        return engine.nextDueNs();
    }

    @Override
    public boolean isMessageQuarantined() {
        return quarantine != null && quarantine.rejectsMessage();
    }

    /** Advances the time, and runs the timers that are due. */
    public void beginInput(long newPosition, long timeNs) {
        position = newPosition;
        final Quarantine found = strategies.quarantineAt(newPosition, timeNs);
        if (found != null) {
            quarantine = found;
            engine.onQuarantine(found);
        }
        engine.onTime(timeNs);
    }

    private void endInput() {
        if (quarantine != null) {
            quarantine = null;
            state.strategies().calls().setQuarantine(null);
        }
        if (checksInvariants) {
            EngineInvariants.check(state);
        }
        inputCount++;
        if (checkpointRequested || inputCount % INPUTS_PER_CHECKPOINT == 0) {
            final boolean isWhole = checkpointRequested || !state.levels().has(Behaviour.ROTATING_DIGEST);
            checkpointRequested = false;
            checkpointIndex++;
            out.checkpoint(
                    checkpointIndex,
                    position,
                    isWhole ? marketDigest.of(state) : marketDigest.ofWindow(state, checkpointIndex));
            guard.onCheckpoint(position, state.clock().nowNs(), chain.hash());
            checkpointListener.onCheckpoint(position, state.clock().nowNs(), chain.hash());
        }
    }

    /** For tests and simulations: whether an input throws if it violates one of the {@link EngineInvariants}. */
    public EngineHost checkInvariants(boolean isOn) {
        checksInvariants = isOn;
        return this;
    }

    /** From now on every risk check is shown: for replays that answer why, and why not. */
    public void attach(RiskTrace trace) {
        engine.attach(trace);
    }

    /** From now on it is shown why strategies trade, and why not: for replays and backtests. */
    public void attach(StrategyTrace trace) {
        engine.attach(trace);
    }

    /** The engine's state: to look at, between two inputs. */
    public EngineState state() {
        return state;
    }

    /** Of the log, just behind the last input. */
    @Override
    public long position() {
        return position;
    }

    /** Of all that was said up to here. */
    public long hash() {
        return chain.hash();
    }

    public long inputCount() {
        return inputCount;
    }

    public long checkpointIndex() {
        return checkpointIndex;
    }

    public HashGuard guard() {
        return guard;
    }

    /** Inputs that are applied to it directly are in no log, so only a backtest may do that. */
    public Engine engine() {
        return engine;
    }

    void restore(long newPosition, long newInputCount, long newCheckpointIndex, long hash) {
        position = newPosition;
        inputCount = newInputCount;
        checkpointIndex = newCheckpointIndex;
        chain.restore(hash);
    }
}
