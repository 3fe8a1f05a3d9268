package io.lockstep.history.binance;

import io.lockstep.gatewayingress.feed.binance.DelistSchedule;
import io.lockstep.gatewayingress.feed.live.KeyedEndpoint;
import io.lockstep.history.HistoryProvider;
import io.lockstep.history.cache.Interval;
import io.lockstep.history.cache.TimeRange;
import io.lockstep.history.download.DownloadSource;
import io.lockstep.history.download.HistorySettings;
import io.lockstep.history.download.Http;
import io.lockstep.history.download.RestSource;
import io.lockstep.history.pairs.Ticker;
import io.lockstep.process.secrets.Secrets;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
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
                case CANDLES, MARKS -> List.of(monthly, api, days);
                case TRADES -> List.of(daily, api); // a month of trades can be several gigabytes
                case FUNDING -> List.of(monthly, api);
            };
        };
        return new Session(
                sources,
                isSpot -> isSpot ? withoutDelistings(spotApi.tickers(true), settings, http) : usdmApi.tickers(false));
    }

    /** A failure does not stop the selection: the feed reads the schedule too, and the engine then blocks the entries. */
    private static List<Ticker> withoutDelistings(List<Ticker> tickers, HistorySettings settings, Http http) {
        final KeyedEndpoint endpoint = KeyedEndpoint.of(
                        settings.config().getConfig("live"), "binance.spot-delistings", Secrets.of(settings.config()))
                .orElse(null);
        if (endpoint == null) {
            return tickers;
        }
        try {
            final Http.Response response = http.withHeaders(endpoint.header(DelistSchedule.KEY_HEADER))
                    .get(
                            endpoint.rest()
                                    .resolve(DelistSchedule.path(http.clock().nowMs()))
                                    .toString(),
                            () -> {});
            if (!response.isOk()) {
                throw new IOException(response.describe());
            }
            final Map<String, Long> delistings =
                    DelistSchedule.parse(response.body().getBytes(StandardCharsets.UTF_8));
            return tickers.stream()
                    .filter(each -> !delistings.containsKey(each.base() + each.quote()))
                    .toList();
        } catch (IOException e) {
            http.listener()
                    .onWarning(
                            "cannot read Binance's spot delistings, so the list may include them: " + e.getMessage());
            return tickers;
        }
    }
}
