package io.lockstep.backtest.fork;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.bot.BotStrategy;
import io.lockstep.statemachine.engine.risk.TradingState;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Finds the periods in which a live strategy could not trade freely. */
public final class OutageMonitor {
    /** The resolution of outages, except those of a bot. */
    public static final long CHECK_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** A bot confirms its position in the log every second. */
    private static final long BOT_LAG_NS = TimeUnit.MILLISECONDS.toNanos(2_500);

    public static final String CELL_DOWN = "cell down";

    /** A period with one reason. Those of the same reason do not overlap. */
    public record Outage(String reason, Set<Integer> shardIds, long fromNs, long toNs) {}

    private final Consumer<Outage> ended;
    private final Map<String, Outage> open = new TreeMap<>();
    private long checkedNs;

    // The log entry that the bot is expected to confirm next.
    private long awaitedPosition;
    private long awaitedNs;

    /** Whether the last confirmation was late, so that the bot may still be working through its backlog. */
    private boolean isCatchingUp;

    public OutageMonitor(long startNs, Consumer<Outage> ended) {
        this.ended = ended;
        checkedNs = startNs;
        awaitedNs = startNs;
    }

    /** To be called after each entry. */
    public void check(LiveStrategy live, long position) {
        final long nowNs = live.state().clock().nowNs();
        if (nowNs - checkedNs > ForkedCell.OUTAGE_NS) {
            ended.accept(new Outage(CELL_DOWN, Set.copyOf(live.shardIds()), checkedNs, nowNs));
            checkedNs = nowNs - CHECK_NS;
            awaitedNs = nowNs;
            awaitedPosition = position;
        }
        // A shorter gap in the log, such as a failover, is not the strategy's lag either.
        awaitedNs += Math.max(0, nowNs - checkedNs - 2 * CHECK_NS);
        final BotStrategy bot = BotStrategy.of(live.slot());
        if (bot == null || bot.checkpoint().position() >= awaitedPosition) {
            isCatchingUp = nowNs - awaitedNs > BOT_LAG_NS;
            awaitedPosition = position;
            awaitedNs = nowNs;
        }
        if (nowNs - checkedNs >= CHECK_NS) {
            live.shards().forEach(shard -> check(live, shard, nowNs));
            for (final Outage outage : ongoing()) {
                if (outage.toNs < nowNs) {
                    open.remove(outage.reason);
                    ended.accept(new Outage(outage.reason, outage.shardIds, outage.fromNs, nowNs));
                }
            }
            checkedNs = nowNs;
        }
    }

    private void check(LiveStrategy live, Shard shard, long nowNs) {
        final boolean isRunning = live.slot().state() == StrategyState.RUNNING;
        if (!isRunning) {
            extend("strategy " + live.slot().state().name().toLowerCase(Locale.ROOT), shard, checkedNs, nowNs);
        } else if (isCatchingUp || nowNs - awaitedNs > BOT_LAG_NS) {
            extend("bot not responding", shard, awaitedNs, nowNs);
        }
        final TradingState state =
                live.state().scopes().narrowest(shard, live.slot().strategyId());
        if (state != TradingState.ACTIVE) {
            extend(state == TradingState.HALTED ? "trading halted" : "trading reduce-only", shard, checkedNs, nowNs);
        }
        if (!shard.account().isLeased()) {
            extend("no order gateway", shard, checkedNs, nowNs);
        }
        if (shard.inDoubt() > 0) {
            extend("order in doubt", shard, checkedNs, nowNs);
        }
    }

    private void extend(String reason, Shard shard, long fromNs, long toNs) {
        final Outage known = open.getOrDefault(reason, new Outage(reason, new HashSet<>(), fromNs, toNs));
        known.shardIds.add(shard.shardId());
        open.put(reason, new Outage(reason, known.shardIds, known.fromNs, toNs));
    }

    public List<Outage> ongoing() {
        return List.copyOf(open.values());
    }
}
