package io.lockstep.statemachine.engine.ledger;

import io.lockstep.statemachine.engine.Limit;
import io.lockstep.statemachine.engine.Limits;
import io.lockstep.statemachine.engine.Slots;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/** The accounts of the double-entry ledger, in the order they were opened. Balances and positions are read from them. */
public final class Ledger {
    private final Limits limits;
    private final Slots<LedgerAccount> accounts = new Slots<>();
    private final Long2ObjectHashMap<LedgerAccount> byKey = new Long2ObjectHashMap<>();
    private final Slots<RecentBookings> recentByAccount = new Slots<>();
    private final Slots<LedgerAccount> firstFeesByShard = new Slots<>();

    public Ledger(Limits limits) {
        this.limits = limits;
    }

    /** The account, which is opened now if it is not yet; null where there is no room or no such asset. */
    public @Nullable LedgerAccount account(LedgerKind kind, int ownerId, int assetId) {
        final LedgerAccount known = find(kind, ownerId, assetId);
        if (known != null || assetId == Assets.NONE || accounts.end() >= limits.of(Limit.LEDGER_ACCOUNTS)) {
            return known;
        }
        final LedgerAccount account = new LedgerAccount(accounts.end(), kind, ownerId, assetId);
        accounts.add(account);
        byKey.put(key(kind, ownerId, assetId), account);
        if (kind == LedgerKind.FEES) {
            linkFees(account);
        }
        return account;
    }

    private void linkFees(LedgerAccount account) {
        LedgerAccount previous = null;
        LedgerAccount next = firstFees(account.ownerId());
        while (next != null && next.assetId() < account.assetId()) {
            previous = next;
            next = next.nextFees;
        }
        account.nextFees = next;
        if (previous == null) {
            firstFeesByShard.put(account.ownerId(), account);
        } else {
            previous.nextFees = account;
        }
    }

    /** The first of a shard's fee accounts, in the order of their assets; {@link LedgerAccount#nextFees} gives the others. */
    public @Nullable LedgerAccount firstFees(int shardId) {
        return firstFeesByShard.find(shardId);
    }

    /** @return null for one that was never opened */
    public @Nullable LedgerAccount find(LedgerKind kind, int ownerId, int assetId) {
        return byKey.get(key(kind, ownerId, assetId));
    }

    /** Its balance; 0 for one that was never opened. */
    public long balanceUnits(LedgerKind kind, int ownerId, int assetId) {
        final LedgerAccount account = find(kind, ownerId, assetId);
        return account == null ? 0 : account.balanceUnits();
    }

    /** Whether so many more may be opened. */
    public boolean hasRoom(int more) {
        return accounts.end() + more <= limits.of(Limit.LEDGER_ACCOUNTS);
    }

    /** Number of accounts. */
    public int size() {
        return accounts.end();
    }

    /** In the order they were opened. */
    public LedgerAccount get(int index) {
        return accounts.get(index);
    }

    /** Of a venue account; created on first use. */
    public RecentBookings recentBookings(int accountId) {
        if (recentByAccount.find(accountId) == null) {
            recentByAccount.put(accountId, new RecentBookings());
        }
        return recentByAccount.get(accountId);
    }

    /** @return null where nothing was booked on the venue account yet */
    public @Nullable RecentBookings findRecentBookings(int accountId) {
        return recentByAccount.find(accountId);
    }

    private static long key(LedgerKind kind, int ownerId, int assetId) {
        return ((long) kind.ordinal() << Integer.SIZE) | ((long) ownerId << Short.SIZE) | assetId;
    }
}
