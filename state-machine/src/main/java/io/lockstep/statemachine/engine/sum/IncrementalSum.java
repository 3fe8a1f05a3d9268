package io.lockstep.statemachine.engine.sum;

import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.time.EngineClock;
import org.jspecify.annotations.Nullable;

/**
 * Caches each shard's terms, and evaluates only those whose shard or prices have changed. All are evaluated when the oldest price
 * that was read may have become stale, which is once a minute while the feeds are live.
 */
final class IncrementalSum extends ShardSum {
    /** Magnitudes count in units of 2^32, rounded up. While their sum is below this, no order of addition overflows. */
    private static final long SAFE_MAGNITUDE = 1L << 31;

    private static final long NO_REVISION = -1;

    private final IncrementalSummation summation;
    private final EngineClock clock;
    private final Slots<Part> parts = new Slots<>();
    private @Nullable Part firstInvalid;
    private long revision = NO_REVISION;
    private long validUntilNs;
    private long totalUnits;
    private long totalMagnitude;
    private int totalUnknown;

    IncrementalSum(
            IncrementalSummation summation, EngineClock clock, Slots<Shard> shards, Filter filter, Term... terms) {
        super(shards, filter, terms);
        this.summation = summation;
        this.clock = clock;
    }

    @Override
    public long total(long start, @Nullable Shard replaced, long replacement) {
        update();
        if (totalMagnitude + magnitudeOf(start) + magnitudeOf(replacement) >= SAFE_MAGNITUDE) {
            return super.total(start, replaced, replacement);
        }
        final Part part = replaced == null ? null : parts.find(replaced.shardId());
        if (part == null || !part.isIncluded) {
            return totalUnknown > 0 ? Money.OVERFLOW : Money.sum(start, totalUnits);
        }
        return totalUnknown > part.unknown
                ? Money.OVERFLOW
                : Money.sum(start, Money.sum(totalUnits - part.units, replacement));
    }

    private static long magnitudeOf(long units) {
        return units == Money.OVERFLOW ? 0 : (Math.abs(units) >> Integer.SIZE) + 1;
    }

    @Override
    public void invalidate() {
        revision = NO_REVISION;
    }

    private void update() {
        if (revision != summation.revision() || clock.nowNs() > validUntilNs) {
            revision = summation.revision();
            validUntilNs = Long.MAX_VALUE;
            selectShards();
        }
        for (Part part = firstInvalid; part != null; part = part.nextInvalid) {
            part.evaluate();
        }
        firstInvalid = null;
    }

    private void selectShards() {
        for (int id = 0; id < shards.end(); id++) {
            final Shard shard = shards.find(id);
            final boolean isIncluded = shard != null && filter.includes(shard);
            if (isIncluded && parts.find(id) == null) {
                parts.put(id, new Part(this, shards.get(id)));
            }
            final Part part = parts.find(id);
            if (part != null) {
                part.isIncluded = isIncluded;
                part.invalidate();
            }
        }
    }

    /** One shard's share of the totals. */
    static final class Part {
        private final IncrementalSum sum;
        private final Shard shard;
        private final Slots<Dependents> sources = new Slots<>();
        private boolean isIncluded;
        private boolean isInvalid;
        private @Nullable Part nextInvalid;
        private long units;
        private long magnitude;
        private int unknown;

        private Part(IncrementalSum sum, Shard shard) {
            this.sum = sum;
            this.shard = shard;
        }

        void invalidate() {
            if (!isInvalid) {
                isInvalid = true;
                nextInvalid = sum.firstInvalid;
                sum.firstInvalid = this;
            }
        }

        private void evaluate() {
            isInvalid = false;
            add(-units, -magnitude, -unknown);
            if (!isIncluded) {
                return;
            }
            dependOn(shard.dependents());
            sum.summation.setReader(this);
            for (Term term : sum.terms) {
                final long value = term.of(shard);
                if (value == Money.OVERFLOW) {
                    add(0, 0, 1);
                } else {
                    add(value, magnitudeOf(value), 0);
                }
            }
            sum.summation.setReader(null);
        }

        /** The units may wrap. They are exact again as soon as the magnitude is safe. */
        private void add(long moreUnits, long moreMagnitude, int moreUnknown) {
            units += moreUnits;
            magnitude += moreMagnitude;
            unknown += moreUnknown;
            sum.totalUnits += moreUnits;
            sum.totalMagnitude += moreMagnitude;
            sum.totalUnknown += moreUnknown;
        }

        void dependOn(Dependents source) {
            source.markRead();
            for (int i = 0; i < sources.end(); i++) {
                if (sources.find(i) == source) {
                    return;
                }
            }
            sources.add(source);
            source.add(this);
        }

        /** A price that is already stale stays so until its book changes. */
        void expireAfter(long sinceNs, long maxAgeNs) {
            if (sum.clock.nowNs() - sinceNs <= maxAgeNs) {
                sum.validUntilNs = Math.min(sum.validUntilNs, sinceNs + maxAgeNs);
            }
        }
    }
}
