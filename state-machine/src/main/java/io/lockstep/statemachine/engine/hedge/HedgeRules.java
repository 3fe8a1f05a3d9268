package io.lockstep.statemachine.engine.hedge;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.order.OrderTerms;
import io.lockstep.statemachine.engine.order.Side;

/** The decisions about hedged positions that differ between behaviour levels. {@link HedgePolicies} selects the rules. */
interface HedgeRules {
    /** Applies what has happened to a position since its last review. */
    void observe(HedgedPosition position, boolean hasLostLeg);

    /** Runs after the orders that restore the balance have been sent. */
    default void afterBalance(HedgedPosition position) {}

    /** The operator has told the strategy to exit. */
    void onExit(HedgedPosition position);

    /** The operator has started the strategy. */
    void onStart(HedgedPosition position);

    /** A slice of the first leg is about to be sent. */
    default void onSlice(HedgedPosition position, Side side) {}

    /** Whether the next slice must wait for an order of this leg. */
    boolean awaitsOrders(HedgeLeg leg);

    /** Whether a slice that adds to a leg must wait, because an entry of the owner may still fill before its cancellation. */
    default boolean awaitsCancelledEntry(HedgeLeg leg, Side side) {
        return false;
    }

    /** Whether an order with these terms is part of a stop or close of the leg, and so is no trade that needs a hedge. */
    boolean closesLeg(HedgeLeg leg, OrderTerms terms);

    /** Why a slice of the first leg could not trade now; NONE if nothing is known against it. */
    RejectReason checkSlice(HedgedPosition position, Side side, long lots, boolean rests);

    /**
     * The same for its hedge.
     *
     * @param newLots the first leg's quantity that is being admitted; 0 if its orders are open already
     */
    RejectReason checkHedge(HedgedPosition position, Side side, long lots, long newLots);

    /** Why the owner's own orders may not enlarge the first leg by their open quantity and some lots more; NONE if they may. */
    RejectReason checkOwnEntry(HedgedPosition position, Side side, long moreLots);
}
