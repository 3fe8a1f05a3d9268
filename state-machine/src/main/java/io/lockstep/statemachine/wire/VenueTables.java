package io.lockstep.statemachine.wire;

import io.lockstep.codecs.snapshot.BookmarkRowDecoder;
import io.lockstep.codecs.snapshot.BookmarkRowEncoder;
import io.lockstep.codecs.snapshot.ShardVenueRowDecoder;
import io.lockstep.codecs.snapshot.ShardVenueRowEncoder;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.outbox.Account;
import io.lockstep.statemachine.engine.risk.MarginMode;
import io.lockstep.statemachine.engine.venue.Bookmark;
import io.lockstep.statemachine.engine.venue.LeverageRequest;

/** The snapshot rows of bookmarks and leverage requests. They follow all shards, whose definition would change a bookmark. */
final class VenueTables {
    private VenueTables() {}

    static void write(SnapshotRows rows, EngineState state) {
        for (int id = 0; id < state.accounts().end(); id++) {
            final Account account = state.accounts().find(id);
            if (account != null && (account.bookmark().exists() || account.isRefused())) {
                write(rows, account);
            }
        }
        for (int id = 0; id < state.shards().end(); id++) {
            final Shard shard = state.shards().find(id);
            if (shard != null
                    && (shard.leverageRequest().id() != 0
                            || shard.accounts().prepaidUntilNs() != 0
                            || shard.accounts().lastFillNs() != 0)) {
                write(rows, shard);
            }
        }
    }

    private static void write(SnapshotRows rows, Account account) {
        final Bookmark mark = account.bookmark();
        final BookmarkRowEncoder row = rows.begin(new BookmarkRowEncoder())
                .accountId(account.accountId())
                .isRefused(SnapshotRows.flag(account.isRefused()))
                .sinceNs(mark.sinceNs())
                .comparedNs(mark.comparedNs())
                .bookedNs(mark.bookedNs())
                .shardAddedNs(mark.shardAddedNs());
        final var transfers = row.transfersCount(mark.transferCount());
        for (int i = 0; i < mark.transferCount(); i++) {
            transfers
                    .next()
                    .transactionId(mark.transactionId(i))
                    .amountUnits(mark.amountUnits(i))
                    .venueTimeNs(mark.venueTimeNs(i))
                    .assetId(mark.assetId(i));
        }
        rows.done(row);
    }

    private static void write(SnapshotRows rows, Shard shard) {
        final LeverageRequest request = shard.leverageRequest();
        rows.done(rows.begin(new ShardVenueRowEncoder())
                .shardId(shard.shardId())
                .marginMode(io.lockstep.codecs.snapshot.MarginMode.get(WireEnums.code(request.mode())))
                .leverage(request.leverage())
                .requestId(request.id())
                .requestedNs(request.requestedNs())
                .isPending(SnapshotRows.flag(request.awaitsResult()))
                .venueCode(request.code())
                .prepaidUntilNs(shard.accounts().prepaidUntilNs())
                .lastFillNs(shard.accounts().lastFillNs()));
    }

    static int read(BookmarkRowDecoder row, EngineState state) {
        final Account account = state.accounts().get(row.accountId());
        account.setRefused(row.isRefused() != 0);
        account.bookmark().restore(row.sinceNs(), row.comparedNs(), row.bookedNs(), row.shardAddedNs());
        for (final var each : row.transfers()) {
            account.bookmark().onTransfer(each.transactionId(), each.amountUnits(), each.venueTimeNs(), each.assetId());
        }
        return row.encodedLength();
    }

    static int read(ShardVenueRowDecoder row, EngineState state) {
        final Shard shard = state.shards().get(row.shardId());
        shard.leverageRequest()
                .set(
                        row.requestId(),
                        WireEnums.require(MarginMode.values(), row.marginModeRaw()),
                        row.leverage(),
                        row.requestedNs());
        if (row.isPending() == 0) {
            shard.leverageRequest().finish(row.venueCode());
        } else if (row.venueCode() != 0) {
            shard.leverageRequest().retry(row.requestId(), row.requestedNs(), row.venueCode());
        }
        if (row.requestId() != 0) {
            shard.account().markLeverageRequested();
        }
        shard.accounts().setPrepaidUntilNs(row.prepaidUntilNs());
        shard.accounts().onFillAt(row.lastFillNs());
        return row.encodedLength();
    }
}
