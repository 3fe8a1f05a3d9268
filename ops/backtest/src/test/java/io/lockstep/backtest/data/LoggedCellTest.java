package io.lockstep.backtest.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.backtest.cell.PaperCell;
import io.lockstep.backtest.run.MadeUpMarket;
import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.Side;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.feed.MarketData;
import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.venue.exchange.order.Fees;
import io.lockstep.venue.exchange.request.Latency;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What a log's engine knows, told to somebody who goes on from there. */
final class LoggedCellTest {
    private static final long NOW_NS = 1_700_000_000_000_000_000L;
    private static final CellConfig.Limits LIMITS =
            new CellConfig.Limits("0.5", "30000.01", 20_000, "1.25", 100, 1_000_000_000, 500_000_000, 3_000_000_000L);

    private final PastMarket market = new MadeUpMarket(0);

    private PaperCell cell(List<CellConfig.Strategy> strategies) throws IOException {
        return new PaperCell(
                NOW_NS,
                new PaperCell.Settings(
                        market.instruments(),
                        new CellConfig(
                                List.of(new CellConfig.Instrument(
                                        0, market.instruments().getFirst().venue(), "BTCUSDT")),
                                List.of(new CellConfig.Shard(0, 1, 0, LIMITS)),
                                strategies),
                        new Fees(0, 0, 0, 0),
                        new Latency(new Latency.Bounds(0, 0, 0, 0), 1),
                        Map.of("USDT", 1L)),
                Strategies::create);
    }

    private static CellConfig.Strategy strategy(int id, boolean start, Map<String, String> parameters) {
        return new CellConfig.Strategy(id, "taker-" + id, "momentum", 0, CellConfig.NO_SHARD, start, parameters);
    }

    @Test
    void shouldBeTheCellThatItWas() throws IOException {
        final CellConfig first = config(cell(List.of(
                strategy(0, true, Map.of("quantityLots", "0.002", "thresholdPpm", "17")),
                strategy(1, false, Map.of()))));

        assertThat(first.shards()).containsExactly(new CellConfig.Shard(0, 1, 0, LIMITS));
        assertThat(first.strategies().getFirst().parameters())
                .containsEntry("quantityLots", "0.002")
                .containsEntry("thresholdPpm", "17");
        assertThat(first.strategies()).extracting(CellConfig.Strategy::start).containsExactly(true, false);
        assertThat(config(cell(first.strategies()))).isEqualTo(first);
    }

    /** As a demo leaves them when it ends. */
    @Test
    void shouldLetAllTradeWhereAllWereStopped() throws IOException {
        final CellConfig stopped = config(cell(List.of(strategy(0, false, Map.of()), strategy(1, false, Map.of()))));
        assertThat(stopped.strategies()).allMatch(CellConfig.Strategy::start);
    }

    private static CellConfig config(PaperCell cell) {
        return LoggedCell.of(cell.engine(), Strategies::create).config();
    }

    @Test
    void shouldBeginWithTheBooksThatWereKnown() throws IOException {
        final PaperCell cell = cell(List.of());
        final MarketData feed = cell.market();
        feed.feedState(0, FeedState.SYNCED);
        feed.depthBegin(NOW_NS, 0, 7, true);
        feed.depthLevel(Side.BUY, 59_999_90, 3);
        feed.depthLevel(Side.BUY, 60_000_00, 5);
        feed.depthLevel(Side.SELL, 60_000_10, 4);
        feed.depthEnd();
        feed.bestQuote(NOW_NS, 0, 8, 60_000_00, 6, 60_000_10, 4);
        feed.mark(NOW_NS, 0, 60_001_00, 60_002_00, 100_000, NOW_NS + 1);

        // The engine counts in finer steps than the venue.
        final List<String> before = List.of(
                "22:13:20Z",
                "0 SYNCED",
                "0 book BUY 5@60000000 BUY 3@59999900 SELL 4@60000100",
                "0 quote 6@60000000 4@60000100",
                "0 mark 60001000 100000 ppb, next at 2023-11-14T22:13:20.000000001Z");
        final List<String> all = Heard.of(new MadeUpMarket(2) {
            @Override
            public Playback play(MarketData to) {
                return new ContinuedPlayback(
                        NOW_NS, List.of(cell.engine().books().find(0)), super.play(to), to);
            }
        });
        assertThat(all).startsWith(before.toArray(String[]::new)).hasSizeGreaterThan(before.size() + 2);
    }
}
