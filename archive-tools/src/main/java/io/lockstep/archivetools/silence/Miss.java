package io.lockstep.archivetools.silence;

import io.lockstep.archivetools.text.UnitWords;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.hosting.Relation;
import io.lockstep.statemachine.hosting.Signal;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A reason that a strategy gave for not trading: a threshold that was not reached, or a line that it logged.
 *
 * @param shortfall how far the value was from its threshold; the nearest miss of a period is the one that is shown
 */
record Miss(String name, double shortfall, long timeNs, Function<Instrument, String> wording) {
    static Miss of(String name, long value, long threshold, long timeNs) {
        final long shortBy = threshold >= 0 ? threshold - value : value - threshold;
        return new Miss(
                name,
                (double) shortBy,
                timeNs,
                instrument -> name + " had to reach " + UnitWords.of(name, threshold, instrument) + ", and was "
                        + UnitWords.of(name, value, instrument) + " at best, " + UnitWords.of(name, shortBy, instrument)
                        + " short");
    }

    /** @param place the shard, as " on NAME"; empty for the whole portfolio */
    static Miss of(Signal signal, String place, long timeNs) {
        final Relation relation = signal.relation();
        if (relation == null || relation == Relation.NONE) {
            return new Miss(
                    relation == null ? "LOGGED" : signal.name(),
                    Double.POSITIVE_INFINITY,
                    timeNs,
                    _ -> "it recorded \"" + signal.text() + '"' + place);
        }
        return new Miss(
                signal.name(),
                relation.shortfall(signal.value(), signal.threshold()),
                timeNs,
                _ -> signal.name() + " had to be " + relation.condition(signal.threshold()) + ", and was "
                        + Relation.text(signal.value()) + " at best" + place);
    }

    boolean isNearerThan(@Nullable Miss other) {
        return other == null || shortfall < other.shortfall;
    }
}
