package io.lockstep.simulation.stops;

import io.lockstep.codecs.log.BotDecisionDecoder;
import io.lockstep.codecs.log.IntentKind;
import io.lockstep.codecs.outbox.BotLeaseInfoDecoder;
import io.lockstep.codecs.outbox.StrategyChangedDecoder;
import io.lockstep.codecs.outbox.StrategyState;
import io.lockstep.simulation.world.VirtualTime;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Reads from each decision of a bot where its stop must be. */
final class BotStops {
    private final CellRecord cell;
    private final Set<Integer> running = new HashSet<>();
    private final Map<Integer, Long> answeredPositions = new HashMap<>();

    BotStops(CellRecord cell) {
        this.cell = cell;
    }

    void onStrategy(StrategyChangedDecoder change) {
        if (change.state() == StrategyState.RUNNING) {
            running.add(change.strategyId());
        } else {
            running.remove(change.strategyId());
        }
    }

    /** A decision has applied if its response is the first with its log position. A late one may apply only in part. */
    void onResponse(Message input, BotLeaseInfoDecoder response) {
        final int owner = response.strategyId();
        final Long answered = answeredPositions.put(owner, response.position());
        if (input.template() != BotDecisionDecoder.TEMPLATE_ID
                || answered == null
                || answered == response.position()
                || !running.contains(owner)) {
            return;
        }
        final BotDecisionDecoder decision = input.as(new BotDecisionDecoder());
        final boolean isTimely = cell.verdicts.nowNs() - decision.eventTimeNs() < VirtualTime.SECOND;
        int side = 0;
        for (BotDecisionDecoder.IntentsDecoder intent : decision.intents()) {
            if (intent.shardId() < cell.shards.size()) {
                final Holding holding = cell.shards.get(intent.shardId()).holding(owner);
                side = intent.kind() == IntentKind.TARGET_LOTS ? Long.signum(intent.value()) : side;
                holding.requestedStopTicks =
                        isTimely && intent.kind() == IntentKind.STOP_LOSS ? side * intent.value() : 0;
                holding.isReceivedWithoutStop &= holding.requestedStopTicks == 0;
            }
        }
    }
}
