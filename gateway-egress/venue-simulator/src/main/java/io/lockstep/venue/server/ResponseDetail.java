package io.lockstep.venue.server;

import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.order.OrderType;
import io.lockstep.venue.exchange.request.Parameters;
import io.lockstep.venue.exchange.service.Outcome;
import org.jspecify.annotations.Nullable;

/** How much an answer tells of a spot order: as {@code newOrderRespType} says, or else as the venue does by itself. */
final class ResponseDetail {
    private ResponseDetail() {}

    static Outcome.Answer of(Parameters parameters, Outcome.Answer answer) {
        final String wanted = parameters.find("newOrderRespType");
        return outcome -> answer.prepare(reduced(outcome, wanted));
    }

    private static Outcome reduced(Outcome outcome, @Nullable String wanted) {
        return switch (outcome) {
            case Outcome.Placed placed -> placed.in(detail(placed, wanted));
            case Outcome.Replaced(Outcome cancelled, Outcome.Placed placed) ->
                new Outcome.Replaced(cancelled, placed.in(detail(placed, wanted)));
            case Outcome.ListPlaced list ->
                new Outcome.ListPlaced(
                        list.list(),
                        list.orders().stream()
                                .map(placed ->
                                        placed.in(wanted == null ? Outcome.Detail.RESULT : detail(placed, wanted)))
                                .toList());
            default -> outcome;
        };
    }

    /** USD-M tells the same either way. */
    private static Outcome.Detail detail(Outcome.Placed placed, @Nullable String wanted) {
        if (wanted != null) {
            return Outcome.Detail.valueOf(wanted); // it was checked when the order came
        }
        final OrderType type = placed.order().terms().type();
        final boolean isPlain = type == OrderType.MARKET || type == OrderType.LIMIT;
        return isPlain || placed.order().listing().market() == Market.USDM ? Outcome.Detail.FULL : Outcome.Detail.ACK;
    }
}
