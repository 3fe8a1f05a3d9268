package io.lockstep.simulation.world;

import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** The truth about faults: for each market, whether one has recently hindered its orders or its prices. */
public final class Troubles {
    /** A lease, stale prices and the longest delay of a retry all end within this time. */
    private static final long AFTERMATH_NS = 12 * VirtualTime.SECOND;

    /** A gateway reads its account's history every ten seconds. */
    private static final long HISTORY_NS = 11 * VirtualTime.SECOND;

    private final VirtualTime time;
    private final Markets markets;
    private final int[] faults;
    private final long[] lastNs;
    private final long[] transferredNs;

    Troubles(VirtualTime time, Markets markets) {
        this.time = time;
        this.markets = markets;
        faults = new int[markets.size()];
        lastNs = new long[markets.size()];
        transferredNs = new long[markets.size()];
    }

    /** Returns the action that ends the fault. */
    public Runnable begin(List<TradedMarket> affected) {
        affected.forEach(each -> change(each, 1));
        return () -> affected.forEach(each -> change(each, -1));
    }

    /** A fault of the whole cell that ends by itself, such as a restart. */
    public void strikeAll() {
        begin(markets.all()).run();
    }

    private void change(TradedMarket market, int count) {
        faults[market.id()] += count;
        lastNs[market.id()] = time.nowNs();
    }

    /** A fault lasts until the account's gateway has recovered from it. */
    void poll(IntPredicate isAccountCalm) {
        for (TradedMarket market : markets.all()) {
            if (affects(market.id()) && !isAccountCalm.test(market.accountId())) {
                lastNs[market.id()] = time.nowNs();
            }
        }
    }

    public boolean affects(int shardId) {
        return faults[shardId] > 0 || time.nowNs() - lastNs[shardId] < AFTERMATH_NS;
    }

    public void onTransfer(TradedMarket market) {
        markets.ofAccount(market.accountId()).forEach(each -> transferredNs[each.id()] = time.nowNs());
    }

    /** Whether the cell may still count the funds from before a deposit or withdrawal. */
    public boolean hasUnreadTransfer(int shardId) {
        return time.nowNs() - transferredNs[shardId] < HISTORY_NS;
    }

    public boolean affectsAny() {
        return IntStream.range(0, markets.size()).anyMatch(this::affects);
    }
}
