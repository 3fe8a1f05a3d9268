package io.lockstep.history.download;

import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.FeedAdapter;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.history.pairs.Ticker;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Collects a market's tickers. It leaves out and reports a pair whose ticker is unreadable, or whose rules the feed would refuse. */
public final class TickerList {
    /** Converts one ticker. */
    @FunctionalInterface
    public interface Entry {
        Ticker read() throws IOException;
    }

    private final Venue venue;
    private final DownloadListener listener;
    private final List<Ticker> tickers = new ArrayList<>();

    public TickerList(Venue venue, DownloadListener listener) {
        this.venue = venue;
        this.listener = listener;
    }

    /** @param rules the exchange's list of instruments, reduced to this symbol's entry */
    public void add(String symbol, String rules, Entry entry) {
        final byte[] body = rules.getBytes(StandardCharsets.UTF_8);
        try {
            Objects.requireNonNull(FeedAdapter.of(venue).recordingFormat())
                    .parseRules(venue, body, body.length, List.of(new InstrumentKey(0, venue, symbol)));
            tickers.add(entry.read());
        } catch (IOException e) {
            listener.onWarning(symbol + " is left out of the pair list: " + e.getMessage());
        }
    }

    public List<Ticker> tickers() {
        return tickers;
    }
}
