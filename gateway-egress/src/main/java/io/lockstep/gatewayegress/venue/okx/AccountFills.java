package io.lockstep.gatewayegress.venue.okx;

import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.UnreadableItem.Kind;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueTrade;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Reads the fills of many shards from the lists of the whole account. The archive's rate limit makes a query for each shard slow. */
record AccountFills(OkxDialect dialect, OkxPages pages, List<VenueShard> shards) {
    /** The list of recent fills covers three days. */
    private static final long RECENT_NS = TimeUnit.DAYS.toNanos(2);

    /** The archive covers three months, and is read in concurrent periods. */
    private static final int PERIODS = 5;

    private static final long PERIOD_MS = TimeUnit.DAYS.toMillis(18);
    private static final int MAX_PERIOD_FILLS = 1_000;

    private record Fill(int shardId, VenueTrade trade) {}

    void read(long nowNs, long fromNs, Consumer<VenueAnswer<Map<Integer, List<VenueTrade>>>> then) {
        final int periods = nowNs - fromNs < RECENT_NS ? 0 : PERIODS;
        final Consumer<VenueAnswer<List<List<Fill>>>> joined =
                VenueAnswer.joining(1 + periods, VenueAnswer.map(AccountFills::byShard, then));
        readList(nowNs, "fills", 1, periods == 0 ? TimeUnit.NANOSECONDS.toMillis(fromNs) : 0, 0, joined);
        for (int i = 0; i < periods; i++) {
            final long endMs = TimeUnit.NANOSECONDS.toMillis(nowNs) - i * PERIOD_MS;
            // The periods overlap, because the documentation does not say whether the bounds are inclusive.
            readList(
                    nowNs,
                    "fills-history",
                    OkxQueries.RARE,
                    i == periods - 1 ? 0 : endMs - PERIOD_MS - 1,
                    i == 0 ? 0 : endMs,
                    joined);
        }
    }

    /** A bound of 0 is open. */
    private void readList(
            long nowNs,
            String list,
            int weight,
            long beginMs,
            long endMs,
            Consumer<VenueAnswer<List<List<Fill>>>> then) {
        final Map<String, String> params = new TreeMap<>(
                Map.of("instType", dialect.name(), "begin", Long.toString(beginMs), "end", Long.toString(endMs)));
        params.values().removeIf("0"::equals);
        final Map<String, List<Fill>> found = new LinkedHashMap<>();
        pages.read(
                nowNs,
                "/api/v5/trade/" + list,
                weight,
                params,
                new OkxPages.Element<>(Kind.FILL, OkxFields.FILL, "billId", this::fills),
                _ -> found.size() >= MAX_PERIOD_FILLS,
                found,
                answer -> then.accept(
                        found.size() >= MAX_PERIOD_FILLS ? new VenueAnswer.Unknown<>("too many fills") : answer));
    }

    /** In hedge mode, a row concerns two shards. */
    private List<Fill> fills(FlatJson json, String p) throws IOException {
        final String symbol = json.text(p + "instId");
        final List<Fill> fills = new ArrayList<>();
        for (final VenueShard shard : shards) {
            if (shard.symbol().equals(symbol)) {
                fills.add(new Fill(shard.shardId(), OkxDialect.trade(json, p, shard)));
            }
        }
        return fills;
    }

    private static Map<Integer, List<VenueTrade>> byShard(List<List<Fill>> rows) {
        return rows.stream()
                .flatMap(List::stream)
                .distinct()
                .collect(Collectors.groupingBy(
                        Fill::shardId,
                        Collectors.mapping(
                                Fill::trade, Collectors.collectingAndThen(Collectors.toList(), FillSequence::sort))));
    }
}
