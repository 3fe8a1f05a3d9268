package io.lockstep.backtest.cell;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.hedge.Hedges;
import io.lockstep.statemachine.engine.order.HedgeRole;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.venue.exchange.listing.Market;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Makes the legs of a pair trade at the next opens. Two closes are two last trades at different moments, so no order could have traded
 * their difference. The strategy still sees the closes, because it could otherwise trade the difference between two opens.
 */
final class NextOpens {
    private final Slots<SimulatedInstrument> instruments;
    private final IntFunction<@Nullable TickCandle> nextCandle;
    /** By strategy and shard. */
    private final Map<Long, Boolean> twins = new HashMap<>();

    NextOpens(Slots<SimulatedInstrument> instruments, IntFunction<@Nullable TickCandle> nextCandle) {
        this.instruments = instruments;
        this.nextCandle = nextCandle;
    }

    /** Sets the prices that an order meets. To be called when it is sent between two candles. */
    void apply(SyntheticOrder order, StrategySlot strategy) {
        final Shard shard = order.shard();
        final boolean isHedged = shard.owners().hedge(strategy.strategyId()) != null;
        final int id = shard.instrument().instrumentId();
        final TickCandle next = isHedged || isLeg(shard, strategy) ? nextCandle.apply(id) : null;
        if (next != null) {
            final SimulatedInstrument instrument = instruments.get(id);
            final long closeTicks = instrument.toVenue(shard.book().bidTicks(), -1);
            // A live cell derives the limit of a slice or a hedge from the current quote.
            instrument.venueBook().shiftTakers(next.open() - closeTicks, order.hedgeRole() != HedgeRole.NONE);
        }
    }

    private boolean isLeg(Shard shard, StrategySlot strategy) {
        final Slots<Shard> shards = strategy.shards();
        return shards.end() > 1
                && (strategy.portfolio() == null
                        || twins.computeIfAbsent(
                                (long) strategy.strategyId() << Integer.SIZE | shard.shardId(),
                                _ -> IntStream.range(0, shards.end()).anyMatch(i -> isTwin(shard, shards.get(i)))));
    }

    /** Whether a portfolio can trade the shard's coin on this other market too. */
    private boolean isTwin(Shard shard, Shard other) {
        return other.book() != shard.book()
                && Hedges.canOffset(shard, other)
                && instruments
                        .get(other.instrument().instrumentId())
                        .exchange()
                        .terms()
                        .hasCapital(other.instrument().kind().isSpot() ? Market.SPOT : Market.USDM);
    }
}
