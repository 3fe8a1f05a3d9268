package io.lockstep.history.binance;

import io.lockstep.history.HistoryProvider;
import io.lockstep.history.cache.Interval;
import io.lockstep.history.cache.TimeRange;
import io.lockstep.history.download.DownloadSource;
import io.lockstep.history.download.HistorySettings;
import io.lockstep.history.download.Http;
import io.lockstep.history.download.RestSource;
import java.util.List;
import java.util.stream.Stream;

/** Prefers the archive, which has checksums and no rate limit. The REST API supplies recent data and days that the archive lacks. */
public final class BinanceHistoryProvider implements HistoryProvider {
    /** A monthly file appears in the first days of the next month. */
    private static final long UNPUBLISHED_MS = 45 * TimeRange.DAY_MS;

    @Override
    public String venue() {
        return "binance";
    }

    @Override
    public List<Interval> intervals() {
        return Stream.of("1m", "3m", "5m", "15m", "30m", "1h", "2h", "4h", "6h", "8h", "12h", "1d")
                .map(Interval::parse)
                .toList();
    }

    @Override
    public Session open(HistorySettings settings, Http http) {
        final String archive = settings.url("binance-archive");
        final DownloadSource monthly = new BinanceArchive(http, archive, BinanceArchive.Period.MONTHLY);
        final DownloadSource daily = new BinanceArchive(http, archive, BinanceArchive.Period.DAILY);
        final BinanceApi spotApi = BinanceApi.spot(http, settings.url("live.binance.spot-rest"));
        final BinanceApi usdmApi = BinanceApi.usdm(http, settings.url("live.binance.usdm-rest"));
        final DownloadSource spot = new RestSource(spotApi);
        final DownloadSource usdm = new RestSource(usdmApi);
        // For regions and delisted symbols that the REST API refuses. Old days before the first candle predate the
        // listing.
        final DownloadSource days = (writer, gap, listener) -> {
            final long recentMs =
                    TimeRange.day(http.clock().nowMs() - UNPUBLISHED_MS).fromMs();
            final boolean isHole =
                    !writer.coverage().isEmpty() && writer.coverage().span().contains(gap.fromMs());
            daily.fill(writer, isHole ? gap : gap.intersection(new TimeRange(recentMs, Long.MAX_VALUE)), listener);
        };
        final Sources sources = series -> {
            final DownloadSource api = series.isSpot() ? spot : usdm;
            return switch (series.kind()) {
                case CANDLES -> List.of(monthly, api, days);
                case TRADES -> List.of(daily, api); // a month of trades can be several gigabytes
                case FUNDING -> List.of(monthly, api);
            };
        };
        return new Session(sources, isSpot -> (isSpot ? spotApi : usdmApi).tickers(isSpot));
    }
}
