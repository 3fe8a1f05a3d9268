package io.lockstep.commands.validation;

import io.lockstep.codecs.Unit;
import io.lockstep.commands.cell.Directory;
import io.lockstep.commands.input.CommandEncoder;
import io.lockstep.commands.input.LogInput;
import io.lockstep.statemachine.engine.order.Algorithm;
import io.lockstep.statemachine.engine.order.ListKind;
import io.lockstep.statemachine.engine.order.OrderTerms;
import io.lockstep.statemachine.engine.order.TimeInForce;
import java.util.List;

/**
 * An order in engine units, alone or with its linked orders.
 *
 * @param legs in the order of the list kind; the first is the order that the user entered
 */
public record ValidOrder(Directory.Shard shard, ListKind kind, List<OrderTerms> legs, List<String> warnings) {
    public OrderTerms terms() {
        return legs.getFirst();
    }

    /** The price at which an order is expected to trade: its limit, its trigger, or the best opposite quote. */
    public static long expectedTicks(OrderTerms terms, long bidTicks, long askTicks) {
        if (terms.priceTicks() > 0) {
            return terms.priceTicks();
        } else if (terms.triggerTicks() > 0) {
            return terms.triggerTicks();
        }
        return terms.side().sign() > 0 ? askTicks : bidTicks;
    }

    LogInput input() {
        return CommandEncoder.submitOrders(shard, kind, legs);
    }

    /** The order with the units of its values, for a confirmation. */
    String text(long nowNs) {
        final OrderTerms terms = terms();
        final StringBuilder text = new StringBuilder(terms.side() + " " + shard.quantityText(terms.quantityLots())
                + " on " + shard.name() + " " + prices(terms));
        if (terms.algorithm() == Algorithm.TWAP) {
            text.append(", TWAP over ").append(Unit.SECONDS.format(terms.durationNs()));
        } else if (terms.algorithm() == Algorithm.ICEBERG) {
            text.append(", showing ").append(shard.quantityText(terms.displayLots()));
        }
        if (terms.timeInForce() == TimeInForce.GTD) {
            text.append(", expires after ").append(Unit.SECONDS.format(terms.expiresNs() - nowNs));
        }
        legs.stream().skip(1).forEach(leg -> text.append("; " + kind + " with " + leg.side() + " " + prices(leg)));
        return text.toString();
    }

    private String prices(OrderTerms leg) {
        final String price =
                leg.type().isAtMarket() ? "at market" : "at " + shard.prices().format(leg.priceTicks());
        return price
                + switch (leg.type()) {
                    case MARKET, LIMIT -> "";
                    case STOP_MARKET, STOP_LIMIT ->
                        ", stop at " + shard.prices().format(leg.triggerTicks());
                    case TAKE_PROFIT_MARKET, TAKE_PROFIT_LIMIT ->
                        ", take-profit at " + shard.prices().format(leg.triggerTicks());
                    case TRAILING_STOP -> ", trailing by " + Unit.PPM.format(leg.trailingPpm());
                };
    }
}
