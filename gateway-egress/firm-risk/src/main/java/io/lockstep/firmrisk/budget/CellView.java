package io.lockstep.firmrisk.budget;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.budget.Budget;
import io.lockstep.statemachine.engine.budget.BudgetKind;
import io.lockstep.statemachine.engine.budget.BudgetLine;
import io.lockstep.statemachine.engine.budget.BudgetUse;
import io.lockstep.statemachine.engine.budget.Grant;
import io.lockstep.statemachine.engine.ledger.Assets;
import io.lockstep.statemachine.engine.ledger.PositionSide;
import io.lockstep.statemachine.engine.market.Instrument;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;

/** An immutable view of a cell's state at one log position, safe to pass between threads. */
public final class CellView {
    private static final double ONE = 1e8;

    final long timeNs;
    final List<FirmLimit> limits;
    final long serial;
    final Grant grant;
    final boolean requiresBudget;
    final boolean hasValidBudget;
    final Prices prices;

    /** Why the cell cannot take a budget; empty if it can. */
    final String obstacle;

    /** By limit; {@link Money#OVERFLOW} if a price is missing. */
    final long[] usedUnits;

    final boolean[] isInterested;
    final Set<Integer> leasedAccounts = new HashSet<>();

    /** The shards' positions, which budgets cover. */
    final Map<Holding, Double> positions = new HashMap<>();

    /** The venues' expected holdings, according to the cell's ledger. */
    final Map<Holding, Double> expected = new HashMap<>();

    public CellView(EngineState state, String currency, List<FirmLimit> limits) {
        final Budget budget = state.scopes().budget();
        timeNs = state.clock().nowNs();
        this.limits = limits;
        serial = budget.serial();
        grant = budget.grant();
        requiresBudget = budget.isRequired();
        hasValidBudget = requiresBudget && timeNs < budget.expiresNs();
        prices = new Prices(state, currency);
        final List<Shard> shards = IntStream.range(0, state.shards().end())
                .mapToObj(state.shards()::find)
                .filter(Objects::nonNull)
                .toList();
        obstacle = obstacle(state, shards, currency);
        final BudgetUse use = new BudgetUse(state);
        usedUnits =
                limits.stream().mapToLong(limit -> use.of(limit.line(0, 0, 0))).toArray();
        isInterested = new boolean[limits.size()];
        for (int i = 0; i < isInterested.length; i++) {
            final BudgetLine line = limits.get(i).line(0, 0, 0);
            isInterested[i] = line.kind() == BudgetKind.DAILY_LOSS
                    || shards.stream().anyMatch(shard -> line.covers(shard.instrument()));
        }
        shards.forEach(this::add);
    }

    private static String obstacle(EngineState state, List<Shard> shards, String currency) {
        if (!state.levels().has(Behaviour.FIRM_BUDGETS)) {
            return "its behaviour level has no budgets: run lockstep command upgrade";
        }
        final int reporting = state.valuation().reportingAssetId();
        final boolean isInCurrency = reporting == Assets.NONE
                ? shards.stream()
                        .allMatch(shard -> shard.instrument().settleAsset().equals(currency))
                : state.assets().name(reporting).equals(currency);
        return isInCurrency
                ? ""
                : "it does not value everything in " + currency + ": run lockstep command reporting-asset " + currency;
    }

    private void add(Shard shard) {
        final Instrument instrument = shard.instrument();
        final int accountId = shard.account().accountId();
        if (shard.account().isLeased()) {
            leasedAccounts.add(accountId);
        }
        if (instrument.kind().isSpot()) {
            final Holding wallet = new Holding(accountId, instrument.venue(), instrument.baseAsset(), PositionSide.NET);
            positions.merge(wallet, shard.position().units() / ONE, Double::sum);
            if (shard.accounts().isHeldKnown()) {
                expected.put(wallet, shard.accounts().heldUnits() / ONE);
            }
        } else {
            final Holding position =
                    new Holding(accountId, instrument.venue(), instrument.symbol(), shard.positionSide());
            final double quantity = shard.position().lots() * Math.pow(10, instrument.quantityExponent());
            positions.put(position, quantity);
            expected.put(position, quantity);
        }
    }
}
