package io.lockstep.simulation.explore;

import java.util.ArrayList;
import java.util.List;

/** A stop, with its entry and target, or a close, as its owner requested it. Where the manual leaves a choice, the quantity is a range. */
final class Exit {
    static final long WHOLE_POSITION = 1_000;

    /** 1 if it closes a long position, -1 for a short one. */
    final int direction;

    final boolean isStop;
    final List<Long> orderIds = new ArrayList<>();
    boolean hasTarget;
    boolean isStrategyClose;
    long minLots;
    long maxLots;
    /** The quantity beyond the position: an entry, or on spot the wallet's unowned coins. */
    long excessLots;

    boolean isExcessOptional;
    /** What must be closed once orders can execute. */
    long dueLots;

    boolean isTriggered;
    boolean isTargetReached;
    /** A resting target shrinks with its position, and does not grow again. */
    boolean isTargetReduced;

    private Exit(int direction, boolean isStop, long lots) {
        this.direction = direction;
        this.isStop = isStop;
        minLots = lots;
        maxLots = lots;
    }

    static Exit stop(int direction, long lots) {
        return new Exit(direction, true, lots);
    }

    static Exit close(int direction, long lots) {
        final Exit close = new Exit(direction, false, lots);
        close.isTriggered = true;
        close.dueLots = lots;
        return close;
    }

    boolean mayFill() {
        return isTriggered || isTargetReached;
    }

    void grow(long lots) {
        minLots += lots;
        maxLots += lots;
    }

    /** Deducts as much of a fill as this exit covers, and returns the rest. */
    long deduct(long lots) {
        final long taken = Math.min(lots, maxLots);
        maxLots -= taken;
        minLots = Math.max(0, minLots - taken);
        dueLots = Math.max(0, dueLots - taken);
        return lots - taken;
    }
}
