package io.lockstep.backtest.drift;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.lockstep.backtest.cell.EventTap;
import io.lockstep.backtest.cell.PaperCell;
import io.lockstep.backtest.cell.PerExchange;
import io.lockstep.backtest.fork.ForkedCell;
import io.lockstep.backtest.fork.LiveStrategy;
import io.lockstep.backtest.fork.OutageMonitor;
import io.lockstep.backtest.run.PlainCell;
import io.lockstep.backtest.run.TrialCell;
import io.lockstep.codecs.log.BestQuoteEncoder;
import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.MessageHeaderEncoder;
import io.lockstep.codecs.log.StrategyAction;
import io.lockstep.commands.ClosePosition;
import io.lockstep.commands.CloseTrade;
import io.lockstep.commands.SetLeverage;
import io.lockstep.events.decode.EngineUnits;
import io.lockstep.events.pnl.Pnl;
import io.lockstep.events.stream.StreamStart;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.hedge.HedgeSetting;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.risk.MarginMode;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import io.lockstep.statemachine.hosting.HostedStrategy;
import io.lockstep.strategyapi.Bars;
import io.lockstep.strategyapi.Instrument;
import io.lockstep.strategyapi.Portfolio;
import io.lockstep.strategyapi.PortfolioStrategy;
import io.lockstep.venue.exchange.order.Fees;
import io.lockstep.venue.exchange.request.Latency;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A paper cell stands in for the live one. Each step is one bar of 4 s, at whose close the strategy acts. */
@SuppressWarnings({"NullAway.Init", "UnnecessaryLambda"})
final class DriftTest {
    private static final long SECOND_NS = 1_000_000_000L;
    private static final Fees FREE = new Fees(0, 0, 0, 0);
    private static final Latency.Bounds FAST = new Latency.Bounds(3_000_000, 0, 3_000_000, 0);
    private static final Consumer<Instrument> BUY = coin -> coin.targetPosition(2);
    private static final Consumer<Instrument> WAIT = _ -> {};

    private final Activity live = new Activity("s");
    private final Activity simulated = new Activity("s");
    private final UnsafeBuffer message = new UnsafeBuffer(new byte[256]);
    private Consumer<Instrument> action = WAIT;
    private final StrategyFactory code = (_, context) -> new HostedStrategy(context, Scripted::new);
    private PaperCell cell;
    private @Nullable ForkedCell fork;
    private @Nullable OutageMonitor outages;
    private long nowNs = TrialCell.START_NS + SECOND_NS;
    private long sequence;
    private long fundingNs;
    private int starts;
    private final List<FeedInstrument> others = new ArrayList<>();

    private final class Scripted implements PortfolioStrategy {
        Scripted(Portfolio portfolio) {
            portfolio.timeframe("4s", 3);
        }

        @Override
        public void onStart() {
            starts++;
        }

        @Override
        public void onBar(Bars bars) {
            action.accept(bars.instrument());
        }
    }

    private void open(String symbol, Fees fees, Latency.Bounds latency) throws IOException {
        final List<FeedInstrument> instruments = Stream.concat(
                        Stream.of(TrialCell.instrument(0, symbol)), others.stream())
                .toList();
        cell = new PaperCell(
                nowNs,
                new PaperCell.Settings(
                        instruments,
                        PlainCell.portfolio(instruments, "s", "s", SECOND_NS),
                        fees,
                        new Latency(latency, 1),
                        Map.of("USDT", 10_000 * 100_000_000L)),
                code);
        cell.market().feedState(0, FeedState.SYNCED);
        IntStream.range(0, 3).forEach(_ -> bar(100, WAIT));
    }

    private LiveStrategy strategy() {
        return LiveStrategy.require(cell.engine(), "s");
    }

    private void fork(Fees fees) throws IOException {
        fork = new ForkedCell(
                strategy(),
                new ForkedCell.Version("s", strategy().shardIds(), code, Map.of()),
                PerExchange.all(fees),
                PerExchange.all(FAST));
        fork.start(nowNs, simulated.listener());
        cell.publishTo(new EventTap(live.listener(), StreamStart.BEGINNING));
        outages = new OutageMonitor(nowNs, live.incidents()::add);
        sequence = Objects.requireNonNull(cell.engine().sources().find(1)).lastSequence();
    }

    private void bar(int price, Consumer<Instrument> atClose) {
        action = atClose;
        for (int i = 0; i < 40; i++) {
            nowNs += SECOND_NS / 10;
            cell.advance(nowNs);
            cell.market().bestQuote(nowNs, 0, nowNs, price * 100L, 1L << 40, price * 100L + 2, 1L << 40);
            if (fundingNs != 0) {
                cell.market()
                        .mark(
                                nowNs,
                                0,
                                price * 100L,
                                price * 100L,
                                10_000_000,
                                fundingNs + (nowNs < fundingNs ? 0 : 3_600 * SECOND_NS));
            }
            if (fork != null && outages != null) {
                final BestQuoteEncoder quote =
                        new BestQuoteEncoder().wrapAndApplyHeader(message, 0, new MessageHeaderEncoder());
                quote.venueSequence(nowNs)
                        .bidTicks(price * 10_000L)
                        .bidLots(1L << 40)
                        .askTicks(price * 10_000L + 200)
                        .askLots(1L << 40)
                        .origin()
                        .sourceId(1)
                        .sequence(++sequence);
                fork.advance(nowNs);
                fork.onMessage(1, message, 0, message.capacity());
                outages.check(strategy(), 0);
            }
        }
    }

    private DriftReport report() {
        final DriftReport report =
                DriftReport.of(strategy(), TrialCell.START_NS, live, simulated, PerExchange.all(FREE), List.of());
        assertThat(report.parts().values().stream().reduce(BigDecimal.ZERO, BigDecimal::add))
                .isEqualByComparingTo(
                        report.live().pnl().subtract(report.backtest().pnl()));
        return report;
    }

    private void assertParts(String expected) {
        assertThat(report().parts().entrySet().stream()
                        .filter(part -> part.getValue().signum() != 0)
                        .map(part -> part.getKey() + " " + part.getValue().toPlainString())
                        .collect(Collectors.joining(", ")))
                .isEqualTo(expected);
    }

    private void limitPosition(long lots) {
        cell.engine().shards().get(0).scope().set(RiskLimit.MAX_POSITION_LOTS, lots);
    }

    @Test
    void shouldSuggestOptionsForTheExchangeThatTraded() throws IOException {
        others.add(TrialCell.instrument(1, "okx:BTC/USDT:USDT"));
        open("bybit:BTC/USDT:USDT", new Fees(0, 0, 0, 1_000), FAST);
        fork(FREE);
        bar(100, BUY);

        assertThat(report().suggestion().options())
                .isEqualTo("--latency=bybit=3ms,3ms --slippage=bybit=0bp --fees=bybit=10bp");
    }

    @Test
    void shouldContinueAPositionWithItsIsolatedMargin() throws IOException {
        open("okx:BTC/USDT:USDT", FREE, FAST);
        cell.commands().execute(new SetLeverage("0", MarginMode.ISOLATED, "5", false));
        bar(100, BUY);
        fork(FREE);
        IntStream.range(0, 16).forEach(_ -> bar(100, WAIT)); // until the opening mark price has expired
        bar(70, WAIT);

        // The margin is a fifth of 200. The two venues round the bankruptcy price to different ticks.
        assertThat(report().backtest().pnl().doubleValue()).isCloseTo(-40, within(0.02));
        assertThat(Objects.requireNonNull(fork).failure()).contains("liquidated");
    }

    @Test
    void shouldContinueWithATickStrategysHedgedTarget() throws IOException {
        final List<FeedInstrument> legs =
                List.of(TrialCell.instrument(0, "BTCUSDT"), TrialCell.instrument(1, "BTCUSDT.usdm"));
        final CellConfig config = new CellConfig(
                List.of(),
                PlainCell.portfolio(legs, "s", "s", SECOND_NS).shards(),
                List.of(new CellConfig.Strategy(1, "s", "s", List.of(0, 1), true, Map.of())));
        final StrategyFactory hedger = (_, context) -> new Strategy() {
            @Override
            public void onQuote(Shard shard) {
                context.hedge().target(200_000).set(HedgeSetting.SLICES, 7);
            }
        };
        cell = new PaperCell(
                nowNs,
                new PaperCell.Settings(legs, config, FREE, new Latency(FAST, 1), Map.of("USDT", 10_000 * 100_000_000L)),
                hedger);
        cell.market().feedState(0, FeedState.SYNCED);
        bar(100, WAIT);

        fork = new ForkedCell(
                strategy(),
                new ForkedCell.Version("s", List.of(0, 1), hedger, Map.of()),
                PerExchange.all(FREE),
                PerExchange.all(FAST));
        fork.start(nowNs, simulated.listener());

        final HedgedPosition copy = Objects.requireNonNull(
                fork.strategy().context().shard().owners().hedge(fork.strategy().strategyId()));
        assertThat(copy.targetLots()).isEqualTo(200_000);
        assertThat(copy.get(HedgeSetting.SLICES)).isEqualTo(7);
    }

    @Test
    void shouldAttributeEachPlantedCause() throws IOException {
        open(
                "BTCUSDT.usdm",
                new Fees(0, 0, 0, 1_000).withSlippage(10_000),
                new Latency.Bounds(20_000_000, 0, 20_000_000, 0));
        fork(FREE);
        bar(100, BUY); // at 101.03 instead of 100.02
        fundingNs = nowNs + SECOND_NS; // 1% of 200, which only the live venue charges
        IntStream.range(0, 3).forEach(_ -> bar(100, WAIT));
        bar(100, Instrument::close); // at 99
        limitPosition(1);
        bar(100, BUY);
        bar(103, Instrument::close);
        limitPosition(1L << 40);
        cell.commands().tell("s", StrategyAction.PAUSE);
        bar(103, BUY);
        cell.commands().tell("s", StrategyAction.RESUME);
        bar(101, Instrument::close);

        assertParts("slippage -4.02, fees -0.40006, funding -2, rejections -5.96, downtime 4.04");
        assertThat(report().suggestion().options()).isEqualTo("--latency=20ms,20ms --slippage=100.49bp --fees=10bp");
        assertThat(new DriftPage(
                                report(),
                                live.account().curve(),
                                simulated.account().curve())
                        .document())
                .contains("strategy paused", "risk check", "−5.96");
    }

    @Test
    void shouldChargeALateEntryToTheHalt() throws IOException {
        open("BTCUSDT", FREE.withSlippage(10_000), FAST);
        fork(FREE);
        cell.commands().halt();
        bar(100, BUY);
        bar(104, BUY);
        cell.resume();
        bar(104, BUY);
        bar(110, WAIT);
        assertParts("slippage -2.1, downtime -8");
    }

    @ParameterizedTest
    @CsvSource({"1000, ''", "2750, ''", "4000, cell down"})
    void shouldNotBlameTheStrategyForAGapInTheLog(long gapMs, String expected) throws IOException {
        open("BTCUSDT", FREE, FAST);
        fork(FREE);
        bar(100, WAIT);
        nowNs += gapMs * 1_000_000;
        bar(100, WAIT);

        assertThat(live.incidents().all().stream()
                        .map(Incidents.Incident::detail)
                        .collect(Collectors.joining(", ")))
                .isEqualTo(expected);
    }

    @Test
    void shouldCountAManualCloseAsADecision() throws IOException {
        open("BTCUSDT", FREE, FAST);
        fork(FREE);
        bar(100, BUY);
        cell.commands().execute(new ClosePosition("0", false));
        bar(105, WAIT);
        assertParts("decisions -10.02");
    }

    @ParameterizedTest
    @CsvSource({"true, 100%, -10.02", "true, 50%, -5.01", "false, 100%, -10.02"})
    void shouldNotChargeAManualCloseToAHaltOrPause(boolean halts, String quantity, String expected) throws IOException {
        open("BTCUSDT", FREE, FAST);
        fork(FREE);
        bar(100, BUY);
        if (halts) {
            cell.commands().halt();
        } else {
            cell.commands().tell("s", StrategyAction.PAUSE);
        }
        bar(100, WAIT);
        cell.commands().execute(new CloseTrade("0", "s", quantity, false));
        bar(105, WAIT);

        assertParts("decisions " + expected);
    }

    @Test
    void shouldIgnoreTheOldPricesOfARestoredCell() throws IOException {
        open("BTCUSDT", FREE, FAST);
        fork(FREE);
        bar(100, BUY);
        final long before = simulated.account().pnlUnits();
        cell.market().bestQuote(nowNs, 0, nowNs, 5_000, 1, 5_002, 1);
        cell.advance(nowNs + SECOND_NS);
        cell.market().feedState(0, FeedState.STALE);
        Objects.requireNonNull(fork).resynchronise(cell.engine());
        assertThat(simulated.account().pnlUnits()).isEqualTo(before);
    }

    @Test
    void shouldSeeTheRejectionOfALimitOrderThatWaitedForATarget() throws IOException {
        open("BTCUSDT", FREE, FAST);
        fork(FREE);
        limitPosition(200_000);
        bar(100, BUY.andThen(coin -> coin.buyLimit(1, 101)));
        bar(105, WAIT);
        assertParts("rejections -4.99");
        assertThat(report().live().rejections()).isOne();
    }

    @ParameterizedTest
    @CsvSource({"BTCUSDT, 1", "BTCUSDT.usdm, 3", "BTCUSDT.usdm, -3"})
    void shouldContinueWithThePositionStopBarsAndBalance(String symbol, int weight) throws IOException {
        final Fees fees = new Fees(1_000, 1_000, 200, 500);
        final int sign = Integer.signum(weight);
        open(symbol, fees, FAST);
        bar(100, coin -> {
            coin.targetWeight(weight);
            coin.trailingStop(0.05);
        });
        bar(100 + 10 * sign, WAIT);
        bar(100 + 7 * sign, WAIT);
        fork(fees);
        bar(100 + 4 * sign, coin -> coin.targetWeight(weight)); // the stop trails the best price from before the fork
        bar(100, WAIT);
        assertThat(report().backtest()).isEqualTo(report().live());
        assertThat(report().live().fills()).isEqualTo(2);
        assertThat(starts).isOne();
        assertParts("");
    }

    @Test
    void shouldAddUpToTheEnginesPnlUnderRandomTrading() throws IOException {
        final Random random = new Random(1);
        open("BTCUSDT", new Fees(700, 1_300, 0, 0, true, 333), FAST);
        fork(new Fees(100, 900, 0, 0));
        for (int i = 0; i < 150; i++) {
            limitPosition(random.nextInt(5) == 0 ? 1 : 1L << 40);
            bar(95 + random.nextInt(10), coin -> coin.targetWeight(random.nextDouble()));
            assertThat(EngineUnits.units(report().live().pnl()))
                    .isEqualTo(Pnl.of(cell.engine().shards().get(0)).totalUnits());
        }
    }
}
