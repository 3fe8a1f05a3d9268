package io.lockstep.statemachine.engine.ledger;

import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.outbox.Account;

/**
 * Reconciles an account that keeps trading. The venue took its sample at an unknown moment among the latest bookings, so these
 * are undone one by one, in the venue's order. The sample matches if there is one moment at which all of its holdings agree
 * with the ledger. A venue may list a booking late, so only several failures in a row are a difference.
 */
public final class SampleCheck {
    /** So many consecutive samples must fail before the account halts. */
    public static final int FAILURES_TO_HALT = 3;

    private final Assets assets;
    private final Ledger ledger;
    private final Slots<Shard> shards;
    private final Reconciliation reconciliation;

    private final int[] ledgerIndexes = new int[HoldingsSample.CAPACITY];
    private final long[] permittedUnits = new long[HoldingsSample.CAPACITY];
    private final boolean[] isMoving = new boolean[HoldingsSample.CAPACITY];

    /** Venue less ledger: at the moment that is being tried, and at the best one so far. */
    private final long[] differences = new long[HoldingsSample.CAPACITY];

    private final long[] bestDifferences = new long[HoldingsSample.CAPACITY];
    private final int[] places = new int[RecentBookings.CAPACITY];
    private int size;
    private boolean matches;

    public SampleCheck(Assets assets, Ledger ledger, Slots<Shard> shards, Reconciliation reconciliation) {
        this.assets = assets;
        this.ledger = ledger;
        this.shards = shards;
        this.reconciliation = reconciliation;
    }

    /** Compares a sample with the ledger, and opens the wallets in it that have no opening balance and are at rest. */
    public RejectReason onSample(Account account, HoldingsSample sample) {
        for (size = 0; size < sample.size; size++) {
            final RejectReason reason = take(account, sample, size);
            if (reason != RejectReason.NONE) {
                return reason;
            }
        }
        matches = findBestMoment(ledger.recentBookings(account.accountId()), sample) == 0;
        // A failure proves nothing if the sample may be older than every booking that is kept.
        if (matches || sample.uncertainBookings <= RecentBookings.CAPACITY) {
            for (int i = 0; i < size; i++) {
                conclude(account, sample, i);
            }
        }
        return RejectReason.NONE;
    }

    /** Whether the sample that has just been accepted agrees with the ledger. */
    boolean hasMatched() {
        return matches && size > 0;
    }

    private RejectReason take(Account account, HoldingsSample sample, int i) {
        final LedgerAccount held;
        long venueUnits = sample.amounts[i];
        if (sample.shardIds[i] == Shard.NONE) {
            if (sample.assetHeads[i] == 0 || sample.wraps[i] < 0 || sample.wraps[i] > HoldingsSample.MAX_WRAPS) {
                return RejectReason.INVALID_VALUE;
            }
            final int assetId = assets.idOf(sample.assetHeads[i], sample.assetTails[i]);
            held = ledger.account(LedgerKind.WALLET, account.accountId(), assetId);
            if (held == null) {
                return RejectReason.CAPACITY;
            }
        } else {
            final Shard shard = shards.find(sample.shardIds[i]);
            if (shard == null || shard.account() != account) {
                return RejectReason.UNKNOWN_SHARD;
            }
            venueUnits = Money.multiply(venueUnits, shard.instrument().unitsPerLot());
            if (shard.instrument().kind().isSpot() || venueUnits == Money.OVERFLOW || sample.wraps[i] != 0) {
                return RejectReason.INVALID_VALUE;
            }
            held = shard.accounts().heldQuantity;
        }
        if (entryOf(held.index()) >= 0) {
            return RejectReason.INVALID_VALUE;
        }
        ledgerIndexes[i] = held.index();
        differences[i] = held.distanceTo(sample.wraps[i], venueUnits);
        permittedUnits[i] = isUnopened(held) ? Long.MAX_VALUE : reconciliation.permittedUnits(held);
        isMoving[i] = false;
        return RejectReason.NONE;
    }

    private static boolean isUnopened(LedgerAccount held) {
        return held.kind() == LedgerKind.WALLET && !held.isOpened();
    }

    /**
     * Finds the moment at which the fewest holdings disagree; among equals, the one that needs the least rounding; then
     * the last one up to the sample's time, or else the first one after it.
     *
     * @return how many disagree then
     */
    private int findBestMoment(RecentBookings recent, HoldingsSample sample) {
        final int count = (int) Math.min(sample.uncertainBookings, recent.size());
        sortByVenueTime(recent, count);
        int fewest = disagreements();
        System.arraycopy(differences, 0, bestDifferences, 0, size);
        long leastUnits = roundingUnits();
        int bestCount = count;
        for (int i = count - 1; i >= 0; i--) {
            undo(recent, places[i]);
            final int now = disagreements();
            final long units = roundingUnits();
            final int order = now == fewest ? Long.compare(units, leastUnits) : Integer.compare(now, fewest);
            if (order < 0 || (order == 0 && recent.venueTimeNs(places[bestCount - 1]) > sample.venueTimeNs)) {
                fewest = now;
                leastUnits = units;
                bestCount = i;
                System.arraycopy(differences, 0, bestDifferences, 0, size);
            }
        }
        return fewest;
    }

    /** Insertion sort: stable, and quick because bookings are almost always reported in order. */
    private void sortByVenueTime(RecentBookings recent, int count) {
        for (int i = 0; i < count; i++) {
            final int place = recent.size() - count + i;
            int at = i;
            for (; at > 0 && recent.venueTimeNs(places[at - 1]) > recent.venueTimeNs(place); at--) {
                places[at] = places[at - 1];
            }
            places[at] = place;
        }
    }

    private void undo(RecentBookings recent, int place) {
        for (int leg = 0; leg < recent.legs(place); leg++) {
            final int i = entryOf(recent.ledgerIndex(place, leg));
            if (i >= 0) {
                isMoving[i] = true;
                final long sum = Money.add(differences[i], recent.amountUnits(place, leg));
                final boolean isClamped = Math.abs(differences[i]) == Long.MAX_VALUE || sum == Money.OVERFLOW;
                differences[i] = isClamped ? Long.signum(differences[i]) * Long.MAX_VALUE : sum;
            }
        }
    }

    private int entryOf(int ledgerIndex) {
        int i = size - 1;
        while (i >= 0 && ledgerIndexes[i] != ledgerIndex) {
            i--;
        }
        return i;
    }

    private int disagreements() {
        int count = 0;
        for (int i = 0; i < size; i++) {
            count += Math.abs(differences[i]) > permittedUnits[i] ? 1 : 0;
        }
        return count;
    }

    private long roundingUnits() {
        long units = 0;
        for (int i = 0; i < size; i++) {
            final long more = reconciliation.roundingUnits(ledger.get(ledgerIndexes[i]), differences[i]);
            units = Math.min(Comparison.MAX_UNITS, units + more);
        }
        return units;
    }

    private void conclude(Account account, HoldingsSample sample, int i) {
        final LedgerAccount held = ledger.get(ledgerIndexes[i]);
        if (isUnopened(held)) {
            if (!isMoving[i]) {
                reconciliation.open(held, sample.wraps[i], sample.amounts[i]);
            }
            return;
        }
        final int failures =
                matches ? 0 : Math.min(FAILURES_TO_HALT, held.comparison().failedSamples() + 1);
        held.comparison().setFailedSamples(failures);
        if (matches) {
            reconciliation.onAgreement(held, bestDifferences[i], !isMoving[i]);
        } else if (failures == FAILURES_TO_HALT && Math.abs(bestDifferences[i]) > permittedUnits[i]) {
            final long venueUnits = held.kind() == LedgerKind.WALLET
                    ? LedgerAccount.clamp(sample.wraps[i], sample.amounts[i])
                    : sample.amounts[i]
                            * shards.get(held.ownerId()).instrument().unitsPerLot();
            reconciliation.onDifference(account, held, venueUnits, bestDifferences[i], !isMoving[i]);
        } else if (failures == FAILURES_TO_HALT && !isMoving[i]) {
            held.comparison().setDifference(bestDifferences[i], true);
        }
    }
}
