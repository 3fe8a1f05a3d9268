package io.lockstep.simulation.world;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.lockstep.backtest.cell.Cell;
import io.lockstep.backtest.cell.PaperCell;
import io.lockstep.backtest.data.PastMarket;
import io.lockstep.backtest.data.Sources;
import io.lockstep.backtest.result.Result;
import io.lockstep.backtest.run.Backtest;
import io.lockstep.backtest.run.PlainCell;
import io.lockstep.backtest.run.Plan;
import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.venue.exchange.order.Fees;
import io.lockstep.venue.exchange.request.Latency;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A backtest deals as a whole cell would have: the same market, once through the backtest's short ways and once through cluster,
 * web sockets and request handlers. Between two steps of the market there is time for everything to arrive, in both.
 */
@Tag("slow")
final class BacktestIsACellTest {
    private static final long STEP_NS = 200 * VirtualTime.MS;
    private static final long UNIT = 100_000_000;
    private static final String SPOT_PERP = "spot-perp";

    /** The recordings begin then; forty seconds of them are played. */
    private static final long RECORDED_NS = 1_723_161_254 * VirtualTime.SECOND;

    private static final Backtest.Span PLAYED = new Backtest.Span(RECORDED_NS, RECORDED_NS + 40 * VirtualTime.SECOND);

    /** So that a pair is opened and closed often. */
    private static final Map<String, String> EAGER = Map.of(
            "targetLots",
            "0.02",
            "enter",
            "300ppm",
            "leave",
            "-300ppm",
            "hold",
            "1s",
            "cooldown",
            "1s",
            "makerFor",
            "2s");

    /** So that a pair is opened, whatever it costs. */
    private static final Map<String, String> CARELESS =
            Map.of("targetLots", "0.02", "enter", "-9000ppm", "assumedFunding", "1ppb");

    private static final Map<String, Long> RICH = Map.of("USDT", 100_000 * UNIT, "BTC", 10 * UNIT);

    @TempDir
    private Path directory;

    private record Played(Dealt dealt, Result result) {}

    @ParameterizedTest
    @CsvSource({"market-maker, 80", "momentum, 150", "spot-perp, 50"})
    void shouldDealAsACellInAMadeUpMarket(String kind, int fills) throws IOException {
        compare(new MadeUpPair(6_000), Backtest.Span.ALL, kind, kind.equals(SPOT_PERP) ? EAGER : Map.of(), RICH, fills);
    }

    @ParameterizedTest
    @CsvSource({"market-maker, 5", "momentum, 5", "spot-perp, 4"})
    void shouldDealAsACellInARecordedMarket(String kind, int fills) throws IOException {
        final List<String> files = Stream.of("usdm_btcusdt_20240808.gz", "spot_btcusdt_20240808.gz")
                .limit(kind.equals(SPOT_PERP) ? 2 : 1)
                .map(name -> data().resolve("recordings/binance").resolve(name).toString())
                .toList();
        assumeThat(files)
                .as("set LOCKSTEP_DATA to the folder of the recordings")
                .allMatch(file -> Files.isReadable(Path.of(file)));
        compare(
                Sources.open(files, List.of()),
                PLAYED,
                kind,
                kind.equals(SPOT_PERP) ? CARELESS : Map.of(),
                RICH,
                fills);
    }

    /** The gateway's last check closes its gate, and the engine hears of each order that it was not sent. */
    @Test
    void shouldSendNoMoreThanACellWhereTheMoneyIsNotThere() throws IOException {
        final Map<String, String> much = Map.of("quantity", "0.5", "maxPosition", "5");
        compare(new MadeUpPair(2_000), Backtest.Span.ALL, "momentum", much, Map.of("USDT", 100 * UNIT), 0);
    }

    /** Where recordings are, which are not part of the project. */
    private static Path data() {
        return Path.of(System.getenv().getOrDefault("LOCKSTEP_DATA", ""));
    }

    private void compare(
            PastMarket all,
            Backtest.Span span,
            String kind,
            Map<String, String> parameters,
            Map<String, Long> capital,
            int fills)
            throws IOException {
        final PastMarket market = new SteppedMarket(all, STEP_NS);
        final boolean isPair = kind.equals(SPOT_PERP);
        final Plan plan = new Plan(
                PlainCell.of(market.instruments(), kind, kind, isPair, market.pauseNs()),
                parameters,
                Strategies::create,
                new Fees(1_000, 1_000, 200, 500),
                new Latency.Bounds(VirtualTime.MS, 0, VirtualTime.MS, 0),
                capital);
        final Played backtest = play(market, span, plan, PaperCell::new);
        final List<WholeCell> cells = new ArrayList<>();
        final Played cell = play(market, span, plan, (startNs, settings, _) -> {
            cells.add(new WholeCell(startNs, settings, directory));
            return cells.getFirst();
        });
        cells.getFirst().close();
        assertThat(backtest.dealt.orders()).isEqualTo(cell.dealt.orders()).isNotEmpty();
        assertThat(backtest.dealt.fills()).isEqualTo(cell.dealt.fills()).hasSizeGreaterThanOrEqualTo(fills);
        assertThat(backtest.result.money()).isEqualTo(cell.result.money());
    }

    private static Played play(PastMarket market, Backtest.Span span, Plan plan, Cell.Opener cells) throws IOException {
        final List<Dealt> opened = new ArrayList<>();
        final Cell.Opener heard = (startNs, settings, strategies) -> {
            opened.add(new Dealt(cells.open(startNs, settings, strategies), STEP_NS / 2));
            return opened.getFirst();
        };
        final List<Result> results = Backtest.play(market, heard, List.of(plan), span, _ -> {}, (_, _, _) -> {});
        return new Played(opened.getFirst(), results.getFirst());
    }
}
