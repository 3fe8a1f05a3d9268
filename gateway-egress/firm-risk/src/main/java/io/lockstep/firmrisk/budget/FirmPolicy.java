package io.lockstep.firmrisk.budget;

import io.lockstep.statemachine.engine.budget.Grant;
import java.util.List;
import java.util.SortedMap;

/**
 * What the service enforces.
 *
 * @param accounts each cell's, by its name
 * @param venueTimeoutNs an account that could not be read for this long gets no budget
 */
public record FirmPolicy(
        String currency,
        List<FirmLimit> limits,
        SortedMap<String, List<Integer>> accounts,
        long lifetimeNs,
        long venueTimeoutNs) {
    public FirmPolicy {
        if (limits.size() > Grant.MAX_LINES) {
            throw new IllegalArgumentException(
                    "limits has " + limits.size() + " entries, but at most " + Grant.MAX_LINES + " are supported");
        }
        accounts.forEach((cell, ids) -> {
            if (ids.size() > Grant.MAX_ACCOUNTS) {
                throw new IllegalArgumentException("the cell " + cell + " has " + ids.size()
                        + " accounts, but a budget covers at most " + Grant.MAX_ACCOUNTS);
            }
        });
    }

    long renewalNs() {
        return lifetimeNs / 20;
    }

    long reachableNs() {
        return lifetimeNs / 5;
    }

    long takeoverNs() {
        return lifetimeNs / 3;
    }
}
