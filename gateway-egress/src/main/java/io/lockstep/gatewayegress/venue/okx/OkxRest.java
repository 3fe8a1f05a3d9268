package io.lockstep.gatewayegress.venue.okx;

import io.lockstep.gatewayegress.venue.Skipping;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.protocol.EndpointLimit;
import io.lockstep.gatewayegress.venue.protocol.FieldWatch;
import io.lockstep.gatewayegress.venue.protocol.RequestBudget.Use;
import io.lockstep.gatewayegress.venue.protocol.RequestText;
import io.lockstep.gatewayegress.venue.protocol.VenueWire;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends REST requests to OKX within the documented rate limit of each endpoint. OKX counts by user, so another program can use up
 * a limit too: a request that is rejected for its rate is repeated after the session's pause, and a read of many pages continues
 * where it was.
 */
final class OkxRest {
    private static final String PUBLIC = "/api/v5/public/";
    private static final int RETRIES = 3;

    /** Requests that were sent a full window apart may arrive closer together. */
    private static final long JITTER_NS = TimeUnit.MILLISECONDS.toNanos(250);

    /** Endpoints that are not listed allow more than the session's budget does. */
    private final Map<String, EndpointLimit> limits = Map.ofEntries(
            Map.entry("/api/v5/account/bills", limit(5, 1)),
            Map.entry("/api/v5/account/bills-archive", limit(5, 2)),
            Map.entry("/api/v5/account/set-leverage", limit(20, 2)),
            Map.entry("/api/v5/account/config", limit(5, 2)),
            Map.entry("/api/v5/account/trade-fee", limit(5, 2)),
            Map.entry("/api/v5/account/balance", limit(10, 2)),
            Map.entry("/api/v5/account/positions", limit(10, 2)),
            Map.entry("/api/v5/account/instruments", limit(20, 2)),
            Map.entry("/api/v5/public/instruments", limit(20, 2)),
            Map.entry("/api/v5/trade/fills-history", limit(10, 2)),
            Map.entry("/api/v5/trade/orders-history", limit(40, 2)),
            Map.entry("/api/v5/trade/order-algo", limit(20, 2)),
            Map.entry("/api/v5/trade/orders-algo-history", limit(20, 2)),
            Map.entry("/api/v5/trade/orders-algo-pending", limit(20, 2)));

    private final OkxSession session;
    private final RestHeaders headers;
    private final OkxRequests requests;
    private final FieldWatch fields;
    private final VenueWire wire;

    OkxRest(OkxSession session, RestHeaders headers, OkxRequests requests, FieldWatch fields, VenueWire wire) {
        this.session = session;
        this.headers = headers;
        this.requests = requests;
        this.fields = fields;
        this.wire = wire;
    }

    private static EndpointLimit limit(int requests, int seconds) {
        return new EndpointLimit(requests, TimeUnit.SECONDS.toNanos(seconds) + JITTER_NS);
    }

    Skipping skipping() {
        return session.skipping();
    }

    /** The time of the event that the session is handling. */
    long nowNs() {
        return session.nowNs();
    }

    /** @param known the documented fields of the response, or null if others are not to be counted as anomalies */
    <T> void get(
            long nowNs,
            String path,
            int weight,
            Map<String, String> params,
            @Nullable OkxFields known,
            Consumer<VenueAnswer<T>> then,
            OkxRequests.Reader<T> reader) {
        final String target = params.isEmpty() ? path : path + "?" + RequestText.query(params);
        final OkxRequests.Reader<T> watching = body -> {
            final T value = reader.read(body);
            if (known != null) {
                fields.look(known, body, "");
            }
            return value;
        };
        send(nowNs, new Request<>(path, target, weight, watching, then), RETRIES);
    }

    /** Sends a POST at once, and never repeats it. The venue rejects it after the deadline, which may be {@link Long#MAX_VALUE}. */
    void post(long requestId, long deadlineNs, String path, String body) {
        wire.post(requestId, path, headers.ofPost(nowNs(), deadlineNs, path, body), body);
    }

    /** Changes a setting of the account, once the rate limit allows it. */
    void set(String path, String body, Consumer<VenueAnswer<Boolean>> then) {
        session.ask(
                nowNs(),
                Use.QUERY,
                1,
                limits.get(path),
                then,
                atNs -> post(requests.addRest(atNs, then, _ -> true), Long.MAX_VALUE, path, body));
    }

    private record Request<T>(
            String path, String target, int weight, OkxRequests.Reader<T> reader, Consumer<VenueAnswer<T>> then) {}

    private <T> void send(long nowNs, Request<T> request, int retriesLeft) {
        final Consumer<VenueAnswer<T>> retrying = answer -> {
            if (retriesLeft > 0
                    && answer instanceof VenueAnswer.Refused<T> refused
                    && OkxDialect.isTooMany(-refused.code())) {
                send(session.nowNs(), request, retriesLeft - 1);
            } else {
                request.then.accept(answer);
            }
        };
        session.ask(nowNs, Use.QUERY, request.weight, limits.get(request.path), request.then, atNs -> {
            final long id = requests.addRest(atNs, retrying, request.reader);
            final boolean isPublic = request.path.startsWith(PUBLIC);
            wire.get(id, request.target, isPublic ? headers.ofAnybody() : headers.of(atNs, request.target));
        });
    }
}
