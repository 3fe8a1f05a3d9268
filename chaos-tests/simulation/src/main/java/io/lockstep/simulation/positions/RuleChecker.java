package io.lockstep.simulation.positions;

import io.lockstep.codecs.log.LeverageRequestedDecoder;
import io.lockstep.simulation.harm.ApiView;
import io.lockstep.simulation.harm.HarmChecker;
import io.lockstep.simulation.harm.VenueFills;
import io.lockstep.simulation.stops.Message;
import io.lockstep.simulation.stops.Setup;
import io.lockstep.simulation.stops.StopChecker;
import io.lockstep.simulation.world.ClusterObserver;
import io.lockstep.simulation.world.Encounter;
import io.lockstep.simulation.world.LogEntry;
import io.lockstep.simulation.world.World;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.strategy.Quarantine;
import java.io.IOException;
import java.util.Set;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;

/** Checks the manual's rules for single positions in detail. It knows only the scripted owners and the first markets, so it runs in worlds without programs. */
final class RuleChecker {
    private final World world;
    private final StopChecker stops;
    private final TradeWatch trades;
    private final AdjustmentWatch adjustments;
    private final LimitEntryWatch limitEntries;
    private final DecisionWatch decisions;
    private final SignalWatch signals;
    private final FaultWatch faults;
    private final SelectionWatch selections;
    private final EntryWatch entries;
    private final EncounterWatch encounters;

    RuleChecker(World world, ClusterObserver observer, Setup setup, HarmChecker harm, VenueFills fills) {
        this.world = world;
        stops = new StopChecker(setup, observer);
        trades = new TradeWatch(observer);
        adjustments = new AdjustmentWatch(observer);
        limitEntries = new LimitEntryWatch(observer, world.market()::instrument);
        decisions = new DecisionWatch(observer);
        signals = new SignalWatch(observer);
        faults = new FaultWatch(observer);
        selections = new SelectionWatch(observer);
        entries = new EntryWatch(world, observer, fills, harm.pnl());
        encounters = new EncounterWatch(world, observer, fills, harm.pnl());
        harm.listen(entries::onStep);
        harm.listen(encounters::onStep);
    }

    StopChecker stops() {
        return stops;
    }

    /** Returns the check of the venue's stops after the shutdown. */
    Consumer<Set<String>> onShutdown() {
        encounters.countForAll(Encounter.Event.GRACEFUL_SHUTDOWN);
        return stops.onShutdown(world.venue().openStops());
    }

    void onOutput(DirectBuffer buffer, int offset, int length) {
        stops.onOutput(buffer, offset, length);
        limitEntries.onOutput(buffer, offset, length);
    }

    void onTimersRun(LogEntry entry, EngineState state) {
        stops.onTimersRun(entry, new ApiView(state));
        limitEntries.onTimersRun(entry, new ApiView(state));
    }

    void onApplied(LogEntry entry, EngineState state, boolean isRepeated) {
        final Quarantine quarantine = world.cluster().agreed().quarantines().of(entry);
        final Message input = new Message(entry.bytes());
        if (quarantine != null) {
            stops.onQuarantine();
        }
        if (entry.kind() == LogEntry.Kind.NEW_TERM) {
            encounters.countForAll(Encounter.Event.LEADER_CHANGE);
        } else if (entry.kind() == LogEntry.Kind.MESSAGE
                && !isRepeated
                && input.template() == LeverageRequestedDecoder.TEMPLATE_ID) {
            entries.onOperatorLeverage(input.as(new LeverageRequestedDecoder()));
        }
        stops.onApplied(entry, new ApiView(state));
        limitEntries.onApplied(entry, new ApiView(state));
        trades.onApplied(state);
        adjustments.onApplied(state);
        decisions.onApplied(entry, state);
        signals.onApplied(entry, state);
        selections.onApplied(entry, state);
        faults.onApplied(state, quarantine);
    }

    void probeEntry(int shardId) throws IOException {
        entries.probe(shardId);
    }
}
