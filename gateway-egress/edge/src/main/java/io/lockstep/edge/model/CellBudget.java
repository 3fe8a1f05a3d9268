package io.lockstep.edge.model;

import com.fasterxml.jackson.annotation.JsonTypeName;
import io.lockstep.commands.json.Doc;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.budget.Budget;
import io.lockstep.statemachine.engine.budget.BudgetKind;
import io.lockstep.statemachine.engine.budget.BudgetLine;
import io.lockstep.statemachine.engine.budget.BudgetUse;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

@Doc("The cell's share of the firm's limits")
public record CellBudget(
        @Doc("Whether new risk needs a budget from the firm's risk service")
        boolean isRequired,

        @Doc("Whether the cell needs a budget and has none, so that it only reduces positions")
        boolean isExpired,

        @Doc("The accounts that may take new risk") List<Integer> accounts,
        List<Line> lines) {
    @JsonTypeName("BudgetLine")
    @Doc("One firm-wide limit, in the firm's currency")
    public record Line(
            BudgetKind kind,
            String name,
            @Doc("The firm's limit") Decimal limit,
            @Doc("This cell's share of it") Decimal share,

            @Doc("Including open orders; absent if a price is missing") @Nullable
            Decimal used,

            @Doc("Held at the venues beyond the cell's positions")
            Decimal unmanaged) {}

    public static CellBudget of(EngineState state) {
        final Budget budget = state.scopes().budget();
        if (!budget.isRequired()) {
            return new CellBudget(false, false, List.of(), List.of());
        }
        final BudgetUse use = new BudgetUse(state);
        return new CellBudget(
                true,
                state.clock().nowNs() >= budget.expiresNs(),
                IntStream.of(budget.grant().accountIds()).boxed().toList(),
                Stream.of(budget.grant().lines())
                        .map(line -> line(line, use.of(line)))
                        .toList());
    }

    private static Line line(BudgetLine line, long usedUnits) {
        return new Line(
                line.kind(),
                line.name(),
                Decimal.money(line.limitUnits()),
                Decimal.money(line.units()),
                usedUnits == Money.OVERFLOW ? null : Decimal.money(usedUnits),
                Decimal.money(line.unmanagedUnits()));
    }
}
