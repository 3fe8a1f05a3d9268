package io.lockstep.statemachine.engine;

import io.lockstep.statemachine.engine.ledger.Assets;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.outbox.Account;
import io.lockstep.statemachine.engine.outbox.OutboxEntry;
import io.lockstep.statemachine.engine.portfolio.StrategyPortfolio;
import io.lockstep.statemachine.engine.protection.BlockedLeg;
import io.lockstep.statemachine.engine.protection.HedgedLegs;
import io.lockstep.statemachine.engine.protection.OwnedPosition;
import io.lockstep.statemachine.engine.risk.MarginMode;
import io.lockstep.statemachine.engine.risk.PendingChange;
import io.lockstep.statemachine.engine.risk.RiskScopes;
import io.lockstep.statemachine.engine.strategy.Parameter;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import org.jspecify.annotations.Nullable;

/** What the engine says to one session; any of it may get lost. What is passed is good during the call only. */
public interface Answers {
    /** The session speaks for the source, whose last input was this one. */
    void sourceWelcome(long sessionId, int sourceId, long lastSequence);

    /** The input was carried out, and every one before it has had its answer. */
    void inputAck(long sessionId, int sourceId, long sequence);

    /** @param changeId of what waits for a second person now; 0 is none */
    void inputRejected(long sessionId, int sourceId, long sequence, RejectReason reason, long changeId);

    void instrumentInfo(long sessionId, Instrument instrument);

    void shardInfo(long sessionId, Shard shard);

    /** Sends nothing unless the quantities are contracts. */
    void contractInfo(long sessionId, Instrument instrument);

    void strategyInfo(long sessionId, StrategySlot strategy);

    /** Behind the last shard and strategy: how many there are. */
    void directoryEnd(long sessionId, int shardCount, int strategyCount, Levels levels);

    /** Every scope that is restricted or limited, every pending change, and their counts. */
    void riskStatus(
            long sessionId, RiskScopes scopes, Slots<Shard> shards, Slots<PendingChange> pending, Assets assets);

    void parameterInfo(long sessionId, int strategyId, int index, int count, Parameter parameter);

    /** An operator's orders have these numbers, one after the other. */
    void ordersOpened(long sessionId, int sourceId, long sequence, long firstOrderId);

    /** To the holder; the account's shards and its open attempts follow. */
    void leaseGranted(Account account, int orderCount);

    /** To the holder. */
    void leaseShard(Shard shard, @Nullable MarginMode orderMode);

    /** To the holder: the order's attempt should be on the venue's book. */
    void leaseOrder(SyntheticOrder order);

    /** To the holder. */
    void leaseRenewed(Account account);

    /** Asks the holder to renew at once. */
    void renewalRequested(Account account);

    /** Somebody else holds it. */
    void leaseRefused(long sessionId, Account account);

    /** To the holder. */
    void placeOrder(Account account, OutboxEntry entry, long previousSequence);

    /** To the holder. */
    void cancelAttempt(Account account, OutboxEntry entry, long previousSequence);

    /** To the holder: an earlier epoch may have sent it. */
    void resolveOrder(Account account, OutboxEntry entry, long previousSequence);

    /** Response to a query of the attempts that may be open at the venue. */
    void openAttempts(long sessionId, Account account, int count);

    /** Precedes a grant: no order of this log with a higher id is at the venue. */
    void leaseOrderIds(long sessionId, int accountId, long epoch, long highestOrderId);

    /** Precedes a risk status during a recovery. */
    void recoveryInfo(long sessionId, RecoveryState recovery);

    /** @param reportingAssetId {@link Assets#NONE} if it is not set */
    void shardStatus(long sessionId, Shard shard, Assets assets, int reportingAssetId);

    /** One response for each leg. */
    void portfolioLegs(long sessionId, StrategyPortfolio portfolio);

    void ownedPositions(long sessionId, OwnedPosition[] all);

    void blockedLegs(long sessionId, Slots<BlockedLeg> legs);

    void hedgedLegs(long sessionId, Slots<HedgedLegs> hedges);
}
