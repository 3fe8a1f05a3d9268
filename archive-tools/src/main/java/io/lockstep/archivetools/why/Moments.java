package io.lockstep.archivetools.why;

import io.lockstep.archivetools.history.History;
import io.lockstep.archivetools.history.Playhead;
import io.lockstep.archivetools.history.Watcher;
import io.lockstep.archivetools.why.Story.Because;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import io.lockstep.statemachine.engine.strategy.StrategyTrace;
import io.lockstep.statemachine.hosting.Relation;
import io.lockstep.statemachine.hosting.Signal;
import io.lockstep.statemachine.hosting.SignalTrace;
import io.lockstep.statemachine.wire.LogLine;
import io.lockstep.statemachine.wire.OutputText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Looks at entries of the log, one by one. */
final class Moments implements Watcher, SignalTrace {
    private final long wanted;
    private final Consumer<Moment> consumer;
    private List<String> said = new ArrayList<>();
    private Map<String, List<Because>> because = new LinkedHashMap<>();
    private List<Long> orders = new ArrayList<>();
    private @Nullable Playhead playhead;
    private @Nullable OutputText outputs;
    private boolean isWanted;
    private boolean isAttached;

    /** @param wanted the first entry that is told ends here, or behind it */
    Moments(long wanted, Consumer<Moment> consumer) {
        this.wanted = wanted;
        this.consumer = consumer;
    }

    /** The entry that ends at a position, or that the position is in; null where the log does not go so far. */
    static @Nullable Moment find(History history, long position) throws IOException {
        final List<Moment> found = new ArrayList<>();
        history.near(position - 1, new Moments(position, found::add)).moveTo(position);
        return found.isEmpty() ? null : found.getFirst();
    }

    @Override
    public void onBegin(Playhead at) {
        playhead = at;
        outputs = new OutputText(at.names());
    }

    @Override
    public void onEntry(Playhead at) {
        isWanted = at.position() >= wanted;
        if (isWanted && !isAttached) { // until then nobody asks why
            at.host().attach((StrategyTrace) this);
            isAttached = true;
        }
    }

    @Override
    public void onOutput(long sessionId, DirectBuffer buffer, int offset, int length) {
        if (isWanted && outputs != null) {
            final LogLine line = outputs.of(buffer, offset);
            said.add(line.text());
            if (line.orderId() != LogLine.NO_ORDER && !orders.contains(line.orderId())) {
                orders.add(line.orderId());
            }
        }
    }

    @Override
    public void onApplied(Playhead at) {
        if (isWanted) {
            final Moment moment =
                    new Moment(at.position(), at.timeNs(), at.line().text(), said, because, orders);
            said = new ArrayList<>();
            because = new LinkedHashMap<>();
            orders = new ArrayList<>();
            consumer.accept(moment);
        }
    }

    @Override
    public void onReason(int strategyId, String name, long value, long threshold) {
        final StrategySlot slot =
                isWanted && playhead != null ? playhead.state().strategies().find(strategyId) : null;
        if (slot != null) {
            because.computeIfAbsent(slot.name(), _ -> new ArrayList<>())
                    .add(Collector.because(name, value, threshold, slot));
        }
    }

    @Override
    public void onSignal(int strategyId, int shardId, String name, double value, Relation relation, double threshold) {
        add(strategyId, shardId, new Signal(name, value, relation, threshold));
    }

    @Override
    public void onLog(int strategyId, int shardId, String message) {
        add(strategyId, shardId, new Signal(message, 0, null, 0));
    }

    private void add(int strategyId, int shardId, Signal signal) {
        if (isWanted && playhead != null) {
            final String shard =
                    shardId == Shard.NONE ? "" : " on " + playhead.names().shard(shardId);
            because.computeIfAbsent(playhead.names().strategy(strategyId) + shard, _ -> new ArrayList<>())
                    .add(Because.of(signal));
        }
    }

    @Override
    public void onMarket(int strategyId, int shardId, StrategyState state, RejectReason closed) {
        if (isWanted && playhead != null && closed != RejectReason.NONE) {
            said.add(playhead.names().strategy(strategyId) + " could not send orders: " + closed.meaning());
        }
    }

    @Override
    public void onDecided(Proposal proposal, RejectReason reason) {
        // the engine says it
    }

    @Override
    public void onThrown(int strategyId, RuntimeException thrown) {
        if (isWanted) {
            said.add("a strategy threw " + thrown);
        }
    }
}
