package io.lockstep.statemachine.engine.market;

import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.hedge.HedgeValues;
import io.lockstep.statemachine.engine.order.Side;

/**
 * The last confirmed ratio between the prices of a hedged position's legs. It is stored as one price of each leg, so ticks, contract
 * sizes and multiples such as 1000SHIB need no conversion.
 *
 * <p>The legs' prices never arrive together, so one pair of them cannot tell a new basis from a move that one leg has not reported yet.
 * Two samples give each leg a range of prices, and the basis changes only as far as no prices in those ranges explain it.
 */
public final class Basis {
    /** One leg may report a move this much later than the other. */
    private static final long SAMPLE_INTERVAL_NS = 1_000_000_000L;

    private final Shard first;
    private final Shard second;
    private final int ownerId;

    /** Until the basis is known: each leg's prices during the time in which the other leg's order may have filled. */
    private final PriceRange firstRange = new PriceRange();

    private final PriceRange secondRange = new PriceRange();

    private boolean isLinked;

    /** Both are 0 until both legs have had a price. */
    private long firstTicks;

    private long secondTicks;

    /** While the basis rests on a lagging leg's old price: the second leg's price at parity with {@link #firstTicks}. Otherwise 0. */
    private long parityTicks;

    private long sampledNs;
    private long sampledFirstTicks;
    private long sampledSecondTicks;

    public Basis(int ownerId, Shard first, Shard second) {
        this.ownerId = ownerId;
        this.first = first;
        this.second = second;
    }

    /**
     * From now on each leg can be valued by the other, starting at their current prices. For an open position, their
     * difference may be a move that one leg has not reported, so limits also value the legs at parity until it reports.
     *
     * @param midParityTicks the second leg's price that equals the first leg's mid price; 0 if they cannot be compared
     */
    public void link(long midParityTicks) {
        if (!isLinked) {
            isLinked = true;
            first.book().makeLeg().add(this);
            second.book().makeLeg().add(this);
            invalidateSums();
            sample();
            if (!isKnown() && first.owners().includes(ownerId) && first.owners().units(ownerId) != 0) {
                final boolean lags = !leg(first).isConnectedTo(leg(second))
                        && leg(first).pricedNs() != leg(second).pricedNs();
                begin();
                if (lags && midParityTicks > 0) {
                    final long midTicks = first.book().twiceMidTicks() / 2;
                    parityTicks = Math.max(0, Money.multiplyDivide(firstTicks, midParityTicks, midTicks));
                }
            }
            onPrice();
        }
    }

    public void unlink() {
        if (isLinked) {
            isLinked = false;
            leg(first).remove(this);
            leg(second).remove(this);
            invalidateSums();
        }
    }

    public boolean isLinked() {
        return isLinked;
    }

    private void invalidateSums() {
        first.dependents().invalidate();
        first.book().dependents().invalidate();
        second.dependents().invalidate();
        second.book().dependents().invalidate();
    }

    private static LegPrice leg(Shard shard) {
        return shard.book().makeLeg();
    }

    /** An order of all bases that a restore from a snapshot keeps. */
    long rank() {
        return ((long) ownerId << Integer.SIZE) | first.shardId();
    }

    boolean isKnown() {
        return firstTicks != 0;
    }

    LegPrice partnerOf(Book book) {
        return leg(book == first.book() ? second : first);
    }

    /** The price of a leg that matches a price of its partner; 0 if it is out of range. */
    long ticksOf(Book book, long partnerTicks, boolean prefersParity) {
        final long matchingTicks = prefersParity && parityTicks != 0 ? parityTicks : secondTicks;
        final long ticks = book == first.book()
                ? Money.multiplyDivide(partnerTicks, firstTicks, matchingTicks)
                : Money.multiplyDivide(partnerTicks, matchingTicks, firstTicks);
        return Prices.isPrice(ticks) ? ticks : 0;
    }

    void onPrice() {
        final long oldestNs = Math.min(leg(first).pricedNs(), leg(second).pricedNs());
        final long newestNs = Math.max(leg(first).pricedNs(), leg(second).pricedNs());
        if (!isKnown()) {
            track(first, second);
            track(second, first);
            // The last price of a feed that has failed would distort the estimate for every owner.
            if (leg(first).isConnectedTo(leg(second))
                    || (oldestNs >= sampledNs && leg(first).isAsFreshAs(leg(second)))) {
                begin();
            }
        } else if (parityTicks != 0) {
            if (oldestNs >= sampledNs && leg(first).isAsFreshAs(leg(second))) {
                beginAt(leg(first).latestTicks(), leg(second).latestTicks());
            }
        } else if (oldestNs - sampledNs >= SAMPLE_INTERVAL_NS && newestNs - oldestNs <= maxSkewNs(newestNs)) {
            final long firstLow = Math.min(sampledFirstTicks, leg(first).latestTicks());
            final long firstHigh = Math.max(sampledFirstTicks, leg(first).latestTicks());
            final long secondLow = Math.min(sampledSecondTicks, leg(second).latestTicks());
            final long secondHigh = Math.max(sampledSecondTicks, leg(second).latestTicks());
            if (ticksOf(second.book(), firstHigh, true) < secondLow) {
                confirm(firstHigh, secondLow);
            } else if (ticksOf(first.book(), secondHigh, true) < firstLow) {
                confirm(firstLow, secondHigh);
            }
            sample();
        }
    }

    /** During a long gap, a leg may have left the range of its two samples. Only prices of the same moment can then end the gap. */
    private long maxSkewNs(long newestNs) {
        return newestNs - sampledNs > LegPrice.SILENT_AFTER_NS ? SAMPLE_INTERVAL_NS : LegPrice.SILENT_AFTER_NS;
    }

    private void begin() {
        beginAt(leg(first).startingTicks(leg(second)), leg(second).startingTicks(leg(first)));
    }

    /**
     * The starting prices are also the first sample. A lagging leg's own price may precede a move that its partner has
     * reported, and the next sample would then confirm that move as a basis.
     */
    private void beginAt(long newFirstTicks, long newSecondTicks) {
        confirm(newFirstTicks, newSecondTicks);
        sample(newFirstTicks, newSecondTicks);
    }

    private void track(Shard shard, Shard other) {
        if (other.owners().workingLots(ownerId, Side.BUY) > 0 || other.owners().workingLots(ownerId, Side.SELL) > 0) {
            rangeOf(shard).add(leg(shard).latestTicks());
        } else {
            rangeOf(shard).restart(leg(shard).latestTicks());
        }
    }

    private PriceRange rangeOf(Shard shard) {
        return shard == first ? firstRange : secondRange;
    }

    /** Whether {@link #onFill} must be called. */
    public boolean needsFills() {
        return isLinked && !isKnown();
    }

    /**
     * If the position opens before the lagging leg has reported a price, that leg's fill is its only current price.
     * The fill may be reported late, so it is paired with the partner's price that gives the smallest basis, among
     * those since the order was sent. A move during the delay would otherwise count as a basis, and as PnL.
     *
     * @param parityTicks the partner's price that equals the fill's; 0 if the legs' prices cannot be compared
     */
    public void onFill(Shard shard, long priceTicks, long parityTicks) {
        final LegPrice partner = partnerOf(shard.book());
        rangeOf(shard).add(priceTicks);
        if (leg(shard).pricedNs() <= partner.pricedNs()) {
            final long currentTicks = partner.startingTicks(leg(shard));
            final PriceRange range = rangeOf(shard == first ? second : first);
            range.add(currentTicks);
            final long partnerTicks = parityTicks == 0 ? currentTicks : range.nearestTo(parityTicks);
            beginAt(shard == first ? priceTicks : partnerTicks, shard == first ? partnerTicks : priceTicks);
        }
    }

    /** The closes of two candles are prices of the same moment, so they need no second sample. */
    void onClose() {
        if (leg(first).pricedNs() == leg(second).pricedNs()) {
            confirm(leg(first).latestTicks(), leg(second).latestTicks());
            sample();
        }
    }

    private void confirm(long newFirstTicks, long newSecondTicks) {
        if (newFirstTicks > 0 && newSecondTicks > 0) {
            firstTicks = newFirstTicks;
            secondTicks = newSecondTicks;
            parityTicks = 0;
            invalidateSums();
        }
    }

    private void sample() {
        sample(leg(first).latestTicks(), leg(second).latestTicks());
    }

    private void sample(long newFirstTicks, long newSecondTicks) {
        sampledNs = Math.max(leg(first).pricedNs(), leg(second).pricedNs());
        sampledFirstTicks = newFirstTicks;
        sampledSecondTicks = newSecondTicks;
    }

    /** Its part of a snapshot, which is empty unless it is linked. */
    public void visit(HedgeValues.Visitor visitor) {
        if (isLinked) {
            firstTicks = visitor.visit(firstTicks);
            secondTicks = visitor.visit(secondTicks);
            parityTicks = visitor.visit(parityTicks);
            sampledNs = visitor.visit(sampledNs);
            sampledFirstTicks = visitor.visit(sampledFirstTicks);
            sampledSecondTicks = visitor.visit(sampledSecondTicks);
            leg(first).quotedNs = visitor.visit(leg(first).quotedNs);
            leg(second).quotedNs = visitor.visit(leg(second).quotedNs);
            firstRange.visit(visitor);
            secondRange.visit(visitor);
        }
    }
}
