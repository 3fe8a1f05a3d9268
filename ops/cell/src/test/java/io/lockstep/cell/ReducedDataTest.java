package io.lockstep.cell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.lockstep.backtest.cell.PaperCell;
import io.lockstep.clusternode.service.MarketNeeds;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.codecs.outbox.PlaceOrderDecoder;
import io.lockstep.codecs.outbox.Side;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.feed.FeedAdapter;
import io.lockstep.gatewayingress.feed.FeedFactory;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FrameSource;
import io.lockstep.gatewayingress.feed.MarketData;
import io.lockstep.gatewayingress.feed.MarketFilter;
import io.lockstep.gatewayingress.feed.protocol.FeedProtocol;
import io.lockstep.gatewayingress.feed.protocol.FeedSettings;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.risk.DiskSpace;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import io.lockstep.statemachine.engine.strategy.StrategyTrace;
import io.lockstep.statemachine.hosting.HostedStrategy;
import io.lockstep.strategyapi.Bars;
import io.lockstep.strategyapi.Instrument;
import io.lockstep.strategyapi.Portfolio;
import io.lockstep.strategyapi.PortfolioStrategy;
import io.lockstep.venue.exchange.order.Fees;
import io.lockstep.venue.exchange.request.Latency;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The leader's needs, the feed's filter and the engine together, in virtual time. */
@Tag("slow")
final class ReducedDataTest {
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    /** Buys at each bar's close with a tight stop, and records its bars. */
    private static class Trader implements PortfolioStrategy {

        private final List<String> seen;

        Trader(Portfolio portfolio, List<String> seen) {

            this.seen = seen;
            portfolio.timeframe("10s", 1);
        }

        @Override
        public void onBar(Bars bars) {
            seen.add("bar "
                    + List.of(
                            bars.closeTimeNs(),
                            bars.open(0),
                            bars.high(0),
                            bars.low(0),
                            bars.close(0),
                            bars.volume(0)));
            if (bars.instrument().isFlat()) {
                bars.instrument().targetPosition(300 / bars.close(0));
                bars.instrument().stopLoss(bars.close(0) * 0.9999);
                bars.instrument().trailingStop(0.0002);
            }
        }
    }

    private static final class QuoteTrader extends Trader {
        QuoteTrader(Portfolio portfolio, List<String> seen) {
            super(portfolio, seen);
        }

        @Override
        public void onQuote(Instrument instrument) {}
    }

    private static final class NoTrace implements StrategyTrace {
        @Override
        public void onMarket(int strategyId, int shardId, StrategyState state, RejectReason closed) {}

        @Override
        public void onReason(int strategyId, String name, long value, long threshold) {}

        @Override
        public void onDecided(Proposal proposal, RejectReason reason) {}

        @Override
        public void onThrown(int strategyId, RuntimeException thrown) {}
    }

    private static final class Run implements AutoCloseable {
        private final List<String> seen = new ArrayList<>();
        private final MarketNeeds needs = new MarketNeeds();
        private final List<Integer> resynchronised = new ArrayList<>();
        private final FrameSource frames;
        private final PaperCell cell;
        private final MarketFilter filter;
        private final FeedProtocol<?> protocol;
        private long timerNs;
        private boolean isSelling;

        /** The strategy trades the source's first instrument. */
        Run(String source, boolean recordsAll, BiFunction<Portfolio, List<String>, Trader> trader) throws IOException {
            final List<FeedInstrument> instruments = FeedFactory.rules(source, FeedFactory.instruments(source));
            frames = FeedFactory.frames(source, 1);
            frames.next();
            final CellConfig config = new CellConfig(
                    List.of(new CellConfig.Instrument(
                            0,
                            instruments.getFirst().venue(),
                            instruments.getFirst().symbol())),
                    List.of(new CellConfig.Shard(
                            0,
                            1,
                            0,
                            new CellConfig.Limits(
                                    "1", "10000", 20_000, "1", 100, SECOND_NS, 3 * SECOND_NS, SECOND_NS))),
                    List.of(new CellConfig.Strategy(1, "trader", "trader", List.of(0), true, Map.of())));
            cell = new PaperCell(
                    frames.timeNs(),
                    new PaperCell.Settings(
                            instruments,
                            config,
                            new Fees(0, 0, 0, 0),
                            new Latency(new Latency.Bounds(0, 0, 0, 0), 1),
                            Map.of("USDT", 1_000_000_000_000L)),
                    (_, context) -> new HostedStrategy(context, portfolio -> trader.apply(portfolio, seen)));
            cell.attach(this::onEvent, new NoTrace());
            filter = new MarketFilter(withLargeQuotes(cell.market()), recordsAll, () -> false, resynchronised::add);
            protocol = FeedAdapter.playback(instruments, new FeedSettings(5 * SECOND_NS, SECOND_NS), filter);
            protocol.venues().forEach(venue -> protocol.onConnected(venue, frames.timeNs()));
            timerNs = frames.timeNs();
        }

        void play(int seconds) throws IOException {
            final long endNs = timerNs + seconds * SECOND_NS;
            do {
                for (; timerNs <= frames.timeNs(); timerNs += SECOND_NS / 10) {
                    advance(timerNs);
                    protocol.onTimer(timerNs);
                    filter.onTimer();
                    needs.publish(cell.engine(), (message, _) -> filter.onMessage(message, 0));
                }
                advance(frames.timeNs());
                protocol.onFrame(
                        frames.kind(),
                        frames.venue(),
                        frames.symbol(),
                        frames.bytes(),
                        frames.length(),
                        frames.timeNs());
                filter.endBatch();
            } while (frames.next() && frames.timeNs() < endNs);
        }

        /** Records when a stop triggers. */
        private void onEvent(int templateId, DirectBuffer buffer, int offset) {
            if (templateId == PlaceOrderDecoder.TEMPLATE_ID) {
                final boolean wasSelling = isSelling;
                isSelling = new PlaceOrderDecoder()
                                .wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder())
                                .side()
                        == Side.SELL;
                if (isSelling && !wasSelling) {
                    seen.add("exit at " + cell.engine().clock().nowNs());
                }
            }
        }

        private void advance(long nowNs) {
            cell.advance(nowNs);
            filter.onTime(nowNs);
        }

        Book book(int id) {
            return Objects.requireNonNull(cell.engine().books().find(id));
        }

        @Override
        public void close() {
            CloseHelper.quietClose(frames);
        }
    }

    /** This cell's venue gets the reduced data too, and would fill only the quoted quantity. A real venue keeps its depth. */
    private static MarketData withLargeQuotes(MarketData market) {
        return (MarketData) Proxy.newProxyInstance(
                MarketData.class.getClassLoader(), new Class<?>[] {MarketData.class}, (_, method, arguments) -> {
                    if (method.getName().equals("bestQuote")) {
                        arguments[4] = (long) arguments[4] + 1_000_000_000;
                        arguments[6] = (long) arguments[6] + 1_000_000_000;
                    }
                    return method.invoke(market, arguments);
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"spot_btcusdt", "spot_ethusdt", "usdm_btcusdt", "usdm_ethusdt"})
    void shouldGetTheSameBarsAndStopsAsWithFullData(String name) throws IOException {
        final Path file =
                Path.of(System.getenv().getOrDefault("LOCKSTEP_DATA", ""), "recordings/binance", name + "_20240808.gz");
        assumeThat(file).as("set LOCKSTEP_DATA to the folder of the recordings").exists();
        try (Run full = new Run("file:" + file, true, Trader::new);
                Run reduced = new Run("file:" + file, false, Trader::new)) {
            full.play(600);
            reduced.play(600);

            assertThat(full.seen).filteredOn(line -> line.startsWith("exit")).hasSizeGreaterThan(10);
            assertThat(reduced.seen).containsExactlyElementsOf(full.seen);
            assertThat(full.book(0).isDepthKnown()).isTrue();
            assertThat(reduced.book(0).isDepthKnown()).isFalse();
        }
    }

    @Test
    void shouldKeepAllDataOfAStrategyThatHandlesQuotes() throws IOException {
        try (Run run = new Run("synthetic", false, QuoteTrader::new)) {
            run.play(5);

            assertThat(run.book(0).isDepthKnown()).isTrue();
            assertThat(run.book(1).isDepthKnown()).isFalse();
            assertThat(run.book(1).isFresh(run.timerNs, 2 * SECOND_NS)).isTrue();
        }
    }

    @Test
    void shouldKeepThePricesOfAPositionOnFullDisksUntilItsStopHasFired() throws IOException {
        try (Run run = new Run("synthetic", true, Trader::new)) {
            final Shard shard =
                    Objects.requireNonNull(run.cell.engine().shards().find(0));
            for (int i = 0; i < 300 && shard.position().lots() == 0; i++) {
                run.play(1);
            }
            assertThat(shard.position().lots()).isPositive();
            run.cell.engine().levels().restoreMember(0, Levels.NEWEST);
            run.cell.engine().disks().heard(0, DiskSpace.HARDLY_ANY);
            run.play(1);
            assertThat(run.book(1).feedState()).hasToString("STALE");

            run.play(120);
            assertThat(shard.position().lots()).isZero();
            assertThat(run.book(0).feedState()).hasToString("STALE");

            run.cell.engine().disks().heard(0, DiskSpace.ENOUGH);
            run.play(3);
            assertThat(run.resynchronised).containsExactly(0, 1, 2, 3);
            assertThat(run.book(1).isFresh(run.timerNs, SECOND_NS)).isTrue();
        }
    }

    @Test
    void shouldResumeTheDataOfAReleasedPairOnlyWhileItsRetiredShardHasAPosition() throws IOException {
        try (Run run = new Run("synthetic", false, Trader::new)) {
            final Shard shard =
                    Objects.requireNonNull(run.cell.engine().shards().find(0));
            for (int i = 0; i < 300 && shard.position().lots() == 0; i++) {
                run.play(1);
            }
            assertThat(shard.position().lots()).isPositive();
            shard.setRetired(true);
            run.filter.release(Set.of(0, 1));
            run.needs.publish(run.cell.engine(), (message, _) -> run.filter.onMessage(message, 0));
            run.play(120);

            assertThat(shard.position().lots()).isZero();
            assertThat(run.book(0).feedState()).hasToString("STALE");
            assertThat(run.book(1).feedState()).hasToString("STALE");
        }
    }
}
