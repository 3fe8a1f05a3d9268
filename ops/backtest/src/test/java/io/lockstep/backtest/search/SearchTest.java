package io.lockstep.backtest.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.lockstep.archivetools.grid.Grid;
import io.lockstep.archivetools.metrics.Metric;
import io.lockstep.backtest.data.Playback;
import io.lockstep.backtest.page.SearchPage;
import io.lockstep.backtest.report.SearchJson;
import io.lockstep.backtest.report.SearchSummary;
import io.lockstep.backtest.result.Result;
import io.lockstep.backtest.run.Backtest;
import io.lockstep.backtest.run.BacktestTest;
import io.lockstep.backtest.run.MadeUpMarket;
import io.lockstep.backtest.run.Plan;
import io.lockstep.gatewayingress.feed.MarketData;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class SearchTest {
    private final BacktestTest backtest = new BacktestTest();
    private final Plan plan = backtest.plan("market-maker");

    @Test
    void shouldFindWhatEachCombinationAloneComesTo() throws IOException {
        final Grid grid = Grid.of(Map.of("halfSpread", "100..400..100"));
        final List<Double> done = new ArrayList<>();
        final Search search = Search.run(
                backtest.market(), plan, Search.Options.of(grid), Backtest.Span.ALL, 2, (now, _) -> done.add(now));

        assertThat(done).isSorted();
        assertThat(done.getLast()).isCloseTo(4, within(1e-9));
        assertThat(search.trials())
                .hasSize(4)
                .isSortedAccordingTo(
                        Comparator.comparingLong(Trial::profitUnits).reversed());
        for (final Trial trial : search.trials()) {
            final Result alone = Backtest.play(
                            backtest.market(),
                            List.of(plan.with(trial.values())),
                            Backtest.Span.ALL,
                            _ -> {},
                            (_, _, _) -> {})
                    .getFirst();
            assertThat(trial.profitUnits()).isEqualTo(alone.equity().profitUnits());
            assertThat(trial.partUnits().stream().mapToLong(each -> each).sum()).isEqualTo(trial.profitUnits());
        }
        assertThat(SearchPage.of(search, "again")).contains("Profit by halfSpread", "4 combinations");
        assertThat(SearchSummary.plainCells(search, search.trials().getLast()))
                .hasSize(6)
                .allMatch(cell -> cell.matches("-?[0-9.]*"));
    }

    @Test
    void shouldReadTheMarketOnceAndRankAlikeOnAnyNumberOfThreads() throws IOException {
        final AtomicInteger reads = new AtomicInteger();
        final MadeUpMarket market = new MadeUpMarket(2_000) {
            @Override
            public Playback play(MarketData to) {
                reads.incrementAndGet();
                return super.play(to);
            }
        };

        final Search.Options whole =
                new Search.Options(Grid.of(Map.of("halfSpread", "50..400..1")), Metric.DRAWDOWN_PART, 20, 5);

        final Search three = Search.run(market, plan, whole, Backtest.Span.ALL, 3, (_, _) -> {});

        assertThat(reads).hasValue(1);
        assertThat(SearchJson.of(three, ""))
                .isEqualTo(SearchJson.of(Search.run(market, plan, whole, Backtest.Span.ALL, 1, (_, _) -> {}), ""));
        assertThat(three.trials().stream()
                        .filter(trial -> trial.fills() > 0)
                        .map(trial -> trial.metric(Metric.DRAWDOWN_PART))
                        .distinct())
                .hasSizeGreaterThan(5)
                .isSorted();
        assertThat(SearchPage.of(three, ""))
                .contains("20 of 351 combinations (random sample, seed 5), ranked by drawdownPart");
    }

    @Test
    void shouldRankUndefinedValuesAndIdleCombinationsLast() {
        final Trial idle = measured(0, 0, Double.NaN, 0);
        final Trial lossless = measured(1, 9, Double.POSITIVE_INFINITY, 0.3);
        final Trial losing = measured(2, 9, 0.5, 0.1);

        assertThat(Stream.of(idle, losing, lossless).sorted(Search.bestFirst(Metric.PROFIT_FACTOR)))
                .containsExactly(lossless, losing, idle);
        assertThat(Stream.of(idle, lossless, losing).sorted(Search.bestFirst(Metric.DRAWDOWN)))
                .containsExactly(losing, lossless, idle);
    }

    private static Trial measured(int number, long fills, double profitFactor, double drawdown) {
        return new Trial(
                number,
                Map.of(),
                0,
                fills,
                Map.of(Metric.PROFIT_FACTOR, profitFactor, Metric.DRAWDOWN, drawdown),
                null,
                List.of(),
                false,
                0,
                List.of());
    }

    @Test
    void shouldChooseByWhatWasKnownBefore() {
        final Trial early = trial(0, 10L, 10L, -50L, 1L, 1L);
        final Trial late = trial(1, 0L, 5L, 100L, 2L, 3L);
        final Forward forward = Forward.of(List.of(early, late));

        assertThat(forward.chosen()).containsExactly(early, early, late, late);
        assertThat(forward.profitUnits()).isEqualTo(10 - 50 + 2 + 3);

        final Trial halted =
                new Trial(2, Map.of(), 500, 0, Map.of(), null, List.of(500L, 0L, 0L, 0L, 0L), true, 1, List.of());
        assertThat(Forward.of(List.of(early, late, halted)).chosen()).containsExactly(halted, early, late, late);
    }

    private static Trial trial(int number, Long... parts) {
        return new Trial(
                number,
                Map.of(),
                Arrays.stream(parts).mapToLong(each -> each).sum(),
                0,
                Map.of(),
                null,
                List.of(parts),
                false,
                0,
                List.of());
    }

    @Test
    void shouldKnowTheNormalDistribution() {
        assertThat(Normal.probabilityBelow(0)).isCloseTo(0.5, within(1e-6));
        assertThat(Normal.probabilityBelow(1.959964)).isCloseTo(0.975, within(1e-6));
        assertThat(Normal.quantile(0.975)).isCloseTo(1.959964, within(1e-4));
        assertThat(Normal.quantile(0.01)).isCloseTo(-2.326348, within(1e-4));
    }
}
