package io.lockstep.marketfiles.text;

import static io.lockstep.marketfiles.text.Column.ASK_PRICE;
import static io.lockstep.marketfiles.text.Column.ASK_QUANTITY;
import static io.lockstep.marketfiles.text.Column.BID_PRICE;
import static io.lockstep.marketfiles.text.Column.BID_QUANTITY;
import static io.lockstep.marketfiles.text.Column.BUYER_IS_MAKER;
import static io.lockstep.marketfiles.text.Column.CLOCK;
import static io.lockstep.marketfiles.text.Column.CLOSE;
import static io.lockstep.marketfiles.text.Column.CLOSE_TIME;
import static io.lockstep.marketfiles.text.Column.DATE;
import static io.lockstep.marketfiles.text.Column.FUNDING_HOURS;
import static io.lockstep.marketfiles.text.Column.FUNDING_RATE;
import static io.lockstep.marketfiles.text.Column.HIGH;
import static io.lockstep.marketfiles.text.Column.LOW;
import static io.lockstep.marketfiles.text.Column.OPEN;
import static io.lockstep.marketfiles.text.Column.OTHER;
import static io.lockstep.marketfiles.text.Column.PRICE;
import static io.lockstep.marketfiles.text.Column.QUANTITY;
import static io.lockstep.marketfiles.text.Column.QUOTE_VOLUME;
import static io.lockstep.marketfiles.text.Column.SIDE;
import static io.lockstep.marketfiles.text.Column.SIDE_CODE;
import static io.lockstep.marketfiles.text.Column.TIME;
import static io.lockstep.marketfiles.text.Column.TRADE_ID;
import static io.lockstep.marketfiles.text.Column.VOLUME;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The column orders of tables without a header. The one that fits most rows of the sample wins; of equals, the first. */
final class Shapes {
    /** @param origin who publishes such files */
    record Shape(String origin, Columns columns) {
        private Shape(String origin, Column... meanings) {
            this(origin, Columns.ordered(List.of(meanings)));
        }
    }

    private static final List<Shape> KNOWN = List.of(
            new Shape(
                    "Binance",
                    TIME,
                    OPEN,
                    HIGH,
                    LOW,
                    CLOSE,
                    VOLUME,
                    CLOSE_TIME,
                    QUOTE_VOLUME,
                    OTHER,
                    OTHER,
                    OTHER,
                    OTHER),
            new Shape("Binance", TRADE_ID, PRICE, QUANTITY, OTHER, OTHER, TIME, BUYER_IS_MAKER, OTHER),
            new Shape("Binance", TRADE_ID, PRICE, QUANTITY, OTHER, OTHER, TIME, BUYER_IS_MAKER),
            new Shape("Binance", TRADE_ID, PRICE, QUANTITY, OTHER, TIME, BUYER_IS_MAKER, OTHER),
            new Shape("Binance", TRADE_ID, PRICE, QUANTITY, OTHER, TIME, BUYER_IS_MAKER),
            new Shape("Binance", OTHER, BID_PRICE, BID_QUANTITY, ASK_PRICE, ASK_QUANTITY, TIME, OTHER),
            new Shape("Binance", TIME, FUNDING_HOURS, FUNDING_RATE),
            new Shape("OHLC", TIME, OPEN, HIGH, LOW, CLOSE),
            new Shape("ccxt, Freqtrade", TIME, OPEN, HIGH, LOW, CLOSE, VOLUME),
            new Shape("Kraken, Bybit", TIME, OPEN, HIGH, LOW, CLOSE, VOLUME, OTHER),
            new Shape("MetaTrader", DATE, CLOCK, OPEN, HIGH, LOW, CLOSE, VOLUME),
            new Shape("Kraken API", TIME, OPEN, HIGH, LOW, CLOSE, OTHER, VOLUME, OTHER),
            new Shape("OKX", TIME, OPEN, HIGH, LOW, CLOSE, VOLUME, Column.CURRENCY_VOLUME, QUOTE_VOLUME, OTHER),
            new Shape("Gate", TIME, VOLUME, CLOSE, HIGH, LOW, OPEN),
            new Shape("Coinbase", TIME, LOW, HIGH, OPEN, CLOSE, VOLUME),
            new Shape("Bitfinex", TIME, OPEN, CLOSE, HIGH, LOW, VOLUME),
            new Shape("KuCoin", TIME, OPEN, CLOSE, HIGH, LOW, VOLUME, QUOTE_VOLUME),
            new Shape("Freqtrade", TIME, TRADE_ID, OTHER, SIDE, PRICE, QUANTITY, OTHER),
            new Shape("Kraken, Bitcoincharts", TIME, PRICE, QUANTITY),
            new Shape("trades with a side", TIME, PRICE, QUANTITY, SIDE),
            new Shape("Kraken", TIME, PRICE, QUANTITY, SIDE, OTHER, OTHER, TRADE_ID),
            new Shape("Kraken API", PRICE, QUANTITY, TIME, SIDE, OTHER, OTHER, TRADE_ID),
            new Shape("Kraken API", PRICE, QUANTITY, TIME, SIDE, OTHER, OTHER),
            new Shape("Gate spot", TIME, TRADE_ID, PRICE, QUANTITY, SIDE_CODE),
            new Shape("Gate futures", TIME, TRADE_ID, PRICE, QUANTITY),
            new Shape("HTX", TRADE_ID, TIME, PRICE, QUANTITY, SIDE));

    /** Recognised by the file name only: it has the columns of a candle. */
    static final Shape FREQTRADE_FUNDING = new Shape("Freqtrade", TIME, FUNDING_RATE, OTHER, OTHER, OTHER, OTHER);

    private Shapes() {}

    static Optional<Shape> find(List<SampleRow> rows) {
        return KNOWN.stream()
                .map(shape -> ShapeFit.of(shape, rows))
                .filter(ShapeFit::isConvincing)
                .min(Comparator.comparingInt(ShapeFit::misfits))
                .map(ShapeFit::shape);
    }
}
