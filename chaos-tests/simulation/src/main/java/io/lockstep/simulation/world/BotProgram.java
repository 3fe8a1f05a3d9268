package io.lockstep.simulation.world;

import io.lockstep.codecs.log.BotClaimEncoder;
import io.lockstep.codecs.log.BotDecisionEncoder;
import io.lockstep.codecs.log.DecisionEnd;
import io.lockstep.simulation.programs.Intent;
import io.lockstep.simulation.programs.RandomDecision;
import io.lockstep.simulation.programs.Style;
import io.lockstep.statemachine.engine.bot.BotLease;
import io.lockstep.statemachine.engine.bot.BotStrategy;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import java.util.List;

/** A bot that sends each {@link RandomDecision} as intents. Some of its decisions are stale. */
final class BotProgram {
    private final World world;
    private final UnsequencedClient client;
    private final Style style;

    BotProgram(World world, Style style) {
        this.world = world;
        this.style = style;
        client = new UnsequencedClient(world.cluster());
    }

    void poll() {
        client.poll();
    }

    /** Without its lease, it claims that instead. */
    void decide(int shardId, long seed) {
        final StrategySlot slot = world.engine().strategies().find(Programs.BOT);
        final BotStrategy bot = BotStrategy.of(slot);
        if (slot == null || bot == null) {
            return;
        }
        final BotLease lease = bot.lease();
        if (!lease.isOnline()) {
            client.say(client.begin(new BotClaimEncoder())
                    .strategyId(Programs.BOT)
                    .writerId(lease.epoch() + 1)
                    .previousEpoch(lease.epoch()));
            return;
        }
        final long nowNs = world.time().nowNs();
        final BotDecisionEncoder decision = client.begin(new BotDecisionEncoder())
                .strategyId(Programs.BOT)
                .epoch(lease.epoch())
                .sequence(lease.sequence() + 1)
                .position(nowNs)
                .eventTimeNs(nowNs - (seed % 10 == 0 ? 3_600 * VirtualTime.SECOND : 0))
                .checkpointBytes(0)
                .end(DecisionEnd.COMMIT);
        final List<Intent> intents = RandomDecision.draw(Programs.BOT, slot.shards(), style, shardId, seed);
        final var group = decision.intentsCount(intents.size());
        intents.forEach(each -> group.next()
                .kind(io.lockstep.codecs.log.IntentKind.valueOf(each.kind().name()))
                .shardId(each.shardId())
                .value(each.value())
                .priceTicks(each.priceTicks())
                .key(each.key()));
        decision.reasonsCount(0);
        decision.checkpointCount(0);
        client.say(decision);
    }
}
