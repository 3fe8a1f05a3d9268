package io.lockstep.statemachine.story;

import io.lockstep.codecs.log.CancelEntriesEncoder;
import io.lockstep.codecs.log.HistorySuppliedEncoder;
import io.lockstep.codecs.log.PairsSelectedEncoder;
import io.lockstep.codecs.log.PortfolioDefinedEncoder;
import io.lockstep.codecs.log.PortfolioQueryEncoder;
import io.lockstep.codecs.log.PositionAssignedEncoder;
import io.lockstep.codecs.log.PositionsQueryEncoder;
import io.lockstep.codecs.log.Scope;
import io.lockstep.codecs.log.ShardStatusQueryEncoder;
import io.lockstep.codecs.log.TradeCloseRequestedEncoder;
import io.lockstep.codecs.log.TradeStopSetEncoder;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.strategy.Parameter;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/** The lines of a story about portfolio strategies. */
final class StoryPortfolios {
    /** The lines that {@code three-markets} stands for. */
    static final List<String> THREE_MARKETS = List.of(
            "world",
            "instrument 1 BINANCE_SPOT BNBUSDT quantityStep=2 min=2 minNotional=30",
            "instrument 2 BINANCE_USDM BTCUSDT",
            "shard 1 0 1",
            "shard 2 1 2",
            "limits 1 staleMs=60000",
            "limits 2 staleMs=60000",
            "agreed limits 0 staleMs=60000",
            "feed 1 SYNCED",
            "feed 2 SYNCED",
            "quote 1 500@9 500@11",
            "quote 2 50@99 50@101",
            "lease 1 7",
            "balance 0 USDT 1000",
            "balance 0 BTC 0",
            "balance 1 USDT 1000",
            "time +0ms");

    private static final long SECOND_NS = 1_000_000_000L;

    private final StoryWorld world;
    private final LogEncoder log;

    StoryPortfolios(StoryWorld world) {
        this.world = world;
        log = world.log();
    }

    /** Returns whether the line is one of these. */
    boolean execute(String[] w) {
        switch (w[0]) {
            case "three-markets" -> THREE_MARKETS.forEach(world::run);
            case "portfolio" -> portfolio(w);
            case "history" -> history(w);
            case "select" -> select(w);
            case "legs" -> send(log.begin(new PortfolioQueryEncoder()).strategyId(Integer.parseInt(w[1])));
            case "shard-status" -> send(log.begin(new ShardStatusQueryEncoder()).shardId(Integer.parseInt(w[1])));
            case "positions" -> send(log.begin(new PositionsQueryEncoder()));
            case "cancel-entries" ->
                send(log.begin(new CancelEntriesEncoder())
                        .scopeKind(Scope.TOTAL)
                        .scopeId(0)
                        .target(0));
            case "assign" ->
                send(log.begin(new PositionAssignedEncoder())
                        .shardId(Integer.parseInt(w[1]))
                        .fromStrategyId(owner(w[2]))
                        .toStrategyId(owner(w[3]))
                        .quantityLots(w.length > 4 ? Long.parseLong(w[4]) : 0)
                        .stopTicks(w.length > 5 ? Long.parseLong(w[5]) : 0)
                        .target(0));
            case "set-stop" ->
                send(log.begin(new TradeStopSetEncoder())
                        .shardId(Integer.parseInt(w[1]))
                        .strategyId(owner(w[2]))
                        .stopTicks(Long.parseLong(w[3]))
                        .target(0));
            case "close-trade" -> {
                final long size = Long.parseLong(w[3].replace("%", "0000"));
                send(log.begin(new TradeCloseRequestedEncoder())
                        .shardId(Integer.parseInt(w[1]))
                        .strategyId(owner(w[2]))
                        .quantityLots(w[3].endsWith("%") ? 0 : size)
                        .fractionPpm(w[3].endsWith("%") ? size : 0)
                        .target(0));
            }
            case "call" -> call(w);
            default -> {
                return false;
            }
        }
        return true;
    }

    private void send(org.agrona.sbe.MessageEncoderFlyweight message) {
        log.send(world.as(StoryWorld.OPERATOR), message);
    }

    private void portfolio(String[] w) {
        final PortfolioDefinedEncoder defined = log.begin(new PortfolioDefinedEncoder())
                .strategyId(Integer.parseInt(w[1]))
                .kind(w[2])
                .name(w[2].replaceFirst("[@:].*", "") + "-" + w[1]);
        final PortfolioDefinedEncoder.ShardsEncoder shards = defined.shardsCount(w.length - 3);
        for (int i = 3; i < w.length; i++) {
            shards.next().shardId(Integer.parseInt(w[i]));
        }
        send(defined);
    }

    /** {@code select 1 5 2 0}: strategy, number of candidates, and the shards by rank. */
    private void select(String[] w) {
        final PairsSelectedEncoder selected = log.begin(new PairsSelectedEncoder())
                .strategyId(Integer.parseInt(w[1]))
                .candidates(Integer.parseInt(w[2]))
                .rule("spot USDT");
        final PairsSelectedEncoder.ShardsEncoder shards = selected.shardsCount(w.length - 3);
        for (int i = 3; i < w.length; i++) {
            shards.next().shardId(Integer.parseInt(w[i]));
        }
        send(selected);
    }

    /** {@code history 1 0 1 -2 100 90:120:80:110}: strategy, shard, length and last opening time in seconds, and the bars. */
    private void history(String[] w) {
        final HistorySuppliedEncoder history = log.begin(new HistorySuppliedEncoder())
                .strategyId(Integer.parseInt(w[1]))
                .shardId(Integer.parseInt(w[2]))
                .lengthNs(Long.parseLong(w[3]) * SECOND_NS)
                .lastOpenNs(Long.parseLong(w[4]) * SECOND_NS);
        final HistorySuppliedEncoder.BarsEncoder bars = history.barsCount(w.length - 5);
        for (int i = 5; i < w.length; i++) {
            final long[] p =
                    Arrays.stream(w[i].split(":")).mapToLong(Long::parseLong).toArray();
            bars.next()
                    .openTicks(p[0])
                    .highTicks(p[1 % p.length])
                    .lowTicks(p[2 % p.length])
                    .closeTicks(p[3 % p.length])
                    .volumeLots(1);
        }
        send(history);
    }

    /** {@code call 1 weight 0 0.5, stop 0 90}: sets the parameters that make the strategy {@code scripted} do this, and quotes shard 0. */
    private void call(String[] w) {
        final String[] calls = String.join(" ", List.of(w).subList(2, w.length)).split(", ", -1);
        final int id = Integer.parseInt(w[1]);
        final Slots<Parameter> parameters = Objects.requireNonNull(
                        world.host().state().strategies().find(id))
                .context()
                .parameters();
        for (int i = 0; i < calls.length; i++) {
            world.run("set " + id + " call" + i + " " + Scripted.encode(calls[i].split(" ", -1)));
        }
        world.run("set " + id + " calls " + calls.length);
        for (int i = 0; i < parameters.end(); i++) {
            if (parameters.get(i).name().equals("round")) {
                world.run("set " + id + " round " + (parameters.get(i).get() + 1));
            }
        }
        final Book book = world.host().state().shards().get(0).book();
        world.run("quote 0 50@" + book.bidTicks() + " 50@" + book.askTicks());
    }

    private static int owner(String word) {
        return word.equals("-") ? SyntheticOrder.NO_STRATEGY : Integer.parseInt(word);
    }
}
