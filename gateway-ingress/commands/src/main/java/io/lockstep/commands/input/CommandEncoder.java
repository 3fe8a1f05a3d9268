package io.lockstep.commands.input;

import io.lockstep.codecs.log.Algorithm;
import io.lockstep.codecs.log.CheckpointRequestEncoder;
import io.lockstep.codecs.log.OrderType;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.log.SubmitOrdersEncoder;
import io.lockstep.codecs.log.TimeInForce;
import io.lockstep.codecs.log.TriggerBy;
import io.lockstep.commands.cell.Directory;
import io.lockstep.statemachine.engine.order.ListKind;
import io.lockstep.statemachine.engine.order.OrderTerms;
import java.util.List;

/** Encodes the inputs that several classes send; each validator encodes its own. Arguments are in engine units, and have been validated. */
public final class CommandEncoder {
    private CommandEncoder() {}

    /** The engine's enums and the schema's have the same constants. */
    public static <W extends Enum<W>> W wire(Class<W> type, Enum<?> constant) {
        return Enum.valueOf(type, constant.name());
    }

    public static LogInput submitOrders(Directory.Shard shard, ListKind kind, List<OrderTerms> legs) {
        return writer -> {
            final SubmitOrdersEncoder submit = writer.begin(new SubmitOrdersEncoder());
            final SubmitOrdersEncoder.LegsEncoder group = submit.listKind(
                            wire(io.lockstep.codecs.log.ListKind.class, kind))
                    .legsCount(legs.size());
            legs.forEach(leg -> encodeLeg(shard, leg, group.next()));
            return submit;
        };
    }

    private static void encodeLeg(Directory.Shard shard, OrderTerms leg, SubmitOrdersEncoder.LegsEncoder encoder) {
        encoder.shardId(shard.id())
                .side(wire(Side.class, leg.side()))
                .orderType(wire(OrderType.class, leg.type()))
                .timeInForce(wire(TimeInForce.class, leg.timeInForce()))
                .triggerBy(wire(TriggerBy.class, leg.triggerBy()))
                .algorithm(wire(Algorithm.class, leg.algorithm()))
                .retries(leg.retries())
                .slices(leg.slices())
                .priceTicks(leg.priceTicks())
                .quantityLots(leg.quantityLots())
                .triggerTicks(leg.triggerTicks())
                .trailingPpm(leg.trailingPpm())
                .displayLots(leg.displayLots())
                .durationNs(leg.durationNs())
                .expiresNs(leg.expiresNs())
                .target(shard.digest())
                .flags()
                .clear()
                .postOnly(leg.isPostOnly())
                .reduceOnly(leg.isReduceOnly());
    }

    public static LogInput checkpoint() {
        return writer -> writer.begin(new CheckpointRequestEncoder());
    }
}
