package io.lockstep.simulation.world;

import java.util.EnumSet;

/** Who looks, and for what. */
public enum Checker {
    /**
     * Members agree: on one log, of which nothing that one has applied is ever another thing or gone; and on the state behind
     * each entry, at first, after a restart, and in their snapshots.
     */
    AGREEMENT,
    /** What a client was told to be applied is in the log. */
    ACKNOWLEDGED,
    /** What comes again does nothing again. */
    ONCE,
    /** In a halt only exits are placed, and in a kill only closes. */
    HALT,
    /** Once a majority is healed, everything comes to its end. */
    SETTLED,
    /** Once all is healed, all members come to the end of the log. */
    LEVEL,
    /** No order is sent twice. */
    DUPLICATE,
    /** No order and no trade is lost. */
    LOST,
    /** Nothing is in the log, or at the venue, that cannot be. */
    INVENTED,
    /** The venue's books and the engine's say the same. */
    LEDGER,
    /** No doubt is left, and each was resolved by evidence in the log. */
    DOUBT,
    /** The log played once more, whole or behind a snapshot, comes to the same state. */
    REPLAY,
    /** Orders, risk, ledger and markets do what an independent model of them does, which is given the same log. */
    MODEL,
    /** Budgets and exposure stay within the firm's limits, and a cell without a budget only reduces positions. */
    BUDGET,
    /** No attempt that was reported NOT_SENT is at the venue. */
    UNSENT,
    /** A reader's entries are a prefix of the surviving log, or it resets to one. */
    PREFIX,
    /** An engine that is restored from a snapshot at any input equals the running one, and has the same later outputs. */
    RESTORED,
    /** After log loss no order id repeats, all fills are booked, and new risk waits for the resume and for the right position. */
    RECOVERED,
    /** Each owner's listed position is the sum of its fills, less what an operator or the exchange took. */
    OWNED,
    /** A stop stays until it is removed or its position is flat, and raises an alert while it cannot work. */
    PROTECTED,
    /** A triggered stop closes its position, and no exit closes more than its owner holds. */
    EXITED,
    /** Each decision of a bot applies at most once, under the current lease. */
    DECIDED,
    /** A hook's signal applies at most once, in order, in time, within the size cap and with a stop. */
    SIGNALLED,
    /** A strategy's bug faults it at once, cancels its entries, and faults no other strategy. */
    ISOLATED,
    /** No stop stays armed after its position has closed. */
    OUTLIVED,
    /** Trades obey their pair list, position limit, cooldown and profit targets by age. Their orders add up, and limit orders time out. */
    MANAGED,
    /** A stop has its backstop at the venue, which ends with its position and never sells it a second time. */
    BACKSTOPPED,
    /** A close succeeds whenever the venue would accept it. */
    CLOSED,
    /** An accepted close finishes or raises an alert, and a closed trade stays closed. */
    FINISHED,
    /** A take-profit stays while its position does, and executes at its price. */
    TARGETED,
    /** Each owner's PnL equals its fills, fees and funding. */
    ACCOUNTED,
    /** A loss limit halts its scope if, and only if, that loss has happened. No entry exceeds a limit on positions or exposure. */
    LIMITED,
    /** A strategy whose headline is "can trade" can enter, at the leverage that it has requested. */
    ENTERED,
    /** No hedged position stays one-sided without an alert, and the cell trades no leg alone while the other is down. */
    HEDGED,
    /** A hedged position leaves before its account is liquidated. */
    GUARDED,
    /** Turnover is bounded by what the owner asked for. */
    BOUNDED,
    /** An alert names a true cause. */
    ALERTED,
    /** The engine's own invariants hold after every input. */
    INVARIANT,
    /** Nothing throws. */
    THROWN;

    /** Whether its planted defects show only in position worlds. */
    public boolean needsPositions() {
        return EnumSet.range(OWNED, INVARIANT).contains(this);
    }
}
