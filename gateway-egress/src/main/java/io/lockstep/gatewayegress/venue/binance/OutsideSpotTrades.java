package io.lockstep.gatewayegress.venue.binance;

import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.TradePayment;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueBalance;
import io.lockstep.gatewayegress.venue.VenueBooking;
import io.lockstep.gatewayegress.venue.VenueTransfer;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import io.lockstep.gatewayegress.venue.protocol.VenueNumbers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Reads the trades in spot pairs without a shard. Binance lists trades only by symbol, so the pairs come from the event stream, and after
 * an outage from the assets that the account holds or has held.
 */
final class OutsideSpotTrades {
    private static final List<String> COMMON_QUOTES =
            List.of("USDT", "USDC", "FDUSD", "BTC", "ETH", "BNB", "EUR", "TRY", "BRL", "JPY");
    private static final int WEIGHT = 20;
    private static final int UNKNOWN_SYMBOL = -1121;

    /** At this pace, the search takes a third of the request weight. */
    private static final int BATCH = 50;

    private static final long BATCH_INTERVAL_NS = TimeUnit.SECONDS.toNanos(30);

    private record Pair(String base, String quote) {
        String symbol() {
            return base + quote;
        }
    }

    private final Set<String> skipped = new HashSet<>();
    private final Set<String> wallets = new TreeSet<>();
    private final Set<String> quotes = new LinkedHashSet<>();
    private final Set<String> held = new TreeSet<>();
    private final Map<String, Long> tradedNs = new TreeMap<>();
    private final List<VenueBooking> found = new ArrayList<>();
    private List<Pair> unread = List.of();
    private int outages;
    private int outagesListed;
    private long outageFromNs;
    private long lastFromNs;
    private long nextBatchNs;

    void onShard(VenueShard shard) {
        skipped.add(shard.symbol());
        wallets.addAll(List.of(shard.baseAsset(), shard.quoteAsset()));
        quotes.add(shard.quoteAsset());
    }

    void onTrade(String symbol, long timeNs) {
        tradedNs.put(symbol, timeNs);
    }

    void onEventsMissed() {
        outages++;
    }

    /** Whether every pair has been read since the last outage. */
    boolean isComplete() {
        return outagesListed == outages && unread.isEmpty();
    }

    /** The caller advances {@code fromNs} once it has taken a result. Until then, the trades found for an outage are repeated. */
    void read(BinanceQueries queries, long nowNs, long fromNs, Consumer<VenueAnswer<List<VenueBooking>>> then) {
        if (fromNs != lastFromNs) {
            lastFromNs = fromNs;
            found.clear();
        }
        tradedNs.values().removeIf(timeNs -> timeNs < fromNs);
        final List<Pair> streamed = tradedNs.keySet().stream()
                .flatMap(symbol -> split(symbol).stream())
                .filter(this::matters)
                .toList();
        streamed.forEach(pair -> held.add(pair.base));
        final Consumer<VenueAnswer<List<VenueBooking>>> joined = VenueAnswer.joining(2, then);
        read(queries, streamed, nowNs, fromNs, joined);
        if (outagesListed == outages) {
            readBatch(queries, nowNs, joined);
            return;
        }
        final int covered = outages;
        final Consumer<List<Pair>> onPairs = pairs -> {
            outageFromNs = unread.isEmpty() ? fromNs : Math.min(outageFromNs, fromNs);
            outagesListed = covered;
            unread = pairs;
            nextBatchNs = 0;
            readBatch(queries, nowNs, joined);
        };
        queries.balances(
                nowNs,
                VenueAnswer.onOk(
                        balances -> onlyListed(queries, guesses(balances, queries.isSpotTestnet()), onPairs), joined));
    }

    /** Most guessed pairs do not exist. If the list cannot be read, each is tried. */
    private static void onlyListed(BinanceQueries queries, List<Pair> guesses, Consumer<List<Pair>> then) {
        if (guesses.size() <= BATCH) {
            then.accept(guesses);
            return;
        }
        queries.spotSymbols(answer -> then.accept(
                answer instanceof VenueAnswer.Ok<Set<String>>(var listed)
                        ? guesses.stream()
                                .filter(pair -> listed.contains(pair.symbol()))
                                .toList()
                        : guesses));
    }

    private void readBatch(BinanceQueries queries, long nowNs, Consumer<VenueAnswer<List<VenueBooking>>> then) {
        final int size = nowNs < nextBatchNs ? 0 : Math.min(BATCH, unread.size());
        final int ofOutage = outagesListed;
        final Function<List<VenueBooking>, List<VenueBooking>> onRead = payments -> {
            if (size > 0 && ofOutage == outagesListed) {
                unread = unread.stream().skip(size).toList();
                nextBatchNs = nowNs + BATCH_INTERVAL_NS;
            }
            found.addAll(payments);
            return List.copyOf(found);
        };
        read(queries, unread.subList(0, size), nowNs, outageFromNs, VenueAnswer.map(onRead, then));
    }

    private Stream<String> allQuotes() {
        return Stream.concat(quotes.stream(), COMMON_QUOTES.stream()).distinct();
    }

    private Optional<Pair> split(String symbol) {
        return allQuotes()
                .filter(symbol::endsWith)
                .max(Comparator.comparingInt(String::length))
                .map(quote -> new Pair(symbol.substring(0, symbol.length() - quote.length()), quote));
    }

    /** The testnet gives every account hundreds of assets, so holding one is no sign of a trade there. */
    private List<Pair> guesses(List<VenueBalance> balances, boolean isTestnet) {
        held.addAll(wallets);
        final List<String> assets = balances.stream()
                .filter(each -> each.exactWalletUnits().signum() > 0)
                .map(VenueBalance::asset)
                .toList();
        final boolean areGranted = isTestnet && assets.size() > BATCH;
        assets.stream()
                .filter(asset -> !areGranted || COMMON_QUOTES.contains(asset))
                .forEach(held::add);
        return allQuotes()
                .filter(held::contains)
                .flatMap(quote -> held.stream().map(base -> new Pair(base, quote)))
                .filter(this::matters)
                .toList();
    }

    private boolean matters(Pair pair) {
        return !pair.base.equals(pair.quote)
                && !skipped.contains(pair.symbol())
                && (wallets.contains(pair.base) || wallets.contains(pair.quote));
    }

    private void read(
            BinanceQueries queries,
            List<Pair> pairs,
            long nowNs,
            long fromNs,
            Consumer<VenueAnswer<List<VenueBooking>>> then) {
        final Consumer<VenueAnswer<List<VenueBooking>>> joined = VenueAnswer.joining(pairs.size() + 1, then);
        for (final Pair pair : pairs) {
            final Map<String, String> params = new LinkedHashMap<>(Map.of("symbol", pair.symbol()));
            params.put("limit", "1000");
            queries.<List<VenueBooking>>rest(
                    nowNs,
                    "/api/v3/myTrades",
                    WEIGHT,
                    params,
                    BinanceFields.TRADE,
                    answer -> joined.accept(orNone(pair, answer)),
                    rows -> payments(pair, rows, fromNs));
        }
        joined.accept(new VenueAnswer.Ok<>(List.of()));
    }

    /** A guessed pair may not exist, and its rejection must not prevent the comparison. */
    private VenueAnswer<List<VenueBooking>> orNone(Pair pair, VenueAnswer<List<VenueBooking>> answer) {
        if (answer instanceof VenueAnswer.Refused<?> refused && BinanceRequests.isLastingRejection(refused)) {
            if (refused.code() == UNKNOWN_SYMBOL) {
                skipped.add(pair.symbol());
            }
            return new VenueAnswer.Ok<>(List.of());
        }
        return answer;
    }

    private static List<VenueBooking> payments(Pair pair, List<FlatJson> rows, long fromNs) throws IOException {
        final List<VenueBooking> payments = new ArrayList<>();
        for (final FlatJson row : rows) {
            final int sign = row.flag("isBuyer") ? 1 : -1;
            final long timeNs = row.timeNs("time");
            final String key = pair.symbol() + " " + row.number("id") + " " + sign + " ";
            final Map<String, Long> changes = new TreeMap<>();
            changes.put(pair.base, sign * VenueBalance.units(row.text("qty")));
            changes.put(pair.quote, -sign * VenueBalance.units(row.text("quoteQty")));
            changes.merge(row.text("commissionAsset"), -VenueNumbers.units(row.text("commission")), Long::sum);
            changes.values().removeIf(units -> units == 0 || timeNs < fromNs);
            changes.forEach((asset, units) -> payments.add(
                    new TradePayment(pair.symbol(), asset, VenueTransfer.listedId(key + asset), units, timeNs)));
        }
        return payments;
    }
}
