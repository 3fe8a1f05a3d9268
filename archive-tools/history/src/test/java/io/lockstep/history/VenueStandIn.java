package io.lockstep.history;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.lockstep.history.cache.Interval;
import io.lockstep.history.cache.TimeRange;
import io.lockstep.history.download.Clock;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * A local server with the documented layouts, paging, limits and errors of Binance's archive and of the REST APIs of Binance and OKX.
 * It is also the clock, so waits take no time. All data is a function of time.
 */
public final class VenueStandIn implements Clock, AutoCloseable {
    public static final long HOUR = 3_600_000;
    public static final long DAY = 24 * HOUR;

    /** Each hour has this many trades, three in each millisecond, so that pages end inside a millisecond. */
    public static final int TRADES_PER_HOUR = 1_002;

    /** A prepared response. A status of -1 serves half of the usual body, and closes the connection. */
    public record Fault(String pathPart, int status, String retryAfter, String body) {}

    /** A request that was received. */
    public record Request(long atMs, String uri, String range) {}

    @SuppressWarnings("ArrayRecordComponent")
    private record Reply(int status, byte[] body) {}

    public final List<Request> requests = new CopyOnWriteArrayList<>();
    public final List<Fault> faults = new CopyOnWriteArrayList<>();
    /** Times for which the archive's files have no rows. */
    public volatile TimeRange archiveHole = new TimeRange(0, 0);
    /** Times without candles anywhere. */
    public volatile TimeRange outage = new TimeRange(0, 0);

    public volatile boolean refusesApi;
    public volatile long serverLagMs;
    public volatile long usedWeight = 1;
    private final AtomicLong nowMs;
    private final HttpServer server;

    public VenueStandIn(String now) throws IOException {
        System.setProperty("sun.net.httpserver.nodelay", "true");
        nowMs = new AtomicLong(ms(now));
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::handle);
        server.start();
    }

    public static long ms(String time) {
        return TimeRange.parseNs(time) / 1_000_000;
    }

    public static BigDecimal price(long timeMs) {
        return BigDecimal.valueOf(4_000_001 + timeMs / 60_000 % 997 * 10, 2);
    }

    /** Settings that direct every endpoint to this server. */
    public List<String> settings(Path folder) {
        final String url = "http://127.0.0.1:" + server.getAddress().getPort();
        return Stream.concat(
                        Stream.of(
                                        "binance-archive",
                                        "live.binance.spot-rest",
                                        "live.binance.usdm-rest",
                                        "live.okx.rest",
                                        "live.bybit.rest")
                                .map(path -> path + "=" + url),
                        Stream.of(
                                "cache=" + folder.resolve("cache"),
                                "live.bans=" + folder.resolve("bans"),
                                "live.proxy="))
                .toList();
    }

    public List<Request> requests(String part) {
        return requests.stream().filter(request -> request.uri().contains(part)).toList();
    }

    @Override
    public long nowMs() {
        return nowMs.get();
    }

    @Override
    public void pause(long ms) {
        nowMs.addAndGet(ms);
    }

    private long serverMs() {
        return nowMs() - serverLagMs;
    }

    private void handle(HttpExchange exchange) throws IOException {
        final String uri = exchange.getRequestURI().toString();
        final String range =
                Objects.requireNonNullElse(exchange.getRequestHeaders().getFirst("Range"), "");
        requests.add(new Request(nowMs(), uri, range));
        final Fault fault = faults.stream()
                .filter(each -> (uri + "$").contains(each.pathPart()))
                .findFirst()
                .orElse(null);
        Reply reply = fault != null && fault.status() > 0
                ? reply(fault.status(), fault.body())
                : route(exchange.getRequestURI());
        if (fault != null && faults.remove(fault) && fault.status() > 0) {
            exchange.getResponseHeaders().set("Retry-After", fault.retryAfter());
        } else if (!range.isEmpty()) {
            reply = new Reply(
                    206,
                    Arrays.copyOfRange(
                            reply.body(), Integer.parseInt(range.replaceAll("\\D", "")), reply.body().length));
        }
        exchange.getResponseHeaders().set("X-MBX-USED-WEIGHT-1M", Long.toString(usedWeight));
        exchange.sendResponseHeaders(reply.status(), reply.body().length);
        try (OutputStream out = exchange.getResponseBody()) { // closing it early throws, which closes the connection
            out.write(reply.body(), 0, reply.body().length / (fault != null && fault.status() < 0 ? 2 : 1));
            out.flush();
        }
    }

    private static Reply reply(int status, String body) {
        return new Reply(status, body.getBytes(StandardCharsets.UTF_8));
    }

    private Reply route(URI uri) throws IOException {
        if (uri.getPath().startsWith("/data/")) {
            return archive(uri.getPath());
        }
        if (refusesApi) {
            return reply(451, "{\"code\":0,\"msg\":\"Service unavailable from a restricted location\"}");
        }
        final Map<String, String> query = new HashMap<>();
        for (final String pair :
                Objects.requireNonNullElse(uri.getQuery(), "none=0").split("&")) {
            query.put(pair.split("=")[0], pair.split("=")[1]);
        }
        if (uri.getPath().startsWith("/v5/market/")) {
            return bybit(uri.getPath(), query);
        }
        return uri.getPath().startsWith("/api/v5/")
                ? okx(uri.getPath().substring(8), query)
                : binance(uri.getPath(), query);
    }

    private static boolean isListed(String symbol) {
        return Set.of("BTCUSDT", "ETHUSDT", "币安人生USDT").contains(symbol);
    }

    private Reply archive(String path) throws IOException {
        final Matcher file = Pattern.compile(
                        "/data/(spot|futures/um)/(?:monthly|(daily))/(klines|markPriceKlines|aggTrades|fundingRate)/([^/]+)/(?:(\\w+)/)?"
                                + "(\\4-(?:\\5|\\3)-(\\d{4}-\\d\\d(-\\d\\d)?))\\.zip(\\.CHECKSUM)?")
                .matcher(path);
        final Reply missing = reply(404, "<?xml version=\"1.0\"?><Error><Code>NoSuchKey</Code></Error>");
        if (!file.matches()
                || (file.group(2) == null) != (file.group(8) == null)
                || !(isListed(file.group(4)) || file.group(4).equals("DELISTEDUSDT"))) {
            return missing;
        }
        final TimeRange period =
                file.group(2) == null ? TimeRange.month(ms(file.group(7))) : TimeRange.day(ms(file.group(7)));
        if (period.toMs() + (file.group(2) == null ? 4 * DAY : 6 * HOUR) > nowMs()) {
            return missing;
        }
        final ByteArrayOutputStream zip = new ByteArrayOutputStream();
        try (ZipOutputStream out = new ZipOutputStream(zip)) {
            final ZipEntry entry = new ZipEntry(file.group(6) + ".csv");
            entry.setTime(period.toMs());
            out.putNextEntry(entry);
            out.write(csv(file.group(1).equals("spot"), file.group(3), file.group(5), period)
                    .getBytes(StandardCharsets.UTF_8));
        }
        try {
            final String sum = HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(zip.toByteArray()));
            return file.group(9) == null
                    ? new Reply(200, zip.toByteArray())
                    : reply(200, sum + "  " + file.group(6) + ".zip\n");
        } catch (NoSuchAlgorithmException e) {
            throw new IOException(e);
        }
    }

    /** Spot files have no header, and microseconds since 2025. Futures files have a header. */
    private String csv(boolean isSpot, String type, String interval, TimeRange period) {
        final long unit = isSpot && period.fromMs() >= ms("2025-01-01") ? 1_000 : 1;
        final String header = switch (type) {
            case "klines", "markPriceKlines" ->
                "open_time,open,high,low,close,volume,close_time,quote_volume,count,taker_buy_volume,taker_buy_quote_volume,ignore\n";
            case "aggTrades" ->
                "agg_trade_id,price,quantity,first_trade_id,last_trade_id,transact_time,is_buyer_maker\n";
            default -> "calc_time,funding_interval_hours,last_funding_rate\n";
        };
        final Stream<String> rows = switch (type) {
            case "klines", "markPriceKlines" -> {
                final long step = Interval.parse(interval).ms();
                yield times(period, step)
                        .filter(t -> !archiveHole.contains(t))
                        .mapToObj(t -> t * unit + "," + ohlc(t, step, "") + ",2.5," + ((t + step) * unit - 1)
                                + ",100000.5,13,1.5,60000,0");
            }
            case "aggTrades" ->
                tradeIds(period)
                        .mapToObj(id -> id + "," + price(tradeMs(id)) + ",0.25," + id + "," + id + ","
                                + tradeMs(id) * unit
                                + (isSpot ? (id % 2 == 0 ? ",True,True" : ",False,True") : "," + (id % 2 == 0)));
            default -> times(period, 8 * HOUR).mapToObj(t -> (t + 3) + ",8,0.00010000");
        };
        return (isSpot ? "" : header) + rows.collect(Collectors.joining("\n", "", "\n"));
    }

    /** Includes the candle that is still open. */
    private LongStream times(TimeRange period, long step) {
        return LongStream.iterate(
                        Math.ceilDiv(period.fromMs(), step) * step,
                        t -> t < period.toMs() && t <= serverMs(),
                        t -> t + step)
                .filter(t -> !outage.contains(t));
    }

    private static String ohlc(long t, long step, String quote) {
        return Stream.of(price(t), new BigDecimal("41000"), new BigDecimal("39000"), price(t + step))
                .map(price -> quote + price + quote)
                .collect(Collectors.joining(","));
    }

    private static long tradeMs(long id) {
        return id / TRADES_PER_HOUR * HOUR + id % TRADES_PER_HOUR / 3 * 10_000;
    }

    private LongStream tradeIds(TimeRange period) {
        return LongStream.range(period.fromMs() / HOUR * TRADES_PER_HOUR, (period.toMs() / HOUR + 1) * TRADES_PER_HOUR)
                .filter(id -> period.contains(tradeMs(id)) && tradeMs(id) <= serverMs());
    }

    private Reply binance(String path, Map<String, String> query) {
        if (path.endsWith("/time")) {
            return reply(200, "{\"serverTime\":" + serverMs() + "}");
        }
        if (!isListed(query.getOrDefault("symbol", ""))) {
            return reply(400, "{\"code\":-1121,\"msg\":\"Invalid symbol.\"}");
        }
        final long fromId = Long.parseLong(query.getOrDefault("fromId", "0"));
        final TimeRange period = fromId > 0
                ? new TimeRange(tradeMs(fromId), tradeMs(fromId) + 2 * HOUR)
                : new TimeRange(Long.parseLong(query.get("startTime")), Long.parseLong(query.get("endTime")) + 1);
        if (path.endsWith("aggTrades") && (fromId > 0 ? query.containsKey("endTime") : period.lengthMs() > HOUR)) {
            return reply(400, "{\"code\":-1127,\"msg\":\"More than 1 hours between startTime and endTime.\"}");
        }
        final Stream<String> rows = switch (path) {
            case "/api/v3/klines", "/fapi/v1/klines", "/fapi/v1/markPriceKlines" -> {
                final long step =
                        Interval.parse(query.getOrDefault("interval", "")).ms();
                yield times(period, step)
                        .mapToObj(t -> "[" + t + "," + ohlc(t, step, "\"") + ",\"2.5\"," + (t + step - 1)
                                + ",\"100000.5\",13,\"1.5\",\"60000\",\"0\"]");
            }
            case "/api/v3/aggTrades", "/fapi/v1/aggTrades" ->
                tradeIds(period)
                        .filter(id -> id >= fromId)
                        .mapToObj(id -> "{\"a\":%d,\"p\":\"%s\",\"q\":\"0.25\",\"f\":1,\"l\":1,\"T\":%d,\"m\":%b}"
                                .formatted(id, price(tradeMs(id)), tradeMs(id), id % 2 == 0));
            case "/fapi/v1/fundingRate" ->
                times(new TimeRange(period.fromMs() - 3, period.toMs() - 3), 8 * HOUR)
                        .mapToObj(t -> "{\"symbol\":\"BTCUSDT\",\"fundingRate\":\"0.00010000\",\"fundingTime\":"
                                + (t + 3) + ",\"markPrice\":\"\"}");
            default -> throw new IllegalArgumentException(path);
        };
        return reply(
                200,
                rows.limit(Math.min(1_000, Long.parseLong(query.get("limit"))))
                        .collect(Collectors.joining(",", "[", "]")));
    }

    private Reply bybit(String path, Map<String, String> query) {
        if (path.endsWith("/time")) {
            return reply(200, "{\"retCode\":0,\"time\":" + serverMs() + "}");
        }
        if (!isListed(query.getOrDefault("symbol", ""))) {
            return reply(200, "{\"retCode\":10001,\"retMsg\":\"Not supported symbols\"}");
        }
        final boolean isCandles = path.endsWith("kline");
        final String volumes = path.endsWith("/mark-price-kline") ? "" : ",\"2.5\",\"100000.5\"";
        final TimeRange period = new TimeRange(
                Long.parseLong(query.get(isCandles ? "start" : "startTime")),
                Long.parseLong(query.get(isCandles ? "end" : "endTime")) + 1);
        final long step = Long.parseLong(query.getOrDefault("interval", "480").replace("D", "1440")) * 60_000;
        return reply(
                200,
                times(period, step).boxed().toList().reversed().stream()
                        .limit(Long.parseLong(query.get("limit")))
                        .map(t -> isCandles
                                ? "[\"" + t + "\"," + ohlc(t, step, "\"") + volumes + "]"
                                : "{\"fundingRate\":\"0.0001\",\"fundingRateTimestamp\":\"" + t + "\"}")
                        .collect(Collectors.joining(
                                ",", "{\"retCode\":0,\"retMsg\":\"OK\",\"result\":{\"list\":[", "]}}")));
    }

    private Reply okx(String path, Map<String, String> query) {
        final boolean isSwap =
                query.getOrDefault("instId", query.getOrDefault("instType", "")).endsWith("SWAP");
        final long after = Long.parseLong(query.getOrDefault("after", "0"));
        final List<String> rows = switch (path) {
            case "public/time" -> List.of("{\"ts\":\"" + serverMs() + "\"}");
            case "public/instruments" ->
                isSwap
                        ? List.of(
                                "{\"instId\":\"BTC-USDT-SWAP\",\"ctType\":\"linear\",\"ctVal\":\"0.01\"}",
                                "{\"instId\":\"BTC-USD-SWAP\",\"ctType\":\"inverse\",\"ctVal\":\"100\"}")
                        : List.of("{\"instId\":\"BTC-USDT\",\"ctType\":\"\",\"ctVal\":\"\"}");
            case "market/history-candles" -> okxCandles(query.getOrDefault("bar", ""), after, isSwap);
            case "market/history-mark-price-candles" ->
                okxCandles(query.getOrDefault("bar", ""), after, true).stream()
                        .map(row -> row.replace(",\"250\",\"2.5\",\"100000.5\"", ""))
                        .toList();
            case "market/history-trades" -> {
                final boolean isByTime = "2".equals(query.get("type"));
                final long endMs = isByTime ? after : tradeMs(after) + 1;
                yield tradeIds(new TimeRange(endMs - HOUR, endMs))
                        .filter(id -> isByTime || id < after)
                        .mapToObj(id -> "{\"tradeId\":\"%d\",\"px\":\"%s\",\"sz\":\"%s\",\"side\":\"%s\",\"ts\":\"%d\"}"
                                .formatted(
                                        id,
                                        price(tradeMs(id)),
                                        isSwap ? "25" : "0.25",
                                        id % 2 == 0 ? "sell" : "buy",
                                        tradeMs(id)))
                        .toList();
            }
            case "public/funding-rate-history" ->
                times(new TimeRange(serverMs() - 91 * DAY, after), 8 * HOUR)
                        .mapToObj(t ->
                                "{\"fundingRate\":\"0.0002\",\"realizedRate\":\"0.0001000000000001\",\"fundingTime\":\""
                                        + t + "\"}")
                        .toList();
            default -> throw new IllegalArgumentException(path);
        };
        final long limit =
                Math.min(Long.parseLong(query.getOrDefault("limit", "100")), path.endsWith("candles") ? 300 : 100);
        return reply(
                200,
                rows.reversed().stream()
                        .limit(limit)
                        .collect(Collectors.joining(",", "{\"code\":\"0\",\"msg\":\"\",\"data\":[", "]}")));
    }

    /** Without the suffix utc, bars from six hours on open at midnight in UTC+8. */
    private List<String> okxCandles(String bar, long after, boolean isSwap) {
        if (!bar.matches("\\d+m|[124]H|(6H|12H|1D)(utc)?")) {
            throw new IllegalArgumentException(bar);
        }
        final long step = Interval.parse(bar.replace("utc", "")).ms();
        final long shift = step >= 6 * HOUR && !bar.endsWith("utc") ? 8 * HOUR : 0;
        return times(new TimeRange(after - 400 * step, after), step)
                .mapToObj(t -> "[\"" + (t - shift) + "\"," + ohlc(t, step, "\"")
                        + (isSwap ? ",\"250\",\"2.5\"" : ",\"2.5\",\"100000.5\"") + ",\"100000.5\",\""
                        + (t + step <= serverMs() ? 1 : 0) + "\"]")
                .toList();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
