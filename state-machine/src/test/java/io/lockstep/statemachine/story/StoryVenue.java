package io.lockstep.statemachine.story;

import io.lockstep.codecs.log.BalancesAcceptedEncoder;
import io.lockstep.codecs.log.HoldingAdoptedEncoder;
import io.lockstep.codecs.log.LeverageReportEncoder;
import io.lockstep.codecs.log.LeverageRequestedEncoder;
import io.lockstep.codecs.log.MarginMode;
import io.lockstep.codecs.log.MarginQueryEncoder;
import io.lockstep.codecs.log.Scope;
import io.lockstep.codecs.log.ScopeRetiredEncoder;
import java.util.Locale;
import org.agrona.sbe.MessageEncoderFlyweight;

/** The lines of a story about leverage at the venue, accepted balances, adopted holdings and retirements. */
record StoryVenue(StoryWorld world, LogEncoder log) {
    boolean execute(String[] w) {
        final MessageEncoderFlyweight message = switch (w[0]) {
            case "leverage" ->
                log.begin(new LeverageRequestedEncoder())
                        .shardId(number(w, 1))
                        .marginMode(MarginMode.valueOf(w[2]))
                        .leverage(number(w, 3));
            case "leverage-result" ->
                log.begin(new LeverageReportEncoder())
                        .shardId(number(w, 1))
                        .epoch(world.epoch(number(w, 1)))
                        .requestId(number(w, 2))
                        .venueCode(number(w, 3));
            case "margin-status" -> log.begin(new MarginQueryEncoder()).shardId(number(w, 1));
            case "accept" ->
                log.begin(new BalancesAcceptedEncoder()).accountId(number(w, 1)).reason("explained");
            case "adopt" ->
                log.begin(new HoldingAdoptedEncoder())
                        .shardId(number(w, 1))
                        .strategyId(number(w, 2))
                        .quantityLots(number(w, 3))
                        .priceTicks(number(w, 4))
                        .stopTicks(number(w, 5));
            case "retire" ->
                log.begin(new ScopeRetiredEncoder())
                        .scopeKind(Scope.valueOf(w[1].toUpperCase(Locale.ROOT)))
                        .scopeId(number(w, 2));
            default -> null;
        };
        if (message != null) {
            log.send(
                    world.as(message instanceof LeverageReportEncoder ? StoryWorld.GATEWAY : StoryWorld.OPERATOR),
                    message);
        }
        return message != null;
    }

    private static int number(String[] w, int index) {
        return index < w.length ? Integer.parseInt(w[index]) : 0;
    }
}
