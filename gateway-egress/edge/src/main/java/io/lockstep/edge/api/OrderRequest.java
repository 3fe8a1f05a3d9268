package io.lockstep.edge.api;

import io.lockstep.codecs.log.Algorithm;
import io.lockstep.codecs.log.OrderType;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.log.SubmitOrdersEncoder;
import io.lockstep.codecs.log.TimeInForce;
import io.lockstep.codecs.log.TriggerBy;
import io.lockstep.edge.desk.Command;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.ListKind;
import io.lockstep.statemachine.engine.order.OrderTerms;
import java.util.List;

/**
 * A validated order, alone or with the orders that are linked to it.
 *
 * @param legs in the order of the list kind; the first is the order that the user entered
 * @param warning about a value that may have been misunderstood; empty if there is none
 */
record OrderRequest(Shard shard, ListKind kind, List<OrderTerms> legs, String warning) {
    OrderTerms terms() {
        return legs.getFirst();
    }

    /** The price at which an order is expected to trade: its limit, its trigger, or the best opposite quote; 0 if unknown. */
    static long expectedTicks(OrderTerms terms, Shard shard) {
        if (terms.priceTicks() > 0) {
            return terms.priceTicks();
        } else if (terms.triggerTicks() > 0) {
            return terms.triggerTicks();
        }
        return terms.side().sign() > 0 ? shard.book().askTicks() : shard.book().bidTicks();
    }

    Command submit() {
        return writer -> {
            final SubmitOrdersEncoder submit = writer.begin(new SubmitOrdersEncoder());
            final SubmitOrdersEncoder.LegsEncoder encoder = submit.listKind(
                            io.lockstep.codecs.log.ListKind.valueOf(kind.name()))
                    .legsCount(legs.size());
            legs.forEach(leg -> encode(leg, encoder.next()));
            return submit;
        };
    }

    private void encode(OrderTerms leg, SubmitOrdersEncoder.LegsEncoder encoder) {
        encoder.shardId(shard.shardId())
                .side(Side.valueOf(leg.side().name()))
                .orderType(OrderType.valueOf(leg.type().name()))
                .timeInForce(TimeInForce.valueOf(leg.timeInForce().name()))
                .triggerBy(TriggerBy.valueOf(leg.triggerBy().name()))
                .algorithm(Algorithm.valueOf(leg.algorithm().name()))
                .retries(leg.retries())
                .slices(leg.slices())
                .priceTicks(leg.priceTicks())
                .quantityLots(leg.quantityLots())
                .triggerTicks(leg.triggerTicks())
                .trailingPpm(leg.trailingPpm())
                .displayLots(leg.displayLots())
                .durationNs(leg.durationNs())
                .expiresNs(leg.expiresNs())
                .target(Targets.digest(shard))
                .flags()
                .clear()
                .postOnly(leg.isPostOnly())
                .reduceOnly(leg.isReduceOnly());
    }
}
