package io.lockstep.statemachine.engine.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Limits;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.market.Books;
import io.lockstep.statemachine.engine.market.FeedState;
import io.lockstep.statemachine.engine.market.InstrumentKind;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.risk.Valuation;
import io.lockstep.statemachine.engine.strategy.StrategyCalls;
import io.lockstep.statemachine.engine.sum.ShardSum;
import io.lockstep.statemachine.engine.sum.Summation;
import io.lockstep.statemachine.engine.time.EngineClock;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class IncrementalSumTest {
    /** The value of a lot at a price of one tick. */
    private static final long UNITS = 100_000_000;

    private final EngineClock clock = new EngineClock();
    private final Slots<Shard> shards = new Slots<>();
    private final Limits limits = new Limits();
    private final Levels levels = new Levels();
    private final Valuation valuation =
            new Valuation(clock, new Books(limits, levels, new Assets(limits)), shards, new Ledger(limits), levels);
    private int evaluations;
    private final ShardSum exposure = valuation.sums().of(_ -> true, shard -> {
        evaluations++;
        return valuation.exposure(
                shard, shard.position().lots() + shard.exposure().workingLots(Side.BUY));
    });

    /** Each has a book of its own, and an order for one lot at a mid price of 10. */
    private void addShards(int count) {
        for (int id = 0; id < count; id++) {
            final Shard like = new LedgerWorld(InstrumentKind.SPOT, 0, 0, UNITS).shard;
            shards.add(new Shard(
                    id,
                    like.account(),
                    like.book(),
                    PositionSide.NET,
                    like.accounts(),
                    like.scope(),
                    new Levels(),
                    new StrategyCalls()));
            shards.get(id).exposure().change(Side.BUY, 1);
            like.book().onFeedState(FeedState.SYNCED, 1, clock.nowNs());
            quote(id, 10);
        }
    }

    private void quote(int shardId, long midTicks) {
        shards.get(shardId).book().onQuote(clock.nowNs(), 1, midTicks - 1, 1, midTicks + 1, 1);
    }

    @Test
    void shouldEvaluateOnlyTheShardsThatChanged() {
        addShards(1_000);
        assertThat(exposure.total()).isEqualTo(10_000 * UNITS);
        evaluations = 0;

        quote(7, 12);
        quote(7, 15);
        shards.get(900).exposure().change(Side.BUY, 2);

        assertThat(exposure.total()).isEqualTo(10_025 * UNITS);
        assertThat(exposure.total(3, shards.get(7), 4)).isEqualTo(10_010 * UNITS + 7);
        assertThat(evaluations).isEqualTo(2);
    }

    @Test
    void shouldNoticePricesThatBecomeStaleWithoutAnInput() {
        addShards(1);
        shards.get(0).book().onMark(0, 20, 0, 0, 0);
        clock.advance(5);
        quote(0, 10);

        assertThat(totalAt(Valuation.STALE_AFTER_NS)).isEqualTo(20 * UNITS);
        assertThat(totalAt(Valuation.STALE_AFTER_NS + 1)).isEqualTo(10 * UNITS);
        assertThat(totalAt(Valuation.STALE_AFTER_NS + 5)).isEqualTo(10 * UNITS);
        assertThat(totalAt(Valuation.STALE_AFTER_NS + 6)).isEqualTo(Money.OVERFLOW);
        shards.get(0).book().onTrade(clock.nowNs(), 11, 1);
        assertThat(exposure.total()).isEqualTo(10 * UNITS);
    }

    private long totalAt(long timeNs) {
        clock.advance(timeNs);
        return exposure.total();
    }

    @Test
    void shouldOverflowExactlyWhenAScanDoes() {
        addShards(4);
        final Random random = new Random(1);
        final long[] values = new long[8];
        final int[] excluded = {0};
        final ShardSum.Filter filter = shard -> shard.shardId() != excluded[0];
        final ShardSum.Term[] terms = {shard -> values[shard.shardId()], shard -> values[4 + shard.shardId()]};
        final ShardSum incremental = valuation.sums().of(filter, terms);
        final ShardSum scanning = Summation.scanning(shards).of(filter, terms);
        for (int step = 0; step < 100_000; step++) {
            final int changed = random.nextInt(values.length);
            values[changed] = amount(random);
            shards.get(changed % 4).dependents().invalidate();
            if (step % 100 == 0) {
                excluded[0] = random.nextInt(5);
                incremental.invalidate();
            }
            final long start = amount(random);
            final long replacement = amount(random);
            final Shard replaced = shards.find(random.nextInt(5));
            assertThat(incremental.total(start, replaced, replacement))
                    .isEqualTo(scanning.total(start, replaced, replacement));
        }
    }

    private static long amount(Random random) {
        return random.nextInt(30) == 0 ? Money.OVERFLOW : random.nextLong() >> random.nextInt(8);
    }
}
