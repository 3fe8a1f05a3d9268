package io.lockstep.marketfiles.packed;

import io.lockstep.codecs.log.Side;
import io.lockstep.marketfiles.events.MarketEvent;
import io.lockstep.marketfiles.events.MarketEvent.Field;
import io.lockstep.marketfiles.events.MarketEvent.Kind;
import java.util.List;

/** Unpacks what a {@link BlockWriter} has packed. A damaged block ends in an {@link ArrayIndexOutOfBoundsException}. */
final class BlockReader {
    private final Series[][] series;
    private byte[] bytes = new byte[0];
    private int at;
    private int length;
    private long timeNs;
    private long timePower;
    private int instrument;

    BlockReader(int instruments) {
        series = Series.all(instruments);
    }

    /** @param newBytes hold a block of this length */
    void begin(byte[] newBytes, int newLength) {
        Series.forget(series);
        bytes = newBytes;
        length = newLength;
        at = 0;
        timeNs = 0;
        timePower = Series.power(Series.ZEROS_MAX);
        instrument = 0;
    }

    boolean hasNext() {
        return at < length;
    }

    void read(MarketEvent event) {
        int tag = bytes[at++];
        if (Tag.isTimeZeros(tag)) {
            timePower = Series.power(bytes[at++]);
            tag = bytes[at++];
        }
        if ((tag & Tag.INSTRUMENT) != 0) {
            instrument = (int) read();
        }
        if ((tag & Tag.TIME) != 0) {
            timeNs += read() * timePower;
        }
        final Kind kind = Tag.kind(tag);
        final Series ofEvent = series[kind.ordinal()][instrument];
        if ((tag & Tag.ZEROS) != 0) {
            final int zeros = bytes[at++];
            ofEvent.priceZeros = zeros >> 4 & 0xF;
            ofEvent.quantityZeros = zeros & 0xF;
        }
        event.begin(kind, timeNs, instrument);
        Tag.read(tag, event);
        if (kind == Kind.QUOTE) {
            readQuote(event, ofEvent);
        } else if (kind == Kind.CANDLE) {
            readCandle(event, ofEvent);
        } else if (kind == Kind.DEPTH) {
            readLevels(event, ofEvent);
        } else {
            readValues(event, ofEvent);
        }
    }

    /** The same as {@link #readValues}, unrolled for the most frequent kind of event. */
    private void readQuote(MarketEvent event, Series ofEvent) {
        final long pricePower = Series.power(ofEvent.priceZeros);
        final long quantityPower = Series.power(ofEvent.quantityZeros);
        final long bid = ofEvent.price + read() * pricePower;
        event.setValue(0, bid);
        event.setValue(1, read() * quantityPower);
        ofEvent.price = bid + read() * pricePower;
        event.setValue(2, ofEvent.price);
        event.setValue(3, read() * quantityPower);
    }

    /** The same as {@link #readValues}, unrolled for candles. */
    private void readCandle(MarketEvent event, Series ofEvent) {
        final long pricePower = Series.power(ofEvent.priceZeros);
        event.setValue(0, timeNs + read() * timePower);
        long price = ofEvent.price;
        for (int i = 1; i <= 4; i++) {
            price += read() * pricePower;
            event.setValue(i, price);
        }
        ofEvent.price = price;
        event.setValue(5, read() * Series.power(ofEvent.quantityZeros));
        event.setValue(6, read());
    }

    private void readValues(MarketEvent event, Series ofEvent) {
        final List<Field> fields = event.kind().fields();
        for (int i = 0; i < fields.size(); i++) {
            switch (fields.get(i)) {
                case PRICE -> {
                    ofEvent.price += read() * Series.power(ofEvent.priceZeros);
                    event.setValue(i, ofEvent.price);
                }
                case QUANTITY -> event.setValue(i, read() * Series.power(ofEvent.quantityZeros));
                case NUMBER -> {
                    ofEvent.number += read();
                    event.setValue(i, ofEvent.number);
                }
                case TIME -> event.setValue(i, timeNs + read() * timePower);
                case OTHER -> event.setValue(i, read());
            }
        }
    }

    private void readLevels(MarketEvent event, Series ofEvent) {
        final long levels = read();
        for (long i = 0; i < levels; i++) {
            ofEvent.price += read() * Series.power(ofEvent.priceZeros);
            final long quantity = read();
            final boolean isBid = quantity >= 0;
            event.depthLevel(
                    isBid ? Side.BUY : Side.SELL,
                    ofEvent.price,
                    (isBid ? quantity : ~quantity) * Series.power(ofEvent.quantityZeros));
        }
    }

    private long read() {
        int position = at;
        int next = bytes[position++];
        long number = next & 0x7F;
        for (int shift = 7; next < 0; shift += 7) {
            next = bytes[position++];
            number |= (next & 0x7FL) << shift;
        }
        at = position;
        return number >>> 1 ^ -(number & 1);
    }
}
