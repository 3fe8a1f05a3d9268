package io.lockstep.statemachine.engine.venue;

import io.lockstep.statemachine.engine.Shard;

/** How far the log has an account's history, so that any gateway can continue where another has stopped. */
public final class Bookmark {
    /** As many transfers as fit into one message. */
    public static final int TRANSFERS = 24;

    /** A comparison this soon after a shard's definition may have begun without that shard. */
    private static final long NEW_SHARD_NS = 60_000_000_000L;

    /** A new lease reads the venue's statement again from two minutes before the last comparison. The rest allows for the clocks. */
    private static final long REREAD_NS = 180_000_000_000L;

    private static final int FIELDS = 4;

    private final long[] transfers = new long[TRANSFERS * FIELDS];
    private int count;
    private long sinceNs;
    private long comparedNs;
    private long bookedNs;
    private long shardAddedNs;

    public boolean exists() {
        return sinceNs != 0;
    }

    void onCompared(long timeNs) {
        sinceNs = exists() ? sinceNs : timeNs;
        comparedNs = Math.max(comparedNs, timeNs);
    }

    public void onBooked(long venueTimeNs) {
        bookedNs = exists() ? Math.max(bookedNs, venueTimeNs) : 0;
    }

    /** Binance spot's stream and history have different ids, and rows can share one, so a gateway needs the amounts to recognise a repetition. */
    public void onTransfer(long transactionId, long amountUnits, long venueTimeNs, int assetId) {
        if (!exists()) {
            return;
        }
        if (count == TRANSFERS) {
            count--;
            System.arraycopy(transfers, FIELDS, transfers, 0, count * FIELDS);
        }
        final int at = count++ * FIELDS;
        transfers[at] = transactionId;
        transfers[at + 1] = amountUnits;
        transfers[at + 2] = venueTimeNs;
        transfers[at + 3] = assetId;
    }

    /** Wallets that agreed with the venue already include the new shard's earlier fills. */
    public void onShardAdded(Shard shard, long nowNs) {
        if (exists()) {
            shardAddedNs = nowNs;
            shard.accounts().setPrepaidUntilNs(shard.accounts().isWalletAgreed() ? Math.max(comparedNs, bookedNs) : 0);
        }
    }

    /** Whether a gateway without this shard could book its fills again, as trades outside the cell. */
    public boolean mayRereadFillsOf(Shard shard) {
        return exists() && comparedNs - Math.max(sinceNs, shard.accounts().lastFillNs()) <= REREAD_NS;
    }

    public long sinceNs() {
        return sinceNs;
    }

    public long comparedNs() {
        return comparedNs;
    }

    /** The log has every shard's fills until then; 0 if that is unknown. */
    public long fillsNs() {
        return comparedNs - shardAddedNs > NEW_SHARD_NS ? comparedNs : 0;
    }

    public long bookedNs() {
        return bookedNs;
    }

    public long shardAddedNs() {
        return shardAddedNs;
    }

    public int transferCount() {
        return count;
    }

    public long transactionId(int age) {
        return transfers[age * FIELDS];
    }

    public long amountUnits(int age) {
        return transfers[age * FIELDS + 1];
    }

    public long venueTimeNs(int age) {
        return transfers[age * FIELDS + 2];
    }

    public int assetId(int age) {
        return (int) transfers[age * FIELDS + 3];
    }

    public void restore(long since, long compared, long booked, long shardAdded) {
        sinceNs = since;
        comparedNs = compared;
        bookedNs = booked;
        shardAddedNs = shardAdded;
    }
}
