package io.lockstep.statemachine.engine.portfolio;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.SyntheticOrder;

/** The filled orders and the results of a leg's open trade, or else of its last one. Amounts are in 10^-8 of an asset. */
public final class TradeHistory {
    /** Beyond this, old orders are combined, so that the sums stay right. */
    public static final int MAX_ORDERS = 100;

    private static final int REALISED = 0;
    private static final int FUNDING = 1;
    private static final int SIZE = 2;
    private static final int COMBINED_ENTRIES = 3;
    private static final int COMBINED_EXITS = 4;
    private static final int ORDERS = 5;

    private static final int ID = 0;
    private static final int TIME_NS = 1;
    private static final int UNITS = 2;
    private static final int VALUE = 3;
    private static final int FIELDS = 4;

    private final long[] state;

    TradeHistory(Shard shard, StateBlocks blocks) {
        state = blocks.declare("the trade's history on shard " + shard.shardId(), ORDERS + FIELDS * MAX_ORDERS);
    }

    /** The whole position is the first order. */
    void begin(OwnPosition position, long timeNs) {
        for (int i = at(size()) - 1; i >= 0; i--) {
            state[i] = 0;
        }
        addFill(timeNs, position.units(), position.costUnits());
    }

    void addFill(long timeNs, long units, long valueUnits) {
        if (size() == MAX_ORDERS) {
            combineOldest();
        }
        final int last = (int) state[SIZE]++;
        state[at(last) + TIME_NS] = timeNs;
        state[at(last) + UNITS] = units;
        state[at(last) + VALUE] = valueUnits;
        if (last > 0 && isUnattributed(last - 1, timeNs, Long.signum(units))) {
            combine(last - 1, last);
        }
    }

    /** Of any three orders, two have the same side. The first entry stays as it is. */
    private void combineOldest() {
        final int into = side(1) == side(2) || side(1) == side(3) ? 1 : 2;
        state[side(into) == side(0) ? COMBINED_ENTRIES : COMBINED_EXITS]++;
        combine(into, side(into + 1) == side(into) ? into + 1 : into + 2);
    }

    /**
     * Names the order of the fill that has just been added.
     *
     * @param firstId the orders from this id to its own count as one
     */
    void attribute(SyntheticOrder order, long firstId, long nowNs) {
        final int last = size() - 1;
        if (last < 0 || !isUnattributed(last, nowNs, order.side().sign())) {
            return;
        }
        for (int i = last - 1; i >= 0; i--) {
            if (orderId(i) >= firstId && orderId(i) <= order.orderId() && side(i) == side(last)) {
                combine(i, last);
                return;
            }
        }
        state[at(last) + ID] = order.orderId();
    }

    private boolean isUnattributed(int index, long timeNs, int side) {
        return orderId(index) == SyntheticOrder.NONE && timeNs(index) == timeNs && side(index) == side;
    }

    private void combine(int into, int from) {
        state[at(into) + TIME_NS] = timeNs(from);
        state[at(into) + UNITS] += units(from);
        state[at(into) + VALUE] += valueUnits(from);
        System.arraycopy(state, at(from + 1), state, at(from), at(size()) - at(from + 1));
        state[SIZE]--;
        for (int i = 0; i < FIELDS; i++) {
            state[at(size()) + i] = 0;
        }
    }

    void addRealised(long units) {
        state[REALISED] += units;
    }

    void addFunding(long units) {
        state[FUNDING] += units;
        addRealised(units);
    }

    /** After fees and funding. */
    public long realisedUnits() {
        return state[REALISED];
    }

    /** Negative if the trade has paid it. */
    public long fundingUnits() {
        return state[FUNDING];
    }

    /** The number of orders that have opened or increased the position. */
    public long entries() {
        return count(side(0)) + state[COMBINED_ENTRIES];
    }

    /** The number of orders that have reduced or closed it. */
    public long exits() {
        return count(-side(0)) + state[COMBINED_EXITS];
    }

    private int count(int side) {
        int count = 0;
        for (int i = 0; i < size(); i++) {
            count += side(i) == side ? 1 : 0;
        }
        return count;
    }

    public int size() {
        return (int) state[SIZE];
    }

    /** {@link SyntheticOrder#NONE} for a change that none of the strategy's orders has made. */
    public long orderId(int index) {
        return state[at(index) + ID];
    }

    /** That of its latest fill. */
    public long timeNs(int index) {
        return state[at(index) + TIME_NS];
    }

    /** The change of the position, after any fee in the base asset. */
    public long units(int index) {
        return state[at(index) + UNITS];
    }

    /** With the sign of {@link #units}. */
    public long valueUnits(int index) {
        return state[at(index) + VALUE];
    }

    private int side(int index) {
        return Long.signum(units(index));
    }

    private static int at(int index) {
        return ORDERS + FIELDS * index;
    }
}
