package io.lockstep.backtest.cell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.lockstep.backtest.result.Result;
import io.lockstep.statemachine.engine.order.Side;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Isolated margin, mark candles and funding. A position of 100 coins at 100 has a margin of 1,000. */
@Tag("slow")
final class FuturesTest {
    private static final String FLAT = "100 100 100 100";

    @TempDir
    private Path folder;

    private CandleRun isolated(String candle) throws IOException {
        final CandleRun run = new CandleRun(folder).hourly("XYZUSDT", FLAT, candle, FLAT, FLAT);
        run.terms = new AccountTerms(10, true, null, true);
        return run;
    }

    private static Result hold(CandleRun run, Side side, int coins) throws IOException {
        return run.play(context ->
                new Script(context, new ArrayList<>(), s -> s.order(side, coins).market()));
    }

    @ParameterizedTest
    @CsvSource({
        "BUY, 100 100 90.4 100, 0, 0",
        "BUY, 100 100 90.3 100, 1, 36",
        "BUY, 5 100 5 100, 1, 0",
        "SELL, 100 109.5 100 100, 0, 0",
        "SELL, 100 109.6 100 100, 1, 43",
        "SELL, 300 300 100 100, 1, 0"
    })
    void shouldLoseExactlyTheIsolatedMargin(Side side, String candle, int liquidations, double fee) throws IOException {
        final Result result = hold(isolated(candle), side, 100);

        assertThat(result.liquidations()).isEqualTo(liquidations);
        assertThat(result.money().profitUnits() / 1e8).isCloseTo(-1_000.0 * liquidations, within(2.0));
        assertThat(result.money().feesUnits() / 1e8).isCloseTo(fee, within(2.0));
        assertThat(result.isHalted()).isFalse();
        assertThat(result.labels().of(result.trades().all().getFirst()).returnPart())
                .isCloseTo(-liquidations, within(0.01));
    }

    /** In the last row, the mark's low may have come before the entry. */
    @ParameterizedTest
    @CsvSource({"50, 95, 1, 0", "50, 85, 1, 1", "95, 85, 1, 1", "50, 95, 2, 0", "50, 85, 2, 1", "95, 85, 2, 0"})
    void shouldLiquidateAtTheMarkPrice(int low, int markLow, int markHours, int liquidations) throws IOException {
        final String mark = "100 100 " + markLow + " 100";
        final CandleRun run = isolated("100 100 " + low + " 100")
                .candles(
                        "XYZUSDT-" + markHours + "h-mark.csv",
                        CandleRun.START_MS,
                        markHours * CandleRun.HOUR_MS,
                        markHours == 1 ? List.of(FLAT, mark) : List.of(mark, FLAT));

        assertThat(hold(run, Side.BUY, 100).liquidations()).isEqualTo(liquidations);
    }

    @Test
    void shouldChargeTheFeeOfACrossLiquidation() throws IOException {
        final Result result = hold(new CandleRun(folder).hourly("XYZUSDT", FLAT, "100 100 70 100"), Side.BUY, 490);

        assertThat(result.money().feesUnits() / 1e8).isCloseTo(0.004 * 490 * 80, within(10.0));
        assertThat(result.isHalted()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"50, 4000, 1", "50, 5100, 0", "2, 210, 0"})
    void shouldAllowPositionsUpToTheLeverage(int leverage, int coins, int fills) throws IOException {
        final CandleRun run = isolated(FLAT);
        run.terms = new AccountTerms(leverage, false, null, true);

        assertThat(hold(run, Side.BUY, coins).dealing().fills()).isEqualTo(fills);
    }

    @Test
    void shouldPayFundingWheneverTheDataHasARate() throws IOException {
        final CandleRun run = new CandleRun(folder)
                .hourly("XYZUSDT", Collections.nCopies(24, FLAT).toArray(String[]::new));
        Files.writeString(
                folder.resolve("XYZUSDT-8h-funding.csv"),
                IntStream.of(0, 8, 12, 13, 14, 22)
                        .mapToObj("2024-01-01 %02d:00,0.001\n"::formatted)
                        .collect(Collectors.joining("", "time,funding_rate\n", "")));

        assertThat(hold(run, Side.BUY, 100).money().fundingUnits()).isEqualTo(-5 * 10 * CandleRun.UNIT);
    }
}
