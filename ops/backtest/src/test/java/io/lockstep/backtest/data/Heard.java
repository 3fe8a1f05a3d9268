package io.lockstep.backtest.data;

import io.lockstep.backtest.cell.CandleStep;
import io.lockstep.backtest.cell.TickCandle;
import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.Side;
import io.lockstep.gatewayingress.feed.MarketData;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** What a market says, in text. */
final class Heard implements MarketData {
    private final List<String> texts = new ArrayList<>();
    private String depth = "";

    static List<String> of(PastMarket market) throws IOException {
        final Heard heard = new Heard();
        try (Playback playback = market.play(heard)) {
            while (playback.next()) {
                final Instant time = Instant.EPOCH.plusNanos(playback.timeNs());
                heard.texts.add(time.toString().substring(11));
                playback.tell();
                final CandleStep step = playback.candles();
                if (step != null) {
                    step.candles().forEach(candle -> heard.texts.add(text(candle, step.isOpening())));
                }
            }
        }
        return heard.texts;
    }

    private static String text(TickCandle c, boolean isOpening) {
        return c.instrumentId()
                + (isOpening
                        ? " opens at " + c.open()
                        : " candle " + c.open() + " " + c.high() + " " + c.low() + " " + c.close() + ", volume "
                                + c.volumeLots() + (c.movesPrice() ? "" : ", for bars only"));
    }

    @Override
    public void bestQuote(
            long timeNs, int instrumentId, long sequence, long bidTicks, long bidLots, long askTicks, long askLots) {
        texts.add(instrumentId + " quote " + bidLots + "@" + bidTicks + " " + askLots + "@" + askTicks);
    }

    @Override
    public void trade(long timeNs, int instrumentId, Side aggressor, long tradeId, long priceTicks, long lots) {
        texts.add(instrumentId + " " + aggressor + " " + lots + "@" + priceTicks);
    }

    @Override
    public void depthBegin(long timeNs, int instrumentId, long sequence, boolean isSnapshot) {
        depth = instrumentId + (isSnapshot ? " book" : " update");
    }

    @Override
    public void depthLevel(Side side, long priceTicks, long lots) {
        depth += " " + side + " " + lots + "@" + priceTicks;
    }

    @Override
    public void depthEnd() {
        texts.add(depth);
    }

    @Override
    public void mark(long timeNs, int instrumentId, long mark, long index, long ratePpb, long nextFundingNs) {
        texts.add(instrumentId + " mark " + mark + " " + ratePpb + " ppb, next at "
                + Instant.EPOCH.plusNanos(nextFundingNs));
    }

    @Override
    public void feedState(int instrumentId, FeedState state) {
        texts.add(instrumentId + " " + state);
    }
}
