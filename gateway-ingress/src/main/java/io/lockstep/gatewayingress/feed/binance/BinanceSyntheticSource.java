package io.lockstep.gatewayingress.feed.binance;

import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FrameSource;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.gatewayingress.feed.SyntheticCoin;
import io.lockstep.gatewayingress.feed.SyntheticSource;
import io.lockstep.gatewayingress.feed.binance.synthetic.SyntheticMarket;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The synthetic market, with the trading rules of the built-in exchangeInfo. */
public final class BinanceSyntheticSource implements SyntheticSource {
    @Override
    public Set<String> symbols(List<String> extra) {
        final Set<String> symbols = new LinkedHashSet<>(BuiltInExchangeInfo.SYMBOLS);
        extra.forEach(entry -> symbols.add(SyntheticCoin.symbol(entry)));
        return symbols;
    }

    @Override
    public List<FeedInstrument> rules(List<String> extra, List<InstrumentKey> keys) throws IOException {
        final List<FeedInstrument> instruments = new ArrayList<>();
        for (final Venue venue : List.of(Venue.BINANCE_SPOT, Venue.BINANCE_USDM)) {
            final byte[] body = BuiltInExchangeInfo.body(venue, extra);
            instruments.addAll(ExchangeInfo.parse(venue, body, body.length, keys));
        }
        return instruments;
    }

    @Override
    public double startPrice(String symbol) {
        return SyntheticMarket.startPrice(symbol);
    }

    @Override
    public FrameSource frames(List<String> extra, long seed, long startNs) {
        return new SyntheticMarket(seed, startNs, SyntheticMarket.STANDARD_RATE, extra);
    }

    @Override
    public Exchanges exchanges(long seed) {
        return SyntheticMarket.exchanges(seed);
    }
}
