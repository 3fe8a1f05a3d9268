package io.lockstep.statemachine.engine.order;

/** An order's role, and the position that it belongs to. For an exit, this is the stored protection from which attempts are derived. */
public final class Purpose {
    /** In place of an owner: the order belongs to whoever sent it. */
    public static final int SENDER = -1;

    OrderRole role = OrderRole.UNSPECIFIED;
    int ownerId = SENDER;
    private long extraLots;
    private boolean hasPosition;
    private boolean isClosedByForce;
    private boolean isSweep;
    private int failures;
    private HedgeRole hedgeRole = HedgeRole.NONE;

    /** For a proposal. {@link OrderEdits#setRole} changes the role of an open order. */
    public void set(OrderRole newRole, int newOwnerId, long newExtraLots) {
        role = newRole;
        ownerId = newOwnerId;
        extraLots = newExtraLots;
        hasPosition = false;
        isClosedByForce = false;
        isSweep = false;
        failures = 0;
    }

    void copyFrom(Purpose other) {
        set(other.role, other.ownerId, other.extraLots);
        hasPosition = other.hasPosition;
        hedgeRole = other.hedgeRole;
    }

    public OrderRole role() {
        return role;
    }

    public int ownerId(int senderId) {
        return ownerId == SENDER ? senderId : ownerId;
    }

    public void setOwnerId(int newOwnerId) {
        ownerId = newOwnerId;
    }

    /** The part of an exit beyond the position: unowned coins for a spot sale, and otherwise the entry of a stop-and-reverse. */
    public long extraLots() {
        return extraLots;
    }

    public void setExtraLots(long lots) {
        extraLots = lots;
    }

    /** Whether the exit has had a position to close. It then ends when that position is flat. */
    public boolean hasPosition() {
        return hasPosition;
    }

    public void setHasPosition(boolean value) {
        hasPosition = value;
    }

    /** For an entry of an ended trade: whether the close of its fills passes a kill. */
    public boolean isClosedByForce() {
        return isClosedByForce;
    }

    public void setClosedByForce(boolean value) {
        isClosedByForce = value;
    }

    /** Whether it closes a remainder below the cell's step. It reserves nothing, because no other order can claim that. */
    public boolean isSweep() {
        return isSweep;
    }

    public void setSweep(boolean value) {
        isSweep = value;
    }

    /** The exit's consecutive attempts without a fill. */
    public int failures() {
        return failures;
    }

    public void setFailures(int count) {
        failures = count;
    }

    public HedgeRole hedgeRole() {
        return hedgeRole;
    }

    public void setHedgeRole(HedgeRole value) {
        hedgeRole = value;
    }
}
