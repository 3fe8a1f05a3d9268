package io.lockstep.archivetools.why;

import io.lockstep.archivetools.history.DecodingWatcher;
import io.lockstep.archivetools.history.Playhead;
import io.lockstep.archivetools.history.Watcher;
import io.lockstep.archivetools.text.UnitWords;
import io.lockstep.archivetools.why.Story.Because;
import io.lockstep.archivetools.why.Story.Checked;
import io.lockstep.archivetools.why.Story.Review;
import io.lockstep.archivetools.why.Story.Step;
import io.lockstep.codecs.log.ExecutionReportDecoder;
import io.lockstep.codecs.log.MessageHeaderDecoder;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.risk.Check;
import io.lockstep.statemachine.engine.risk.RiskTrace;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import io.lockstep.statemachine.engine.strategy.StrategyTrace;
import io.lockstep.statemachine.hosting.RecentSignals;
import io.lockstep.statemachine.hosting.Relation;
import io.lockstep.statemachine.hosting.SignalTrace;
import io.lockstep.statemachine.wire.InputFamily;
import io.lockstep.statemachine.wire.LogLine;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Writes down what a log says of some orders, and what the engine shows of its decisions on them while it is replayed. */
final class Collector implements Watcher, RiskTrace, SignalTrace {
    /** What strategies said that they compared, in the present entry. It is put into words where it is wanted: there may be millions. */
    private record Said(int strategyId, String name, long value, long threshold) {}

    private final LongPredicate wanted;
    private final Map<Long, StoryBuilder> stories = new LinkedHashMap<>();
    private final Deque<List<Supplier<Checked>>> reviews = new ArrayDeque<>();
    private final RecentSignals signals = new RecentSignals();
    private final List<Said> said = new ArrayList<>();
    private final Set<StoryBuilder> touched = new LinkedHashSet<>();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ExecutionReportDecoder report = new ExecutionReportDecoder();
    private final Watcher events = new DecodingWatcher(new StoryEvents(this));
    private @Nullable Playhead playhead;
    private @Nullable Shard checkedShard;
    private long lastConcerned;
    private long signalsSinceNs = Long.MAX_VALUE;

    /** @param wanted orders, by their numbers */
    Collector(LongPredicate wanted) {
        this.wanted = wanted;
    }

    Map<Long, StoryBuilder> stories() {
        return stories;
    }

    /** The time of the oldest signal that could explain one of the orders; {@link Long#MAX_VALUE} if none has signals. */
    long signalsSinceNs() {
        return signalsSinceNs;
    }

    private Playhead at() {
        if (playhead == null) {
            throw new IllegalStateException("internal error: the collector is used outside a replay");
        }
        return playhead;
    }

    @Override
    public void onBegin(Playhead at) {
        playhead = at;
        events.onBegin(at);
        at.host().attach((RiskTrace) this);
        at.host().attach((StrategyTrace) this);
    }

    @Override
    public void onEntry(Playhead at) {
        events.onEntry(at);
        reviews.clear();
        said.clear();
        touched.clear();
        if (at.length() < MessageHeaderDecoder.ENCODED_LENGTH) {
            return;
        }
        header.wrap(at.buffer(), at.offset());
        final InputFamily family = InputFamily.of(header.templateId());
        if (family == InputFamily.GATEWAYS || family == InputFamily.COMMANDS) {
            final StoryBuilder story = find(at.line().orderId());
            if (story != null) {
                touch(story);
                learn(story, at);
            }
        }
    }

    private void learn(StoryBuilder story, Playhead at) {
        if (header.templateId() == ExecutionReportDecoder.TEMPLATE_ID) {
            report.wrapAndApplyHeader(at.buffer(), at.offset(), header);
            if (report.attempt() > 0) {
                story.attempt(report.attempt()).reported(at.timeNs());
            }
        }
    }

    @Override
    public void onOutput(long sessionId, DirectBuffer buffer, int offset, int length) {
        events.onOutput(sessionId, buffer, offset, length);
    }

    @Override
    public void onApplied(Playhead at) {
        events.onApplied(at);
    }

    /** Null where it is not one of those that are wanted. */
    @Nullable
    StoryBuilder find(long orderId) {
        return orderId == LogLine.NO_ORDER || !wanted.test(orderId)
                ? null
                : stories.computeIfAbsent(orderId, StoryBuilder::new);
    }

    /** The present entry is about it: it stands before what the engine says to it. */
    void touch(StoryBuilder story) {
        if (touched.add(story)) {
            final Playhead at = at();
            story.way.add(
                    new Step(at.timeNs(), "log", at.position(), 0, at.line().text()));
        }
    }

    Set<StoryBuilder> touched() {
        return touched;
    }

    /** An order is heard of for the first time: this entry led to it, unless it is older than what is replayed. */
    void begin(StoryBuilder story, int shardId, int strategyId) {
        final Playhead at = at();
        story.shardId = shardId;
        story.strategyId = strategyId;
        story.shard = at.names().shard(shardId);
        story.quantityUnit = Quantities.unit(at.state().shards().find(shardId));
        story.owner = strategyId == SyntheticOrder.NO_STRATEGY
                ? "operator"
                : at.names().strategy(strategyId);
        story.causeBefore = at.before();
        story.causePosition = at.position();
        final StrategySlot slot = at.state().strategies().find(strategyId);
        if (slot != null) {
            said.stream()
                    .filter(each -> each.strategyId == strategyId)
                    .forEach(each -> story.because.add(because(each.name, each.value, each.threshold, slot)));
            signals.of(strategyId, shardId, at.timeNs()).forEach(each -> story.because.add(Because.of(each)));
            if (slot.portfolio() != null) {
                signalsSinceNs = Math.min(signalsSinceNs, at.timeNs() - RecentSignals.VALID_NS);
            }
        }
    }

    /**
     * The engine says something of an order, wanted or not: if risk was asked since it spoke of another one, the oldest answer that
     * nobody has taken is about this one.
     */
    void concerns(long orderId) {
        if (orderId != LogLine.NO_ORDER && orderId != lastConcerned && !reviews.isEmpty()) {
            add(find(orderId), reviews.remove());
            lastConcerned = orderId;
        }
    }

    /** Of a proposal: all answers that are left are about it. */
    void concernsAll(long orderId) {
        while (!reviews.isEmpty()) {
            add(find(orderId), reviews.remove());
        }
    }

    private void add(@Nullable StoryBuilder story, List<Supplier<Checked>> checks) {
        if (story != null) {
            final List<Checked> failingFirst = new ArrayList<>();
            checks.forEach(check -> failingFirst.add(check.get()));
            failingFirst.sort((a, b) -> Boolean.compare(a.isPassed(), b.isPassed()));
            story.reviews.add(new Review(at().position(), at().timeNs(), failingFirst));
        }
    }

    @Override
    public void onOrder(int shardId, int strategyId, long quantityLots) {
        checkedShard = at().state().shards().find(shardId);
        reviews.add(new ArrayList<>());
        lastConcerned = LogLine.NO_ORDER;
    }

    @Override
    public void onCheck(Check check, Scope scope, long observed, long allowed, boolean passed) {
        final Shard shard = checkedShard;
        if (shard != null && !reviews.isEmpty()) {
            // Formatting is deferred, because nearly all checks are about other orders.
            reviews.getLast().add(() -> CheckWords.of(check, scope, observed, allowed, passed, shard));
        }
    }

    @Override
    public void onMarket(int strategyId, int shardId, StrategyState state, RejectReason closed) {
        // what it does then is shown
    }

    @Override
    public void onReason(int strategyId, String name, long value, long threshold) {
        said.add(new Said(strategyId, name, value, threshold));
    }

    @Override
    public void onSignal(int strategyId, int shardId, String name, double value, Relation relation, double threshold) {
        signals.add(strategyId, shardId, at().timeNs(), name, value, relation, threshold);
    }

    @Override
    public void onLog(int strategyId, int shardId, String message) {
        signals.add(strategyId, shardId, at().timeNs(), message, 0, null, 0);
    }

    @Override
    public void onNote(int strategyId, int shardId, String message) {
        signals.addNote(strategyId, shardId, at().timeNs(), message);
    }

    static Because because(String name, long value, long threshold, StrategySlot slot) {
        final Instrument instrument = slot.context().shard().instrument();
        return new Because(
                name,
                UnitWords.of(name, value, instrument),
                UnitWords.of(name, threshold, instrument),
                threshold >= 0 ? value >= threshold : value <= threshold);
    }

    @Override
    public void onDecided(Proposal proposal, RejectReason reason) {
        concernsAll(proposal.orderId());
        final StoryBuilder story = find(proposal.orderId());
        if (story != null && proposal.kind() != Proposal.Kind.SUBMIT) {
            touch(story);
            final String who = proposal.strategyId() == SyntheticOrder.NO_STRATEGY
                    ? "operator"
                    : at().names().strategy(proposal.strategyId());
            step(story, 0, who + " requested " + proposal.kind() + (reason == RejectReason.NONE ? "" : ": " + reason));
        }
    }

    @Override
    public void onThrown(int strategyId, RuntimeException thrown) {
        // the order's own way says that it was cancelled for it
    }

    void step(StoryBuilder story, int attempt, String text) {
        story.way.add(new Step(at().timeNs(), "log", at().position(), attempt, text));
    }
}
