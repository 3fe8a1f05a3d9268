package io.lockstep.statemachine.engine.strategy;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;

/**
 * A trading strategy. The engine calls it with market and order events, and it proposes orders through its {@link
 * StrategyContext}. It needs a public constructor that takes the context.
 *
 * <p>Every member of a cell runs the strategy independently, so it must be deterministic. It keeps all state in the
 * variables, indicators and tables of the context, which are part of each snapshot; only the constructor may assign
 * fields. It uses no system clock, randomness or I/O. If a callback throws, the strategy is stopped and its orders are
 * cancelled, except the stops and targets that protect its position.
 */
public interface Strategy {
    /** Called when the strategy is started or resumed. */
    default void onStart() {}

    /** Called when the best bid or ask of one of its instruments changes. */
    default void onQuote(Shard shard) {}

    /** Called when the order book of one of its instruments changes. */
    default void onDepth(Shard shard) {}

    /** Called for each public trade in one of its instruments. */
    default void onTrade(Shard shard, Side aggressor, long priceTicks, long quantityLots) {}

    /**
     * Called when a declared bar closes, before any later event. Bars that close together are delivered in the order of
     * their declaration, and each shows its new values only from its own call on.
     */
    default void onBar(Bars bars) {}

    /** Called when the mark price or funding rate of one of its instruments changes. */
    default void onMark(Shard shard) {}

    /** Called when an external calculation has a new result, or a request for one has failed. */
    default void onCalculation(Calculation calculation) {}

    /** Called when one of its orders changes. An order that fails the risk checks goes to {@link #onRejected} instead. */
    default void onOrder(SyntheticOrder order) {}

    /** Called for each full or partial fill of its orders. The order and the position already include the fill. */
    default void onFill(SyntheticOrder order, long priceTicks, long quantityLots) {}

    /** Called when the engine rejects a proposal. The reason is in the engine's outputs. */
    default void onRejected(Proposal proposal) {}

    /** Called when a timer set with {@link StrategyContext#schedule} expires. */
    default void onTimer(int tag) {}

    /**
     * Called when an operator asks the strategy to close its positions. It calls {@link StrategyContext#exited} when
     * done.
     *
     * @param force true to close at once at market; false to close in its own way
     * @return false if it does not support this; it is then stopped, and the engine closes its positions at market
     */
    default boolean onExit(boolean force) {
        return false;
    }
}
