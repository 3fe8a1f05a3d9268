package io.lockstep.gatewayegress.account;

import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.MarginChange;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueMargin;
import io.lockstep.gatewayegress.venue.VenueSession;
import io.lockstep.gatewayegress.venue.protocol.ProtocolSession;
import io.lockstep.statemachine.engine.venue.LeverageRequest;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sets leverage and margin mode, and confirms them by reading them back. The engine repeats a request with each renewal, so one that
 * cannot proceed is simply dropped.
 */
final class LeverageSetter {
    record Request(VenueShard shard, long epoch, long id, boolean isIsolated, int leverage) {}

    private record Rejected(Request request, int tries, int code) {}

    private static final Logger LOG = LoggerFactory.getLogger(LeverageSetter.class);
    private static final int MAX_CONCURRENT = 8;
    private static final int MAX_TRIES = 3;
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(3);

    private final VenueSession session;
    private final ReportWriter reports;
    private final MarginReporter margins;
    private final Set<String> busySymbols = new HashSet<>();
    private final Map<Integer, Request> finished = new HashMap<>();
    private final Map<Integer, Long> retryAtNs = new HashMap<>();
    private final Map<Integer, Rejected> rejected = new HashMap<>();
    private long nowNs;

    LeverageSetter(VenueSession session, ReportWriter reports, MarginReporter margins) {
        this.session = session;
        this.reports = reports;
        this.margins = margins;
    }

    void onRequest(long newNowNs, Request request) {
        nowNs = newNowNs;
        final int shardId = request.shard.shardId();
        if (!request.equals(finished.get(shardId))
                && nowNs >= retryAtNs.getOrDefault(shardId, 0L)
                && session.isReady()
                && !session.isHeldUp()
                && busySymbols.size() < MAX_CONCURRENT
                && busySymbols.add(request.shard.symbol())) {
            final Rejected last = rejected.get(shardId);
            if (last != null && last.request.equals(request)) {
                read(request, last.tries, last.code);
            } else {
                read(request, 0, 0);
            }
        }
    }

    private void read(Request request, int tries, int code) {
        session.margin(session instanceof ProtocolSession live ? live.nowNs() : nowNs, request.shard, answer -> {
            if (!(answer instanceof VenueAnswer.Ok<VenueMargin>(var current)) || !reports.holds(request.epoch)) {
                postpone(request);
                return;
            }
            final MarginChange change = new MarginChange(current, request.isIsolated, request.leverage);
            if (change.isDone() || tries == MAX_TRIES) {
                finish(request, current, change.isDone() ? 0 : code);
            } else {
                session.setMargin(nowNs, request.shard, change, result -> onSet(request, tries + 1, result));
            }
        });
    }

    private void onSet(Request request, int tries, VenueAnswer<Boolean> result) {
        if (result instanceof VenueAnswer.Ok<Boolean>(var isSet)) {
            read(request, isSet ? tries : MAX_TRIES, isSet ? 0 : LeverageRequest.MODE_IN_USE);
        } else if (result instanceof VenueAnswer.Refused<Boolean>(var code, var message)
                && !VenueSession.isNotSent(code)) {
            LOG.warn("{}: the venue rejects the margin settings: {} {}", request.shard.symbol(), code, message);
            onRejected(new Rejected(request, tries, code));
        } else {
            postpone(request);
        }
    }

    /** The cause can pass: a rate limit, or the last trade's stop, whose cancellation is still on its way. */
    private void onRejected(Rejected last) {
        rejected.put(last.request.shard.shardId(), last);
        if (last.tries == MAX_TRIES) {
            read(last.request, last.tries, last.code);
        } else {
            postpone(last.request);
        }
    }

    private void postpone(Request request) {
        busySymbols.remove(request.shard.symbol());
        retryAtNs.put(request.shard.shardId(), nowNs + RETRY_NS);
    }

    private void finish(Request request, VenueMargin current, int code) {
        busySymbols.remove(request.shard.symbol());
        finished.put(request.shard.shardId(), request);
        session.useMarginMode(request.shard, current.isIsolated());
        margins.onSet(request.shard, current);
        reports.leverage(request.shard.shardId(), request.id, code);
    }
}
