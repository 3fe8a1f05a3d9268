package io.lockstep.statemachine.wire;

import io.lockstep.codecs.snapshot.BudgetRowDecoder;
import io.lockstep.codecs.snapshot.BudgetRowEncoder;
import io.lockstep.statemachine.engine.budget.Budget;
import io.lockstep.statemachine.engine.budget.BudgetKind;
import io.lockstep.statemachine.engine.budget.BudgetLine;
import io.lockstep.statemachine.engine.budget.Grant;

/** The snapshot row of the cell's budget. */
final class BudgetTable {
    private BudgetTable() {}

    static void write(SnapshotRows rows, Budget budget) {
        if (!budget.isInUse() && budget.lossUnits() == 0) {
            return;
        }
        final Grant grant = budget.grant();
        final BudgetRowEncoder row = rows.begin(new BudgetRowEncoder())
                .serial(budget.serial())
                .epoch(grant.epoch())
                .observedNs(grant.observedNs())
                .lossUnits(budget.lossUnits())
                .isExpiryReported(SnapshotRows.flag(budget.isExpiryReported()));
        final BudgetRowEncoder.LinesEncoder lines = row.linesCount(grant.lines().length);
        for (final BudgetLine line : grant.lines()) {
            lines.next()
                    .kind(io.lockstep.codecs.snapshot.BudgetKind.get(WireEnums.code(line.kind())))
                    .name(line.name())
                    .venues(line.venues())
                    .units(line.units())
                    .unmanagedUnits(line.unmanagedUnits())
                    .priceUnits(line.priceUnits())
                    .limitUnits(line.limitUnits());
        }
        final BudgetRowEncoder.AccountsEncoder accounts = row.accountsCount(grant.accountIds().length);
        for (final int accountId : grant.accountIds()) {
            accounts.next().accountId(accountId);
        }
        rows.done(row);
    }

    /** @return the row's length */
    static int read(BudgetRowDecoder row, Budget budget) {
        final BudgetRowDecoder.LinesDecoder group = row.lines();
        final BudgetLine[] lines = new BudgetLine[group.count()];
        for (int i = 0; i < lines.length; i++) {
            final BudgetKind kind =
                    WireEnums.require(BudgetKind.values(), group.next().kindRaw());
            lines[i] = new BudgetLine(
                    kind,
                    group.name(),
                    group.venues(),
                    group.units(),
                    group.unmanagedUnits(),
                    group.priceUnits(),
                    group.limitUnits());
        }
        final BudgetRowDecoder.AccountsDecoder accounts = row.accounts();
        final int[] accountIds = new int[accounts.count()];
        for (int i = 0; i < accountIds.length; i++) {
            accountIds[i] = accounts.next().accountId();
        }
        budget.set(row.serial(), new Grant(row.epoch(), row.observedNs(), lines, accountIds));
        budget.setLossUnits(row.lossUnits());
        budget.setExpiryReported(row.isExpiryReported() != 0);
        return row.encodedLength();
    }
}
