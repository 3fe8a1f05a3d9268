package io.lockstep.venue.bybit;

import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.common.VenueTime;
import io.lockstep.venue.face.Row;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** One page of a list, newest first. As at Bybit, the order within a millisecond is arbitrary, and the cursor is percent-encoded. */
final class Page {
    private static final long WEEK_MS = TimeUnit.DAYS.toMillis(7);
    private static final Comparator<Key> NEWEST_FIRST = Comparator.comparingLong(Key::timeMs)
            .thenComparingLong(key -> Long.reverse(key.id))
            .reversed();

    private record Key(long timeMs, long id) {}

    private final Call call;
    private final int limit;
    private final Key cursor;
    private final TreeMap<Key, Supplier<Row>> rows = new TreeMap<>(NEWEST_FIRST);
    private long startMs;
    private long endMs = Long.MAX_VALUE;

    Page(Call call, int defaultLimit, int maxLimit) throws Refusal {
        this.call = call;
        limit = Math.clamp(call.args().number("limit", defaultLimit), 1, maxLimit);
        final String text = call.args().text("cursor").replace("%3A", ":");
        if (!text.matches("([0-9]{1,18}:-?[0-9]{1,18})?")) {
            throw BybitErrors.invalid("cursor");
        }
        final String[] parts = text.split(":", -1);
        cursor = text.isEmpty()
                ? new Key(Long.MAX_VALUE, 0)
                : new Key(Long.parseLong(parts[0]), Long.parseLong(parts[1]));
    }

    /** Limits it to the request's period: at most seven days, and so many if one end is missing. */
    Page withinPeriod(int defaultDays) throws Refusal {
        final long defaultMs = TimeUnit.DAYS.toMillis(defaultDays);
        startMs = call.args()
                .number(
                        "startTime",
                        call.args().number("endTime", call.venue().time().epochMs()) - defaultMs);
        endMs = call.args().number("endTime", startMs + defaultMs);
        if (endMs < startMs || endMs - startMs > WEEK_MS) {
            throw BybitErrors.invalid("time range");
        }
        return this;
    }

    void add(long timeNs, long id, Supplier<Row> row) {
        final Key key = new Key(VenueTime.toMs(timeNs), id);
        if (key.timeMs >= startMs && key.timeMs <= endMs && NEWEST_FIRST.compare(key, cursor) > 0) {
            rows.put(key, row);
        }
    }

    Row result(boolean hasLastPageCursor) {
        final List<Map.Entry<Key, Supplier<Row>>> page =
                rows.entrySet().stream().limit(limit).toList();
        final Row result =
                call.list(page.stream().map(each -> each.getValue().get()).toList());
        return rows.size() <= (hasLastPageCursor ? 0 : limit)
                ? result
                : result.put(
                        "nextPageCursor",
                        page.getLast().getKey().timeMs + "%3A" + page.getLast().getKey().id);
    }
}
