package io.lockstep.edge.api;

import io.lockstep.codecs.Decimals;
import io.lockstep.commands.validation.ValidOrder;
import io.lockstep.edge.model.Decimal;
import io.lockstep.edge.model.LogPoint;
import io.lockstep.edge.model.OrderCheck;
import io.lockstep.edge.view.FeeRates;
import io.lockstep.edge.view.Replica;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Limits;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.order.ExitPolicy;
import io.lockstep.statemachine.engine.order.Liquidity;
import io.lockstep.statemachine.engine.order.OrderTerms;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.risk.Check;
import io.lockstep.statemachine.engine.risk.ExitRules;
import io.lockstep.statemachine.engine.risk.Margins;
import io.lockstep.statemachine.engine.risk.Portfolio;
import io.lockstep.statemachine.engine.risk.RiskEngine;
import io.lockstep.statemachine.engine.risk.RiskTrace;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.lockstep.statemachine.engine.strategy.Proposals;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.statemachine.wire.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Previews an order: runs the engine's own risk checks on the replica, and estimates value and fee. */
final class OrderPreview {
    private static final int PPM_AS_PERCENT = -4;

    private final Replica replica;
    private final FeeRates feeRates;

    OrderPreview(Replica replica, FeeRates feeRates) {
        this.replica = replica;
        this.feeRates = feeRates;
    }

    private static RejectReason check(EngineHost host, ValidOrder order, List<OrderCheck.Step> seen) {
        final Shard shard = host.state().shards().get(order.shard().id());
        final Instrument instrument = shard.instrument();
        final RiskEngine risk = risk(host);
        risk.attach(new RiskTrace() {
            @Override
            public void onOrder(int shardId, int strategyId, long quantityLots) {}

            @Override
            public void onCheck(Check check, Scope scope, long observed, long allowed, boolean passed) {
                seen.add(new OrderCheck.Step(
                        check,
                        check.meaning(),
                        scope,
                        text(check, observed, instrument),
                        text(check, allowed, instrument),
                        passed));
            }
        });
        final Proposals scratch = new Proposals(new Limits(), host.state().orders());
        final Proposal[] legs = order.legs().stream()
                .map(terms -> scratch.submit(SyntheticOrder.NO_STRATEGY, SyntheticOrder.NONE, shard, terms))
                .toArray(Proposal[]::new);
        final ExitPolicy.Admission admission = host.engine().exits().current().admission();
        RejectReason reason = admission.admit(order.kind(), legs, legs.length, false);
        if (reason == RejectReason.NONE) {
            reason = risk.checkOrder(shard, SyntheticOrder.NO_STRATEGY, legs[0].terms(), legs[0].quantityLots());
        }
        if (reason == RejectReason.NONE) {
            reason = admission.checkRoom(order.kind(), legs);
        }
        if ((reason == RejectReason.REDUCE_ONLY || reason == RejectReason.BALANCE)
                && risk.exitRules().apply()
                && displacesOrders(risk, shard, legs[0].terms())) {
            seen.removeIf(step -> !step.passed());
            return RejectReason.NONE;
        }
        return reason;
    }

    /** Whether it is an exit that takes its quantity from the open orders that reserve the position. */
    private static boolean displacesOrders(RiskEngine risk, Shard shard, OrderTerms terms) {
        return ExitRules.isUrgent(terms)
                && (terms.type().isTriggered() || terms.isReduceOnly())
                && shard.exposure().workingLots(terms.side()) > 0
                && terms.quantityLots()
                        <= risk.exitRules().classifier().closableLots(shard, SyntheticOrder.NO_STRATEGY, terms);
    }

    /** The value and the limit of the check that rejects the order now; empty if it is no longer rejected for this reason. */
    String failedCheck(ValidOrder order, RejectReason reason) {
        final List<OrderCheck.Step> seen = new ArrayList<>();
        final boolean isSame = replica.ask(host -> check(host, order, seen)) == reason;
        return seen.stream()
                .filter(each -> isSame && !each.passed() && !each.observed().isEmpty())
                .map(each -> "value " + each.observed() + ", limit " + each.allowed())
                .findFirst()
                .orElse("");
    }

    OrderCheck of(ValidOrder order, String warning) {
        return replica.ask(host -> {
            final List<OrderCheck.Step> seen = new ArrayList<>();
            final RejectReason reason = check(host, order, seen);
            return new OrderCheck(
                    LogPoint.of(host),
                    reason == RejectReason.NONE,
                    reason,
                    reason.meaning(),
                    seen,
                    Check.values().length - seen.size(),
                    order.terms().type().isTriggered(),
                    warning.isEmpty() ? null : warning,
                    estimate(
                            order.terms(),
                            host.state().shards().get(order.shard().id())));
        });
    }

    private OrderCheck.@Nullable Estimate estimate(OrderTerms terms, Shard shard) {
        final Instrument instrument = shard.instrument();
        final long ticks = ValidOrder.expectedTicks(
                terms, shard.book().bidTicks(), shard.book().askTicks());
        final long units = Money.multiplyDivide(terms.quantityLots(), instrument.unitsPerLot(), 1);
        final long value = ticks == 0 || units == Money.OVERFLOW ? Money.OVERFLOW : instrument.valueUnits(ticks, units);
        if (value == Money.OVERFLOW) {
            return null;
        }
        final boolean crosses = terms.side().sign() > 0
                ? ticks >= shard.book().askTicks()
                : ticks <= shard.book().bidTicks();
        final boolean isMaker = !terms.isImmediate() && !terms.type().isTriggered() && !crosses;
        final OptionalLong ratePpm = feeRates.ppm(shard, isMaker);
        return new OrderCheck.Estimate(
                instrument.settleAsset(),
                Decimal.money(Math.abs(value)),
                isMaker ? Liquidity.MAKER : Liquidity.TAKER,
                ratePpm.isPresent() ? new Decimal(Decimals.plain(ratePpm.getAsLong(), PPM_AS_PERCENT)) : null,
                ratePpm.isPresent()
                        ? Decimal.money(Money.multiplyDivide(Math.abs(value), ratePpm.getAsLong(), Money.PPM))
                        : null);
    }

    private static RiskEngine risk(EngineHost host) {
        final EngineState state = host.state();
        return new RiskEngine(
                state.clock(),
                state.scopes(),
                new Portfolio(state),
                new Margins(state),
                state.levels(),
                state.recovery(),
                host.engine().exits());
    }

    /** Empty where the number is only a yes or no. */
    private static String text(Check check, long value, Instrument instrument) {
        return switch (check.unit()) {
            case LOTS ->
                Names.spec(instrument)
                        .quantityUnit()
                        .limitText(Decimal.quantity(instrument, value).toString());
            case PRICE -> Decimal.price(instrument, value).text();
            case HALF_TICKS -> Decimal.price(instrument, value / 2).text();
            case QUOTE, SETTLE, PAYMENT ->
                value == Long.MAX_VALUE ? "any" : Decimal.money(value).text();
            case NS -> value / 1_000_000 + " ms";
            case COUNT -> Long.toString(value);
            case PPM, STATE, YES_NO -> "";
        };
    }
}
