package io.lockstep.backtest.data;

import io.lockstep.marketfiles.events.EventSource;
import io.lockstep.marketfiles.events.EventText;
import io.lockstep.marketfiles.events.MarketEvent;
import io.lockstep.marketfiles.events.SourceInstrument;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps impossible prices away from a backtest, where one of them would trigger every stop. {@code data check} reports the same
 * events unchanged.
 */
final class TradableEvents implements EventSource {
    /** Positions among the values of an event. */
    private static final int TRADE_PRICE = 1;

    private static final int HIGH = 2;
    private static final int LOW = 3;

    /** Counts the events of one kind of defect. */
    private final class Defect {
        private final String action;
        private long count;
        private String first = "";

        private Defect(String action) {
            this.action = action;
        }

        private void add(MarketEvent event) {
            if (count++ == 0) {
                first = instruments().get(event.instrument()).symbol() + " at " + EventText.time(event.timeNs());
            }
        }

        private void report(List<String> warnings) {
            if (count > 0) {
                warnings.add(action + ": " + count + ", the first of " + first);
            }
        }
    }

    private final EventSource source;

    private final Defect noPrice = new Defect("skipped trades or candles with a price of 0 or less");
    private final Defect outOfRange = new Defect("widened candles whose open or close is outside their high-low range");

    private MarketEvent current = new MarketEvent();

    TradableEvents(EventSource source) {
        this.source = source;
    }

    @Override
    public boolean next() throws IOException {
        while (source.next()) {
            final MarketEvent event = source.event();
            final boolean hasPrice = switch (event.kind()) {
                case TRADE -> event.value(TRADE_PRICE) > 0;
                case CANDLE -> repair(event);
                case QUOTE, DEPTH, MARK, FUNDING -> true;
            };
            if (hasPrice) {
                current = event;
                return true;
            }
            noPrice.add(event);
        }
        return false;
    }

    /** @return false if the candle has a price of 0 or less */
    private boolean repair(MarketEvent candle) {
        final long low = Math.min(Math.min(candle.open(), candle.close()), Math.min(candle.low(), candle.high()));
        final long high = Math.max(Math.max(candle.open(), candle.close()), Math.max(candle.low(), candle.high()));
        if (low > 0 && (low != candle.low() || high != candle.high())) {
            outOfRange.add(candle);
            candle.setValue(HIGH, high);
            candle.setValue(LOW, low);
        }
        return low > 0;
    }

    @Override
    public List<String> remarks() {
        final List<String> warnings = new ArrayList<>(source.remarks());
        noPrice.report(warnings);
        outOfRange.report(warnings);
        return warnings;
    }

    @Override
    public List<SourceInstrument> instruments() {
        return source.instruments();
    }

    @Override
    public MarketEvent event() {
        return current;
    }

    @Override
    public double progress() {
        return source.progress();
    }

    @Override
    public void close() throws IOException {

        source.close();
    }
}
