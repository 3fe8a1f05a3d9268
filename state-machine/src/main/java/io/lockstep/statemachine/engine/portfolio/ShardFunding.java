package io.lockstep.statemachine.engine.portfolio;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;

/**
 * Divides a shard's funding among its owners: each gets the rate times its own position at the funding time. The latest payments are kept,
 * and are divided again if a fill from before their time is reported after them.
 */
public final class ShardFunding {
    private static final int PAYMENTS = 8;

    private static final int TIME_NS = 0;

    /** 0 for a funding time that only the market data has announced. */
    private static final int AMOUNT = 1;

    private static final int RATE_PPB = 2;
    private static final int MARK_TICKS = 3;
    private static final int FIELDS = 4;

    private static final long PPB = 1_000_000_000;

    /** An exchange may book a payment this long after the whole hour at which it has taken the positions. */
    private static final long BOOKING_DELAY_NS = 60_000_000_000L;

    // A payment is implausible if its rate exceeds both this rate and this multiple of the announced one.
    private static final long USUAL_RATE_PPB = 3_000_000;
    private static final long RATE_MULTIPLE = 4;

    /** A payment confirms assumed positions if it is within a tenth of their funding at the announced rate. */
    private static final long TOLERANCE_DIVISOR = 10;

    private final Shard shard;
    private final Levels levels;

    /** The newest is first. */
    private final long[] payments = new long[PAYMENTS * FIELDS];

    ShardFunding(Shard shard, Levels levels) {
        this.shard = shard;
        this.levels = levels;
    }

    /** False below behaviour level 11, where a payment is divided by the positions at its arrival. */
    public boolean isByTime() {
        return levels.has(Behaviour.FUNDING_TIME) && !shard.instrument().kind().isSpot();
    }

    /** For snapshots. */
    public long[] state() {
        return payments;
    }

    /** To be called after a level raise, because earlier levels keep no past positions. */
    public void beginHistories(long timeNs) {
        for (Owner owner = first(); owner != null && isByTime(); owner = owner.next) {
            owner.history().begin(timeNs, shard.owners().units(owner.id()));
        }
    }

    /** To be called after every change of the owners' positions, with the venue's time of a fill. */
    public void onPositionsChanged(long timeNs) {
        if (!isByTime()) {
            return;
        }
        final long changeNs = changeNs(timeNs);
        divideFrom(changeNs, -1);
        for (Owner owner = first(); owner != null; owner = owner.next) {
            owner.history().record(changeNs, shard.owners().units(owner.id()));
        }
        divideFrom(changeNs, 1);
    }

    /** A change at a known funding time counts as later, unless the venue has paid for a position that is missing. */
    private long changeNs(long timeNs) {
        long changeNs = timeNs;
        for (int at = 0; at < payments.length; at += FIELDS) {
            if (payments[at + TIME_NS] == timeNs && timeNs > 0) {
                if (payments[at + AMOUNT] != 0 && unitsAt(heldNs(at), 0) == 0) {
                    return timeNs;
                }
                changeNs = timeNs + 1;
            }
        }
        return changeNs;
    }

    /** Whether the histories end with the owners' current positions. */
    public boolean isUpToDate() {
        for (Owner owner = first(); owner != null && isByTime(); owner = owner.next) {
            if (owner.history().latestUnits() != shard.owners().units(owner.id())) {
                return false;
            }
        }
        return true;
    }

    /** The sign of the net position that a payment of this time is for. */
    public int paidSide(long timeNs) {
        if (!isByTime()) {
            return Long.signum(shard.position().lots());
        }
        final long netUnits = unitsAt(timeNs, 0);
        return Long.signum(netUnits != 0 ? netUnits : unitsAt(scheduledNs(timeNs) - 1, 0));
    }

    /** The rate that was announced for a payment's funding time. The current rate applies if that time is unknown. */
    public long ratePpbAt(long timeNs) {
        for (int at = 0; at < payments.length; at += FIELDS) {
            if (payments[at + TIME_NS] > 0 && scheduledNs(payments[at + TIME_NS]) == scheduledNs(timeNs)) {
                return payments[at + RATE_PPB];
            }
        }
        return shard.book().fundingRatePpb();
    }

    /** The ledger has booked a payment of the venue. */
    public void onPayment(long amountUnits, long timeNs) {
        if (!isByTime()) {
            divideByCurrentPositions(amountUnits);
            return;
        }
        if (payments[AMOUNT] == 0 && payments[TIME_NS] > 0 && payments[TIME_NS] == scheduledNs(timeNs)) {
            divide(0, -1); // the payment replaces its announcement, whose rate and price stay
            payments[TIME_NS] = timeNs;
            payments[AMOUNT] = amountUnits;
        } else {
            add(timeNs, amountUnits, ratePpbAt(timeNs));
        }
        // A mark price can overtake a fill of the same time, so the amount decides whether such fills count.
        if (errorUnits(0, unitsAt(timeNs + 1, 0)) < errorUnits(0, unitsAt(timeNs, 0))) {
            payments[TIME_NS]++;
        }
        divide(0, 1);
    }

    /**
     * The market data shows that a funding time has passed. If the owners' positions offset each other, the venue pays nothing, and
     * they pay each other at the announced rate.
     *
     * @return whether they did
     */
    public boolean onFundingTime(long timeNs, long ratePpb) {
        if (!isByTime() || scheduledNs(payments[TIME_NS]) >= timeNs) {
            return false;
        }
        add(timeNs, 0, ratePpb);
        divide(0, 1);
        return ratePpb != 0 && unitsAt(timeNs, 1) != 0 && unitsAt(timeNs, 0) == 0;
    }

    private void add(long timeNs, long amountUnits, long ratePpb) {
        System.arraycopy(payments, 0, payments, FIELDS, payments.length - FIELDS);
        payments[TIME_NS] = timeNs;
        payments[AMOUNT] = amountUnits;
        payments[RATE_PPB] = ratePpb;
        payments[MARK_TICKS] = shard.book().markTicks();
    }

    private void divideFrom(long timeNs, int sign) {
        for (int at = 0; at < payments.length; at += FIELDS) {
            if (payments[at + TIME_NS] >= timeNs && timeNs > 0) {
                divide(at, sign);
            }
        }
    }

    /**
     * Books the parts of a payment, or with the sign -1 takes them back. Each part is the difference of two running totals, so that
     * rounding loses nothing. The operator gets the rest, which is everything if nobody held a position.
     */
    private void divide(int at, int sign) {
        final long amountUnits = payments[at + AMOUNT];
        final long timeNs = heldNs(at);
        final int side = receivingSide(at, timeNs);
        final long wholeUnits = unitsAt(timeNs, side);
        long heldUnits = 0;
        long dividedUnits = 0;
        for (Owner owner = first().next; owner != null; owner = owner.next) {
            heldUnits += onSide(owner.history().unitsAt(timeNs), side);
            final long totalUnits = wholeUnits != 0
                    ? orZero(Money.multiplyDivide(
                            amountUnits, Long.signum(wholeUnits) * heldUnits, Math.abs(wholeUnits)))
                    : amountUnits == 0 ? fundingUnits(at, heldUnits, payments[at + RATE_PPB]) : 0;
            owner.bookFunding(sign * (totalUnits - dividedUnits), timeNs);
            dividedUnits = totalUnits;
        }
        first().bookFunding(sign * (amountUnits - dividedUnits), timeNs);
        shard.dependents().invalidate();
    }

    /** The time of the positions that a payment is for: its own, unless those just before its scheduled time explain its amount better. */
    private long heldNs(int at) {
        final long timeNs = payments[at + TIME_NS];
        final long earlierNs = scheduledNs(timeNs) - 1;
        final long netUnits = unitsAt(timeNs, 0);
        final long earlierUnits = unitsAt(earlierNs, 0);
        return payments[at + AMOUNT] != 0
                        && earlierUnits != 0
                        && (netUnits == 0 || errorUnits(at, earlierUnits) < errorUnits(at, netUnits))
                ? earlierNs
                : timeNs;
    }

    private long errorUnits(int at, long netUnits) {
        return Math.abs(Money.sum(payments[at + AMOUNT], -fundingUnits(at, netUnits, payments[at + RATE_PPB])));
    }

    /**
     * 0 if the longs and the shorts both have a part. Dividing by a small net position would multiply a payment that was really for a
     * larger one, as while a fill is missing. So an implausible payment goes only to the side that the rate makes receive or pay it.
     */
    private int receivingSide(int at, long timeNs) {
        final long amountUnits = payments[at + AMOUNT];
        final long ratePpb = payments[at + RATE_PPB];
        if (isPlausible(at, timeNs) || unitsAt(timeNs, 1) == 0 || unitsAt(timeNs, -1) == 0) {
            return 0;
        }
        return (amountUnits < 0) == (ratePpb >= 0) ? 1 : -1;
    }

    /** No later report corrects an assumed position, so its payment must fit the announced rate closely. */
    private boolean isPlausible(int at, long timeNs) {
        final long amountUnits = Math.abs(payments[at + AMOUNT]);
        final long netUnits = unitsAt(timeNs, 0);
        for (Owner owner = first(); owner != null; owner = owner.next) {
            if (owner.history().isAssumedAt(timeNs)) {
                return errorUnits(at, netUnits) <= amountUnits / TOLERANCE_DIVISOR;
            }
        }
        final long maxPpb = Math.max(USUAL_RATE_PPB, RATE_MULTIPLE * Math.abs(payments[at + RATE_PPB]));
        return amountUnits <= Math.abs(fundingUnits(at, netUnits, maxPpb))
                || (payments[at + MARK_TICKS] == 0 && netUnits != 0);
    }

    /** What a position receives at a rate and a payment's mark price. */
    private long fundingUnits(int at, long units, long ratePpb) {
        final long ticks = payments[at + MARK_TICKS];
        final long valueUnits = ticks == 0 ? 0 : orZero(shard.instrument().valueUnits(ticks, Math.abs(units)));
        return orZero(Money.multiplyDivide(Math.abs(valueUnits), -Long.signum(units) * ratePpb, PPB));
    }

    /** The sum of the long positions for the side 1, of the short ones for -1, and of all for 0. */
    private long unitsAt(long timeNs, int side) {
        long units = 0;
        for (Owner owner = first(); owner != null; owner = owner.next) {
            units += onSide(owner.history().unitsAt(timeNs), side);
        }
        return units;
    }

    private void divideByCurrentPositions(long amountUnits) {
        final long net = shard.position().units();
        for (Owner owner = first(); net != 0 && owner != null; owner = owner.next) {
            owner.bookFunding(orZero(Money.multiplyDivide(
                    amountUnits, Long.signum(net) * owner.position().units(), Math.abs(net))));
        }
    }

    private Owner first() {
        return shard.owners().operator();
    }

    private static long scheduledNs(long timeNs) {
        final long delayNs = Math.floorMod(timeNs, PositionHistory.HOUR_NS);
        return delayNs <= BOOKING_DELAY_NS ? timeNs - delayNs : timeNs;
    }

    private static long onSide(long units, int side) {
        return side * Long.signum(units) < 0 ? 0 : units;
    }

    private static long orZero(long units) {
        return units == Money.OVERFLOW ? 0 : units;
    }
}
