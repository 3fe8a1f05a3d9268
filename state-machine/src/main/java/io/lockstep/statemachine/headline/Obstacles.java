package io.lockstep.statemachine.headline;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.bot.BotStrategy;
import io.lockstep.statemachine.engine.deployment.Deployment;
import io.lockstep.statemachine.engine.deployment.DeploymentDesk;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.market.InstrumentStatus;
import io.lockstep.statemachine.engine.outbox.Account;
import io.lockstep.statemachine.engine.portfolio.StrategyPortfolio;
import io.lockstep.statemachine.engine.protection.OwnerStops;
import io.lockstep.statemachine.engine.risk.PendingChange;
import io.lockstep.statemachine.engine.risk.Portfolio;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.RiskScope;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.risk.StateCause;
import io.lockstep.statemachine.engine.risk.Supervision;
import io.lockstep.statemachine.engine.risk.TermsChange;
import io.lockstep.statemachine.engine.risk.TradingState;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import io.lockstep.statemachine.engine.venue.LeverageRequest;
import io.lockstep.statemachine.engine.venue.SharedLeverage;
import io.lockstep.statemachine.wire.Names;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds in the engine's state what would stop any entry. Limits that depend on the order are not considered. */
public final class Obstacles {
    private record Found(
            Obstacle obstacle, String subject, @Nullable Long changeId) {
        Found(Obstacle obstacle, String subject) {
            this(obstacle, subject, null);
        }
    }

    private final EngineState state;
    private final Names names;
    private final Map<RiskScope, Optional<Shard>> unpriced = new HashMap<>();

    private Obstacles(EngineState state) {
        this.state = state;
        names = new Names(state);
    }

    public static List<ShardGroup> of(EngineState state) {
        final Obstacles obstacles = new Obstacles(state);
        final Map<ShardGroup, Integer> counts = new LinkedHashMap<>();
        for (int id = 0; id < state.strategies().end(); id++) {
            final StrategySlot slot = state.strategies().find(id);
            for (int leg = 0;
                    slot != null && !slot.isRetired() && leg < slot.shards().end();
                    leg++) {
                final Found found = obstacles.find(slot, leg);
                final int accountId = slot.shards().get(leg).account().accountId();
                counts.merge(
                        new ShardGroup(slot.name(), accountId, found.obstacle(), found.subject(), 0, found.changeId()),
                        1,
                        Integer::sum);
            }
        }
        for (int i = 0; i < state.deployments().size(); i++) {
            final Deployment bot = state.deployments().get(i);
            if (bot.isStarted() && DeploymentDesk.strategyOf(state, bot.name()) == null) {
                counts.put(
                        new ShardGroup(bot.name(), ShardGroup.NO_ACCOUNT, Obstacle.BOT_OFFLINE, bot.name(), 0, null),
                        1);
            }
        }
        return counts.entrySet().stream()
                .map(each -> each.getKey().withCount(each.getValue()))
                .toList();
    }

    /** A hedged position trades on both legs or on neither. */
    private Found find(StrategySlot slot, int leg) {
        final Found own = findAlone(slot, leg);
        final HedgedPosition hedge = slot.shards().get(leg).owners().hedge(slot.strategyId());
        if (hedge == null || own.obstacle() != Obstacle.NONE) {
            return own;
        } else if (hedge.isPaused()) {
            return new Found(Obstacle.HEDGE_PAUSED, slot.name());
        }
        return IntStream.range(0, slot.shards().end())
                .filter(other -> other != leg
                        && hedge.equals(slot.shards().get(other).owners().hedge(slot.strategyId())))
                .mapToObj(other -> findAlone(slot, other))
                .filter(found -> found.obstacle() != Obstacle.NONE)
                .findFirst()
                .orElseGet(() -> hedge.obstacle() == RejectReason.NONE
                        ? own
                        : new Found(
                                Obstacle.HEDGE_BLOCKED,
                                names.shard(hedge.blockedLeg().shard().shardId()) + " " + hedge.obstacle()));
    }

    private Found findAlone(StrategySlot slot, int leg) {
        final Obstacle own = ofStrategy(slot);
        if (own != Obstacle.NONE) {
            return new Found(own, slot.name());
        }
        final Shard shard = slot.shards().get(leg);
        for (final RiskScope scope : state.scopes().of(shard, slot.strategyId())) {
            if (scope.state() != TradingState.ACTIVE) {
                return new Found(ofRestricted(scope), name(scope), requestToResume(scope, shard));
            }
        }
        final Obstacle ofAccount = ofAccount(shard);
        if (ofAccount != Obstacle.NONE) {
            return new Found(ofAccount, "account " + shard.account().accountId());
        }
        final StrategyPortfolio portfolio = slot.portfolio();
        final Obstacle ofShard = ofShard(shard, slot.strategyId(), portfolio == null || portfolio.legs()[leg].isWarm());
        if (ofShard != Obstacle.NONE) {
            return new Found(ofShard, names.shard(shard.shardId()));
        } else if (portfolio != null
                && portfolio.rules().pairs().exists()
                && portfolio.rules().pairs().count() == 0) {
            return new Found(Obstacle.NO_PAIRS, "");
        }
        return Stream.of(state.scopes().of(shard, slot.strategyId()))
                .flatMap(scope -> unpriced.computeIfAbsent(scope, this::findUnpriced).stream())
                .findFirst()
                .map(stale -> new Found(Obstacle.STALE_VALUATION, names.shard(stale.shardId())))
                .orElse(new Found(Obstacle.NONE, ""));
    }

    private Optional<Shard> findUnpriced(RiskScope scope) {
        final boolean hasFunds = scope.limits().has(RiskLimit.FUNDS_UNITS);
        if (!scope.limits().limitExposure()) {
            return Optional.empty();
        }
        final Portfolio portfolio = new Portfolio(state);
        return IntStream.range(0, state.shards().end())
                .mapToObj(state.shards()::find)
                .filter(shard -> shard != null && portfolio.lacksPrice(scope, shard, hasFunds))
                .findFirst();
    }

    private Obstacle ofStrategy(StrategySlot slot) {
        final BotStrategy bot = BotStrategy.of(slot);
        final Deployment deployment = state.deployments().find(slot.name());
        final boolean isOffline = bot != null && !bot.lease().isOnline();
        if (isOffline && deployment != null && slot.state() != StrategyState.FAULTED) {
            return deployment.isStarted() ? Obstacle.BOT_OFFLINE : Obstacle.BOT_STOPPED;
        }
        return switch (slot.state()) {
            case STOPPED -> bot != null && bot.awaitsFirstStart() ? Obstacle.BOT_CATCHING_UP : Obstacle.STOPPED;
            case PAUSED -> Obstacle.PAUSED;
            case EXITING -> Obstacle.EXITING;
            case FAULTED -> Obstacle.FAULTED;
            case RUNNING -> isOffline ? Obstacle.BOT_OFFLINE : bot == null ? Obstacle.NONE : ofOnlineBot(bot);
        };
    }

    private static Obstacle ofOnlineBot(BotStrategy bot) {
        return switch (bot.restriction()) {
            case DRY_RUN -> Obstacle.BOT_DRY_RUN;
            case NO_SELECTION -> Obstacle.BOT_NO_SELECTION;
            case NONE -> bot.isCatchingUp() ? Obstacle.BOT_CATCHING_UP : Obstacle.NONE;
        };
    }

    private Obstacle ofRestricted(RiskScope scope) {
        return switch (Objects.requireNonNullElse(scope.cause(), StateCause.COMMAND)) {
            case COMMAND -> scope.suspendsExits() ? Obstacle.KILLED : Obstacle.REDUCE_ONLY;
            case DAILY_LOSS ->
                Supervision.resumesAtMidnight(state, scope) ? Obstacle.DAILY_LOSS_UNTIL_MIDNIGHT : Obstacle.DAILY_LOSS;
            case DRAWDOWN -> Obstacle.DRAWDOWN;
            case DIFFERENCE -> Obstacle.DIFFERENCE;
            case LOG_LOSS, SEND_JOURNAL_LOSS -> Obstacle.RECOVERY;
            default -> Obstacle.RESTRICTED;
        };
    }

    private @Nullable Long requestToResume(RiskScope scope, Shard shard) {
        final var pending = state.changes().pending();
        return IntStream.range(0, pending.end())
                .mapToObj(pending::find)
                .filter(Objects::nonNull)
                .filter(change -> resumes(change.wanted(), scope, shard))
                .map(PendingChange::changeId)
                .findFirst()
                .orElse(null);
    }

    private static boolean resumes(PendingChange.Wanted wanted, RiskScope scope, Shard shard) {
        final boolean isSameScope = wanted.scope() == scope.kind() && wanted.scopeId() == scope.id();
        final boolean coversShard = wanted.scope() == Scope.TOTAL
                || (wanted.scope() == Scope.ACCOUNT
                        && wanted.scopeId() == shard.account().accountId());
        return switch (wanted) {
            case PendingChange.NewState to -> isSameScope && to.state() == TradingState.ACTIVE;
            case TermsChange.Resumption _ -> isSameScope || (coversShard && scope.cause() == StateCause.DIFFERENCE);
            default -> false;
        };
    }

    private String name(RiskScope scope) {
        return switch (scope.kind()) {
            case TOTAL -> Obstacle.WHOLE_CELL;
            case SHARD -> "shard " + names.shard(scope.id());
            case ACCOUNT, STRATEGY -> names.scope(scope.kind().name(), scope.id());
        };
    }

    private Obstacle ofAccount(Shard shard) {
        final Account account = shard.account();
        if (state.scopes().atMost() != TradingState.ACTIVE) {
            return Obstacle.LOW_DISK_SPACE;
        } else if (!account.isLeased()) {
            return Obstacle.NO_GATEWAY;
        } else if (account.hasKillFile(shard.shardId())) {
            return Obstacle.KILL_FILE;
        } else if (account.isRefused()) {
            return Obstacle.GATEWAY_NOT_TRADING;
        }
        return state.scopes().budget().expiresNs(account.accountId())
                        > state.clock().nowNs()
                ? Obstacle.NONE
                : Obstacle.NO_BUDGET;
    }

    private Obstacle ofShard(Shard shard, int strategyId, boolean isWarm) {
        final long nowNs = state.clock().nowNs();
        final Instrument instrument = shard.instrument();
        if (!shard.scope().limits().isComplete()) {
            return Obstacle.NO_LIMITS;
        } else if (instrument.status() != InstrumentStatus.TRADING
                || (instrument.expiryNs() != 0 && nowNs >= instrument.expiryNs())) {
            return Obstacle.INSTRUMENT_CLOSED;
        } else if (instrument.rejectsEntries(state.levels())) {
            return instrument.hasUnreadableRules() ? Obstacle.UNREADABLE_RULES : Obstacle.DELISTING;
        } else if (SharedLeverage.isBlocked(state.shards(), shard, strategyId)) {
            return Obstacle.SHARED_LEVERAGE;
        } else if (!SharedLeverage.differsFor(shard, strategyId) && hasWrongLeverage(shard, strategyId)) {
            return Obstacle.LEVERAGE;
        } else if (!shard.book().isFresh(nowNs, shard.limit(RiskLimit.STALE_AFTER_NS))) {
            return Obstacle.STALE_PRICES;
        } else if (shard.lacksLivePrices()) {
            return Obstacle.PRICES_NOT_LIVE;
        } else if (shard.owners().unowned().exists()) {
            return Obstacle.UNOWNED_POSITION;
        } else if (shard.inDoubt() > 0
                || state.recovery().awaitsComparison(shard.account().accountId())) {
            return Obstacle.IN_DOUBT;
        } else if (OwnerStops.areBackstopsTaken(state.scopes(), shard, strategyId)) {
            return Obstacle.SHARED_BACKSTOP;
        }
        return isWarm ? Obstacle.NONE : Obstacle.WARMING_UP;
    }

    private boolean hasWrongLeverage(Shard shard, int strategyId) {
        final LeverageRequest request = shard.leverageRequest();
        final long max = RiskLimit.MAX_LEVERAGE.tightestOf(state.scopes().of(shard, strategyId));
        return request.isPending()
                ? state.clock().nowNs() >= request.deadlineNs()
                : (request.exists() && !request.isMetBy(shard)) || (max != RiskLimit.NONE && shard.leverage() > max);
    }
}
