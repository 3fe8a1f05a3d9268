package io.lockstep.edge.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lockstep.codecs.Decimals;
import io.lockstep.edge.http.Answer;
import io.lockstep.edge.view.Amounts;
import io.lockstep.edge.view.FeeRates;
import io.lockstep.edge.view.Replica;
import io.lockstep.edge.view.Sections;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.order.OrderTerms;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.risk.Check;
import io.lockstep.statemachine.engine.risk.Margins;
import io.lockstep.statemachine.engine.risk.Portfolio;
import io.lockstep.statemachine.engine.risk.RiskEngine;
import io.lockstep.statemachine.engine.risk.RiskTrace;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.statemachine.wire.Names;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** Previews an order: runs the engine's own risk checks on the replica, and estimates value and fee. */
final class OrderPreview {
    private static final int PPM_AS_PERCENT = -4;

    private record Seen(Check check, Scope scope, String observed, String allowed, boolean passed) {}

    private final Replica replica;
    private final FeeRates feeRates;

    OrderPreview(Replica replica, FeeRates feeRates) {
        this.replica = replica;
        this.feeRates = feeRates;
    }

    private static RejectReason check(EngineHost host, OrderRequest order, List<Seen> seen) {
        final Instrument instrument = order.shard().instrument();
        final RiskEngine risk = risk(host);
        risk.attach(new RiskTrace() {
            @Override
            public void onOrder(int shardId, int strategyId, long quantityLots) {}

            @Override
            public void onCheck(Check check, Scope scope, long observed, long allowed, boolean passed) {
                seen.add(new Seen(
                        check, scope, text(check, observed, instrument), text(check, allowed, instrument), passed));
            }
        });
        return risk.checkOrder(
                order.shard(),
                SyntheticOrder.NO_STRATEGY,
                order.terms(),
                order.terms().quantityLots());
    }

    /** The value and the limit of the check that rejects the order now; empty if it is no longer rejected for this reason. */
    String failedCheck(OrderRequest order, RejectReason reason) {
        final List<Seen> seen = new ArrayList<>();
        final boolean isSame = replica.ask(host -> check(host, order, seen)) == reason;
        return seen.stream()
                .filter(each -> isSame && !each.passed() && !each.observed().isEmpty())
                .map(each -> "value " + each.observed() + ", limit " + each.allowed())
                .findFirst()
                .orElse("");
    }

    Answer of(OrderRequest order) {
        return replica.ask(host -> {
            final List<Seen> seen = new ArrayList<>();
            final RejectReason reason = check(host, order, seen);
            return Answer.json(200, json -> {
                Sections.place(json, host);
                json.writeBooleanField("passes", reason == RejectReason.NONE);
                json.writeStringField("reason", reason.name());
                json.writeStringField("why", reason.meaning());
                json.writeArrayFieldStart("checks");
                for (final Seen each : seen) {
                    json.writeStartObject();
                    json.writeStringField("check", each.check().name());
                    json.writeStringField("meaning", each.check().meaning());
                    json.writeStringField("scope", each.scope().name());
                    json.writeStringField("observed", each.observed());
                    json.writeStringField("allowed", each.allowed());
                    json.writeBooleanField("passed", each.passed());
                    json.writeEndObject();
                }
                json.writeEndArray();
                json.writeNumberField("notReached", Check.values().length - seen.size());
                json.writeBooleanField(
                        "isCheckedAtTrigger", order.terms().type().isTriggered());
                if (!order.warning().isEmpty()) {
                    json.writeStringField("warning", order.warning());
                }
                estimate(json, order);
            });
        });
    }

    private void estimate(JsonGenerator json, OrderRequest order) throws IOException {
        final OrderTerms terms = order.terms();
        final Shard shard = order.shard();
        final Instrument instrument = shard.instrument();
        final long ticks = OrderRequest.expectedTicks(terms, shard);
        final long units = Money.multiplyDivide(terms.quantityLots(), instrument.unitsPerLot(), 1);
        final long value = ticks == 0 || units == Money.OVERFLOW ? Money.OVERFLOW : instrument.valueUnits(ticks, units);
        if (value == Money.OVERFLOW) {
            return;
        }
        final boolean crosses = terms.side().sign() > 0
                ? ticks >= shard.book().askTicks()
                : ticks <= shard.book().bidTicks();
        final boolean isMaker = !terms.isImmediate() && !terms.type().isTriggered() && !crosses;
        final OptionalLong ratePpm = feeRates.ppm(shard, isMaker);
        json.writeObjectFieldStart("estimate");
        json.writeStringField("asset", instrument.settleAsset());
        json.writeStringField("value", Amounts.money(Math.abs(value)));
        json.writeStringField("liquidity", isMaker ? "MAKER" : "TAKER");
        if (ratePpm.isPresent()) {
            json.writeStringField("feePercent", Decimals.plain(ratePpm.getAsLong(), PPM_AS_PERCENT));
            json.writeStringField(
                    "fee", Amounts.money(Money.multiplyDivide(Math.abs(value), ratePpm.getAsLong(), Money.PPM)));
        }
        json.writeEndObject();
    }

    private static RiskEngine risk(EngineHost host) {
        final EngineState state = host.state();
        return new RiskEngine(
                state.clock(),
                state.scopes(),
                new Portfolio(state.shards(), state.strategies(), state.valuation()),
                new Margins(state.clock(), state.shards(), state.valuation()),
                state.levels());
    }

    /** Empty where the number is only a yes or no. */
    private static String text(Check check, long value, Instrument instrument) {
        return switch (check) {
            case QUANTITY_STEP, MIN_QUANTITY, MAX_QUANTITY, POSITION, POSITION_SIDE ->
                Amounts.quantity(instrument, value) + " " + Names.quantityUnit(instrument);
            case PRICE_STEP, SELF_TRADE -> Amounts.price(instrument, value);
            case PRICE_COLLAR -> Amounts.price(instrument, value / 2);
            case MIN_NOTIONAL, MAX_NOTIONAL, GROSS_EXPOSURE, NET_EXPOSURE, FUNDS, MARGIN, BALANCE ->
                value == Long.MAX_VALUE ? "any" : Amounts.money(value);
            case BOOK_AGE_NS -> value / 1_000_000 + " ms";
            case IN_DOUBT, OPEN_ORDERS -> Long.toString(value);
            default -> "";
        };
    }
}
