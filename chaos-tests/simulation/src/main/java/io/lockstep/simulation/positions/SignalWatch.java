package io.lockstep.simulation.positions;

import io.lockstep.codecs.log.MessageHeaderDecoder;
import io.lockstep.codecs.log.SignalReceivedDecoder;
import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.ClusterObserver;
import io.lockstep.simulation.world.LogEntry;
import io.lockstep.simulation.world.TradedWorld;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.portfolio.ExitKind;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import java.util.Objects;

/** Checks {@link Checker#SIGNALLED}. A changed target or stop shows that a signal was applied. */
final class SignalWatch {
    private final ClusterObserver observer;
    private final long[] targets = new long[TradedWorld.SHARDS];
    private final long[] stops = new long[TradedWorld.SHARDS];
    private final long[] appliedNs = new long[TradedWorld.SHARDS];

    SignalWatch(ClusterObserver observer) {
        this.observer = observer;
    }

    void onApplied(LogEntry entry, EngineState state) {
        final StrategySlot slot = state.strategies().find(Traders.HOOK);
        if (slot == null || slot.portfolio() == null) { // undefined, or retired
            return;
        }
        for (PortfolioLeg leg : Objects.requireNonNull(slot.portfolio()).legs()) {
            final int shardId = leg.shard().shardId();
            final long target = leg.target().isPending() ? leg.target().value() : Long.MIN_VALUE;
            final long stop = leg.exits().level(ExitKind.STOP_LOSS);
            final boolean isChanged =
                    (leg.target().isPending() && target != targets[shardId]) || (stop != 0 && stop != stops[shardId]);
            if (isChanged && entry.kind() == LogEntry.Kind.MESSAGE) {
                check(entry, leg, state.clock().nowNs());
            }
            targets[shardId] = target;
            stops[shardId] = stop;
        }
    }

    private void check(LogEntry entry, PortfolioLeg leg, long nowNs) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(entry.bytes(), 0);
        if (header.templateId() != SignalReceivedDecoder.TEMPLATE_ID) {
            return;
        }
        final SignalReceivedDecoder signal = new SignalReceivedDecoder().wrapAndApplyHeader(entry.bytes(), 0, header);
        final Shard shard = leg.shard();
        final boolean isOwnChange = leg.target().isPending()
                ? leg.target().value() == signal.positionLots() && targets[shard.shardId()] != signal.positionLots()
                : leg.exits().level(ExitKind.STOP_LOSS) == signal.stopTicks();
        if (signal.shardId() != shard.shardId() || !isOwnChange) {
            return; // a timer of the same entry has made the change
        }
        final long lots = Math.abs(signal.positionLots());
        require(signal.timeNs() > appliedNs[shard.shardId()], signal, "repeated or reordered");
        require(nowNs - signal.timeNs() <= Traders.MAX_SIGNAL_AGE_NS, signal, "late");
        require(
                lots <= Math.abs(leg.lots())
                        || shard.instrument().notionalUnits(shard.book().bidTicks(), lots) <= Traders.MAX_SIGNAL_UNITS,
                signal,
                "too large");
        require(lots == 0 || leg.exits().level(ExitKind.STOP_LOSS) != 0, signal, "without a stop");
        appliedNs[shard.shardId()] = signal.timeNs();
    }

    private void require(boolean isMet, SignalReceivedDecoder signal, String fault) {
        if (!isMet) {
            observer.onViolation(
                    Checker.SIGNALLED,
                    "the signal of " + signal.timeNs() + " on shard " + signal.shardId() + " was applied, but is "
                            + fault);
        }
    }
}
