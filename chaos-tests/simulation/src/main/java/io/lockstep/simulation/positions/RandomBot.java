package io.lockstep.simulation.positions;

import io.lockstep.codecs.log.BotClaimEncoder;
import io.lockstep.codecs.log.BotDecisionEncoder;
import io.lockstep.codecs.log.DecisionEnd;
import io.lockstep.codecs.log.IntentKind;
import io.lockstep.simulation.harm.Owner;
import io.lockstep.simulation.world.SimulatedStrategies;
import io.lockstep.simulation.world.TradedWorld;
import io.lockstep.simulation.world.UnsequencedClient;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.simulation.world.World;
import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.bot.BotLease;
import io.lockstep.statemachine.engine.bot.BotStrategy;
import io.lockstep.statemachine.engine.portfolio.TradeRequest;
import java.util.SplittableRandom;

/** A bot whose decisions are sometimes late, repeated, or sent under its previous lease. Each message has a unique checkpoint. */
final class RandomBot {
    private final World world;

    private final UnsequencedClient client;
    private long position;
    private long messages;
    private int leverage;
    private boolean takesProfits;

    RandomBot(World world) {
        this.world = world;

        client = new UnsequencedClient(world.cluster());
    }

    void poll() {
        client.poll();
    }

    /**
     * Returns a description.
     *
     * @param isNearLimit whether the target gets a limit that the market is likely to reach
     */
    String act(int shardId, boolean isNearLimit, SplittableRandom random) {
        final BotStrategy bot = BotStrategy.of(world.engine().strategies().find(Traders.BOT));
        if (bot == null) {
            return "the bot is undefined";
        }
        final BotLease lease = bot.lease();
        if (lease.isOnline()) {
            return decide(lease, shardId, isNearLimit, random);
        }
        client.say(client.begin(new BotClaimEncoder())
                .strategyId(Traders.BOT)
                .writerId(lease.epoch() + 1)
                .previousEpoch(lease.epoch()));
        return "the bot claims its lease";
    }

    private String decide(BotLease lease, int shardId, boolean isNearLimit, SplittableRandom random) {
        final long nowNs = world.time().nowNs();
        position = rarely(random) ? position : nowNs;
        final BotDecisionEncoder decision = client.begin(new BotDecisionEncoder())
                .strategyId(Traders.BOT)
                .epoch(lease.epoch() - (rarely(random) ? 1 : 0))
                .sequence(lease.sequence() + 1)
                .position(position)
                .eventTimeNs(nowNs - (rarely(random) ? 3_600 * VirtualTime.SECOND : 0))
                .checkpointBytes(Long.BYTES)
                .end(rarely(random) ? DecisionEnd.RELEASE : DecisionEnd.COMMIT);

        final int side = TradedWorld.isSpot(shardId) || random.nextBoolean() ? 1 : -1;
        final long ticks = world.market().bidTicks(shardId);
        final long lots = side * random.nextLong(100, 600);
        final long stopTicks = ticks - side * random.nextLong(ticks / 1_000, ticks / 100);
        final boolean canAdjust = world.engine().levels().has(Behaviour.ADJUSTABLE_TRADES);
        final boolean resizes = canAdjust && random.nextInt(4) == 0;
        final boolean hasLimit = canAdjust && (isNearLimit || random.nextInt(3) == 0);
        final long rangeTicks = ticks / (isNearLimit ? 12_000 : 500);
        final boolean reprices = hasLimit && isNearLimit && random.nextInt(3) == 0;
        final var intents = intents(
                decision, shardId, (resizes ? 1 : takesProfits ? 3 : 2) + (hasLimit ? 1 : 0) + (reprices ? 1 : 0));
        put(intents, resizes ? IntentKind.RESIZE : IntentKind.TARGET_LOTS, shardId, lots, 0);
        if (hasLimit) {
            put(
                    intents,
                    random.nextBoolean() ? IntentKind.LIMIT_OR_MARKET : IntentKind.LIMIT_OR_CANCEL,
                    shardId,
                    ticks + random.nextLong(-rangeTicks, rangeTicks),
                    random.nextLong(1, SimulatedStrategies.MAX_LIMIT_TIMEOUT.toNanos()));
        }
        if (reprices) {
            put(
                    intents,
                    IntentKind.REPRICE,
                    shardId,
                    random.nextBoolean() ? TradeRequest.BEST_BID : TradeRequest.BEST_ASK,
                    0);
        }
        if (!resizes && takesProfits) {
            put(intents, IntentKind.TAKE_PROFIT, shardId, 2 * ticks - stopTicks, 0);
        }
        if (!resizes) {
            put(intents, IntentKind.STOP_LOSS, shardId, stopTicks, 0);
        }
        commit(decision);
        return (resizes ? "the bot resizes to " : "the bot targets ") + TradedWorld.quantity(lots) + " on shard "
                + shardId + (hasLimit ? " with a limit" : "")
                + (resizes ? "" : ", stop " + TradedWorld.price(stopTicks));
    }

    void useTakeProfits() {
        takesProfits = true;
    }

    void useLeverage(int value) {
        leverage = value;
    }

    /** Adds to its position with a limit that the market is unlikely to reach, and then at market. Returns a description. */
    String add(int shardId, SplittableRandom random) {
        final BotStrategy bot = BotStrategy.of(world.engine().strategies().find(Traders.BOT));
        final long held = new Owner(shardId, Traders.BOT).lots(world.engine());
        if (bot == null
                || !bot.lease().isOnline()
                || held == 0
                || !world.engine().levels().has(Behaviour.ADJUSTABLE_TRADES)) {
            return act(shardId, false, random);
        }
        position = world.time().nowNs();
        final BotDecisionEncoder decision = client.begin(new BotDecisionEncoder())
                .strategyId(Traders.BOT)
                .epoch(bot.lease().epoch())
                .sequence(bot.lease().sequence() + 1)
                .position(position)
                .eventTimeNs(position)
                .checkpointBytes(Long.BYTES)
                .end(DecisionEnd.COMMIT);
        final long lots = held + Long.signum(held) * random.nextLong(100, 300);
        final long ticks = world.market().bidTicks(shardId);
        final var intents = intents(decision, shardId, 2);
        put(intents, IntentKind.RESIZE, shardId, lots, 0);
        put(
                intents,
                IntentKind.LIMIT_OR_MARKET,
                shardId,
                ticks - Long.signum(held) * ticks / 1_000,
                random.nextLong(1, SimulatedStrategies.MAX_LIMIT_TIMEOUT.toNanos()));
        commit(decision);
        return "the bot adds up to " + TradedWorld.quantity(lots) + " on shard " + shardId + " with a limit";
    }

    private BotDecisionEncoder.IntentsEncoder intents(BotDecisionEncoder decision, int shardId, int count) {
        if (leverage == 0 || TradedWorld.isSpot(shardId)) {
            return decision.intentsCount(count);
        }
        return decision.intentsCount(count + 1)
                .next()
                .kind(IntentKind.LEVERAGE)
                .shardId(shardId)
                .value(leverage)
                .priceTicks(0)
                .key(0);
    }

    private static void put(
            BotDecisionEncoder.IntentsEncoder intents, IntentKind kind, int shardId, long value, long key) {
        intents.next().kind(kind).shardId(shardId).value(value).priceTicks(0).key(key);
    }

    private void commit(BotDecisionEncoder decision) {
        decision.reasonsCount(0);
        decision.checkpointCount(1).next().word(++messages);
        client.say(decision);
    }

    private static boolean rarely(SplittableRandom random) {
        return random.nextInt(8) == 0;
    }
}
