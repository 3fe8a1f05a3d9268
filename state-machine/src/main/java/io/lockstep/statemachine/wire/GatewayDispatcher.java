package io.lockstep.statemachine.wire;

import io.lockstep.codecs.log.BalanceReportDecoder;
import io.lockstep.codecs.log.ExecutionReportDecoder;
import io.lockstep.codecs.log.FillIdsReportDecoder;
import io.lockstep.codecs.log.FundingReportDecoder;
import io.lockstep.codecs.log.GateClosedDecoder;
import io.lockstep.codecs.log.LeaseReleaseDecoder;
import io.lockstep.codecs.log.LeaseRenewDecoder;
import io.lockstep.codecs.log.LeaseRenewDecoder.KillFilesDecoder;
import io.lockstep.codecs.log.LeaseRenewDecoder.ObstructedShardsDecoder;
import io.lockstep.codecs.log.LeaseRequestDecoder;
import io.lockstep.codecs.log.MarginReportDecoder;
import io.lockstep.codecs.log.OutboxResumeDecoder;
import io.lockstep.codecs.log.PositionReportDecoder;
import io.lockstep.codecs.log.SpotFundsReportDecoder;
import io.lockstep.codecs.log.TransferReportDecoder;
import io.lockstep.statemachine.engine.GatewayInputs;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.outbox.VenueEnvironment;
import io.lockstep.statemachine.engine.venue.VenueDesk;
import org.agrona.DirectBuffer;
import org.agrona.collections.IntArrayList;

/** Messages that order gateways write. */
final class GatewayDispatcher {
    private static final VenueEnvironment[] ENVIRONMENTS = VenueEnvironment.values();

    private final GatewayInputs inputs;
    private final VenueDesk venues;
    private final LeaseRequestDecoder leaseRequest = new LeaseRequestDecoder();
    private final SendHistoryView sendHistory = new SendHistoryView(leaseRequest);
    private final LeaseRenewDecoder leaseRenew = new LeaseRenewDecoder();
    private final GroupView shardGroup = new GroupView();
    private final IntArrayList obstructedShards = new IntArrayList();
    private final IntArrayList killFiles = new IntArrayList();
    private final LeaseReleaseDecoder leaseRelease = new LeaseReleaseDecoder();
    private final OutboxResumeDecoder outboxResume = new OutboxResumeDecoder();
    private final FundingReportDecoder funding = new FundingReportDecoder();
    private final TransferReportDecoder transfer = new TransferReportDecoder();
    private final BalanceReportDecoder balance = new BalanceReportDecoder();
    private final GateClosedDecoder gateClosed = new GateClosedDecoder();
    private final PositionReportDecoder position = new PositionReportDecoder();
    private final SpotFundsReportDecoder spotFunds = new SpotFundsReportDecoder();
    private final MarginReportView marginReport = new MarginReportView();
    private final ExecutionReportView executionReport = new ExecutionReportView();

    GatewayDispatcher(GatewayInputs inputs, VenueDesk venues) {
        this.venues = venues;
        this.inputs = inputs;
    }

    RejectReason dispatch(
            long sessionId, int templateId, DirectBuffer buffer, int body, int length, int blockLength, int version) {
        return switch (templateId) {
            case ExecutionReportDecoder.TEMPLATE_ID ->
                executionReport.wrap(buffer, body, blockLength, version)
                        ? inputs.onExecutionReport(sessionId, executionReport)
                        : RejectReason.MALFORMED;
            case LeaseRequestDecoder.TEMPLATE_ID ->
                blockLength < LeaseRequestDecoder.environmentEncodingOffset()
                        ? RejectReason.MALFORMED
                        : onLeaseRequest(sessionId, leaseRequest.wrap(buffer, body, blockLength, version), blockLength);
            case LeaseRenewDecoder.TEMPLATE_ID ->
                blockLength < LeaseRenewDecoder.environmentEncodingOffset()
                        ? RejectReason.MALFORMED
                        : onLeaseRenew(
                                sessionId,
                                leaseRenew.wrap(buffer, body, blockLength, version),
                                blockLength,
                                body + length);
            case LeaseReleaseDecoder.TEMPLATE_ID ->
                blockLength < LeaseReleaseDecoder.BLOCK_LENGTH
                        ? RejectReason.MALFORMED
                        : onLeaseRelease(sessionId, leaseRelease.wrap(buffer, body, blockLength, version));
            case OutboxResumeDecoder.TEMPLATE_ID ->
                blockLength < OutboxResumeDecoder.BLOCK_LENGTH
                        ? RejectReason.MALFORMED
                        : onOutboxResume(sessionId, outboxResume.wrap(buffer, body, blockLength, version));
            case MarginReportDecoder.TEMPLATE_ID ->
                marginReport.dispatch(inputs, sessionId, buffer, body, length, blockLength, version);
            default -> dispatchBooking(sessionId, templateId, buffer, body, blockLength, version);
        };
    }

    private RejectReason dispatchBooking(
            long sessionId, int templateId, DirectBuffer buffer, int body, int blockLength, int version) {
        return switch (templateId) {
            case FillIdsReportDecoder.TEMPLATE_ID ->
                blockLength < FillIdsReportDecoder.BLOCK_LENGTH ? RejectReason.MALFORMED : RejectReason.NONE;
            case FundingReportDecoder.TEMPLATE_ID ->
                blockLength < FundingReportDecoder.BLOCK_LENGTH
                        ? RejectReason.MALFORMED
                        : onFunding(funding.wrap(buffer, body, blockLength, version));
            case TransferReportDecoder.TEMPLATE_ID ->
                blockLength < TransferReportDecoder.BLOCK_LENGTH
                        ? RejectReason.MALFORMED
                        : onTransfer(sessionId, transfer.wrap(buffer, body, blockLength, version), buffer, body);
            case BalanceReportDecoder.TEMPLATE_ID ->
                blockLength < BalanceReportDecoder.BLOCK_LENGTH
                        ? RejectReason.MALFORMED
                        : onBalance(sessionId, balance.wrap(buffer, body, blockLength, version), buffer, body);
            case PositionReportDecoder.TEMPLATE_ID ->
                blockLength < PositionReportDecoder.BLOCK_LENGTH
                        ? RejectReason.MALFORMED
                        : onPosition(sessionId, position.wrap(buffer, body, blockLength, version));
            case SpotFundsReportDecoder.TEMPLATE_ID ->
                blockLength < SpotFundsReportDecoder.BLOCK_LENGTH
                        ? RejectReason.MALFORMED
                        : onSpotFunds(sessionId, spotFunds.wrap(buffer, body, blockLength, version));
            case GateClosedDecoder.TEMPLATE_ID ->
                blockLength < GateClosedDecoder.BLOCK_LENGTH
                        ? RejectReason.MALFORMED
                        : onGateClosed(sessionId, gateClosed.wrap(buffer, body, blockLength, version));
            default -> RejectReason.MALFORMED;
        };
    }

    private RejectReason onGateClosed(long sessionId, GateClosedDecoder message) {
        return inputs.onGateClosed(sessionId, message.accountId(), message.epoch());
    }

    private RejectReason onLeaseRequest(long sessionId, LeaseRequestDecoder message, int blockLength) {
        final VenueEnvironment environment = blockLength < LeaseRequestDecoder.journalSinceNsEncodingOffset()
                ? VenueEnvironment.UNKNOWN
                : WireEnums.orFirst(ENVIRONMENTS, message.environmentRaw());
        final RejectReason reason = inputs.onLeaseRequest(
                sessionId,
                message.accountId(),
                message.gatewayId(),
                environment,
                sendHistory,
                blockLength > LeaseRequestDecoder.supportsOwnerTagsEncodingOffset()
                        && message.supportsOwnerTags() == 1);
        if (reason == RejectReason.NONE && blockLength > LeaseRequestDecoder.notSentCodeEncodingOffset()) {
            obstructedShards.clear();
            venues.onSendObstacle(sessionId, message.accountId(), message.notSentCode(), obstructedShards);
        }
        return reason;
    }

    private RejectReason onLeaseRenew(long sessionId, LeaseRenewDecoder message, int blockLength, int limit) {
        readShardGroups(message, limit);
        final VenueEnvironment environment = blockLength < LeaseRenewDecoder.supportsOwnerTagsEncodingOffset()
                ? VenueEnvironment.UNKNOWN
                : WireEnums.orFirst(ENVIRONMENTS, message.environmentRaw());
        final RejectReason reason = inputs.onLeaseRenew(
                sessionId,
                message.accountId(),
                message.epoch(),
                message.acknowledgedSequence(),
                environment,
                killFiles,
                blockLength > LeaseRenewDecoder.supportsOwnerTagsEncodingOffset() && message.supportsOwnerTags() == 1);
        if (reason == RejectReason.NONE && blockLength > LeaseRenewDecoder.isRefusedEncodingOffset()) {
            venues.onRenewed(
                    message.accountId(), message.comparedNs(), message.hasBookmark() == 1, message.isRefused() == 1);
        }
        if (reason == RejectReason.NONE && blockLength > LeaseRenewDecoder.notSentCodeEncodingOffset()) {
            venues.onSendObstacle(sessionId, message.accountId(), message.notSentCode(), obstructedShards);
        }
        return reason;
    }

    /** A renewal may end before either group. */
    private void readShardGroups(LeaseRenewDecoder message, int limit) {
        killFiles.clear();
        obstructedShards.clear();
        if (!shardGroup.wrap(message.buffer(), message.limit(), limit, KillFilesDecoder.sbeBlockLength())) {
            return;
        }
        for (KillFilesDecoder file : message.killFiles()) {
            killFiles.addInt(file.shardId());
        }
        if (shardGroup.wrap(message.buffer(), shardGroup.end(), limit, ObstructedShardsDecoder.sbeBlockLength())) {
            for (ObstructedShardsDecoder shard : message.obstructedShards()) {
                obstructedShards.addInt(shard.shardId());
            }
        }
    }

    private RejectReason onLeaseRelease(long sessionId, LeaseReleaseDecoder message) {
        return inputs.onLeaseRelease(sessionId, message.accountId(), message.epoch());
    }

    private RejectReason onOutboxResume(long sessionId, OutboxResumeDecoder message) {
        return inputs.onOutboxResume(sessionId, message.accountId(), message.epoch(), message.acknowledgedSequence());
    }

    private RejectReason onFunding(FundingReportDecoder message) {
        return inputs.onFunding(
                message.shardId(), message.transactionId(), message.amountUnits(), message.venueTimeNs());
    }

    private RejectReason onTransfer(long sessionId, TransferReportDecoder message, DirectBuffer buffer, int body) {
        final int asset = body + TransferReportDecoder.assetEncodingOffset();
        return inputs.onTransfer(
                sessionId,
                message.accountId(),
                message.epoch(),
                message.transactionId(),
                message.amountUnits(),
                AssetBytes.head(buffer, asset),
                AssetBytes.tail(buffer, asset),
                message.venueTimeNs());
    }

    private RejectReason onBalance(long sessionId, BalanceReportDecoder message, DirectBuffer buffer, int body) {
        final int asset = body + BalanceReportDecoder.assetEncodingOffset();
        return inputs.onBalance(
                sessionId,
                message.accountId(),
                message.epoch(),
                message.walletUnits(),
                message.isSettled() != 0,
                AssetBytes.head(buffer, asset),
                AssetBytes.tail(buffer, asset));
    }

    private RejectReason onPosition(long sessionId, PositionReportDecoder message) {
        return inputs.onPosition(
                sessionId, message.shardId(), message.epoch(), message.positionLots(), message.isSettled() != 0);
    }

    private RejectReason onSpotFunds(long sessionId, SpotFundsReportDecoder message) {
        return inputs.onSpotFunds(
                sessionId,
                message.shardId(),
                message.epoch(),
                message.takerFeePpm(),
                message.lockedUnits(),
                message.isSettled() != 0);
    }
}
