package io.lockstep.edge.api;

import io.lockstep.codecs.log.Side;
import io.lockstep.commands.json.Doc;
import io.lockstep.edge.http.Problem;
import io.lockstep.edge.http.ProblemType;
import io.lockstep.edge.people.Scope;
import io.lockstep.history.cache.Candles;
import io.lockstep.history.cache.DataKind;
import io.lockstep.history.cache.HistoryCache;
import io.lockstep.history.cache.Interval;
import io.lockstep.history.cache.Row;
import io.lockstep.history.cache.Selection;
import io.lockstep.history.cache.Series;
import io.lockstep.history.cache.Symbol;
import io.lockstep.history.cache.TimeRange;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Routes for the history cache. They only read it; {@code ./lockstep data download} fills it. */
public final class MarketHistoryRoutes {
    private static final int DEFAULT_LIMIT = 1_000;
    private static final int MAX_LIMIT = 10_000;
    private static final long MS_NS = 1_000_000;

    @Doc("A period; the end is exclusive")
    record CachedPeriod(Instant from, Instant to) {}

    @Doc("One kind of data of one instrument in the history cache")
    record CachedSeries(
            String venue,

            @Doc("With its market: BTCUSDT.spot, or BTCUSDT.usdm for the perpetual")
            String symbol,

            @Doc("candles, trades or funding") String kind,
            @Nullable String interval,
            @Doc("The periods that are complete") List<CachedPeriod> periods) {}

    @Doc("The content of the history cache")
    record CacheContent(List<CachedSeries> data) {}

    @Doc("A closed candle")
    record CachedCandle(
            @Doc("Open time") Instant time,
            BigDecimal open,
            BigDecimal high,
            BigDecimal low,
            BigDecimal close,
            @Doc("In the base asset") BigDecimal volume) {}

    @Doc("A public trade")
    record CachedTrade(
            Instant time,
            @Nullable String id,
            @Doc("The taker's side: BUY or SELL") @Nullable String side,
            BigDecimal price,
            @Doc("In the base asset") BigDecimal quantity) {}

    @Doc("A funding payment")
    record CachedFunding(
            Instant time,

            @Doc("The fraction of a position's value that longs paid")
            BigDecimal rate) {}

    @Doc("Candles, oldest first")
    record CachedCandles(
            List<CachedCandle> data,

            @Doc("The value of from for the next page") @Nullable
            Instant next) {}

    @Doc("Trades, oldest first; a page exceeds the limit rather than end within a millisecond")
    record CachedTrades(
            List<CachedTrade> data,

            @Doc("The value of from for the next page") @Nullable
            Instant next) {}

    @Doc("Funding payments, oldest first")
    record CachedFundings(
            List<CachedFunding> data,

            @Doc("The value of from for the next page") @Nullable
            Instant next) {}

    private record Page(List<? extends Row> rows, @Nullable Instant next) {}

    @FunctionalInterface
    private interface Reading<T> {
        T read() throws IOException;
    }

    private final HistoryCache cache;

    public MarketHistoryRoutes(Path folder) {
        cache = new HistoryCache(folder);
    }

    public List<Route> routes() {
        return List.of(
                Route.get("/v1/history", "List the series in the history cache")
                        .requires(Scope.READ)
                        .returns(CacheContent.class, _ -> read(this::content)),
                rows(
                                "candles",
                                "List historical candles",
                                new QueryParameter(
                                        "interval",
                                        String.class,
                                        "From 1s to 1d; a multiple of a cached interval. Required"))
                        .returns(CachedCandles.class, call -> read(() -> candles(call))),
                rows("trades", "List historical trades").returns(CachedTrades.class, call -> read(() -> trades(call))),
                rows("funding", "List historical funding rates")
                        .returns(CachedFundings.class, call -> read(() -> funding(call))));
    }

    private static Route.Builder rows(String kind, String summary, QueryParameter... more) {
        final Stream<QueryParameter> common = Stream.of(
                new QueryParameter("symbol", String.class, "BTCUSDT, BTCUSDT.spot or BTCUSDT.usdm. Required"),
                new QueryParameter("venue", String.class, "Required if the cache has the symbol from several venues"),
                new QueryParameter("from", String.class, "Start, inclusive: a date, or an ISO 8601 time"),
                new QueryParameter("to", String.class, "End, exclusive"),
                QueryParameter.LIMIT);
        return Route.get("/v1/history/" + kind, summary)
                .requires(Scope.READ)
                .query(Stream.concat(common, Stream.of(more)).toArray(QueryParameter[]::new));
    }

    private static <T> T read(Reading<T> reading) {
        try {
            return reading.read();
        } catch (IOException e) {
            throw new Problem(ProblemType.NOT_READY, "the history cache cannot be read: " + e.getMessage())
                    .withRemedy("Delete the damaged file, and download it again.");
        }
    }

    private CacheContent content() throws IOException {
        final List<CachedSeries> all = new ArrayList<>();
        for (final Series series : cache.series()) {
            all.add(new CachedSeries(
                    series.venue(),
                    series.symbol().toString(),
                    series.kind().toString(),
                    series.interval() == null ? null : series.interval().toString(),
                    cache.coverage(series).ranges().stream()
                            .map(range -> new CachedPeriod(
                                    Instant.ofEpochMilli(range.fromMs()), Instant.ofEpochMilli(range.toMs())))
                            .toList()));
        }
        return new CacheContent(all);
    }

    private CachedCandles candles(Call call) throws IOException {
        final Interval interval = required(call, "interval", Interval::parse);
        final TimeRange period = period(call);
        final int limit = call.limit(DEFAULT_LIMIT, MAX_LIMIT);
        final Series source = Candles.bestSource(cache, series(call, DataKind.CANDLES), interval.ms(), period);
        if (source == null) {
            throw notCached("candles that " + interval + " is a multiple of");
        }
        final List<Row.Candle> rows = Candles.read(cache, source, interval.ms(), period, limit + 1);
        return new CachedCandles(
                rows.stream()
                        .limit(limit)
                        .map(row -> new CachedCandle(
                                time(row), row.open(), row.high(), row.low(), row.close(), row.volume()))
                        .toList(),
                rows.size() > limit ? time(rows.getLast()) : null);
    }

    private CachedTrades trades(Call call) throws IOException {
        final Page page = page(call, DataKind.TRADES);
        return new CachedTrades(
                page.rows().stream()
                        .map(Row.Trade.class::cast)
                        .map(row -> new CachedTrade(
                                time(row),
                                row.id() == 0 ? null : Long.toString(row.id()),
                                row.taker() == Side.NULL_VAL
                                        ? null
                                        : row.taker().name(),
                                row.price(),
                                row.quantity()))
                        .toList(),
                page.next());
    }

    private CachedFundings funding(Call call) throws IOException {
        final Page page = page(call, DataKind.FUNDING);
        return new CachedFundings(
                page.rows().stream()
                        .map(row -> new CachedFunding(time(row), ((Row.Funding) row).rate()))
                        .toList(),
                page.next());
    }

    private Page page(Call call, DataKind kind) throws IOException {
        final TimeRange period = period(call);
        final int limit = call.limit(DEFAULT_LIMIT, MAX_LIMIT);
        final List<Row> rows = new ArrayList<>();
        final List<Row> following = new ArrayList<>();
        cache.read(series(call, kind).getFirst(), period, row -> {
            (rows.size() < limit || rows.getLast().timeMs() == row.timeMs() ? rows : following).add(row);
            return following.isEmpty();
        });
        return new Page(rows, following.isEmpty() ? null : time(following.getFirst()));
    }

    private List<Series> series(Call call, DataKind kind) throws IOException {
        final Symbol symbol = required(call, "symbol", Symbol::parse);
        final List<Series> found = cache.series(call.parameter("venue"), symbol).stream()
                .filter(each -> each.kind() == kind)
                .toList();
        if (found.isEmpty()) {
            throw notCached(kind + " of " + symbol);
        }
        return required(call, "symbol", _ -> Selection.ofOneInstrument(found, symbol));
    }

    private static Problem notCached(String content) {
        return new Problem(ProblemType.NOT_FOUND, "the history cache has no " + content)
                .withRemedy("GET /v1/history lists the cache. Fill it with lockstep data download.");
    }

    private static TimeRange period(Call call) {
        final Function<String, Long> ms = text -> Math.ceilDiv(TimeRange.parseNs(text), MS_NS);
        return TimeRange.ALL.intersection(new TimeRange(
                call.parameter("from") == null ? 0 : required(call, "from", ms),
                call.parameter("to") == null ? Long.MAX_VALUE : required(call, "to", ms)));
    }

    private static <T> T required(Call call, String name, Function<String, T> parser) {
        final String text = call.parameter(name);
        if (text == null) {
            throw Problem.missing(name);
        }
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException e) {
            throw Problem.of(ProblemType.INVALID_VALUE, name, String.valueOf(e.getMessage()));
        }
    }

    private static Instant time(Row row) {
        return Instant.ofEpochMilli(row.timeMs());
    }
}
