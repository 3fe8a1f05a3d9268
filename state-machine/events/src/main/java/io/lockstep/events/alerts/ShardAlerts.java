package io.lockstep.events.alerts;

import io.lockstep.events.EpochNanos;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.portfolio.StrategyPortfolio;
import io.lockstep.statemachine.engine.risk.Margins;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.venue.MarginStatus;
import io.lockstep.statemachine.headline.MarginNeed;
import io.lockstep.statemachine.headline.ShardWarning;
import io.lockstep.statemachine.wire.Names;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** Turns each {@link ShardWarning} into an alert, with its figures, and finds the strategies whose shards are no longer selected anew. */
record ShardAlerts(EngineState state, Names names, ScopeLabels labels) {
    private static final String NEAR_LIQUIDATION = "/near-liquidation";

    void addTo(List<Alert> alerts, AlertTracker tracker) {
        final ShardWarning.Finder finder = new ShardWarning.Finder(state);
        for (final Shard shard : labels.shards()) {
            finder.of(shard).forEach(warning -> alerts.add(alert(shard, warning)));
            if (shard.position().units() != 0 && shard.leverage() > 0) {
                keepNearLiquidation(alerts, shard, tracker);
            }
        }
        for (final StrategySlot slot : labels.strategies()) {
            final StrategyPortfolio portfolio = slot.portfolio();
            if (portfolio != null
                    && !slot.isStopped()
                    && portfolio.rules().pairs().isOverdue(state.clock().nowNs())) {
                alerts.add(overduePairList(slot));
            }
        }
    }

    /** The alert ends only at a known distance of 1.25 times its threshold, so that neither price noise nor a stale price resolves it. */
    private void keepNearLiquidation(List<Alert> alerts, Shard shard, AlertTracker tracker) {
        final String subject = names.shard(shard.shardId()) + NEAR_LIQUIDATION;
        if (!tracker.isFiring(Alert.key(Topic.MARGIN, subject))) {
            return;
        }
        final Margins margins = new Margins(state);
        final long distancePpm = margins.knownDistancePpm(shard);
        final long warningPpm = MarginNeed.warningPpm(shard);
        if (margins.liquidationDistancePpm(shard) == Money.OVERFLOW) {
            alerts.add(alert(shard, ShardWarning.NEAR_LIQUIDATION, Topic.MARGIN, subject, "Its price is stale. "));
        } else if (distancePpm >= warningPpm && distancePpm < warningPpm * 5 / 4) {
            alerts.add(alert(shard, ShardWarning.NEAR_LIQUIDATION));
        }
    }

    private Alert overduePairList(StrategySlot slot) {
        return new Alert(
                Topic.STALE_FEED,
                slot.name() + "/pair-list",
                Severity.WARNING,
                labels.of(Scope.STRATEGY, slot.strategyId()),
                "The pair list of " + slot.name() + " is overdue",
                "Its last selection stays, and open trades are managed as before. The first feed's log has the cause.");
    }

    private Alert alert(Shard shard, ShardWarning warning) {
        final int id = shard.shardId();
        final String name = names.shard(id);
        final MarginStatus margin = new Margins(state).status(shard);
        return switch (warning) {
            case REMAINDER -> alert(shard, warning, Topic.ACCOUNT, "remainder-" + name, "");
            case HEDGE_REST -> alert(shard, warning, Topic.ACCOUNT, name + "/rest", "");
            case DIFFERENT_ASSETS ->
                alert(shard, warning, Topic.HEDGE_BLOCKED, name + "/assets", ShardWarning.legPrices(state, shard));
            case DELISTING -> delisting(shard);
            case UNREADABLE_RULES -> alert(shard, warning, Topic.DELISTING, name + "/rules", "");
            case CLOSED -> alert(shard, warning, Topic.DELISTING, name + "/closed", "");
            case LEVERAGE -> alert(shard, warning, Topic.MARGIN, name + "/leverage", margin.text() + ". ");
            case INHERITED_LEVERAGE -> alert(shard, warning, Topic.MARGIN, name + "/inherited-leverage", "");
            case NEAR_LIQUIDATION ->
                alert(
                        shard,
                        warning,
                        Topic.MARGIN,
                        name + NEAR_LIQUIDATION,
                        MarginNeed.of(state, shard).text() + " ");
            case LIQUIDATION ->
                alert(
                        shard,
                        warning,
                        Topic.MARGIN,
                        name + "/liquidation",
                        "The venue liquidates the position near " + names.price(id, margin.liquidationTicks()) + ". ");
        };
    }

    private Alert alert(Shard shard, ShardWarning warning, Topic topic, String key, String detail) {
        return new Alert(
                topic,
                key,
                Severity.WARNING,
                labels.of(Scope.SHARD, shard.shardId()),
                warning.title(names.shard(shard.shardId())),
                detail + warning.advice());
    }

    private Alert delisting(Shard shard) {
        final Instrument instrument = shard.instrument();
        final boolean blocksEntries = instrument.rejectsEntries(state.levels());
        return new Alert(
                Topic.DELISTING,
                names.shard(shard.shardId()),
                Severity.WARNING,
                labels.of(Scope.SHARD, shard.shardId()),
                "Trading in " + names.instrument(instrument.instrumentId()) + " ends at "
                        + EpochNanos.toInstant(instrument.expiryNs()).truncatedTo(ChronoUnit.MILLIS),
                (blocksEntries ? "Entries are rejected. " : "") + ShardWarning.DELISTING.advice());
    }
}
