package io.lockstep.venue.exchange.account;

import io.lockstep.venue.exchange.common.VenueLimits;
import io.lockstep.venue.exchange.ledger.Fact;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;

/** The conditional orders in the ledger. */
public final class AlgoTable {
    private final Map<Long, Fact.Waiting> waiting = new LinkedHashMap<>();
    private final SequencedMap<Fact.Waiting, Fact.Waited> ended = new LinkedHashMap<>();
    private long nextId = 1;

    void add(Fact.Waiting order) {
        waiting.put(order.algoId(), order);
        nextId = order.algoId() + 1;
    }

    void end(Fact.Waited end) {
        final Fact.Waiting order = waiting.remove(end.algoId());
        if (order != null) {
            ended.put(order, end);
        }
        if (ended.size() > VenueLimits.ALGO_ORDERS) {
            ended.pollFirstEntry();
        }
    }

    /** The open orders, oldest first. */
    public Collection<Fact.Waiting> waiting() {
        return waiting.values();
    }

    /** The orders that ended last, each with its end. */
    public Map<Fact.Waiting, Fact.Waited> ended() {
        return ended;
    }

    public long nextId() {
        return nextId;
    }

    void restore(long newNextId) {
        nextId = newNextId;
    }
}
