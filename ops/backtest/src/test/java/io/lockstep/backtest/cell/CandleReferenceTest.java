package io.lockstep.backtest.cell;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.backtest.TestData;
import io.lockstep.backtest.cell.ReferenceBacktest.RoundTrip;
import io.lockstep.backtest.result.Result;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.statemachine.engine.order.Side;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares every trade on eleven months of real hourly candles with an independent implementation. */
@Tag("slow")
final class CandleReferenceTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"ADA", "BNB", "BTC", "DOGE", "ETH", "LINK", "LTC", "SOL", "XRP"})
    void shouldAgreeTradeByTrade(String coin) throws IOException {
        final Path file = TestData.file("candles/spot/" + coin + "USDT-1h.csv.gz");
        // Outside a folder named "spot" the file is traded as a perpetual, which can be sold short.
        final CandleRun run = new CandleRun(Files.copy(file, folder.resolve(file.getFileName())));
        final FeedInstrument instrument = run.market().instruments().getFirst();
        final ReferenceBacktest reference =
                new ReferenceBacktest(file, instrument.priceExponent(), instrument.priceStepTicks());

        for (final Side side : Side.values()) {
            for (final long stopBp : new long[] {100, 300}) {
                final Result result = run.play(context -> new Crossover(context, side, stopBp));

                final double scale = Math.pow(10, result.instrument(0).priceExponent() - instrument.priceExponent());
                final List<RoundTrip> trips = run.trades.stream()
                        .filter(trade -> !trade.isOpen())
                        .map(trade -> new RoundTrip(
                                hour(trade.entryNs()),
                                Math.round(trade.entryTicks() * scale),
                                hour(trade.exitNs()),
                                Math.round(trade.exitTicks() * scale)))
                        .toList();
                assertThat(trips)
                        .as("%s with a stop of %d bp", side, stopBp)
                        .containsExactlyElementsOf(reference.run(side.sign(), stopBp))
                        .hasSizeGreaterThan(200);
                assertThat(run.cell().ambiguousCandles()).isEqualTo(reference.ambiguous());
            }
        }
    }

    private static Instant hour(long timeNs) {
        return Instant.EPOCH.plusNanos(timeNs).truncatedTo(ChronoUnit.HOURS);
    }
}
