package io.lockstep.gatewayegress.account;

import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.Skipping;
import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Skips the unreadable balances and positions that no shard uses, and logs the first skip of each. */
final class UnusedItems implements Skipping {
    private static final Logger LOG = LoggerFactory.getLogger(UnusedItems.class);
    private static final int MAX_LOGGED = 1_000;

    private final Collection<VenueShard> shards;
    private final Set<String> logged = new HashSet<>();

    /** @param shards a live view */
    UnusedItems(Collection<VenueShard> shards) {
        this.shards = shards;
    }

    boolean isUsed(String name) {
        return Holdings.assets(shards).contains(name)
                || shards.stream().anyMatch(shard -> shard.symbol().equals(name));
    }

    @Override
    public boolean skips(String name, IOException cause) {
        if (isUsed(name)) {
            return false;
        }
        if (logged.size() < MAX_LOGGED && logged.add(name)) {
            LOG.warn(
                    "skipping the unreadable balance or position of {}, which no shard of the account trades: {}",
                    name,
                    cause.getMessage());
        }
        return true;
    }
}
