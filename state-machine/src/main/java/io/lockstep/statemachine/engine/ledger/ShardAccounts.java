package io.lockstep.statemachine.engine.ledger;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Instrument;
import org.jspecify.annotations.Nullable;

/**
 * The accounts of the ledger that a shard's fills are posted to, looked up once. A spot shard exchanges what is in its
 * account's wallets; a derivative one exchanges contracts, and only profit reaches the wallet.
 */
public final class ShardAccounts {
    /** As many as a shard may open at most. */
    private static final int MOST = 9;

    final LedgerAccount exchangedQuantity;
    final LedgerAccount exchangedValue;

    /** The other side of {@link #exchangedQuantity}. */
    final LedgerAccount heldQuantity;

    /** The other side of {@link #exchangedValue}. */
    final LedgerAccount heldValue;

    /** Where profit, fees and funding come to. */
    final LedgerAccount wallet;

    final LedgerAccount realised;
    final LedgerAccount fees;
    final LedgerAccount funding;
    private final Position position;

    private long prepaidUntilNs;
    private long lastFillNs;

    private ShardAccounts(Ledger ledger, int shardId, int accountId, Instrument instrument) {
        final int quantityAsset = instrument.quantityAssetId();
        final int settleAsset = instrument.settleAssetId();
        exchangedQuantity = open(ledger, LedgerKind.EXCHANGE, shardId, quantityAsset);
        exchangedValue = open(ledger, LedgerKind.EXCHANGE, shardId, settleAsset);
        realised = open(ledger, LedgerKind.REALISED, shardId, settleAsset);
        fees = open(ledger, LedgerKind.FEES, shardId, settleAsset);
        funding = open(ledger, LedgerKind.FUNDING, shardId, settleAsset);
        wallet = open(ledger, LedgerKind.WALLET, accountId, settleAsset);
        final boolean isSpot = instrument.kind().isSpot();
        heldQuantity = isSpot
                ? open(ledger, LedgerKind.WALLET, accountId, quantityAsset)
                : open(ledger, LedgerKind.CONTRACTS, shardId, quantityAsset);
        heldValue = isSpot ? wallet : open(ledger, LedgerKind.UNSETTLED, shardId, settleAsset);
        position = new Position(exchangedQuantity, exchangedValue, realised, fees, funding, instrument.unitsPerLot());
    }

    /** @return null where the ledger has no room for them */
    public static @Nullable ShardAccounts open(Ledger ledger, int shardId, int accountId, Instrument instrument) {
        return ledger.hasRoom(MOST) ? new ShardAccounts(ledger, shardId, accountId, instrument) : null;
    }

    private static LedgerAccount open(Ledger ledger, LedgerKind kind, int ownerId, int assetId) {
        final LedgerAccount account = ledger.account(kind, ownerId, assetId);
        if (account == null) {
            throw new IllegalStateException("the ledger has no capacity for an account that passed the capacity check");
        }
        return account;
    }

    /** The wallet balance in the settlement asset. */
    public long walletUnits() {
        return wallet.balanceUnits();
    }

    /** Whether the venue has reported the balance of the settlement asset. */
    public boolean isWalletKnown() {
        return wallet.isOpened();
    }

    /** On spot, the wallet balance in the base asset. */
    public long heldUnits() {
        return heldQuantity.balanceUnits();
    }

    /** On spot, whether the venue has reported the balance of the base asset. */
    public boolean isHeldKnown() {
        return heldQuantity.isOpened();
    }

    public Position position() {
        return position;
    }

    /** The venue's quantity less the ledger's at the last comparison: of the contracts, or on spot of the base asset. */
    public long heldDifferenceUnits() {
        return heldQuantity.comparison().differenceUnits();
    }

    /** The part of the settlement asset that orders from outside the cell have locked at the venue. */
    public long lockedUnits() {
        return wallet.lockedUnits;
    }

    public void setLockedUnits(long units) {
        wallet.lockedUnits = units;
    }

    /** To be called once, for a spot shard. */
    public void joinWallet(Shard shard) {
        final Shard[] old = heldQuantity.spotShards;
        final Shard[] all = new Shard[old.length + 1];
        int at = 0;
        while (at < old.length && old[at].shardId() < shard.shardId()) {
            at++;
        }
        System.arraycopy(old, 0, all, 0, at);
        System.arraycopy(old, at, all, at + 1, old.length - at);
        all[at] = shard;
        heldQuantity.spotShards = all;
    }

    /** The number of the account's spot shards with the same base asset, including this one. */
    public int walletShardCount() {
        return heldQuantity.spotShards.length;
    }

    public Shard walletShard(int index) {
        return heldQuantity.spotShards[index];
    }

    /** Whether the last comparison of the settlement wallet found no difference. */
    public boolean isWalletAgreed() {
        return wallet.comparison().differenceUnits() == 0 && wallet.comparison().failedSamples() == 0;
    }

    /** Fills until this time were in the wallets before the shard was defined; 0 if there are none. */
    public long prepaidUntilNs() {
        return prepaidUntilNs;
    }

    public void setPrepaidUntilNs(long timeNs) {
        prepaidUntilNs = timeNs;
    }

    /** The venue's time; 0 without a fill since the account's first comparison. */
    public long lastFillNs() {
        return lastFillNs;
    }

    public void onFillAt(long venueTimeNs) {
        lastFillNs = Math.max(lastFillNs, venueTimeNs);
    }
}
