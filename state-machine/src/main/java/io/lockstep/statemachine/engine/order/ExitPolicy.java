package io.lockstep.statemachine.engine.order;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.risk.RiskScope;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import org.jspecify.annotations.Nullable;

/** The decisions about owners and exits. The package {@code exit} has today's rules, and {@code legacy} those of levels 1 to 8. */
public record ExitPolicy(
        Admission admission,
        Attempts attempts,
        Classifier classifier,
        Trades trades,
        Commands commands,
        BackstopRules backstops,
        Portfolios portfolios) {

    /** New orders. */
    public interface Admission {
        /** Before the risk checks. */
        RejectReason admit(ListKind kind, Proposal[] legs, int count, boolean isFirstHeld);

        /** After the risk checks: whether other orders and owners leave room. */
        RejectReason checkRoom(ListKind kind, Proposal[] legs);

        /** The orders are linked, and have not begun. */
        void onAccepted(SyntheticOrder[] opened, Proposal[] legs, int count);

        /** The sender is about to change an order's quantity, which includes what has filled. */
        default void onResize(SyntheticOrder order, long quantityLots) {}

        /** Opens a rejected market order after all, if only other orders were in its way. Returns whether it has. */
        boolean displaces(Proposal proposal, RejectReason reason, boolean isOfEngine);
    }

    /** The course of an open order. */
    public interface Attempts {
        /** The order is about to be marked as triggered. Returns whether it must wait for other orders. */
        boolean waitsOnTrigger(SyntheticOrder order);

        /** A waiting order is due. */
        void start(SyntheticOrder order);

        /** The order needs another attempt, after a replacement or a filled part. */
        void sendRest(SyntheticOrder order);

        /** The order's attempt has ended, and a quantity is left. */
        void onRemainder(SyntheticOrder order);

        /** Ends an order that may make no further attempt, as after a loss of records. Returns whether it has. */
        boolean retires(SyntheticOrder order);

        /** Prepares an attempt, and returns the quantity that is sent at once. */
        long prepare(SyntheticOrder order, long lots);

        void onChange(SyntheticOrder order);

        /** An attempt of a bracket's exit has ended. */
        default void onExitReleased(Shard shard) {}

        void onEnd(SyntheticOrder order);

        /** Brings the exits of changed shards in line with their positions. Returns whether there were any. */
        default boolean reconcile() {
            return false;
        }

        default boolean isReconciled() {
            return true;
        }
    }

    /** The questions of the risk checks and the outbox. */
    public interface Classifier {
        /** Whether a quantity only closes the position of the order's owner. */
        boolean closes(Shard shard, int strategyId, OrderTerms terms, long lots, long reservedLots);

        /** Not positive if the order has nothing to close. */
        long closableLots(Shard shard, int strategyId, OrderTerms terms);

        /** The coins of other owners, which a spot sale must leave in the wallet. */
        long withheldUnits(Shard shard, int strategyId, OrderTerms terms);

        /** Whether a plain order in hedge mode would close another owner's position. */
        boolean exceedsHedgedShare(Shard shard, int strategyId, OrderTerms terms, long lots, long othersLots);

        boolean isReduceOnly(SyntheticOrder order);

        /** Whether an attempt that is not reduce-only closes its owner's part of a derivative position. */
        boolean isOffsetExit(SyntheticOrder order);

        /** Whether a strategy's new exit is accepted during a kill. It can then trigger, and is sent afterwards. */
        default boolean armsInKill(Shard shard, int strategyId) {
            return false;
        }
    }

    /** Changes of positions. An order is null if the log does not have it. */
    public interface Trades {
        /** Before a fill is booked: how much of a spot sale belongs to no position. */
        default long unownedUnits(Shard shard, @Nullable SyntheticOrder order, ExecutionReport fill) {
            return 0;
        }

        void attribute(Shard shard, @Nullable SyntheticOrder order, ExecutionReport fill, Trade trade);

        /** The fill has been added to the filled quantity of an order that is no backstop. */
        void onFill(SyntheticOrder order, long lots);

        /** The fill has been published, and counted for its order. */
        void afterFill(Shard shard);

        /** Attributes and publishes an operator's correction. */
        void onCorrection(Shard shard, long priceTicks, long unitsBefore);

        /** Coins have left the wallet of a spot shard's base asset. */
        default void onCoinsLeft(Shard shard) {}

        /** The steps or filters of an instrument may have changed. */
        default void onRulesChanged(int instrumentId) {}
    }

    /** Commands and halts. Portfolios carry out their own stops and partial closes. */
    public interface Commands {
        int NO_OWNER = -1;

        /** These rules take over the positions and orders of an earlier level. */
        default void takeOver() {}

        /** The rules have changed with the behaviour level. */
        default void reviewAll() {}

        /** The hedged trade on this shard has changed its phase, which may end its exits. */
        default void review(Shard shard) {}

        /** Closes a leg of a hedged trade that is ending, unless an order is closing it already. */
        default void keepClosing(Shard shard, int ownerId) {}

        /** A hedged trade begins. It takes over the remainder of the last one, whose exits may still wait for the venue's minimum. */
        default void cancelRemainders(Shard shard, int ownerId) {}

        /** Closes a portfolio's whole position. */
        default void endTrade(PortfolioLeg leg, boolean isForced) {
            leg.close(isForced);
        }

        /**
         * A strategy has stopped itself, or has left an exit to the engine.
         *
         * @param wasRequested whether an operator has told it to exit
         */
        default void onExited(StrategySlot slot, boolean wasRequested, boolean isForced) {}

        void onHalt(RiskScope scope);

        void onStrategyStopped(RiskScope scope);

        /** Cancels everything but exits. */
        void cancelEntries(RiskScope scope);

        /** The owner whose position a command on this id changes, or {@link #NO_OWNER}. */
        int resolveOwner(Shard shard, int ownerId);

        RejectReason setStop(Shard shard, int ownerId, Side side, long lots, long ticks);

        RejectReason close(Shard shard, int ownerId, Side side, long lots, boolean isWhole);

        /** Closes the positions that offset each other on a flat shard. */
        default RejectReason closeOffsets(Shard shard) {
            return RejectReason.UNKNOWN_STRATEGY;
        }

        /** Closes a position below the cell's step. Returns false if there is none that the venue can trade. */
        default boolean closeRemainder(Shard shard, int ownerId) {
            return false;
        }

        /** Closes the positions of a stopped tick strategy. */
        RejectReason exit(StrategySlot slot, boolean isForced);

        void closeOnLoss(Shard shard, RiskScope scope);

        /**
         * @param lots 0 moves the whole position, and confirms all owners of the shard
         * @param stopTicks the receiver's new stop; 0 selects the nearer of its own stop and the moved quantity's
         */
        RejectReason assign(Shard shard, int fromId, int toId, long lots, long stopTicks);
    }

    /** Stops at the venue. */
    public interface BackstopRules {
        BackstopPlan plan();

        void onFill(SyntheticOrder backstop, long lots);

        default void onPlaced(SyntheticOrder backstop) {}

        default void onFailed(SyntheticOrder backstop) {}

        /** Whether a cancellation that has waited for the backstop's confirmation must be decided again. */
        default boolean reconsidersCancel(Shard shard) {
            return false;
        }

        default void onCancelledOutside(SyntheticOrder backstop) {}

        /** The gateway has found an order that the log does not have. */
        void onUnknownOrder(Shard shard, ExecutionReport report);

        /** The gateway has found an owner's last backstop in the venue's history. Returns whether the log has lost it. */
        default boolean onEndedBackstop(Shard shard, ExecutionReport report) {
            return false;
        }

        /** Whether an attempt that waits for a backstop's cancellation must be withdrawn. */
        boolean isOutOfDate(SyntheticOrder deferred);
    }

    /** The exits of portfolios and bots, in the rebalancer's passes. */
    public interface Portfolios {
        /** Before each pass over a strategy that is exiting. */
        void onExiting(PortfolioLeg leg);

        /** Before a pass takes note of the leg's market order. */
        default void beginPass(PortfolioLeg leg) {}

        /** Notes what happened to the exit orders since the last pass: a trigger, or a cancellation by an operator or a halt. */
        void review(PortfolioLeg leg);

        /** Sends, delays or cancels a triggered exit, once no other order of the leg is in its way. */
        void continueTriggered(PortfolioLeg leg, SyntheticOrder exit);

        /** Brings the orders in line with the levels and the position. */
        void update(PortfolioLeg leg);

        /** To be called before a stop is given up. Monitoring then reports a remainder that is too small to be closed. */
        void reportRemainder(PortfolioLeg leg);

        /** Whether the leg's market order must be cancelled before it is sent. */
        boolean isOutOfDate(PortfolioLeg leg, SyntheticOrder order);

        /** Whether a reduction waits for an operator's order that takes from the same position. */
        boolean awaitsOutsideClose(PortfolioLeg leg);

        /** Whether a reduction that has ended unfilled is retried within a second, even in a halt. */
        boolean retriesReduction(PortfolioLeg leg);

        /** Whether the pause after a rejection by the risk checks must not grow. */
        boolean isUrgent(PortfolioLeg leg);

        /** Cancels the orders, and keeps the levels. */
        void disarm(PortfolioLeg leg);

        /** The exit that was triggered and has not ended; null if there is none. */
        @Nullable
        SyntheticOrder triggered(PortfolioLeg leg);
    }
}
