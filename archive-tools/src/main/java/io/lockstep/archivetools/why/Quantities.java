package io.lockstep.archivetools.why;

import io.lockstep.codecs.venue.QuantityUnit;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.wire.Names;
import org.jspecify.annotations.Nullable;

/** Shows a story's quantities in coins. Its numeric fields keep the exchange's unit. */
public final class Quantities {
    private Quantities() {}

    /** Such as "contracts of 0.01 BTC"; null if quantities are already in coins, or the shard is unknown. */
    static @Nullable String unit(@Nullable Shard shard) {
        if (shard == null) {
            return null;
        }
        final QuantityUnit unit = Names.spec(shard.instrument()).quantityUnit();
        return unit.isCoins() ? null : unit.label();
    }

    /** "0.4 BTC (40 contracts)"; without a unit, the quantity as it is. */
    public static String text(String quantity, @Nullable String unit) {
        return unit == null ? quantity : QuantityUnit.ofLabel(unit).shortText(quantity);
    }
}
