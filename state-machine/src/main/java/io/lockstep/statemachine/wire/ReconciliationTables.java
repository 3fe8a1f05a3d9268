package io.lockstep.statemachine.wire;

import io.lockstep.codecs.snapshot.BookingRowDecoder;
import io.lockstep.codecs.snapshot.BookingRowEncoder;
import io.lockstep.codecs.snapshot.ChangeKind;
import io.lockstep.codecs.snapshot.ComparisonRowDecoder;
import io.lockstep.codecs.snapshot.ComparisonRowEncoder;
import io.lockstep.codecs.snapshot.LedgerChangeRowDecoder;
import io.lockstep.codecs.snapshot.LedgerChangeRowEncoder;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.ledger.Comparison;
import io.lockstep.statemachine.engine.ledger.LedgerAccount;
import io.lockstep.statemachine.engine.ledger.RecentBookings;
import io.lockstep.statemachine.engine.risk.PendingChange;

/** The rows of a snapshot that hold comparisons with the venue, recent bookings and pending changes to the ledger. */
final class ReconciliationTables {
    private ReconciliationTables() {}

    /** Follows the account's own row. */
    static void writeComparison(LedgerAccount account, SnapshotRows rows) {
        final Comparison comparison = account.comparison();
        if (account.wraps() != 0 || !comparison.isInitial()) {
            rows.done(rows.begin(new ComparisonRowEncoder())
                    .wraps(account.wraps())
                    .toleranceUnits(comparison.toleranceUnits())
                    .recentAllowanceUnits(comparison.recentAllowanceUnits())
                    .carriedAllowanceUnits(comparison.carriedAllowanceUnits())
                    .differenceUnits(comparison.differenceUnits())
                    .isDifferenceExact(SnapshotRows.flag(comparison.isDifferenceExact()))
                    .failedSamples((short) comparison.failedSamples()));
        }
    }

    static int readComparison(ComparisonRowDecoder row, EngineState state) {
        final LedgerAccount account = state.ledger().get(state.ledger().size() - 1);
        account.restoreWraps(row.wraps());
        account.comparison()
                .restore(
                        row.toleranceUnits(),
                        row.recentAllowanceUnits(),
                        row.carriedAllowanceUnits(),
                        row.differenceUnits(),
                        row.isDifferenceExact() != 0,
                        row.failedSamples());
        return row.encodedLength();
    }

    static void writeBookings(EngineState state, SnapshotRows rows) {
        final BookingRowEncoder row = new BookingRowEncoder();
        for (int accountId = 0; accountId < state.accounts().end(); accountId++) {
            final RecentBookings recent = state.ledger().findRecentBookings(accountId);
            for (int place = 0; recent != null && place < recent.size(); place++) {
                final BookingRowEncoder.LegsEncoder legs = rows.begin(row)
                        .accountId(accountId)
                        .venueTimeNs(recent.venueTimeNs(place))
                        .legsCount(recent.legs(place));
                for (int leg = 0; leg < recent.legs(place); leg++) {
                    legs.next().ledgerIndex(recent.ledgerIndex(place, leg)).amountUnits(recent.amountUnits(place, leg));
                }
                rows.done(row);
            }
        }
    }

    static int readBooking(BookingRowDecoder row, EngineState state) {
        final RecentBookings recent = state.ledger().recentBookings(row.accountId());
        recent.add(row.venueTimeNs());
        for (final BookingRowDecoder.LegsDecoder leg : row.legs()) {
            recent.addLeg(state.ledger().get((int) leg.ledgerIndex()), leg.amountUnits());
        }
        return row.encodedLength();
    }

    static void writeChange(PendingChange change, PendingChange.LedgerChange wanted, SnapshotRows rows) {
        final LedgerChangeRowEncoder row = rows.begin(new LedgerChangeRowEncoder())
                .changeId(change.changeId())
                .kind(ChangeKind.get(WireEnums.code(wanted.kind())))
                .accountId(wanted.scopeId())
                .shardId(wanted.shardId())
                .amount(wanted.amount())
                .priceTicks(wanted.priceTicks())
                .assetId(wanted.assetId())
                .person(change.person());
        ReasonBytes.put(row.buffer(), row.offset() + LedgerChangeRowEncoder.reasonEncodingOffset(), wanted.reason());
        rows.done(row);
    }

    static int readChange(LedgerChangeRowDecoder row, EngineState state) {
        final String reason =
                ReasonBytes.read(row.buffer(), row.offset() + LedgerChangeRowDecoder.reasonEncodingOffset());
        final long unit = row.shardId() == Shard.NONE
                ? 1
                : state.shards().get(row.shardId()).instrument().unitsPerLot();
        final PendingChange.Wanted wanted = row.kind() == ChangeKind.TOLERANCE
                ? new PendingChange.NewTolerance(row.accountId(), row.assetId(), row.amount(), reason)
                : new PendingChange.Correction(
                        row.accountId(),
                        row.shardId(),
                        row.assetId(),
                        row.amount(),
                        row.amount() * unit,
                        row.priceTicks(),
                        reason);
        state.changes().pending().add(new PendingChange(row.changeId(), row.person(), wanted));
        return row.encodedLength();
    }
}
