package io.lockstep.connect.traces;

import static io.lockstep.statemachine.engine.order.RequestState.DONE;
import static io.lockstep.statemachine.engine.order.RequestState.NONE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import io.lockstep.connect.SampleEvents;
import io.lockstep.events.EpochNanos;
import io.lockstep.events.Event;
import io.lockstep.events.EventJson;
import io.lockstep.services.OtlpReceiver;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.order.ExecutionKind;
import io.lockstep.statemachine.engine.order.OrderState;
import io.lockstep.statemachine.engine.order.RequestState;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class OrderTracerTest {
    private final OrderScript script = new OrderScript();

    /** An order is repriced; the first cancel is refused, and the second attempt fills before it is acknowledged. */
    private List<Event> repricedOrder() {
        script.at(2).place(1, 1).decision(Proposal.Kind.SUBMIT, null);
        script.at(3).sent(1, 1, true);
        script.at(9).attempt(1, OrderState.WORKING, DONE, NONE).report(1, ExecutionKind.ACCEPTED, 5);
        script.at(20).cancel(1).at(21).cancel(1);
        script.at(25).attempt(1, OrderState.WORKING, DONE, RequestState.REFUSED);
        script.at(30).cancel(1).decision(Proposal.Kind.REPLACE, RejectReason.HALTED);
        script.at(35).attempt(1, OrderState.CANCELLED, DONE, DONE).place(2, null);
        script.at(50).attempt(2, OrderState.FILLED, DONE, NONE).updated(OrderState.FILLED, true);
        return script.report(2, ExecutionKind.FILL, 46).events();
    }

    @Test
    void shouldTraceEveryHopOfAnOrder() {
        final List<Span> spans = trace(repricedOrder());
        assertThat(tree(spans)).isEqualTo("""
                order 1..50 FILLED
                  attempt 1..35 CANCELLED
                    market data 1..2
                    place 2..9 DONE
                    report ACCEPTED 5..9
                    cancel 20..25 REFUSED error
                    cancel 30..35 DONE
                  rejected REPLACE 30..30 HALTED error
                  attempt 35..50 FILLED
                    place 35..50 DONE
                    report FILL 46..50
                """);
        assertThat(spans).extracting(Span::getSpanId).doesNotHaveDuplicates().allMatch(id -> id.size() == 8);
        // printf %s 00000000000000c1/7 | sha256sum | cut -c1-32
        assertThat(spans)
                .extracting(span -> HexFormat.of().formatHex(span.getTraceId().toByteArray()))
                .containsOnly("6f174b9925212414c61767957325ab43");
        assertThat(spans)
                .filteredOn(span -> span.getName().equals("order"))
                .singleElement()
                .satisfies(root -> assertThat(OtlpReceiver.attributes(root.getAttributesList()))
                        .containsEntry("lockstep.order_id", "7")
                        .containsEntry("lockstep.shard", "BTCUSDT.usdm#1")
                        .containsEntry("lockstep.strategy", "maker")
                        .containsEntry("lockstep.price", "60000.1")
                        .doesNotContainKey("lockstep.reason"));
    }

    @Test
    void shouldYieldTheSameSpansWhereverItIsRestarted() throws IOException {
        final ObjectMapper json = EventJson.newMapper();
        final List<Event> events = repricedOrder();
        for (int split = 0; split <= events.size(); split++) {
            final OrderTracer before = new OrderTracer(1, Map.of());
            final List<Span> spans = new ArrayList<>(before.apply(events.subList(0, split)));
            final byte[] stored =
                    json.writeValueAsBytes(new TraceSink.State(TraceSink.State.INITIAL.cursor(), before.openSpans()));
            final OrderTracer after = new OrderTracer(
                    1, json.readValue(stored, TraceSink.State.class).openSpans());
            spans.addAll(after.apply(events.subList(split, events.size())));
            assertThat(spans).as("restart after %d events", split).isEqualTo(trace(events));
        }
    }

    @Test
    void shouldMarkDoubtAndRejectionsAsErrors() {
        script.at(1).place(1, null);
        script.at(10).attempt(1, OrderState.IN_DOUBT, RequestState.IN_DOUBT, NONE);
        script.at(40)
                .attempt(1, OrderState.NOT_SENT, RequestState.NOT_SENT, NONE)
                .updated(OrderState.NOT_SENT, true);
        script.at(41).decision(Proposal.Kind.CANCEL, RejectReason.UNKNOWN_ORDER);
        script.order(8).at(50).decision(Proposal.Kind.SUBMIT, RejectReason.HALTED);
        assertThat(tree(trace(script.events()))).isEqualTo("""
                order 1..40 NOT_SENT error
                  attempt 1..40 NOT_SENT error
                    place 1..40 NOT_SENT error
                    in doubt 10..40 NOT_SENT error
                order 50..50 HALTED error
                """);
    }

    @Test
    void shouldIncludeTheWaitOfAStopAndALateFillButNoForeignOrder() {
        script.at(1).updated(OrderState.WAITING, false);
        script.at(100).place(1, 99);
        script.at(110).attempt(1, OrderState.CANCELLED, DONE, NONE).updated(OrderState.CANCELLED, true);
        script.at(200).fill();
        script.order(0).report(0, ExecutionKind.FILL, 200);
        assertThat(tree(trace(script.events()))).isEqualTo("""
                order 1..110 CANCELLED
                  attempt 99..110 CANCELLED
                    market data 99..100
                    place 100..110 DONE
                    report FILL 200..200
                """);
    }

    @Test
    void shouldNeverEndASpanBeforeItsStartNorLeaveOneOpen() {
        script.at(10).place(1, 15).report(1, ExecutionKind.ACCEPTED, 30);
        script.order(70).at(10).place(1, null).at(12).fill();
        script.order(7).at(8).updated(OrderState.CANCELLED, true);
        assertThat(trace(script.events()))
                .filteredOn(span -> span.getTraceId().equals(TraceIds.trace(SampleEvents.CELL, 7)))
                .hasSize(5)
                .allMatch(span -> millis(span.getStartTimeUnixNano()) == 10 && millis(span.getEndTimeUnixNano()) == 10);
    }

    @Test
    void shouldSampleWholeOrdersAtTheRate() {
        for (int id = 1; id <= 2_000; id++) {
            script.order(id).place(1, null).fill();
        }
        final Map<ByteString, Long> few = spansByTrace(0.01);
        final Map<ByteString, Long> many = spansByTrace(0.25);
        assertThat(spansByTrace(0)).isEmpty();
        assertThat(few).hasSizeBetween(10, 30);
        assertThat(many).hasSizeBetween(450, 550).containsAllEntriesOf(few);
        assertThat(many.values()).containsOnly(4L);
        assertThat(spansByTrace(1)).hasSize(2_000);
    }

    private Map<ByteString, Long> spansByTrace(double rate) {
        return new OrderTracer(rate, Map.of())
                .apply(script.events()).stream()
                        .collect(Collectors.groupingBy(Span::getTraceId, Collectors.counting()));
    }

    /** All orders must have ended. */
    private static List<Span> trace(List<Event> events) {
        final OrderTracer tracer = new OrderTracer(1, Map.of());
        final List<Span> spans = tracer.apply(events);
        assertThat(tracer.openSpans()).isEmpty();
        return spans;
    }

    private static String tree(List<Span> spans) {
        final String tree = children(spans, ByteString.EMPTY);
        assertThat(tree).as("every span has its parent").hasLineCount(spans.size());
        return tree;
    }

    private static String children(List<Span> spans, ByteString parent) {
        return spans.stream()
                .filter(span -> span.getParentSpanId().equals(parent))
                .sorted(Comparator.comparingLong(Span::getStartTimeUnixNano))
                .map(span ->
                        line(span) + "\n" + children(spans, span.getSpanId()).indent(2))
                .collect(Collectors.joining());
    }

    private static String line(Span span) {
        final String outcome = OtlpReceiver.attributes(span.getAttributesList()).getOrDefault("lockstep.outcome", "");
        return (span.getName() + " " + millis(span.getStartTimeUnixNano()) + ".." + millis(span.getEndTimeUnixNano())
                        + " " + outcome + (span.hasStatus() ? " error" : ""))
                .strip();
    }

    private static long millis(long epochNs) {
        return (epochNs - EpochNanos.of(OrderScript.START)) / 1_000_000;
    }
}
