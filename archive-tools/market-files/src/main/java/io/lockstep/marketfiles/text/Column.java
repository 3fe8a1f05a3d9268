package io.lockstep.marketfiles.text;

import java.util.List;
import java.util.Locale;

/** What a column can mean, with the names that it usually has. Of two that a table has, the first listed counts. */
public enum Column {
    TIME(
            "opentime",
            "timeopen",
            "starttime",
            "timestamp",
            "datetime",
            "unix",
            "unixtimestamp",
            "unixtime",
            "transactiontime",
            "transacttime",
            "tradetime",
            "eventtime",
            "calctime",
            "fundingtime",
            "fundingratetimestamp",
            "createtime",
            "createdtime",
            "gmttime",
            "localtime",
            "dateandtime",
            "dateutc",
            "time",
            "ts",
            "t",
            "date",
            "timestampofreceive",
            "localtimestamp",
            // What pandas calls an index without a name.
            "indexlevel0",
            "unnamed0",
            ""),
    DATE("date", "day", "tradedate"),
    CLOCK("time", "timeofday"),
    CLOSE_TIME("closetime", "timeclose", "endtime"),
    SYMBOL("symbol", "ticker", "pair", "instrument", "instid", "instrumentid", "instrumentname", "contract"),
    OPEN("open", "openprice", "priceopen", "o"),
    HIGH("high", "highprice", "pricehigh", "h", "max"),
    LOW("low", "lowprice", "pricelow", "l", "min"),
    CLOSE("close", "closeprice", "priceclose", "closelast", "c", "last", "lastprice", "price"),
    VOLUME("basevolume", "volumebase", "volume", "vol", "v", "tickvol", "tickvolume"),
    QUOTE_VOLUME(
            "quotevolume", "quoteassetvolume", "volumequote", "volumecurrency", "turnover", "volquote", "volccyquote"),
    PRICE("tradeprice", "price", "px", "p", "rate"),
    QUANTITY("quantity", "qty", "size", "amount", "volume", "vol", "q", "tradesize", "v"),
    TRADE_ID("tradeid", "aggtradeid", "aggregatetradeid", "id", "tid"),
    SIDE("side", "takerside", "aggressor", "aggressorside", "direction", "buysell"),
    BUYER_IS_MAKER("isbuyermaker", "isbuyermarketmaker", "buyermaker", "wasthebuyerthemaker", "m"),
    IS_ASK("isask"),
    IS_SNAPSHOT("issnapshot"),
    UPDATE_ID("finalupdateid", "updateid", "lastupdateid"),
    BID_PRICE("bidprice", "bestbidprice", "bid", "bids0price", "bidpx", "bestbid"),
    BID_QUANTITY("bidqty", "bestbidqty", "bidquantity", "bidsize", "bidamount", "bidvolume", "bids0amount", "bidvol"),
    ASK_PRICE("askprice", "bestaskprice", "ask", "asks0price", "askpx", "bestask"),
    ASK_QUANTITY("askqty", "bestaskqty", "askquantity", "asksize", "askamount", "askvolume", "asks0amount", "askvol"),
    MARK_PRICE("markprice", "mark"),
    INDEX_PRICE("indexprice", "index"),
    /** Beside a realised rate, OKX's funding rate is the prediction. */
    FUNDING_RATE(
            "realizedrate",
            "realfundingrate",
            "fundingrate",
            "lastfundingrate",
            "fundingratepct",
            "fundingratepercent",
            "fundingratebps"),
    NEXT_FUNDING("nextfundingtime", "fundingtimestamp"),
    /** When the recorder received the row: it defines the order of order book updates. */
    ARRIVAL_TIME("localtimestamp", "timestampofreceive"),
    EXCHANGE("exchange"),
    /** The taker's side as Gate writes it: 1 is a sale, 2 a purchase. */
    SIDE_CODE(),
    FUNDING_HOURS("fundingintervalhours", "fundingintervalhour", "fundinginterval"),
    /** OKX's second volume: in the base asset for derivatives, and in the quote asset for spot. */
    CURRENCY_VOLUME("volccy"),
    /** The volume in contracts, beside that in the base asset. */
    CONTRACT_VOLUME(),
    /** Ignored. */
    OTHER();

    static final List<Column> QUANTITIES = List.of(VOLUME, QUANTITY, BID_QUANTITY, ASK_QUANTITY);

    /** The columns that hold a price, a quantity or a rate. */
    static final List<Column> NUMBERS = List.of(
            OPEN,
            HIGH,
            LOW,
            CLOSE,
            VOLUME,
            PRICE,
            QUANTITY,
            BID_PRICE,
            BID_QUANTITY,
            ASK_PRICE,
            ASK_QUANTITY,
            MARK_PRICE,
            FUNDING_RATE);

    @SuppressWarnings("ImmutableEnumChecker") // List.of
    private final List<String> names;

    Column(String... names) {
        this.names = List.of(names);
    }

    /** Letters and digits in small letters: {@code <OPEN>}, Open and open are one name. */
    static String simple(String name) {
        return Texts.plain(name).toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}]", "");
    }

    /** @param simpleName see {@link #simple}; @return how well it fits: 0 is best, negative is not at all */
    int rank(String simpleName) {
        return names.indexOf(simpleName);
    }

    /** As the option writes it: close-time. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
