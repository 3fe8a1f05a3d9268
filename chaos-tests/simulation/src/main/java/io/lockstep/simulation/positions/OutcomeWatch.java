package io.lockstep.simulation.positions;

import io.lockstep.codecs.log.BestQuoteDecoder;
import io.lockstep.codecs.log.FeedStatusDecoder;
import io.lockstep.codecs.log.LeverageRequestedDecoder;
import io.lockstep.codecs.log.MarkPriceDecoder;
import io.lockstep.codecs.log.TradeDecoder;
import io.lockstep.codecs.outbox.InputRejectedDecoder;
import io.lockstep.codecs.outbox.LevelChangedDecoder;
import io.lockstep.simulation.stops.Message;
import io.lockstep.simulation.world.ClusterObserver;
import io.lockstep.simulation.world.Encounter;
import io.lockstep.simulation.world.LogEntry;
import io.lockstep.simulation.world.TradedWorld;
import io.lockstep.simulation.world.World;
import io.lockstep.statemachine.engine.EngineState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Divides the log into steps for the checkers of money and entries, and for the coverage table. */
final class OutcomeWatch {

    private static final Set<Integer> PRICES = Set.of(
            BestQuoteDecoder.TEMPLATE_ID,
            TradeDecoder.TEMPLATE_ID,
            MarkPriceDecoder.TEMPLATE_ID,
            FeedStatusDecoder.TEMPLATE_ID);

    private final int firstLevel;
    private final PnlWatch pnl;
    private final LossWatch losses;
    private final EntryWatch entries;
    private final EncounterWatch encounters;
    private final List<Message> outputs = new ArrayList<>();
    private final Set<Long> closedSessions = new HashSet<>();

    /** @param firstLevel the lowest behaviour level that is checked */
    OutcomeWatch(World world, ClusterObserver observer, int firstLevel) {
        this.firstLevel = firstLevel;
        final VenueFills fills = new VenueFills(world.venue().exchange());
        pnl = new PnlWatch(observer, fills);
        losses = new LossWatch(observer, pnl);
        entries = new EntryWatch(world, observer, fills, pnl);
        encounters = new EncounterWatch(world, observer, fills, pnl);
    }

    void onOutput(DirectBuffer buffer, int offset, int length) {
        Message.addOutput(outputs, buffer, offset, length);
    }

    void onTimersRun(EngineState state) {
        step(null, state);
    }

    void onApplied(LogEntry entry, EngineState state, boolean isRepeated) {
        if (entry.kind() == LogEntry.Kind.SESSION_CLOSED) {
            closedSessions.add(entry.session());
        } else if (entry.kind() == LogEntry.Kind.NEW_TERM) {
            encounters.countForAll(Encounter.Event.LEADER_CHANGE);
        }
        final Message input = new Message(entry.bytes());
        final boolean isNew = entry.kind() == LogEntry.Kind.MESSAGE
                && !isRepeated
                && !closedSessions.contains(entry.session())
                && !PRICES.contains(input.template());
        if (isNew && input.template() == LeverageRequestedDecoder.TEMPLATE_ID) {
            entries.onOperatorLeverage(input.as(new LeverageRequestedDecoder()));
        }
        step(isNew && !hasOutput(InputRejectedDecoder.TEMPLATE_ID) ? input : null, state);
    }

    void onShutdown() {
        encounters.countForAll(Encounter.Event.GRACEFUL_SHUTDOWN);
    }

    void probeEntry(int shardId) throws IOException {
        entries.probe(shardId);
    }

    private void step(@Nullable Message input, EngineState state) {
        if ((input != null || !outputs.isEmpty() || losses.isDue(state))
                && state.shards().end() == TradedWorld.SHARDS) {
            final Step step = new Step(
                    input,
                    outputs,
                    state,
                    state.levels().current() >= firstLevel && !hasOutput(LevelChangedDecoder.TEMPLATE_ID));
            pnl.onStep(step);
            losses.onStep(step);
            entries.onStep(step);
            encounters.onStep(step);
        }
        outputs.clear();
    }

    private boolean hasOutput(int template) {
        return outputs.stream().anyMatch(each -> each.template() == template);
    }
}
