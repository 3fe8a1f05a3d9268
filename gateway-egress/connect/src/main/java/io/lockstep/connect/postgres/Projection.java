package io.lockstep.connect.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.events.AttemptRequested;
import io.lockstep.events.AttemptSent;
import io.lockstep.events.AttemptUpdated;
import io.lockstep.events.BalanceUpdated;
import io.lockstep.events.Bar;
import io.lockstep.events.ChangeProposed;
import io.lockstep.events.ChangeResolved;
import io.lockstep.events.Decision;
import io.lockstep.events.Event;
import io.lockstep.events.EventJson;
import io.lockstep.events.ExecutionReported;
import io.lockstep.events.Fill;
import io.lockstep.events.InputResult;
import io.lockstep.events.InstrumentRef;
import io.lockstep.events.Notice;
import io.lockstep.events.OrderRejected;
import io.lockstep.events.OrderUpdated;
import io.lockstep.events.PnlMarked;
import io.lockstep.events.PositionUpdated;
import io.lockstep.events.Posting;
import io.lockstep.events.StrategyChanged;
import io.lockstep.statemachine.engine.RejectReason;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Turns events into rows. The order of values follows {@code V1__tables.sql}. */
final class Projection {
    /** An escaped NUL in JSON, which {@code jsonb} rejects, after any number of escaped backslashes. */
    private static final Pattern JSON_NUL = Pattern.compile("(?<!\\\\)((?:\\\\\\\\)*+)\\\\u0000");

    private static final ObjectMapper JSON = EventJson.newMapper();

    private final Map<Table, CopyRows> tables = new EnumMap<>(Table.class);

    private Projection() {}

    static Map<Table, CopyRows> of(List<Event> events) {
        final Projection projection = new Projection();
        events.forEach(projection::add);
        return projection.tables;
    }

    private CopyRows row(Table table, Event event) {
        return tables.computeIfAbsent(table, _ -> new CopyRows()).begin(event.header());
    }

    private void add(Event event) {
        switch (event) {
            case OrderUpdated order -> order(order);
            case OrderRejected rejection -> rejection(rejection);
            case Decision decision -> decision(decision);
            case AttemptSent attempt -> attempt(attempt);
            case AttemptUpdated update -> attemptUpdate(update);
            case AttemptRequested request -> attemptRequest(request);
            case ExecutionReported report -> report(report);
            case Fill fill -> fill(fill);
            case Posting posting -> posting(posting);
            case PositionUpdated position -> position(position);
            case BalanceUpdated balance -> balance(balance);
            case PnlMarked mark -> mark(mark);
            case Bar bar -> bar(bar);
            case StrategyChanged change -> strategy(change);
            case InputResult input -> audit(input, input.principal(), input.text(), input.reason());
            case ChangeProposed change -> audit(change, change.person(), change.text(), null);
            case ChangeResolved change -> audit(change, change.person(), change.text(), null);
            case Notice notice -> audit(notice, null, notice.text(), null);
            default -> audit(event, null, "", null);
        }
    }

    private void order(OrderUpdated e) {
        row(Table.ORDER_UPDATES, e)
                .add(e.orderId())
                .add(e.shard())
                .add(e.strategy())
                .add(e.side())
                .add(e.type())
                .add(e.timeInForce())
                .add(e.price())
                .add(e.triggerPrice())
                .add(e.quantity())
                .add(e.filled())
                .add(e.state())
                .add(e.ended())
                .add(e.reason())
                .add(e.attempt())
                .add(Objects.toString(e.reduceOnly(), null))
                .add(Objects.toString(e.parentOrderId(), null))
                .add(Objects.toString(e.partnerOrderId(), null));
    }

    private void rejection(OrderRejected e) {
        row(Table.ORDER_REJECTIONS, e)
                .add(e.orderId())
                .add(e.shard())
                .add(e.strategy())
                .add(e.side())
                .add(e.price())
                .add(e.quantity())
                .add(e.reason());
    }

    private void decision(Decision e) {
        row(Table.DECISIONS, e)
                .add(e.orderId())
                .add(e.shard())
                .add(e.strategy())
                .add(e.action())
                .add(e.side())
                .add(e.price())
                .add(e.quantity())
                .add(e.reason());
    }

    private void attempt(AttemptSent e) {
        if (!e.repeated()) {
            row(Table.ATTEMPTS, e)
                    .add(e.orderId())
                    .add(e.attempt())
                    .add(e.shard())
                    .add(e.strategy())
                    .add(e.side())
                    .add(e.type())
                    .add(e.timeInForce())
                    .add(e.postOnly())
                    .add(e.reduceOnly())
                    .add(e.price())
                    .add(e.quantity())
                    .add(e.gatewayId())
                    .add(e.deadline());
        }
    }

    private void attemptUpdate(AttemptUpdated e) {
        row(Table.ATTEMPT_UPDATES, e)
                .add(e.orderId())
                .add(e.attempt())
                .add(e.shard())
                .add(e.state())
                .add(e.filled())
                .add(e.placeRequest())
                .add(e.cancelRequest())
                .add(e.venueOrderId())
                .add(e.venueCode());
    }

    private void attemptRequest(AttemptRequested e) {
        row(Table.ATTEMPT_REQUESTS, e)
                .add(e.orderId())
                .add(e.attempt())
                .add(e.shard())
                .add(e.action());
    }

    private void report(ExecutionReported e) {
        row(Table.EXECUTION_REPORTS, e)
                .add(e.orderId())
                .add(e.attempt())
                .add(e.shard())
                .add(e.kind())
                .add(e.side())
                .add(e.price())
                .add(e.quantity())
                .add(e.fee())
                .add(e.feeAsset())
                .add(e.tradeId())
                .add(e.venueOrderId())
                .add(e.venueCode())
                .add(e.venueTime())
                .add(e.ignoredBecause());
    }

    private void fill(Fill e) {
        final InstrumentRef instrument = e.shard().instrument();
        row(Table.FILLS, e)
                .add(e.orderId())
                .add(e.attempt())
                .add(e.shard())
                .add(instrument.name())
                .add(e.strategy())
                .add(e.tradeId())
                .add(e.side())
                .add(e.price())
                .add(e.quantity())
                .add(e.liquidity())
                .add(e.fee())
                .add(e.feeAsset())
                .add(e.realisedPnl())
                .add(instrument.settleAsset())
                .add(e.origin())
                .add(e.venueTime());
    }

    private void posting(Posting e) {
        for (int i = 0; i < e.entries().size(); i++) {
            final Posting.Entry entry = e.entries().get(i);
            row(Table.POSTINGS, e)
                    .add(i)
                    .add(e.account())
                    .add(e.reason())
                    .add(e.reference())
                    .add(entry.kind())
                    .add(entry.ownerId())
                    .add(entry.owner())
                    .add(entry.asset())
                    .add(entry.amount());
        }
    }

    private void position(PositionUpdated e) {
        row(Table.POSITION_UPDATES, e)
                .add(e.shard())
                .add(e.quantity())
                .add(e.cost())
                .add(e.realisedPnl())
                .add(e.unrealisedPnl())
                .add(e.fees())
                .add(e.funding())
                .add(e.shard().instrument().settleAsset())
                .add(owners(e));
    }

    static String owners(PositionUpdated e) {
        return jsonb(JSON.valueToTree(e.owners()).toString());
    }

    private void balance(BalanceUpdated e) {
        row(Table.BALANCE_UPDATES, e).add(e.account()).add(e.asset()).add(e.balance());
    }

    private void mark(PnlMarked e) {
        row(Table.PNL_MARKS, e)
                .add(e.shard())
                .add(e.owner())
                .add(e.shared())
                .add(e.trader())
                .add(e.asOf())
                .add(e.beforeEntry())
                .add(e.asset())
                .add(e.realised())
                .add(e.funding())
                .add(e.fees())
                .add(e.convertedFees())
                .add(e.unrealised());
    }

    private void bar(Bar e) {
        row(Table.BARS, e)
                .add(e.instrument().name())
                .add(e.start())
                .add(e.open())
                .add(e.high())
                .add(e.low())
                .add(e.close())
                .add(e.volume())
                .add(e.complete());
    }

    private void strategy(StrategyChanged e) {
        row(Table.STRATEGY_UPDATES, e)
                .add(e.strategy().id())
                .add(e.strategy().name())
                .add(e.state());
    }

    private void audit(Event event, @Nullable String principal, String text, @Nullable RejectReason reason) {

        row(Table.AUDIT_TRAIL, event)
                .add(event.getClass().getSimpleName())
                .add(principal)
                .add(text)
                .add(reason)
                .add(jsonb(new String(EventJson.write(event), UTF_8)));
    }

    private static String jsonb(String json) {
        return json.contains("u0000") ? JSON_NUL.matcher(json).replaceAll("$1\uFFFD") : json;
    }
}
