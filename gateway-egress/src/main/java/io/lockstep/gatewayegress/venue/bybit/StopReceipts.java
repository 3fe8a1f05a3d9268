package io.lockstep.gatewayegress.venue.bybit;

import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueOrder;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Holds back the response to a new backstop until an event reports the order. The response is only a receipt, and the engine cancels
 * the previous backstop as soon as the new one counts as accepted.
 */
final class StopReceipts {
    private static final long EVENT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);

    private record Waiting(Consumer<VenueAnswer<VenueOrder>> then, long deadlineNs) {}

    private final Map<String, Waiting> byName = new LinkedHashMap<>();
    private long nowNs;

    /** Returns the callback for the venue's response. */
    Consumer<VenueAnswer<VenueOrder>> expect(String name, Consumer<VenueAnswer<VenueOrder>> then) {
        byName.put(name, new Waiting(then, Long.MAX_VALUE));
        return response -> {
            if (response instanceof VenueAnswer.Ok<VenueOrder>) {
                byName.replace(name, new Waiting(then, nowNs + EVENT_TIMEOUT_NS));
            } else {
                complete(name, response);
            }
        };
    }

    /** To be called after the event was passed on, so that an order's end precedes the response. */
    void onEvent(VenueOrder order) {
        complete(order.clientOrderId(), new VenueAnswer.Ok<>(order));
    }

    void onTimer(long newNowNs) {
        nowNs = newNowNs;
        if (!byName.isEmpty()) {
            new LinkedHashMap<>(byName).forEach((name, waiting) -> {
                if (nowNs > waiting.deadlineNs) {
                    complete(name, new VenueAnswer.Unknown<>("no event followed the receipt"));
                }
            });
        }
    }

    private void complete(String name, VenueAnswer<VenueOrder> answer) {
        final Waiting waiting = byName.remove(name);
        if (waiting != null) {
            waiting.then.accept(answer);
        }
    }
}
