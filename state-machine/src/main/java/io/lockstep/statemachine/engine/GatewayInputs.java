package io.lockstep.statemachine.engine;

import io.lockstep.statemachine.engine.market.MarginBrackets;
import io.lockstep.statemachine.engine.order.ExecutionReport;
import io.lockstep.statemachine.engine.outbox.VenueEnvironment;
import io.lockstep.statemachine.engine.risk.MarginMode;
import org.agrona.collections.IntArrayList;

/** What order gateways say. Amounts are signed: negative went out. */
public interface GatewayInputs {
    RejectReason onLeaseRequest(
            long sessionId,
            int accountId,
            int gatewayId,
            VenueEnvironment environment,
            SendHistory history,
            boolean supportsOwnerTags);

    RejectReason onLeaseRenew(
            long sessionId,
            int accountId,
            long epoch,
            long acknowledgedSequence,
            VenueEnvironment environment,
            IntArrayList killFiles,
            boolean supportsOwnerTags);

    RejectReason onLeaseRelease(long sessionId, int accountId, long epoch);

    RejectReason onOutboxResume(long sessionId, int accountId, long epoch, long acknowledgedSequence);

    RejectReason onExecutionReport(long sessionId, ExecutionReport report);

    /** Funding of a position, in its settlement asset. */
    RejectReason onFunding(int shardId, long transactionId, long amountUnits, long venueTimeNs);

    /** A deposit, a withdrawal, or a transfer between accounts. An asset's name comes as its first eight bytes and the rest. */
    RejectReason onTransfer(
            long sessionId,
            int accountId,
            long epoch,
            long transactionId,
            long amountUnits,
            long assetHead,
            int assetTail,
            long venueTimeNs);

    /**
     * What the venue says the account holds.
     *
     * @param isSettled whether every fill and booking that is in it was reported before
     */
    RejectReason onBalance(
            long sessionId,
            int accountId,
            long epoch,
            long walletUnits,
            boolean isSettled,
            long assetHead,
            int assetTail);

    /** The gateway's own last check was breached: it sends nothing more. */
    RejectReason onGateClosed(long sessionId, int accountId, long epoch);

    /** What the venue says the position is. */
    RejectReason onPosition(long sessionId, int shardId, long epoch, long positionLots, boolean isSettled);

    /** How the venue margins a derivative shard. */
    RejectReason onMargin(
            long sessionId, int shardId, long epoch, MarginMode mode, int leverage, MarginBrackets brackets);

    /** A spot shard's fee, and the locked part of its quote asset. Either may be {@link Shard#NOT_REPORTED}. */
    RejectReason onSpotFunds(
            long sessionId, int shardId, long epoch, long takerFeePpm, long lockedUnits, boolean isSettled);
}
