package io.lockstep.history;

import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.history.cache.Interval;
import io.lockstep.history.cache.Series;
import io.lockstep.history.download.DownloadSource;
import io.lockstep.history.download.HistorySettings;
import io.lockstep.history.download.Http;
import io.lockstep.history.pairs.Ticker;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;

/** Downloads the history of one venue. The provider of the exchange {@code acme} is the class {@code acme.AcmeHistoryProvider}. */
public interface HistoryProvider {
    /** The venue's name in options and in the cache. */
    String venue();

    /** The candle intervals that the venue publishes, shortest first. */
    List<Interval> intervals();

    /** @throws IllegalArgumentException if the venue does not publish the interval of the series */
    default void requireInterval(Series series) {
        if (series.interval() != null && !intervals().contains(series.interval())) {
            throw new IllegalArgumentException(venue() + " has no " + series.content() + ": use one of "
                    + intervals().stream().map(Interval::toString).collect(Collectors.joining(", ")));
        }
    }

    /** Starts a download session. Its sources share their rate limits. */
    Session open(HistorySettings settings, Http http);

    /** The sources of one venue during one download. */
    record Session(Sources sources, Tickers tickers) {}

    @FunctionalInterface
    interface Sources {
        /** The sources of a series, in order of preference. Each is asked for the gaps that the earlier ones left. */
        List<DownloadSource> of(Series series);
    }

    @FunctionalInterface
    interface Tickers {
        /** The spot pairs or the linear perpetuals that are trading now, have no announced delisting, and need no separate agreement. */
        List<Ticker> of(boolean isSpot) throws IOException;
    }

    static List<HistoryProvider> all() {
        return VenueRegistry.EXCHANGES.stream()
                .flatMap(exchange -> exchange.find(HistoryProvider.class).stream())
                .toList();
    }

    /** @throws IllegalArgumentException that lists the supported venues */
    static HistoryProvider of(String venue) {
        return all().stream()
                .filter(provider -> provider.venue().equalsIgnoreCase(venue.strip()))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalArgumentException("history cannot be downloaded from '" + venue + "': use "
                                + all().stream().map(HistoryProvider::venue).collect(Collectors.joining(" or "))
                                + ", or add your own files with lockstep data import"));
    }
}
