package io.lockstep.gatewayegress.account;

import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.AccountReview;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueBalance;
import io.lockstep.statemachine.engine.Shard;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports the account's taker fees and locked funds, so that the engine sizes spot purchases by what the venue will accept. */
final class SpotFundsReporter {
    private static final Logger LOG = LoggerFactory.getLogger(SpotFundsReporter.class);
    private static final long QUERY_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long RETRY_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long REFRESH_NS = TimeUnit.MINUTES.toNanos(10);
    private static final Pattern RATE = Pattern.compile("-?0(\\.\\d+)?");

    private final ReportWriter reports;
    private final Collection<VenueShard> shards;
    private final Map<Integer, Long> feeDueNs = new HashMap<>();
    private final Map<String, Long> reportedLocks = new HashMap<>();
    private @Nullable AccountReview review;
    private long nextQueryNs;
    private long executionsAtLastHoldings;

    /** @param shards the account's, live */
    SpotFundsReporter(ReportWriter reports, Collection<VenueShard> shards) {
        this.reports = reports;
        this.shards = shards;
    }

    /** Nothing is reported before this call. */
    void start(AccountReview venue) {
        review = venue;
    }

    void onLease() {
        feeDueNs.clear();
        reportedLocks.clear();
    }

    /** Queries one shard's fee at a time. To be called while the account trades . */
    void poll(long nowNs, boolean isRateLimited) {
        if (isRateLimited || review == null || nowNs < nextQueryNs) {
            return;
        }
        nextQueryNs = nowNs + QUERY_INTERVAL_NS;
        VenueShard oldest = null;
        for (final VenueShard shard : shards) {
            if (shard.isSpot() && dueNs(shard) < (oldest == null ? nowNs : dueNs(oldest))) {
                oldest = shard;
            }
        }
        if (oldest != null) {
            query(review, nowNs, oldest);
        }
    }

    void refresh(VenueShard shard) {
        feeDueNs.replace(shard.shardId(), 0L);
    }

    private long dueNs(VenueShard shard) {
        return feeDueNs.getOrDefault(shard.shardId(), 0L);
    }

    private void query(AccountReview venue, long nowNs, VenueShard shard) {
        final boolean isFirst = feeDueNs.put(shard.shardId(), nowNs + RETRY_NS) == null;
        venue.terms(nowNs, shard, answer -> {
            if (answer instanceof VenueAnswer.Ok<AccountReview.Terms>(var terms)
                    && RATE.matcher(terms.takerFee()).matches()) {
                final long feePpm = new BigDecimal(terms.takerFee())
                        .movePointRight(6)
                        .setScale(0, RoundingMode.CEILING)
                        .longValue();
                feeDueNs.put(shard.shardId(), nowNs + REFRESH_NS);
                reports.spotFunds(shard.shardId(), Math.max(0, feePpm), Shard.NOT_REPORTED, false);
            } else if (isFirst) {
                LOG.warn(
                        "{}: cannot read the taker fee, so purchases may reserve too little; retrying: {}",
                        shard.symbol(),
                        answer);
            }
        });
    }

    /** If an order has changed since the previous holdings, these may still count its funds as locked. */
    void onHoldings(Holdings holdings) {
        final boolean isSettled = reports.executions() == executionsAtLastHoldings;
        executionsAtLastHoldings = reports.executions();
        for (final String asset : Holdings.assets(shards)) {
            final long units = holdings.balances().stream()
                    .filter(each -> each.asset().equals(asset))
                    .mapToLong(VenueBalance::lockedUnits)
                    .sum();
            if (holdings.knows(asset) && (units > 0 || reportedLocks.getOrDefault(asset, Shard.NOT_REPORTED) != 0)) {
                report(asset, units, isSettled);
            }
        }
    }

    /** Released funds are reported at once. */
    void onBalance(VenueBalance balance) {
        if (balance.lockedUnits() < reportedLocks.getOrDefault(balance.asset(), 0L)) {
            report(balance.asset(), balance.lockedUnits(), false);
        }
    }

    private void report(String asset, long lockedUnits, boolean isSettled) {
        for (final VenueShard shard : shards) {
            if (review != null && shard.isSpot() && shard.quoteAsset().equals(asset)) {
                reportedLocks.put(asset, lockedUnits);
                reports.spotFunds(shard.shardId(), Shard.NOT_REPORTED, lockedUnits, isSettled);
                return;
            }
        }
    }
}
