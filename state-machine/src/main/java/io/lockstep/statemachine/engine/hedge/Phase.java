package io.lockstep.statemachine.engine.hedge;

/**
 * The phase of a hedged trade, which lasts from its first slice or fill until both legs are flat. Events change the phase, and orders
 * follow from the phase. Snapshots store the ordinal.
 *
 * <pre>
 * event                       FLAT       ENTERING, HOLDING   REVERSING    ENDING by its target   ENDING otherwise
 * a target on its side        ENTERING   ENTERING            ENTERING     ENTERING               is ignored
 * a target on the other side  ENTERING   REVERSING           REVERSING    REVERSING              is the next trade
 * the target 0                -          ENDING              ENDING       -                      drops the next trade
 * the target is reached       -          HOLDING             -            -                      -
 * a hedged fill               HOLDING    -                   -            -                      -
 * a leg is partly reduced     -          HOLDING             -            -                      -
 * an {@link Urgency}          ENDING     ENDING              ENDING       the urgency rises      the urgency rises
 * both legs are flat          -          FLAT or ENTERING    ENTERING     FLAT                   FLAT or ENTERING
 * </pre>
 */
public enum Phase {
    /** Behaviour level 10 stores no phase. */
    NONE,
    FLAT,
    /** Slices move the first leg to its target, which may be larger or smaller than the position. */
    ENTERING,
    HOLDING,
    /** Slices close this trade. The target, and the exits that are set meanwhile, belong to the next trade. */
    REVERSING,
    ENDING;

    /** How a trade ends. It only rises, except that a new start of the strategy calls an exit off. */
    public enum Urgency {
        /** In slices, while the strategy runs and its target is 0. */
        TARGET,
        /** An exit command: in slices, whatever the strategy's state and target. */
        EXIT,
        /** A loss limit or a near liquidation: in slices at market, without intervals. */
        URGENT,
        /** A stop, a close, a forced exit or a lost leg: that leg is closed alone, and the other leg follows it. */
        AT_ONCE
    }

    /** The phase after the events that the position has recorded. */
    static Phase after(HedgedPosition position) {
        final int targetSide = Long.signum(position.targetUnits);
        if (position.urgency != Urgency.TARGET) {
            return ENDING;
        } else if (position.side == 0) {
            return targetSide == 0 ? FLAT : ENTERING;
        } else if (position.hedgesFills) {
            return HOLDING;
        } else if (targetSide != position.side) {
            return targetSide == 0 ? ENDING : REVERSING;
        }
        return Math.abs(position.targetUnits - position.first().units()) < position.minUnits() ? HOLDING : ENTERING;
    }

    /** Whether the first leg has yet to reach its target. */
    public boolean isMoving() {
        return this == ENTERING || closes();
    }

    /** Whether slices take the first leg to 0, instead of to the target. */
    boolean closes() {
        return this == REVERSING || this == ENDING;
    }
}
