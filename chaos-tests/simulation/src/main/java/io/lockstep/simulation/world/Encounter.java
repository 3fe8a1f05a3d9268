package io.lockstep.simulation.world;

import java.util.Optional;

/** A kind of event that an owner meets while it has an open position. */
public record Encounter(Event event, OwnerKind owner) {
    public enum OwnerKind {
        OPERATOR,
        TICK,
        PORTFOLIO,
        BOT,
        HOOK
    }

    public enum Event {
        STOP_FILL,
        BACKSTOP_FILL,
        TAKE_PROFIT_FILL,
        CLOSE_TRADE,
        CLOSE_SHARD,
        EXIT_COMMAND,
        STRATEGY_STOP,
        STRATEGY_FAULT,
        ASSIGNMENT,
        OUTSIDE_TRADE,
        LIQUIDATION,
        WITHDRAWAL,
        OWN_COINS_SOLD,
        THIRD_ASSET_FEE,
        FUNDING,
        LEVERAGE_CHANGE,
        PAIR_DROPPED,
        OTHER_PAIR_RETIRED,
        PRICES_LOST,
        LOSS_LIMIT,
        AUTOMATIC_HALT,
        HALT_COMMAND,
        KILL,
        GRACEFUL_SHUTDOWN,
        LEASE_CHANGE,
        LEADER_CHANGE,
        LEVEL_RAISE
    }

    /** Why no world has this encounter; empty if some must. */
    public Optional<String> whyImpossible() {
        return Optional.ofNullable(
                switch (event) {
                    case EXIT_COMMAND, STRATEGY_STOP, STRATEGY_FAULT ->
                        owner == OwnerKind.OPERATOR ? "the operator is not a strategy" : null;
                    case PAIR_DROPPED ->
                        owner == OwnerKind.PORTFOLIO || owner == OwnerKind.BOT
                                ? null
                                : "only portfolios and bots have pair lists";
                    default -> null;
                });
    }

    @Override
    public String toString() {
        return event + "/" + owner;
    }
}
