package io.lockstep.statemachine.wire;

import io.lockstep.codecs.snapshot.AttemptOwnerRowDecoder;
import io.lockstep.codecs.snapshot.AttemptOwnerRowEncoder;
import io.lockstep.codecs.snapshot.FormerPortfolioRowDecoder;
import io.lockstep.codecs.snapshot.FormerPortfolioRowEncoder;
import io.lockstep.codecs.snapshot.OrderPurposeRowDecoder;
import io.lockstep.codecs.snapshot.OrderPurposeRowEncoder;
import io.lockstep.codecs.snapshot.OwnerRowDecoder;
import io.lockstep.codecs.snapshot.OwnerRowEncoder;
import io.lockstep.codecs.snapshot.OwnerTagsRowDecoder;
import io.lockstep.codecs.snapshot.OwnerTagsRowEncoder;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.order.ExecutionReport;
import io.lockstep.statemachine.engine.order.HedgeRole;
import io.lockstep.statemachine.engine.order.OrderRole;
import io.lockstep.statemachine.engine.order.Purpose;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.outbox.Account;
import io.lockstep.statemachine.engine.portfolio.Owner;
import java.util.Arrays;

/** The snapshot rows of owners, and of what their orders are for. Each read returns the row's length. */
final class OwnerTables {
    // The bits of an order's hasPosition.
    private static final int HAS_POSITION = 1;
    private static final int CLOSED_BY_FORCE = 2;
    private static final int SWEEP = 4;
    private static final int HEDGE_ROLE_SHIFT = 3;

    private OwnerTables() {}

    static void write(SnapshotRows rows, Slots<Shard> shards) {
        for (int id = 0; id < shards.end(); id++) {
            final Shard shard = shards.find(id);
            for (Owner owner = shard == null ? null : shard.owners().operator(); owner != null; owner = owner.next()) {
                if (!Arrays.equals(owner.state(), new long[owner.state().length])) {
                    write(rows, id, owner);
                }
            }
        }
    }

    static void writeFormerPortfolios(SnapshotRows rows, Slots<Shard> shards) {
        for (int id = 0; id < shards.end(); id++) {
            final Shard shard = shards.find(id);
            final int highestId = shard == null ? -1 : shard.owners().end() - 1;
            if (shard != null && highestId >= 0 && shard.owners().find(highestId) == null) {
                rows.done(
                        rows.begin(new FormerPortfolioRowEncoder()).shardId(id).strategyId(highestId));
            }
        }
    }

    static int read(FormerPortfolioRowDecoder row, EngineState state) {
        state.shards().get(row.shardId()).owners().restoreEnd(row.strategyId() + 1);
        return row.encodedLength();
    }

    private static void write(SnapshotRows rows, int shardId, Owner owner) {
        final OwnerRowEncoder row =
                rows.begin(new OwnerRowEncoder()).shardId(shardId).ownerId(owner.id());
        final OwnerRowEncoder.ValuesEncoder values = row.valuesCount(owner.storedLength());
        for (long value : Arrays.copyOf(owner.state(), owner.storedLength())) {
            values.next().value(value);
        }
        rows.done(row);
    }

    static void write(SnapshotRows rows, SyntheticOrder order) {
        if (order.attempt().ownerId() != ExecutionReport.UNKNOWN_OWNER) {
            rows.done(rows.begin(new AttemptOwnerRowEncoder())
                    .orderId(order.orderId())
                    .ownerId(order.attempt().ownerId()));
        }
        final Purpose purpose = order.purpose();
        if (order.ownerId() != usualOwnerId(order.role(), order.strategyId())
                || purpose.extraLots() != 0
                || purpose.hasPosition()
                || purpose.isClosedByForce()
                || order.hedgeRole() != HedgeRole.NONE
                || purpose.failures() != 0) {
            rows.done(rows.begin(new OrderPurposeRowEncoder())
                    .orderId(order.orderId())
                    .extraLots(purpose.extraLots())
                    .ownerId(order.ownerId())
                    .hasPosition((short) ((purpose.hasPosition() ? HAS_POSITION : 0)
                            | (purpose.isClosedByForce() ? CLOSED_BY_FORCE : 0)
                            | (purpose.isSweep() ? SWEEP : 0)
                            | (order.hedgeRole().ordinal() << HEDGE_ROLE_SHIFT)))
                    .failures((short) purpose.failures()));
        }
    }

    /** The owner of an order that has no row of its own. */
    static int usualOwnerId(OrderRole role, int senderId) {
        return role == OrderRole.ENTRY && senderId == Owner.OPERATOR ? Owner.ANY : senderId;
    }

    static void writeAccounts(SnapshotRows rows, Slots<Account> accounts) {
        for (int id = 0; id < accounts.end(); id++) {
            final Account account = accounts.find(id);
            if (account != null && account.ownerTagsSinceEpoch() != 0) {
                rows.done(
                        rows.begin(new OwnerTagsRowEncoder()).accountId(id).sinceEpoch(account.ownerTagsSinceEpoch()));
            }
        }
    }

    static int read(OwnerTagsRowDecoder row, EngineState state) {
        state.accounts().get(row.accountId()).setOwnerTagsSinceEpoch(row.sinceEpoch());
        return row.encodedLength();
    }

    static int read(AttemptOwnerRowDecoder row, EngineState state) {
        SnapshotReader.latest(state.orders().find(row.orderId())).attempt().setOwnerId(row.ownerId());
        return row.encodedLength();
    }

    static int read(OwnerRowDecoder row, EngineState state) {
        final long[] target =
                state.shards().get(row.shardId()).owners().get(row.ownerId()).state();
        final OwnerRowDecoder.ValuesDecoder values = row.values();
        if (values.count() > target.length) {
            throw new CorruptSnapshotException(
                    "an owner has " + values.count() + " values instead of " + target.length);
        }
        for (int i = 0; i < values.count(); i++) {
            target[i] = values.next().value();
        }
        return row.encodedLength();
    }

    static int read(OrderPurposeRowDecoder row, EngineState state) {
        final Purpose purpose =
                SnapshotReader.latest(state.orders().find(row.orderId())).purpose();
        purpose.set(purpose.role(), row.ownerId(), row.extraLots());
        purpose.setHasPosition((row.hasPosition() & HAS_POSITION) != 0);
        purpose.setClosedByForce((row.hasPosition() & CLOSED_BY_FORCE) != 0);
        purpose.setSweep((row.hasPosition() & SWEEP) != 0);
        purpose.setHedgeRole(HedgeRole.values()[row.hasPosition() >> HEDGE_ROLE_SHIFT]);
        purpose.setFailures(row.failures());
        return row.encodedLength();
    }
}
