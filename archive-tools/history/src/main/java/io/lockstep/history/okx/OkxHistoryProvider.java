package io.lockstep.history.okx;

import io.lockstep.gatewayingress.feed.okx.Dialect;
import io.lockstep.history.HistoryProvider;
import io.lockstep.history.cache.Interval;
import io.lockstep.history.download.DownloadSource;
import io.lockstep.history.download.HistorySettings;
import io.lockstep.history.download.Http;
import io.lockstep.history.download.RestSource;
import java.util.List;
import java.util.stream.Stream;

/** Spot and linear perpetual swaps of OKX. */
public final class OkxHistoryProvider implements HistoryProvider {
    @Override
    public String venue() {
        return "okx";
    }

    @Override
    public List<Interval> intervals() {
        return Stream.of("1m", "3m", "5m", "15m", "30m", "1h", "2h", "4h", "6h", "12h", "1d")
                .map(Interval::parse)
                .toList();
    }

    @Override
    public Session open(HistorySettings settings, Http http) {
        final OkxApi api = new OkxApi(
                settings.config().getBoolean("live.okx.demo") ? http.withHeaders(Dialect.DEMO_HEADERS) : http,
                settings.url("live.okx.rest"));
        final DownloadSource source = new RestSource(api);
        return new Session(_ -> List.of(source), api::tickers);
    }
}
