package io.lockstep.statemachine.engine.sum;

import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import org.jspecify.annotations.Nullable;

/**
 * A sum of terms over the shards that pass a filter, in the order of their ids. It is {@link Money#OVERFLOW} if a term is unknown or
 * a partial sum overflows. This class visits every shard, and so defines the result of {@link IncrementalSum}.
 */
public sealed class ShardSum permits IncrementalSum {
    /** If its answer for a shard changes, the sum must be {@linkplain #invalidate invalidated}. */
    @FunctionalInterface
    public interface Filter {
        boolean includes(Shard shard);
    }

    /** May read the shard's position, fees, open orders and margin terms, and prices through the engine's valuation. */
    @FunctionalInterface
    public interface Term {
        long of(Shard shard);
    }

    final Slots<Shard> shards;
    final Filter filter;
    final Term[] terms;

    ShardSum(Slots<Shard> shards, Filter filter, Term... terms) {
        this.shards = shards;
        this.filter = filter;
        this.terms = terms;
    }

    public final long total() {
        return total(0, null, 0);
    }

    /** The sum from a start value, with a replacement for one shard's terms. A shard that fails the filter still counts nothing. */
    public long total(long start, @Nullable Shard replaced, long replacement) {
        long sum = start;
        for (int id = 0; id < shards.end() && sum != Money.OVERFLOW; id++) {
            final Shard shard = shards.find(id);
            if (shard != null && filter.includes(shard)) {
                sum = shard == replaced ? Money.sum(sum, replacement) : addTerms(sum, shard);
            }
        }
        return sum;
    }

    private long addTerms(long start, Shard shard) {
        long sum = start;
        for (Term term : terms) {
            sum = Money.sum(sum, term.of(shard));
        }
        return sum;
    }

    /** Discards any cached terms. */
    public void invalidate() {}
}
