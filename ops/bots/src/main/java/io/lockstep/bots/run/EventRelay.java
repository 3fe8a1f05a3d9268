package io.lockstep.bots.run;

import io.lockstep.python.BotEvents;
import io.lockstep.python.BotSpec;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.bot.BotListener;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.wire.Names;
import java.util.function.Consumer;

/** Turns the replica's callbacks into the next request to Python, and reports fills and rejections to the user. */
final class EventRelay implements BotListener {
    private final BotEvents events;
    private final EngineState state;
    private final Names names;
    private final Consumer<String> output;

    EventRelay(BotEvents events, EngineState state, Consumer<String> output) {
        this.events = events;
        this.state = state;
        this.output = output;
        names = new Names(state);
    }

    /** Lets the next callback see the positions and prices of this moment, and returns its time. */
    private long prepare(BotSpec.Callback callback) {
        if (events.wants(callback)) {
            events.view();
        }
        return state.clock().nowNs();
    }

    @Override
    public void onStart() {
        events.view();
        events.start(state.clock().nowNs());
    }

    /** Continues a bot that was started before this process. */
    void resume() {
        events.view();
        events.resume(state.clock().nowNs());
    }

    void onTimerDue() {
        events.time(prepare(BotSpec.Callback.TIMER));
    }

    @Override
    public void onQuote(PortfolioLeg leg) {
        events.quote(prepare(BotSpec.Callback.QUOTE), leg);
    }

    @Override
    public void onTrade(PortfolioLeg leg, Side aggressor, long priceTicks, long lots) {
        events.trade(prepare(BotSpec.Callback.TRADE), leg, aggressor, priceTicks, lots);
    }

    @Override
    public void onBars() {
        events.bars(prepare(BotSpec.Callback.BAR));
    }

    @Override
    public void onOrder(PortfolioLeg leg, SyntheticOrder order, long key) {
        events.order(prepare(BotSpec.Callback.ORDER), leg, order, key);
        if (order.isHeld() && !order.isEnded() && order.terms().isImmediate()) {
            final int shardId = leg.shard().shardId();
            output.accept("order " + order.orderId() + " waits in the engine for its price: " + order.side() + " "
                    + names.coins(shardId, order.leavesLots()) + " " + names.shard(shardId) + " at "
                    + names.price(shardId, order.terms().priceTicks()));
        } else if (order.isEnded()
                && order.attempt().number() == 0
                && order.terms().type() == OrderType.LIMIT) {
            output.accept("order " + order.orderId() + " on "
                    + names.shard(leg.shard().shardId()) + " has ended without being sent");
        }
    }

    @Override
    public void onFill(PortfolioLeg leg, SyntheticOrder order, long key, long priceTicks, long lots) {
        events.fill(prepare(BotSpec.Callback.FILL), leg, order, key, priceTicks, lots);
        final int shardId = leg.shard().shardId();
        output.accept("fill of order " + order.orderId() + ": " + order.side() + " " + names.coins(shardId, lots) + " "
                + names.shard(shardId) + " at " + names.price(shardId, priceTicks));
    }

    @Override
    public void onRejected(PortfolioLeg leg, long key, String reason) {
        events.rejected(prepare(BotSpec.Callback.REJECTED), leg, key, reason);
        output.accept("rejected on " + names.shard(leg.shard().shardId()) + ": " + reason);
    }
}
