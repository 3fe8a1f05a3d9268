package io.lockstep.statemachine.engine.ledger;

import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import org.jspecify.annotations.Nullable;

/**
 * One account of the ledger: the sum of what was posted to it. The exact balance is {@code wraps() * 2^64 + lowUnits()}. Only
 * wallets and their counter accounts wrap, because some tokens are held by the hundred billion.
 */
public final class LedgerAccount {
    private final int index;
    private final LedgerKind kind;
    private final int ownerId;
    private final int assetId;
    private final Comparison comparison = new Comparison();
    long balanceUnits;
    /** A wallet's locked funds: see {@link ShardAccounts#lockedUnits}. */
    long lockedUnits;

    /** The spot shards whose positions are held in this wallet, by id. */
    Shard[] spotShards = new Shard[0];

    private long wraps;
    private boolean opened;

    /** The same shard's fee account with the next higher asset id; only fee accounts have one. */
    @Nullable
    LedgerAccount nextFees;

    LedgerAccount(int index, LedgerKind kind, int ownerId, int assetId) {
        this.index = index;
        this.kind = kind;
        this.ownerId = ownerId;
        this.assetId = assetId;
    }

    /** See {@link Ledger#firstFees}. */
    public @Nullable LedgerAccount nextFees() {
        return nextFees;
    }

    /** Its place in the {@link Ledger}. */
    public int index() {
        return index;
    }

    public LedgerKind kind() {
        return kind;
    }

    /** An account or a shard, as the kind says. */
    public int ownerId() {
        return ownerId;
    }

    public int assetId() {
        return assetId;
    }

    /** Positive is a debit. A balance beyond 64 bits is clamped. */
    public long balanceUnits() {
        return clamp(wraps, balanceUnits);
    }

    public long lowUnits() {
        return balanceUnits;
    }

    public long wraps() {
        return wraps;
    }

    void add(long amountUnits) {
        wraps += carry(balanceUnits, amountUnits);
        balanceUnits += amountUnits;
    }

    /** Another balance less this one, clamped to 64 bits. */
    long distanceTo(long otherWraps, long otherLowUnits) {
        final long low = otherLowUnits - balanceUnits;
        final boolean overflows = ((otherLowUnits ^ balanceUnits) & (otherLowUnits ^ low)) < 0;
        final int borrow = otherLowUnits < 0 ? -1 : 1;
        return clamp(otherWraps - wraps + (overflows ? borrow : 0), low);
    }

    private static int carry(long a, long b) {
        final long sum = a + b;
        return ((a ^ sum) & (b ^ sum)) < 0 ? Long.signum(b) : 0;
    }

    static long clamp(long wraps, long lowUnits) {
        if (wraps != 0) {
            return wraps > 0 ? Long.MAX_VALUE : -Long.MAX_VALUE;
        }
        return lowUnits == Money.OVERFLOW ? -Long.MAX_VALUE : lowUnits;
    }

    /** Of a wallet or of a derivative's contracts: how it compares with the venue. */
    public Comparison comparison() {
        return comparison;
    }

    /** Of a wallet: whether the venue has reported its opening balance. Until then only changes are known. */
    public boolean isOpened() {
        return opened;
    }

    public void setOpened() {
        opened = true;
    }

    public void restore(long lowUnits, boolean wasOpened) {
        balanceUnits = lowUnits;
        opened = wasOpened;
    }

    public void restoreWraps(long restored) {
        wraps = restored;
    }
}
