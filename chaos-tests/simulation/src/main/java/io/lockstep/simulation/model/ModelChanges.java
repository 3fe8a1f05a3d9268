package io.lockstep.simulation.model;

import static io.lockstep.simulation.model.Amounts.whole;

import io.lockstep.simulation.model.ModelLedger.LedgerKey;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.ledger.LedgerKind;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.risk.TradingState;
import java.math.BigInteger;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Limits and trading states: what tightens is done at once, what loosens waits for a second person. */
final class ModelChanges {
    private static final long DAY_NS = 86_400_000_000_000L;
    private static final long SECOND_NS = 1_000_000_000;
    private static final long GREATEST = 1L << 60;
    private static final long MOST_COUNTED = 10_000;
    private static final int MOST_PENDING = 64;

    /** @param request null unless a later input can supersede it */
    private record Pending(String person, @Nullable Input request, Supplier<RejectReason> deed) {}

    private final ModelWorld world;
    private final ModelOrders orders;
    private final TreeMap<Long, Pending> pending = new TreeMap<>();
    private long lastChange;
    private boolean isReviewing;

    ModelChanges(ModelWorld world, ModelOrders orders) {
        this.world = world;
        this.orders = orders;
    }

    RejectReason propose(String person, Supplier<RejectReason> deed) {
        return propose(new Pending(person, null, deed));
    }

    private RejectReason propose(Pending change) {
        if (pending.size() >= MOST_PENDING) {
            if (!(change.request instanceof Input.SetState resume)) {
                return RejectReason.CAPACITY;
            }
            dropResumes(Objects.requireNonNull(world.scope(resume.scope(), resume.id())), TradingState.HALTED);
        }
        pending.put(++lastChange, change);
        world.schedule(world.nowNs + DAY_NS, Alarm.Kind.CHANGE_EXPIRES, lastChange);
        return RejectReason.SECOND_PERSON;
    }

    void expire(long change) {
        pending.remove(change);
    }

    ModelMarginInputs.Approval approvalFor(String person) {
        return change -> propose(person, () -> ModelMarginInputs.atOnce(change));
    }

    RejectReason decide(String person, Input.Decide decision) {
        final Pending change = pending.get(decision.change());
        if (change == null) {
            return RejectReason.UNKNOWN_CHANGE;
        }
        if (decision.approved() && change.person.equals(person)) {
            return RejectReason.SAME_PERSON;
        }
        pending.remove(decision.change());
        return decision.approved() ? change.deed.get() : RejectReason.NONE;
    }

    /** The number that was given last. */
    long lastChange() {
        return lastChange;
    }

    /** Those that wait. */
    List<Long> pendingIds() {
        return List.copyOf(pending.keySet());
    }

    /** Who asked for one of them. */
    String person(long change) {
        final Pending known = pending.get(change);
        return known == null ? "" : known.person;
    }

    RejectReason setState(String person, Input.SetState set) {
        final ModelScope scope = world.scope(set.scope(), set.id());
        if (scope == null) {
            return RejectReason.UNKNOWN_SCOPE;
        }
        if (set.state().compareTo(scope.state) < 0) {
            return propose(new Pending(person, set, () -> enter(scope, set.state())));
        }
        if (set.state() == TradingState.ACTIVE && !haltedShards(scope).isEmpty()) {
            return propose(person, new ResumeShards(scope));
        }
        dropResumes(scope, set.state());
        return enter(scope, set.state());
    }

    private final class ResumeShards implements Supplier<RejectReason> {
        private final ModelScope within;

        ResumeShards(ModelScope within) {
            this.within = within;
        }

        @Override
        public RejectReason get() {
            haltedShards(within).forEach(each -> enter(each, TradingState.ACTIVE));
            return RejectReason.NONE;
        }
    }

    RejectReason haltEntries(Input.HaltEntries halt) {
        final ModelScope scope = world.scope(halt.scope(), halt.id());
        if (scope == null) {
            return RejectReason.UNKNOWN_SCOPE;
        }
        dropResumes(scope, TradingState.REDUCING);
        pending.values()
                .removeIf(each -> each.deed instanceof ResumeShards resume
                        && haltedShards(resume.within).contains(scope));
        if (scope.state == TradingState.ACTIVE) {
            scope.state = TradingState.REDUCING;
        }
        orders.cancelEntries(scope);
        return RejectReason.NONE;
    }

    private List<ModelScope> haltedShards(ModelScope within) {
        return world.shards.values().stream()
                .filter(shard -> shard.scope.resumesWithAccount
                        && (within == world.total || within == world.accountScopes.get(shard.account.id)))
                .map(shard -> shard.scope)
                .toList();
    }

    void haltWithAccount(ModelShard shard) {
        shard.scope.resumesWithAccount |= shard.scope.state != TradingState.HALTED;
        halt(shard);
    }

    private void dropResumes(ModelScope scope, TradingState state) {
        pending.values()
                .removeIf(each -> each.request instanceof Input.SetState to
                        && world.scope(to.scope(), to.id()) == scope
                        && to.state().compareTo(state) < 0);
    }

    private void dropLooserLimits(ModelScope scope, Input.ShardLimits set) {
        for (int i = 0; i < set.values().size(); i++) {
            final RiskLimit limit = RiskLimit.values()[i];
            final long value = set.values().get(i);
            final int looser = limit == RiskLimit.WINDOW_NS ? -1 : 1;
            if (Long.compare(scope.limit(limit), value) == looser) {
                pending.values()
                        .removeIf(each -> each.request instanceof Input.ShardLimits to
                                && to.shard() == set.shard()
                                && Long.compare(to.values().get(limit.ordinal()), value) == looser);
            }
        }
    }

    /** Halting cancels, also where it is halted already. */
    RejectReason enter(ModelScope scope, TradingState state) {
        scope.state = state;
        scope.resumesWithAccount = false;
        scope.isKilled = state == TradingState.HALTED;
        scope.unconfirmedAccounts.clear();
        if (scope.isKilled) {
            orders.halt(scope);
        }
        return RejectReason.NONE;
    }

    /** A kill stays in force. */
    void haltForRecovery() {
        dropResumes(world.total, TradingState.HALTED);
        world.total.state = TradingState.HALTED;
        world.total.unconfirmedAccounts.addAll(world.accounts.keySet());
        orders.halt(world.total);
    }

    /** The engine itself stops a shard. */
    void halt(ModelShard shard) {
        halt(shard.scope);
    }

    void halt(ModelScope scope) {
        if (scope.state != TradingState.HALTED) {
            scope.state = TradingState.HALTED;
            orders.halt(scope);
        }
    }

    RejectReason setLimit(String person, Input.SetLimit set) {
        final ModelScope scope = world.scope(set.scope(), set.id());
        if (scope == null) {
            return RejectReason.UNKNOWN_SCOPE;
        }
        if (!permits(set.limit(), set.value()) || !isSetAlone(set.limit(), set.scope())) {
            return RejectReason.INVALID_VALUE;
        }
        final RejectReason reason = ModelLimits.whyNotEvaluable(world, scope, set.limit());
        if (reason != RejectReason.NONE && set.value() != RiskLimit.NONE) {
            return reason;
        }
        return isLooser(scope, set.limit(), set.value())
                ? propose(person, () -> apply(scope, set.limit(), set.value()))
                : apply(scope, set.limit(), set.value());
    }

    private static boolean permits(RiskLimit limit, long value) {
        final boolean isCounted = switch (limit) {
            case ORDERS_PER_WINDOW, CANCELS_PER_WINDOW, EXECUTIONS_PER_WINDOW -> true;
            default -> false;
        };
        return value >= RiskLimit.NONE && value <= (isCounted ? MOST_COUNTED : GREATEST);
    }

    /** What a shard must have is set together; of that, only the rate and its window make sense for other scopes. */
    private static boolean isSetAlone(RiskLimit limit, Scope scope) {
        return switch (limit) {
            case MAX_ORDER_LOTS,
                    MAX_ORDER_NOTIONAL_UNITS,
                    PRICE_COLLAR_PPM,
                    MAX_POSITION_LOTS,
                    STALE_AFTER_NS,
                    PLACE_WITHIN_NS -> false;
            case ORDERS_PER_WINDOW, WINDOW_NS -> scope != Scope.SHARD;
            default -> true;
        };
    }

    /** The first setting tightens; a window that nobody set is a second. */
    private static boolean isLooser(ModelScope scope, RiskLimit limit, long value) {
        if (limit == RiskLimit.DIFFERENCE_UNITS) {
            return value > Math.max(0, scope.limit(limit));
        }
        if (!scope.has(limit)) {
            return limit == RiskLimit.WINDOW_NS
                    && scope.kind != Scope.SHARD
                    && value != RiskLimit.NONE
                    && value < SECOND_NS;
        }
        final long old = scope.limit(limit);
        return switch (limit) {
            case WINDOW_NS, DUPLICATE_WINDOW_NS, LIQUIDATION_DISTANCE_PPM -> value < old;
            default -> value > old || (value == RiskLimit.NONE && old != RiskLimit.NONE);
        };
    }

    RejectReason setShardLimits(String person, Input.ShardLimits set) {
        final ModelShard shard = world.shards.get(set.shard());
        if (shard == null) {
            return RejectReason.UNKNOWN_SHARD;
        }
        boolean isLooser = false;
        for (int i = 0; i < set.values().size(); i++) {
            final RiskLimit limit = RiskLimit.values()[i];
            if (set.values().get(i) == RiskLimit.NONE
                    || !permits(limit, set.values().get(i))) {
                return RejectReason.INVALID_VALUE;
            }
            isLooser |= isLooser(shard.scope, limit, set.values().get(i));
        }
        dropLooserLimits(shard.scope, set);
        if (!isLooser) {
            return applyAll(shard.scope, set.values());
        }
        final RejectReason reason = propose(new Pending(person, set, () -> applyAll(shard.scope, set.values())));
        for (int i = 0; i < set.values().size(); i++) {
            final RiskLimit limit = RiskLimit.values()[i];
            if (!isLooser(shard.scope, limit, set.values().get(i))) {
                apply(shard.scope, limit, set.values().get(i));
            }
        }
        return reason;
    }

    private RejectReason applyAll(ModelScope scope, List<Long> values) {
        for (int i = 0; i < values.size(); i++) {
            apply(scope, RiskLimit.values()[i], values.get(i));
        }
        return RejectReason.NONE;
    }

    private RejectReason apply(ModelScope scope, RiskLimit limit, long value) {
        if (scope.limit(limit) != value) {
            scope.set(limit, value);
            if (!isReviewing && (limit == RiskLimit.DAILY_LOSS_UNITS || limit == RiskLimit.DRAWDOWN_UNITS)) {
                isReviewing = true;
                world.schedule(world.nowNs + SECOND_NS, Alarm.Kind.REVIEW, 0);
            }
        }
        return RejectReason.NONE;
    }

    RejectReason adjust(String person, Input.Adjust adjust) {
        return adjust(person, adjust, () -> {});
    }

    RejectReason adjust(String person, Input.Adjust adjust, Runnable onBooked) {
        if (world.scope(Scope.ACCOUNT, adjust.account()) == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (adjust.amount() == 0
                || adjust.amount() == Long.MIN_VALUE
                || adjust.asset().isEmpty()) {
            return RejectReason.INVALID_VALUE;
        }
        final LedgerKey from = new LedgerKey(LedgerKind.ADJUSTMENTS, adjust.account(), adjust.asset());
        final LedgerKey wallet = new LedgerKey(LedgerKind.WALLET, adjust.account(), adjust.asset());
        return propose(person, () -> {
            if (!world.ledger.move(from, wallet, whole(adjust.amount())).post()) {
                return RejectReason.CAPACITY;
            }
            onBooked.run();
            return RejectReason.NONE;
        });
    }

    RejectReason moveFunds(Input.MoveFunds move) {
        final ModelScope from = world.scope(move.scope(), move.from());
        final ModelScope to = world.scope(move.scope(), move.to());
        if (from == null || to == null) {
            return RejectReason.UNKNOWN_SCOPE;
        }
        final RiskLimit funds = RiskLimit.FUNDS_UNITS;
        final boolean isPossible = from != to
                && from.has(funds)
                && to.has(funds)
                && move.amount() > 0
                && move.amount() <= from.limit(funds)
                && whole(to.limit(funds)).add(whole(move.amount())).compareTo(whole(GREATEST)) <= 0;
        if (!isPossible) {
            return RejectReason.INVALID_VALUE;
        }
        apply(from, funds, from.limit(funds) - move.amount());
        return apply(to, funds, to.limit(funds) + move.amount());
    }

    /** Once a second: what each scope has lost since midnight, and since its highest profit. */
    void review() {
        world.schedule(world.nowNs + SECOND_NS, Alarm.Kind.REVIEW, 0);
        review(world.total);
        world.accountScopes.values().forEach(this::review);
        world.strategyScopes.values().forEach(this::review);
        world.shards.values().forEach(shard -> review(shard.scope));
        review(world.operators);
    }

    private void review(ModelScope scope) {
        final boolean isLimited = scope.has(RiskLimit.DAILY_LOSS_UNITS) || scope.has(RiskLimit.DRAWDOWN_UNITS);
        final BigInteger profit = isLimited ? world.values.profit(scope, Values.LAST) : null;
        if (profit == null) {
            return;
        }
        final long today = world.nowNs / DAY_NS;
        final boolean isFirst = scope.day == ModelScope.NEVER;
        scope.dayStart = isFirst || scope.day != today ? profit : scope.dayStart;
        scope.peak = isFirst ? profit : scope.peak.max(profit);
        scope.day = today;
        final boolean isLost = isMore(scope, RiskLimit.DAILY_LOSS_UNITS, scope.dayStart.subtract(profit))
                || isMore(scope, RiskLimit.DRAWDOWN_UNITS, scope.peak.subtract(profit));
        if (isLost) {
            halt(scope);
        }
    }

    private static boolean isMore(ModelScope scope, RiskLimit limit, BigInteger loss) {
        return scope.has(limit) && loss.compareTo(whole(scope.limit(limit))) > 0;
    }
}
