package io.lockstep.statemachine.engine.sum;

import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.market.Books;
import io.lockstep.statemachine.engine.time.EngineClock;
import org.jspecify.annotations.Nullable;

/** Creates the sums of the risk checks, and records which prices their terms read. A sum lives as long as the engine. */
public final class IncrementalSummation implements Summation {
    private final EngineClock clock;
    private final Slots<Shard> shards;
    private final Books books;
    private final Levels levels;
    private long invalidations;
    private IncrementalSum.@Nullable Part reader;

    public IncrementalSummation(EngineClock clock, Slots<Shard> shards, Books books, Levels levels) {
        this.clock = clock;
        this.shards = shards;
        this.books = books;
        this.levels = levels;
    }

    @Override
    public ShardSum of(ShardSum.Filter filter, ShardSum.Term... terms) {
        return new IncrementalSum(this, clock, shards, filter, terms);
    }

    /** A term that is being evaluated depends on this book, and on the age of its prices. */
    public void onPriceRead(Book book, long staleAfterNs) {
        if (reader != null) {
            reader.dependOn(book.dependents());
            reader.expireAfter(book.markedNs(), staleAfterNs);
            reader.expireAfter(book.updatedNs(), staleAfterNs);
        }
    }

    /** Invalidates all sums: a shard was added, or the reporting asset has changed. */
    public void invalidate() {
        invalidations++;
    }

    /** Rises with every change that may affect all terms. */
    public long revision() {
        return invalidations + books.revision() + levels.current();
    }

    void setReader(IncrementalSum.@Nullable Part part) {
        reader = part;
    }
}
