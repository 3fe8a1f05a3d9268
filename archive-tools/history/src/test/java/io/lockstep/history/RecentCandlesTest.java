package io.lockstep.history;

import static io.lockstep.history.VenueStandIn.DAY;
import static io.lockstep.history.VenueStandIn.ms;
import static io.lockstep.history.VenueStandIn.price;
import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.history.cache.Row;
import io.lockstep.history.cache.Symbol;
import io.lockstep.history.download.HistorySettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RecentCandlesTest {
    private static final Symbol BTC = Symbol.parse("BTCUSDT.spot");

    @TempDir
    private Path folder;

    @Test
    void shouldDownloadWeeksFromMondayWithTheUnfinishedOne() throws IOException {
        final List<String> warnings = new ArrayList<>();
        try (VenueStandIn venue = new VenueStandIn("2025-02-11T12:30")) {
            final HistorySettings settings = HistorySettings.load(null, venue.settings(folder));
            final RecentCandles offline = new RecentCandles(settings, true, venue, warnings::add);
            assertThat(offline.latest("binance", BTC, 7 * DAY, 2)).isEmpty();
            assertThat(venue.requests).isEmpty();

            final RecentCandles online = new RecentCandles(settings, false, venue, warnings::add);
            final List<Row.Candle> weeks = online.latest("binance", BTC, 7 * DAY, 2);
            assertThat(weeks)
                    .extracting(Row::timeMs)
                    .containsExactly(ms("2025-01-27"), ms("2025-02-03"), ms("2025-02-10"));
            assertThat(weeks)
                    .extracting(Row.Candle::close)
                    .containsExactly(price(ms("2025-02-03")), price(ms("2025-02-10")), price(ms("2025-02-11T12:30")));
            assertThat(offline.latest("binance", BTC, 7 * DAY, 2)).isEqualTo(weeks);
            assertThat(warnings).isEmpty();
            assertThat(venue.requests(".zip"))
                    .as("the archive is slower for few candles")
                    .isEmpty();

            assertThat(online.latest("binance", BTC, 10_000, 5)).isEmpty();
            assertThat(warnings).containsExactly("binance publishes no candles that add up to bars of 10 s");
        }
    }
}
