package io.lockstep.statemachine.engine.ledger;

/** Wallets or positions from one response of the venue. The instance is reused for each input. */
public final class HoldingsSample {
    public static final int CAPACITY = 32;

    /** Bounds the postings of one opening balance: about 190 trillion coins. */
    public static final long MAX_WRAPS = 1_024;

    final int[] shardIds = new int[CAPACITY];
    final long[] assetHeads = new long[CAPACITY];
    final int[] assetTails = new int[CAPACITY];
    final long[] amounts = new long[CAPACITY];
    final long[] wraps = new long[CAPACITY];
    int size;
    long uncertainBookings;
    long venueTimeNs;

    /**
     * Empties it.
     *
     * @param uncertain this many of the account's latest bookings may be missing from the sample
     * @param timeNs best estimate of when it was taken, by the venue's clock
     */
    public void begin(long uncertain, long timeNs) {
        size = 0;
        uncertainBookings = uncertain;
        venueTimeNs = timeNs;
    }

    /**
     * Adds a holding; at most {@link #CAPACITY} fit.
     *
     * @param shardId of a position; {@code Shard.NONE} for a wallet
     * @param amount lots of a position, the low units of a wallet
     */
    public void add(int shardId, long assetHead, int assetTail, long amount, long amountWraps) {
        shardIds[size] = shardId;
        assetHeads[size] = assetHead;
        assetTails[size] = assetTail;
        amounts[size] = amount;
        wraps[size] = amountWraps;
        size++;
    }
}
