package io.lockstep.events.alerts;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.protection.Protection;
import io.lockstep.statemachine.engine.risk.Margins;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.venue.MarginStatus;
import io.lockstep.statemachine.wire.Names;
import java.util.List;
import java.util.stream.Stream;

/** Finds leverage that the venue has not set, and stops that a liquidation would precede. */
record MarginAlerts(EngineState state, Names names, ScopeLabels labels) {
    void addTo(List<Alert> alerts) {
        final Margins margins = new Margins(state);
        final Protection protection = new Protection(state);
        for (final Shard shard : labels.shards()) {
            final MarginStatus status = MarginStatus.of(margins, shard);
            final int id = shard.shardId();
            if (status.differs()
                    || (status.isPending()
                            && state.clock().nowNs() > shard.leverageRequest().deadlineNs())) {
                alerts.add(alert(
                        id,
                        "leverage",
                        "The leverage of %s is not the requested one",
                        status.text() + ". Entries are rejected, and exits work. See ops/docs/trading/leverage.md."));
            }
            if (status.liquidationTicks() > 0
                    && Stream.of(protection.positions(shard))
                            .anyMatch(each ->
                                    status.preempts(each, shard.position().lots()))) {
                alerts.add(alert(
                        id,
                        "liquidation",
                        "A stop or backstop on %s lies beyond the liquidation price",
                        "The venue liquidates the position near " + names.price(id, status.liquidationTicks())
                                + ". Move the stop nearer, lower the leverage, or reduce the position."));
            }
        }
    }

    private Alert alert(int shardId, String kind, String title, String text) {
        final String name = names.shard(shardId);
        return new Alert(
                Topic.MARGIN,
                name + "/" + kind,
                Severity.WARNING,
                labels.of(Scope.SHARD, shardId),
                title.replace("%s", name),
                text);
    }
}
