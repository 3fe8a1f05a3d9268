package io.lockstep.statemachine.wire;

import io.lockstep.codecs.outbox.LeaseBookmarkEncoder;
import io.lockstep.codecs.outbox.LeaseLeverageEncoder;
import io.lockstep.codecs.outbox.MarginInfoEncoder;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.VenueOutputs;
import io.lockstep.statemachine.engine.ledger.Assets;
import io.lockstep.statemachine.engine.outbox.Account;
import io.lockstep.statemachine.engine.risk.MarginMode;
import io.lockstep.statemachine.engine.venue.Bookmark;
import io.lockstep.statemachine.engine.venue.LeverageRequest;
import io.lockstep.statemachine.engine.venue.MarginStatus;

/** Encodes the outputs about an account at its venue. */
abstract class VenueEncoder extends ExternalEncoder implements VenueOutputs {
    private final LeaseBookmarkEncoder bookmarks = new LeaseBookmarkEncoder();
    private final LeaseLeverageEncoder leverage = new LeaseLeverageEncoder();
    private final MarginInfoEncoder margin = new MarginInfoEncoder();

    VenueEncoder(OutputChain chain, OutputSink sink) {
        super(chain, sink);
    }

    @Override
    public void leaseBookmark(Account account, Assets assets, boolean isRecovering) {
        final Bookmark mark = account.bookmark();
        final var transfers = bookmarks
                .wrapAndApplyHeader(buffer, 0, header)
                .accountId(account.accountId())
                .epoch(account.epoch())
                .sinceNs(mark.sinceNs())
                .comparedNs(mark.comparedNs())
                .fillsNs(mark.fillsNs())
                .bookedNs(mark.bookedNs())
                .isRecovering(SnapshotRows.flag(isRecovering))
                .transfersCount(mark.transferCount());
        for (int i = 0; i < mark.transferCount(); i++) {
            final int asset = bookmarks.limit() + LeaseBookmarkEncoder.TransfersEncoder.assetEncodingOffset();
            transfers
                    .next()
                    .transactionId(mark.transactionId(i))
                    .amountUnits(mark.amountUnits(i))
                    .venueTimeNs(mark.venueTimeNs(i));
            AssetBytes.put(buffer, asset, assets.head(mark.assetId(i)), assets.tail(mark.assetId(i)));
        }
        say(account.holderSessionId(), bookmarks.encodedLength());
    }

    @Override
    public void leaseLeverage(Shard shard, MarginMode mode) {
        final LeverageRequest request = shard.leverageRequest();
        leverage.wrapAndApplyHeader(buffer, 0, header)
                .accountId(shard.account().accountId())
                .epoch(shard.account().epoch())
                .shardId(shard.shardId())
                .requestId(request.id())
                .marginMode(onWire(mode))
                .leverage(request.leverage())
                .isPending(SnapshotRows.flag(request.awaitsResult()));
        say(shard.account().holderSessionId(), leverage.encodedLength());
    }

    @Override
    public void marginInfo(long sessionId, int shardId, MarginStatus status) {
        margin.wrapAndApplyHeader(buffer, 0, header)
                .shardId(shardId)
                .marginMode(onWire(status.mode()))
                .leverage(status.leverage())
                .wantedMode(onWire(status.wantedMode()))
                .wantedLeverage(status.wantedLeverage())
                .isPending(SnapshotRows.flag(status.isPending()))
                .venueCode(status.code())
                .liquidationTicks(status.liquidationTicks());
        say(sessionId, margin.encodedLength());
    }

    static io.lockstep.codecs.outbox.MarginMode onWire(MarginMode mode) {
        return io.lockstep.codecs.outbox.MarginMode.get(WireEnums.code(mode));
    }
}
