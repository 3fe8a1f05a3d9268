package io.lockstep.statemachine.engine.outbox;

import io.lockstep.statemachine.engine.SeenIds;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.ExecutionReport;
import io.lockstep.statemachine.engine.time.Timers;
import io.lockstep.statemachine.engine.venue.Bookmark;
import org.agrona.collections.IntArrayList;
import org.jspecify.annotations.Nullable;

/** A venue account (api): who may act for it, and what is to be done there. */
public final class Account {
    /** The session of an account that nobody acts for. */
    public static final long NO_SESSION = -1;

    /** The gateway of an account that nobody acts for. */
    public static final int NO_GATEWAY = 65_535;

    private final int accountId;
    private final SeenIds transactionIds = new SeenIds();
    VenueEnvironment environment = VenueEnvironment.UNKNOWN;
    int shardCount;

    long epoch;
    long holderSessionId = NO_SESSION;
    int holderGatewayId = NO_GATEWAY;
    long expiresNs;
    private long firstUnconfirmedOrderId;
    private long ownerTagsSinceEpoch;
    private final Bookmark bookmark = new Bookmark();
    private boolean isRefused;
    private int notSentCode;
    private final IntArrayList obstructedShards = new IntArrayList();
    private boolean hasLeverageRequests;
    private final IntArrayList killFiles = new IntArrayList();
    long expiryTimerId = Timers.NONE;

    long lastSequence;
    long acknowledgedSequence;
    long firstWithheldSequence;
    long contestedSinceNs;

    @Nullable
    OutboxEntry first;

    @Nullable
    OutboxEntry last;

    int unsettled;

    public Account(int accountId) {
        this.accountId = accountId;
    }

    public int accountId() {
        return accountId;
    }

    /** The venue's bookings that were applied. */
    public SeenIds transactionIds() {
        return transactionIds;
    }

    /** As the last gateway that held its lease reported it. */
    public VenueEnvironment environment() {
        return environment;
    }

    public void restoreEnvironment(VenueEnvironment newEnvironment) {
        environment = newEnvironment;
    }

    public void countShards(int delta) {
        shardCount += delta;
    }

    public int shardCount() {
        return shardCount;
    }

    /** Whether a gateway may act for it now. */
    public boolean isLeased() {
        return holderSessionId != NO_SESSION;
    }

    /** Of the present lease, or the last one; 0 before the first. */
    public long epoch() {
        return epoch;
    }

    public long holderSessionId() {
        return holderSessionId;
    }

    public int holderGatewayId() {
        return holderGatewayId;
    }

    /** A restored log admits no gateway until it has halted, so only ids from here on can have been issued in two histories. */
    public long firstUnconfirmedOrderId() {
        return firstUnconfirmedOrderId;
    }

    public void setFirstUnconfirmedOrderId(long orderId) {
        firstUnconfirmedOrderId = orderId;
    }

    /** The ids of the shards that a kill file or a shutdown blocked at the last renewal; {@link Shard#NONE} stands for all. */
    public IntArrayList killFiles() {
        return killFiles;
    }

    public boolean hasKillFile(int shardId) {
        return killFiles.containsInt(Shard.NONE) || killFiles.containsInt(shardId);
    }

    /** The first lease whose client order ids name their owners, as all later ones do; 0 if there has been none. */
    public long ownerTagsSinceEpoch() {
        return ownerTagsSinceEpoch;
    }

    public void setOwnerTagsSinceEpoch(long firstEpoch) {
        ownerTagsSinceEpoch = firstEpoch;
    }

    /** What the client order id of this owner's new attempt names. */
    public int ownerTag(int ownerId) {
        return ownerTagsSinceEpoch == 0 ? ExecutionReport.UNKNOWN_OWNER : ownerId;
    }

    public long expiresNs() {
        return expiresNs;
    }

    public long expiryTimerId() {
        return expiryTimerId;
    }

    /** Of the newest outbox entry. */
    public long lastSequence() {
        return lastSequence;
    }

    /** Entries up to here are in the gateway's hands. */
    public long acknowledgedSequence() {
        return acknowledgedSequence;
    }

    /** Number of requests not settled. */
    public int unsettled() {
        return unsettled;
    }

    /** Of the newest unsettled entry; 0 where all are settled. */
    public long lastUnsettledSequence() {
        return last == null ? 0 : last.sequence;
    }

    /** The oldest unsettled entry; null when there is none. */
    public @Nullable OutboxEntry firstUnsettled() {
        return first;
    }

    public void restoreLease(long leaseEpoch, long sessionId, int gatewayId, long expires, long timerId) {
        epoch = leaseEpoch;
        holderSessionId = sessionId;
        holderGatewayId = gatewayId;
        expiresNs = expires;
        expiryTimerId = timerId;
    }

    public void restoreSequences(long last, long acknowledged) {
        lastSequence = last;
        acknowledgedSequence = acknowledged;
    }

    /** No gateway has received the entries from here on, because the holder has not renewed since a leader change or an exit; otherwise 0. */
    public long firstWithheldSequence() {
        return firstWithheldSequence;
    }

    /** When another gateway first requested the lease while entries were withheld; otherwise 0. */
    public long contestedSinceNs() {
        return contestedSinceNs;
    }

    public void setWithheld(long firstSequence, long contestedNs) {
        firstWithheldSequence = firstSequence;
        contestedSinceNs = contestedNs;
    }

    void stopWithholding() {
        setWithheld(0, 0);
    }

    /** A withheld entry is output only for the log's readers, and repeated for a gateway later. */
    public long recipientOf(OutboxEntry entry) {
        return withholds(entry) ? NO_SESSION : holderSessionId;
    }

    boolean withholds(OutboxEntry entry) {
        return firstWithheldSequence != 0 && entry.sequence >= firstWithheldSequence;
    }

    /** Leaves the proof for all unsettled attempts to the venue. Lost records may have used their ids, unknown to any send journal. */
    public void forgetSenders() {
        stopWithholding();
        for (OutboxEntry entry = first; entry != null; entry = entry.next) {
            entry.gatewayId = 0;
        }
    }

    public Bookmark bookmark() {
        return bookmark;
    }

    /** Whether the lease holder reports that the venue does not accept its requests. */
    public boolean isRefused() {
        return isRefused;
    }

    public void setRefused(boolean refused) {
        isRefused = refused;
    }

    /** The code of the cause for which the lease holder could not send an order now; 0 if it could. */
    public int notSentCode() {
        return notSentCode;
    }

    public int notSentCode(int shardId) {
        return obstructedShards.isEmpty() || obstructedShards.containsInt(shardId) ? notSentCode : 0;
    }

    /** The ids of the shards to which {@link #notSentCode()} is confined; empty if it applies to all. */
    public IntArrayList obstructedShards() {
        return obstructedShards;
    }

    public void setNotSentCode(int code) {
        notSentCode = code;
    }

    public boolean hasLeverageRequests() {
        return hasLeverageRequests;
    }

    public void markLeverageRequested() {
        hasLeverageRequests = true;
    }
}
