package io.lockstep.statemachine.engine.strategy;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.Side;

/** Delivers one kind of market event to a strategy. No variable is captured, so delivery allocates nothing. */
interface MarketEvent {
    MarketEvent QUOTE = (to, shard, side, priceTicks, quantityLots) -> {
        to.context().bars().onQuote(shard);
        to.strategy().onQuote(shard);
    };
    MarketEvent TRADE = (to, shard, side, priceTicks, quantityLots) -> {
        to.context().bars().onTrade(shard, priceTicks, quantityLots);
        to.strategy().onTrade(shard, side, priceTicks, quantityLots);
    };
    MarketEvent DEPTH =
            (to, shard, side, priceTicks, quantityLots) -> to.strategy().onDepth(shard);
    MarketEvent MARK =
            (to, shard, side, priceTicks, quantityLots) -> to.strategy().onMark(shard);

    /** The closing quote of a candle, which the strategy's bars already contain. */
    MarketEvent CLOSING_QUOTE =
            (to, shard, side, priceTicks, quantityLots) -> to.strategy().onQuote(shard);

    /** The closing trade of a candle, which the strategy's bars already contain. */
    MarketEvent CLOSING_TRADE =
            (to, shard, side, priceTicks, quantityLots) -> to.strategy().onTrade(shard, side, priceTicks, quantityLots);

    void tell(StrategySlot to, Shard shard, Side side, long priceTicks, long quantityLots);
}
