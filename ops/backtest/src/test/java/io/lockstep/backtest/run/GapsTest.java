package io.lockstep.backtest.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.backtest.data.PastMarket;
import io.lockstep.backtest.data.Sources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class GapsTest {
    @TempDir
    private Path folder;

    /** @param days of January that have a candle */
    private List<String> notes(int... days) throws IOException {
        final StringBuilder rows = new StringBuilder("date,open,high,low,close,volume\n");
        for (final int day : days) {
            rows.append("2024-01-").append(day < 10 ? "0" : "").append(day).append(",42000,42100,41900,42001,9\n");
        }
        final PastMarket market = Sources.open(
                List.of(Files.writeString(folder.resolve("btcusdt.csv"), rows).toString()), List.of());
        final Plan plan = new BacktestTest().plan("momentum");
        final Plan own = new Plan(
                PlainCell.of(market.instruments(), "momentum", "momentum", false, market.pauseNs()),
                plan.parameters(),
                plan.strategies(),
                plan.fees(),
                plan.latency(),
                plan.capitalUnits());
        return Backtest.play(market, List.of(own), Backtest.Span.ALL, _ -> {}, (_, _, _) -> {})
                .getFirst()
                .notes();
    }

    /** Of daily candles a day without news is none. */
    @Test
    void shouldKnowHowOftenTheDataHasNews() throws IOException {
        assertThat(notes(1, 2, 3, 4, 5)).noneMatch(note -> note.contains("gap"));
        assertThat(notes(1, 2, 3, 4, 5, 25)).anyMatch(note -> note.contains("a gap of 19 d"));
    }
}
