package io.lockstep.edge.model;

import io.lockstep.commands.json.Doc;
import io.lockstep.statemachine.engine.ledger.LedgerKind;
import java.util.List;
import java.util.Map;

@Doc("All ledger accounts")
public record TrialBalance(
        List<Row> accounts,
        @Doc("The sum of all accounts by asset, which is 0") Map<String, Decimal> sums) {
    public record Row(LedgerKind kind, String meaning, String owner, String asset, Decimal balance) {}
}
