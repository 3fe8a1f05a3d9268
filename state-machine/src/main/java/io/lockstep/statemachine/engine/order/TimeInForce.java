package io.lockstep.statemachine.engine.order;

/** How long an order stays valid. */
public enum TimeInForce {
    /** Good till cancelled. */
    GTC,
    /** Immediate or cancel: what does not fill at once expires. */
    IOC,
    /** Fill or kill: all at once, or nothing. */
    FOK,
    /** Good till date: the engine cancels it at that log time, and the venue sees a GTC order. */
    GTD;

    /** The time in force that the venue receives. */
    public TimeInForce sent() {
        return this == GTD ? GTC : this;
    }
}
