package io.lockstep.statemachine.engine.risk;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Outputs;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.order.OrderDesk;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.outbox.Account;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.time.EngineClock;
import io.lockstep.statemachine.engine.time.TimerKind;
import io.lockstep.statemachine.engine.time.Timers;

/** Changes trading states: tells it, and cancels what is working where trading is halted. */
public final class Supervision {
    private static final Scope[] KINDS = Scope.values();

    private final EngineClock clock;
    private final Timers timers;
    private final RiskScopes scopes;
    private final Slots<Shard> shards;
    private final OrderDesk desk;
    private final Levels levels;
    private final Outputs out;

    public Supervision(
            EngineClock clock,
            Timers timers,
            RiskScopes scopes,
            Slots<Shard> shards,
            OrderDesk desk,
            Levels levels,
            Outputs out) {
        this.levels = levels;
        this.clock = clock;
        this.timers = timers;
        this.scopes = scopes;
        this.shards = shards;
        this.desk = desk;
        this.out = out;
    }

    /** To halt again cancels again what has come to life since. */
    public void set(RiskScope scope, TradingState state, StateCause cause) {
        keepHalted(scope);
        scope.setEarlierKill(
                scope.suspendsExits() && cause != StateCause.COMMAND && levels.has(Behaviour.PROTECTED_POSITIONS));
        scope.setState(state);
        final boolean isRecorded = state != TradingState.ACTIVE && levels.has(Behaviour.RECORDED_HALT_CAUSES);
        scope.setCause(isRecorded ? cause : null);
        out.tradingStateChanged(scope, cause);
        if (state == TradingState.HALTED) {
            desk.halt(scope);
        }
    }

    /** One more fill: a scope that had its share of them in the window is halted. */
    public void onExecution(Shard shard, int strategyId) {
        for (RiskScope scope : scopes.of(shard, strategyId)) {
            if (!scope.permits(Rate.EXECUTIONS, clock.nowNs())) {
                halt(scope, StateCause.REPEATED_EXECUTIONS);
            }
            scope.count(Rate.EXECUTIONS, clock.nowNs());
        }
    }

    /** The engine itself stops trading on a shard. */
    public void halt(Shard shard, StateCause cause) {
        halt(shard.scope(), cause);
    }

    /** The rules have not settled on a shard. Its orders are reviewed again even if it is halted already. */
    public void haltUnsettled(Shard shard) {
        if (shard.scope().state() == TradingState.HALTED) {
            desk.halt(shard.scope());
        }
        halt(shard, StateCause.PASS_LIMIT);
    }

    /** A scope that is halted already keeps its first cause, but no longer resumes by itself. */
    public void halt(RiskScope scope, StateCause cause) {
        if (scope.state() == TradingState.HALTED) {
            keepHalted(scope);
        } else {
            set(scope, TradingState.HALTED, cause);
        }
    }

    /** Only a scope that was active resumes by itself, so that midnight lifts no other restriction. */
    void haltForDailyLoss(RiskScope scope, long midnightNs) {
        final TradingState before = scope.state();
        if (before != TradingState.HALTED) {
            set(scope, TradingState.HALTED, StateCause.DAILY_LOSS);
        }
        if (before == TradingState.ACTIVE && scopes.allows(RiskLimit.RESUME_NEXT_DAY)) {
            timers.scheduleBeyondCapacity(midnightNs, TimerKind.HALT_END, subject(scope));
        }
    }

    /** Cancels the automatic end of a daily loss halt. */
    void keepHalted(RiskScope scope) {
        if (scope.cause() == StateCause.DAILY_LOSS) {
            timers.cancel(timers.find(TimerKind.HALT_END, subject(scope)));
        }
    }

    public void onHaltEnd(long subject) {
        if (scopes.allows(RiskLimit.RESUME_NEXT_DAY)) {
            set(
                    scopes.get(KINDS[(int) (subject >>> Integer.SIZE)], (int) subject),
                    TradingState.ACTIVE,
                    StateCause.DAILY_LOSS);
        }
    }

    /** Whether a scope's halt will end without an operator. */
    public static boolean resumesAtMidnight(EngineState state, RiskScope scope) {
        return state.scopes().allows(RiskLimit.RESUME_NEXT_DAY)
                && state.timers().find(TimerKind.HALT_END, subject(scope)) != Timers.NONE;
    }

    private static long subject(RiskScope scope) {
        return ((long) scope.kind().ordinal() << Integer.SIZE) | scope.id();
    }

    /** The engine itself stops trading on all shards of an account. */
    public void halt(Account account, StateCause cause) {
        for (int id = 0; id < shards.end(); id++) {
            final Shard shard = shards.find(id);
            if (shard != null && shard.account() == account) {
                halt(shard, cause);
            }
        }
    }

    /** Backstops also decide whether the limit order of a target rests at the venue. */
    void reviewBackstops() {
        desk.backstopAgenda().addAll();
        for (int id = 0; id < shards.end(); id++) {
            final Shard shard = shards.find(id);
            if (shard != null) {
                reviewTargets(shard);
            }
        }
    }

    private static void reviewTargets(Shard shard) {
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            final PortfolioLeg leg = shard.owners().find(order.strategyId());
            if (leg != null && leg.target().limit().isSet()) {
                leg.markChanged();
            }
        }
    }
}
