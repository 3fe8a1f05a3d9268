package io.lockstep.gatewayegress.account;

import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueMargin;
import io.lockstep.gatewayegress.venue.VenueSession;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports leverage, margin mode and brackets of the account's derivative shards to the engine. It queries one shard at a time, and only
 * while no other request waits for the venue's rate limits, so that it does not delay a takeover.
 */
final class MarginReporter {
    private static final Logger LOG = LoggerFactory.getLogger(MarginReporter.class);
    private static final long REFRESH_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long REFRESH_PER_SHARD_NS = TimeUnit.SECONDS.toNanos(4);
    private static final long FIRST_RETRY_NS = TimeUnit.SECONDS.toNanos(2);

    /** The engine ignores reports until it is upgraded to a level that uses them, and the gateway does not know when that is. */
    private static final long REPEAT_NS = TimeUnit.SECONDS.toNanos(10);

    private static final class Entry {
        private final VenueShard shard;
        private @Nullable VenueMargin margin;
        private long queryAtNs;
        private long reportAtNs;
        private long retryAfterNs = FIRST_RETRY_NS;

        private Entry(VenueShard shard) {
            this.shard = shard;
        }
    }

    private final VenueSession session;
    private final ReportWriter reports;
    private final Map<Integer, Entry> entries = new TreeMap<>();
    private long nowNs;
    private long dueNs;
    private boolean isQuerying;

    MarginReporter(VenueSession session, ReportWriter reports) {
        this.session = session;
        this.reports = reports;
    }

    /** Another gateway may have reported newer terms in the meantime, so nothing is repeated from an earlier lease. */
    void onLease() {
        entries.clear();
    }

    void onShard(VenueShard shard) {
        if (!shard.isSpot()) {
            entries.putIfAbsent(shard.shardId(), new Entry(shard));
            dueNs = 0;
        }
    }

    /** The venue has announced a change, or rejected an order. */
    void refresh(String symbol) {
        for (Entry entry : entries.values()) {
            if (entry.shard.symbol().equals(symbol)) {
                entry.queryAtNs = 0;
                dueNs = 0;
            }
        }
    }

    /** The other side of a hedged symbol shares the leverage, and at Bybit all symbols share the mode. */
    void onSet(VenueShard shard, VenueMargin margin) {
        entries.put(shard.shardId(), new Entry(shard));
        refresh(shard.symbol());
        if (session.sharesMarginMode()) {
            entries.replaceAll((_, entry) -> entry.margin != null && entry.margin.isIsolated() == margin.isIsolated()
                    ? entry
                    : new Entry(entry.shard));
        }
        report(shard, margin);
    }

    /** To be called while the lease is held. */
    void poll(long newNowNs) {
        nowNs = newNowNs;
        if (nowNs < dueNs || !session.isReady()) {
            return;
        }
        dueNs = nowNs + TimeUnit.SECONDS.toNanos(1);
        for (Entry entry : entries.values()) {
            if (nowNs >= entry.queryAtNs && !isQuerying && !session.isHeldUp()) {
                isQuerying = true;
                entry.queryAtNs = nowNs + Math.max(REFRESH_NS, entries.size() * REFRESH_PER_SHARD_NS);
                session.margin(nowNs, entry.shard, answer -> onAnswer(entry, answer));
            } else if (nowNs >= entry.reportAtNs) {
                report(entry);
            }
        }
    }

    private void onAnswer(Entry entry, VenueAnswer<VenueMargin> answer) {
        isQuerying = false;
        dueNs = 0;
        if (answer instanceof VenueAnswer.Ok<VenueMargin>(var margin)) {
            if (!margin.equals(entry.margin) && !margin.isLeverageKnown()) {
                LOG.warn(
                        "{}: the venue reports a leverage of 0, so the margin terms are unknown. Margin limits reject entries until a leverage is set",
                        entry.shard.symbol());
            } else if (!margin.equals(entry.margin)) {
                LOG.info(
                        "{}: {} margin, leverage {}, {} brackets",
                        entry.shard.symbol(),
                        margin.isIsolated() ? "isolated" : "cross",
                        margin.leverage(),
                        margin.brackets().size());
            }
            entry.margin = margin;
            entry.retryAfterNs = FIRST_RETRY_NS;
            report(entry);
            return;
        }
        if (entry.retryAfterNs == FIRST_RETRY_NS) {
            LOG.warn(
                    "{}: cannot read the margin terms, which margin limits need; retrying: {}",
                    entry.shard.symbol(),
                    answer);
        }
        entry.queryAtNs = nowNs + entry.retryAfterNs;
        entry.retryAfterNs = Math.min(2 * entry.retryAfterNs, REFRESH_NS);
    }

    private void report(Entry entry) {
        if (entry.margin != null && entry.equals(entries.get(entry.shard.shardId()))) { // not read before a change
            entry.reportAtNs = nowNs + REPEAT_NS;
            report(entry.shard, entry.margin);
        }
    }

    private void report(VenueShard shard, VenueMargin margin) {
        if (margin.isLeverageKnown()) {
            reports.margin(shard.shardId(), margin);
        }
    }
}
