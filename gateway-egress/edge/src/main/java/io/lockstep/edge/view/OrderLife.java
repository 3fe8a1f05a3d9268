package io.lockstep.edge.view;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lockstep.codecs.Unit;
import io.lockstep.codecs.outbox.AttemptChangedDecoder;
import io.lockstep.codecs.outbox.FillAppliedDecoder;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.order.Algorithm;
import io.lockstep.statemachine.engine.order.Attempt;
import io.lockstep.statemachine.engine.order.ListKind;
import io.lockstep.statemachine.engine.order.OrderTerms;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.wire.Names;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * An order with all its attempts; the engine itself remembers only the latest of them. An event has those that changed: an order
 * that is requoted all the time would otherwise repeat many with each event.
 */
final class OrderLife {
    /** An order that is requoted for days has many; these are shown. */
    private static final int SHOWN = 20;

    private static final class Try {
        private final int number;
        private String state = "PENDING";
        private String placeRequest = "PENDING";
        private String cancelRequest = "NONE";
        private long priceTicks;
        private long quantityLots;
        private long filledLots;
        private long venueOrderId;
        private int venueCode;
        private byte[] data = {};

        private Try(int number) {
            this.number = number;
        }

        /** @return whether it is another than before */
        private boolean describe(Instrument instrument) {
            final byte[] now = Json.object(json -> write(json, instrument));
            final boolean isChanged = !Arrays.equals(now, data);
            data = now;
            return isChanged;
        }

        private void write(JsonGenerator json, Instrument instrument) throws IOException {
            json.writeNumberField("number", number);
            json.writeStringField("state", state);
            json.writeStringField("quantity", Amounts.quantity(instrument, quantityLots));
            json.writeStringField("filled", Amounts.quantity(instrument, filledLots));
            if (priceTicks != 0) {
                json.writeStringField("price", Amounts.price(instrument, priceTicks));
            }
            json.writeStringField("placeRequest", placeRequest);
            json.writeStringField("cancelRequest", cancelRequest);
            if (venueOrderId != 0) {
                json.writeStringField("venueOrder", Long.toString(venueOrderId));
            }
            if (venueCode != 0) {
                json.writeNumberField("venueCode", venueCode);
            }
        }
    }

    private final ArrayDeque<Try> attempts = new ArrayDeque<>();
    private final long openedNs;
    private BigInteger worth = BigInteger.ZERO;
    private long filledLots;
    private final Set<Try> touched = new LinkedHashSet<>();

    /** All but the attempts. */
    private byte[] data = {};

    private boolean isOpen = true;

    OrderLife(long openedNs) {
        this.openedNs = openedNs;
    }

    private Try attempt(int number) {
        for (final Try known : attempts) {
            if (known.number == number) {
                return known;
            }
        }
        final Try next = new Try(number);
        attempts.addLast(next);
        if (attempts.size() > SHOWN) {
            attempts.removeFirst();
        }
        return next;
    }

    void onAttempt(AttemptChangedDecoder m) {
        final Try attempt = attempt(m.attempt());
        touched.add(attempt);
        attempt.state = m.state().name();
        attempt.filledLots = m.filledLots();
        attempt.venueOrderId = m.venueOrderId();
        attempt.venueCode = m.venueCode();
        attempt.placeRequest = m.placeRequest().name();
        attempt.cancelRequest = m.cancelRequest().name();
    }

    /** As a snapshot has it: only the latest attempt. */
    void restore(Attempt latest) {
        if (latest.number() > 0) {
            final Try attempt = attempt(latest.number());
            attempt.state = latest.state().name();
            attempt.filledLots = latest.filledLots();
            attempt.venueOrderId = latest.venueOrderId();
            attempt.venueCode = latest.venueCode();
            attempt.placeRequest = latest.placeRequest().name();
            attempt.cancelRequest = latest.cancelRequest().name();
        }
    }

    void onFill(FillAppliedDecoder m) {
        worth = worth.add(BigInteger.valueOf(m.priceTicks()).multiply(BigInteger.valueOf(m.quantityLots())));
        filledLots += m.quantityLots();
    }

    /** The entry that changed it is applied: as it is now, with the attempts that changed. */
    byte[] describe(SyntheticOrder order, Names names, long nowNs) {
        final Instrument instrument = order.shard().instrument();
        if (order.attempt().number() > 0) {
            final Try latest = attempt(order.attempt().number());
            latest.priceTicks = order.attempt().priceTicks();
            latest.quantityLots = order.attempt().quantityLots();
            touched.add(latest);
        }
        isOpen = !order.isEnded();

        data = Json.object(json -> {
            json.writeNumberField("id", order.orderId());
            json.writeStringField("shard", names.shard(order.shard().shardId()));
            json.writeStringField(
                    "strategy",
                    order.strategyId() == SyntheticOrder.NO_STRATEGY
                            ? Earnings.BY_HAND
                            : names.strategy(order.strategyId()));
            json.writeStringField("state", order.state().name());
            if (order.reason() != RejectReason.NONE) {
                json.writeStringField("reason", order.reason().name());
                json.writeStringField("why", order.reason().meaning());
            }
            writeTerms(json, order, instrument);
            json.writeStringField("opened", Json.time(openedNs));
            json.writeStringField("changed", Json.time(nowNs));
        });
        final List<Try> changed =
                touched.stream().filter(each -> each.describe(instrument)).toList();
        touched.clear();
        return with(changed);
    }

    private byte[] with(Collection<Try> shown) {
        return Json.object(json -> {
            Json.rawFields(json, data);
            json.writeArrayFieldStart("attempts");
            for (final Try attempt : shown) {
                if (attempt.data.length > 0) {
                    Json.raw(json, attempt.data);
                }
            }
            json.writeEndArray();
        });
    }

    private void writeTerms(JsonGenerator json, SyntheticOrder order, Instrument instrument) throws IOException {
        final OrderTerms terms = order.terms();
        json.writeStringField("side", terms.side().name());
        json.writeStringField("type", terms.type().name());
        json.writeStringField("timeInForce", terms.timeInForce().name());
        if (terms.priceTicks() != 0) {
            json.writeStringField("price", Amounts.price(instrument, terms.priceTicks()));
        }
        if (terms.triggerTicks() != 0) {
            json.writeStringField("trigger", Amounts.price(instrument, terms.triggerTicks()));
        }
        json.writeStringField("quantity", Amounts.quantity(instrument, terms.quantityLots()));
        json.writeStringField("filled", Amounts.quantity(instrument, order.filledLots()));
        if (filledLots > 0) {
            final long average = worth.divide(BigInteger.valueOf(filledLots)).longValue();
            json.writeStringField("averagePrice", Amounts.price(instrument, average));
        }
        if (terms.trailingPpm() != 0) {
            json.writeStringField("trailingDistance", Unit.PPM.format(terms.trailingPpm()));
        }
        if (terms.algorithm() != Algorithm.NONE) {
            json.writeStringField("algorithm", terms.algorithm().name());
        }
        if (order.listKind() != ListKind.SINGLE) {
            json.writeStringField("list", order.listKind().name());
        }
        if (terms.isPostOnly()) {
            json.writeBooleanField("postOnly", true);
        }
        if (terms.isReduceOnly()) {
            json.writeBooleanField("reduceOnly", true);
        }
    }

    /** Whether there is something to be shown. */
    boolean isDescribed() {
        return data.length > 0;
    }

    /** As it was described last, with its attempts. */
    byte[] data() {
        return with(attempts);
    }

    boolean isOpen() {
        return isOpen;
    }
}
