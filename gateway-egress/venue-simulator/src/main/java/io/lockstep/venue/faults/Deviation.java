package io.lockstep.venue.faults;

import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.account.Execution;
import java.util.concurrent.TimeUnit;

/** A permanent departure from an exchange's documented behaviour. {@code account certify} must find each one that a cell does not tolerate. */
public enum Deviation {
    ACCEPTS_DUPLICATE_IDS,
    IGNORES_DEADLINES,
    FORGETS_CANCELLED_ORDERS,
    OMITS_FILLS_FROM_HISTORY,
    DROPS_STOPS,
    /** A reduce-only order that is larger than the position is rejected instead of shrunk. */
    REJECTS_OVERSIZED_EXITS,
    /** Only USD-M's countdown. */
    COUNTDOWN_CANCELS_STOPS,
    /** Only in USD-M's income history. A cell tolerates it. */
    SHARES_FUNDING_IDS;

    private static final long STOP_LIFE_NS = TimeUnit.MILLISECONDS.toNanos(200);

    public void plant(PaperVenue venue) {
        switch (this) {
            case ACCEPTS_DUPLICATE_IDS -> venue.unified().acceptDuplicateIds();
            case IGNORES_DEADLINES -> venue.ignoreDeadlines();
            case FORGETS_CANCELLED_ORDERS ->
                venue.listen(event -> {
                    if (event.kind() == Execution.Kind.CANCELED) {
                        event.order().holding().forget(event.order());
                    }
                });
            case OMITS_FILLS_FROM_HISTORY ->
                venue.listen(event ->
                        venue.later(1, () -> event.order().holding().trades().remove(event.trade())));
            case REJECTS_OVERSIZED_EXITS -> venue.unified().rejectOversizedExits();
            case DROPS_STOPS -> dropStops(venue);
            case COUNTDOWN_CANCELS_STOPS -> venue.orderRequests().cancelAlgosOnCountdown();
            case SHARES_FUNDING_IDS -> venue.accounts().shareFundingIds();
        }
    }

    private static void dropStops(PaperVenue venue) {
        venue.listen(event -> {
            if (!event.order().isWorking()) {
                venue.later(STOP_LIFE_NS, () -> venue.unified().cancel(event.order()));
            }
        });
        venue.listenToAlgos(algo ->
                venue.later(STOP_LIFE_NS, () -> venue.algos().cancelAll(algo.account(), algo.listing())));
    }
}
