package io.lockstep.statemachine.engine;

import io.lockstep.statemachine.engine.deployment.Deployments;
import io.lockstep.statemachine.engine.ledger.Assets;
import io.lockstep.statemachine.engine.ledger.Ledger;
import io.lockstep.statemachine.engine.market.Books;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.order.Triggers;
import io.lockstep.statemachine.engine.outbox.Account;
import io.lockstep.statemachine.engine.risk.Disks;
import io.lockstep.statemachine.engine.risk.PendingChanges;
import io.lockstep.statemachine.engine.risk.RiskScopes;
import io.lockstep.statemachine.engine.risk.Valuation;
import io.lockstep.statemachine.engine.session.Sessions;
import io.lockstep.statemachine.engine.session.Sources;
import io.lockstep.statemachine.engine.strategy.StrategyRegistry;
import io.lockstep.statemachine.engine.time.EngineClock;
import io.lockstep.statemachine.engine.time.Timers;

/** All that the engine remembers between two inputs, and so what a snapshot holds. It does not depend on the code that acts on it. */
public record EngineState(
        Limits limits,
        Levels levels,
        EngineClock clock,
        Timers timers,
        Sessions sessions,
        Sources sources,
        Assets assets,
        Ledger ledger,
        Books books,
        Slots<Account> accounts,
        Slots<Shard> shards,
        RiskScopes scopes,
        Disks disks,
        SyntheticOrders orders,
        Triggers triggers,
        Valuation valuation,
        PendingChanges changes,
        StrategyRegistry strategies,

        RecoveryState recovery,
        Deployments deployments) {}
