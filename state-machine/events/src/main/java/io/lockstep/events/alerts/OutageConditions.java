package io.lockstep.events.alerts;

import io.lockstep.events.stream.EventContext;
import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.IdleShards;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.bot.BotStrategy;
import io.lockstep.statemachine.engine.deployment.Deployment;
import io.lockstep.statemachine.engine.deployment.DeploymentDesk;
import io.lockstep.statemachine.engine.outbox.Account;
import io.lockstep.statemachine.engine.outbox.OutboxEntry;
import io.lockstep.statemachine.engine.risk.DiskSpace;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import io.lockstep.statemachine.headline.ClockLead;
import io.lockstep.statemachine.wire.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Finds stale market data, unreachable venues, orders in doubt, offline bots and low disk space in the engine's state. */
final class OutageConditions {
    /** A venue that works responds to an order or cancel much sooner. */
    private static final long RESPONSE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);

    private final EngineState state;
    private final Names names;
    private final ScopeLabels labels;

    OutageConditions(EventContext context) {
        state = context.state();
        names = context.names();
        labels = new ScopeLabels(context);
    }

    /** @param disconnectedAccounts those whose gateway reports that it has no connection to the venue */
    void addTo(List<Alert> alerts, Set<Integer> disconnectedAccounts, IntFunction<String> memberAddress) {
        final Map<Integer, List<Shard>> staleByInstrument = new TreeMap<>();
        for (final Shard shard : labels.shards()) {
            if (IdleShards.isDormant(shard)) {
                continue;
            }
            if (isStale(shard)) {
                staleByInstrument
                        .computeIfAbsent(shard.instrument().instrumentId(), _ -> new ArrayList<>())
                        .add(shard);
            }
            if (shard.inDoubt() > 0) {
                alerts.add(doubt(shard));
            }
        }
        staleByInstrument.forEach((id, shards) -> alerts.add(staleFeed(names.instrument(id), shards)));
        for (final Account account : ScopeLabels.present(state.accounts().end(), state.accounts()::find)) {
            final String problem = venueProblem(account, disconnectedAccounts);
            if (problem != null && account.shardCount() > 0) {
                alerts.add(venueDown(account.accountId(), problem));
            }
        }
        addDisks(alerts, memberAddress);
        addBots(alerts);
        if (state.clock().aheadNs() > 0) {
            alerts.add(new Alert(
                    Topic.CLOCK,
                    "ahead",
                    Severity.WARNING,
                    List.of(),
                    ClockLead.TITLE,
                    ClockLead.advice(state.clock().aheadNs())));
        }
    }

    /** A supervised bot that fails at its start has a deployment, but no strategy yet. */
    private void addBots(List<Alert> alerts) {
        final Set<String> expected = new TreeSet<>();
        ScopeLabels.present(state.deployments().size(), state.deployments()::get).stream()
                .filter(Deployment::isStarted)
                .forEach(each -> expected.add(each.name()));
        labels.strategies().stream()
                .filter(slot -> BotStrategy.of(slot) != null
                        && slot.state() == StrategyState.RUNNING
                        && state.deployments().find(slot.name()) == null)
                .forEach(slot -> expected.add(slot.name()));
        for (final String name : expected) {
            final StrategySlot slot = DeploymentDesk.strategyOf(state, name);
            final BotStrategy bot = BotStrategy.of(slot);
            if (bot == null || !bot.lease().isOnline()) {
                alerts.add(
                        new Alert(
                                Topic.BOT_DOWN,
                                name,
                                Severity.CRITICAL,
                                slot == null
                                        ? List.of("strategy:" + name)
                                        : labels.of(Scope.STRATEGY, slot.strategyId()),
                                "Bot " + name + " is not running",
                                "It makes no decisions, but its stops stay in the engine. Check its process and log; the dashboard's Bots page shows those of a supervised bot."));
            }
        }
    }

    private boolean isStale(Shard shard) {
        final boolean hasMaxAge = shard.scope().limits().has(RiskLimit.STALE_AFTER_NS);
        return !shard.book()
                .isFresh(state.clock().nowNs(), hasMaxAge ? shard.limit(RiskLimit.STALE_AFTER_NS) : Long.MAX_VALUE);
    }

    private Alert staleFeed(String instrument, List<Shard> shards) {
        return new Alert(
                Topic.STALE_FEED,
                instrument,
                Severity.WARNING,
                labels.of(shards),
                "Market data of " + instrument + " is stale",
                "New orders are rejected, and "
                        + (state.levels().has(Behaviour.STALE_QUOTES)
                                ? "strategies' limit entries are cancelled once no feed is left. Other"
                                : "open")
                        + " orders stay at the venue. Check the feed's /status and log.");
    }

    private Alert doubt(Shard shard) {
        final String name = names.shard(shard.shardId());
        return new Alert(
                Topic.ORDER_IN_DOUBT,
                name,
                Severity.CRITICAL,
                labels.of(List.of(shard)),
                "An order on " + name + " is in doubt",
                "Orders without a definite response from the venue: " + shard.inDoubt()
                        + ". The shard takes no new risk until the gateway has found their outcome.");
    }

    private @Nullable String venueProblem(Account account, Set<Integer> disconnectedAccounts) {
        final OutboxEntry oldest = account.firstUnsettled();
        if (!account.isLeased()) {
            return "No gateway holds the account's lease.";
        } else if (disconnectedAccounts.contains(account.accountId())) {
            return "Gateway " + account.holderGatewayId() + " has no connection to the venue.";
        } else if (oldest != null && state.clock().wallNs() - oldest.committedNs() > RESPONSE_TIMEOUT_NS) {
            return "A request for order " + oldest.order().orderId() + " has no response from the venue.";
        }
        return null;
    }

    private Alert venueDown(int accountId, String problem) {
        return new Alert(
                Topic.VENUE_DOWN,
                "account-" + accountId,
                Severity.CRITICAL,
                labels.of(Scope.ACCOUNT, accountId),
                "The venue of account " + accountId + " is unreachable",
                problem + " Orders and cancels may not reach the venue. Check the gateway's /status and log.");
    }

    private void addDisks(List<Alert> alerts, IntFunction<String> memberAddress) {
        for (int id = 0; id < Levels.MEMBERS; id++) {
            final DiskSpace space = state.disks().of(id);
            if (space != DiskSpace.ENOUGH) {
                alerts.add(new Alert(
                        Topic.LOW_DISK,
                        "member-" + id,
                        space == DiskSpace.LITTLE ? Severity.WARNING : Severity.CRITICAL,
                        List.of(),
                        "The disk of member " + id
                                + (space == DiskSpace.LITTLE ? " is low on space" : " is nearly full"),
                        "Free space on it. The member's /health names the disk." + memberAddress.apply(id)));
            }
        }
        if (state.disks().ofMajority() != DiskSpace.ENOUGH) {
            alerts.add(new Alert(
                    Topic.LOW_DISK,
                    "majority",
                    Severity.CRITICAL,
                    List.of(),
                    "Trading is reduce-only: most members are low on disk space",
                    "Only orders that reduce a position are accepted until space is freed."));
        }
    }
}
