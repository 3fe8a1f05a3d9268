package io.lockstep.simulation.model;

import io.lockstep.simulation.model.ModelLedger.LedgerKey;
import java.math.BigInteger;
import java.util.Map;
import java.util.TreeMap;

/** The venue's holdings less the ledger's, as last compared. */
final class ModelDifferences {
    private final Map<LedgerKey, BigInteger> units = new TreeMap<>();

    BigInteger of(LedgerKey key) {
        return units.getOrDefault(key, BigInteger.ZERO);
    }

    void found(LedgerKey key, BigInteger difference) {
        units.put(key, ModelLedger.clamp(difference));
    }

    void corrected(LedgerKey key, BigInteger amount) {
        final BigInteger left = of(key).subtract(amount);
        if (of(key).signum() != 0 && Amounts.fits(left)) {
            units.put(key, left);
        }
    }
}
