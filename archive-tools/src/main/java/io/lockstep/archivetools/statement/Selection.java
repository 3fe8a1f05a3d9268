package io.lockstep.archivetools.statement;

import io.lockstep.events.pnl.PnlKey;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The part of a cell that a statement covers. Null selects all.
 *
 * @param strategy its name; {@link PnlKey#MANUAL} selects operators' orders
 * @param asset the settlement asset of the metrics; null is the cell's reporting asset, or that of the first shard
 */
public record Selection(
        @Nullable String strategy,
        @Nullable Integer account,
        @Nullable String asset) {
    public static final Selection ALL = new Selection(null, null, null);

    public Selection {
        asset = asset == null ? null : asset.toUpperCase(Locale.ROOT);
    }

    boolean hasAccount(int accountId) {
        return account == null || account == accountId;
    }

    boolean hasStrategy(String name) {
        return strategy == null || strategy.equals(name);
    }

    /** Null if no strategy is selected, or it is not defined yet. */
    @Nullable
    StrategySlot slot(EngineState state) {
        for (int id = 0; strategy != null && id < state.strategies().end(); id++) {
            final StrategySlot slot = state.strategies().find(id);
            if (slot != null && slot.name().equals(strategy)) {
                return slot;
            }
        }
        return null;
    }

    /** Whether the selected strategy, if any, can trade a shard of the selected account. */
    boolean mayTrade(EngineState state, Shard shard) {
        final StrategySlot slot = slot(state);
        return hasAccount(shard.account().accountId())
                && (slot == null ? hasStrategy(PnlKey.MANUAL) : slot.trades(shard));
    }

    /** Whether an account's wallets and transfers belong to the statement. */
    boolean usesAccount(EngineState state, int accountId) {
        return strategy == null
                ? hasAccount(accountId)
                : shards(state).anyMatch(shard -> shard.account().accountId() == accountId && mayTrade(state, shard));
    }

    static Stream<Shard> shards(EngineState state) {
        return IntStream.range(0, state.shards().end())
                .mapToObj(state.shards()::find)
                .filter(Objects::nonNull);
    }

    /** @throws IllegalArgumentException if the cell has no such strategy or account */
    void check(EngineState state) {
        if (!hasStrategy(PnlKey.MANUAL) && slot(state) == null) {
            final Stream<String> names = IntStream.range(0, state.strategies().end())
                    .mapToObj(state.strategies()::find)
                    .filter(Objects::nonNull)
                    .map(StrategySlot::name);
            throw unknown("strategy", '"' + strategy + '"', Stream.concat(names, Stream.of('"' + PnlKey.MANUAL + '"')));
        }
        if (account != null
                && shards(state).noneMatch(shard -> hasAccount(shard.account().accountId()))) {
            throw unknown(
                    "account",
                    account,
                    shards(state).map(shard -> shard.account().accountId()));
        }
    }

    static IllegalArgumentException unknown(String kind, Object value, Stream<?> known) {
        final String choices = known.map(String::valueOf).distinct().collect(Collectors.joining(", "));
        return new IllegalArgumentException("the " + kind + " " + value + " does not exist in this period: "
                + (choices.isEmpty() ? "choose a later period" : "choose one of " + choices));
    }

    /** Such as {@code strategy trend, account 1}. */
    public String title() {
        final String ofAccount = account == null ? "" : "account " + account;
        if (strategy == null) {
            return account == null ? "all strategies and accounts" : ofAccount;
        }
        return (strategy.equals(PnlKey.MANUAL) ? "manual orders" : "strategy " + strategy)
                + (account == null ? "" : ", " + ofAccount);
    }
}
