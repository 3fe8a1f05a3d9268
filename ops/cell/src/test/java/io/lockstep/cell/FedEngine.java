package io.lockstep.cell;

import io.lockstep.clusternode.service.MarketNeeds;
import io.lockstep.codecs.InputBatch;
import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.InstrumentDefinedEncoder;
import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.log.OrderType;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.log.SubmitOrdersEncoder;
import io.lockstep.codecs.log.TimeInForce;
import io.lockstep.codecs.log.TriggerBy;
import io.lockstep.codecs.outbox.InputRejectedDecoder;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.feed.MarketData;
import io.lockstep.gatewayingress.feed.MarketDataWriter;
import io.lockstep.gatewayingress.feed.MarketFilter;
import io.lockstep.process.log.LogWriter;
import io.lockstep.services.PlainInstrument;
import io.lockstep.services.PlainOrder;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.testkit.EngineDriver;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

/** The real engine behind a feed's filter and writers, with a log that can stall. It has one perpetual. */
final class FedEngine {
    private static final int FEED = 1;
    private static final int OPERATOR = 2;
    private static final int WINDOW = 1 << 15;
    private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);

    private final LogWriter feed = new LogWriter(FEED, 1, WINDOW);
    private final MarketDataWriter writer = new MarketDataWriter(feed);
    private final MarketFilter filter;
    private final MarketNeeds needs = new MarketNeeds();
    private final List<DirectBuffer> responses = new ArrayList<>();
    private final EngineDriver log = new EngineDriver(Strategies::create, this::onOutput).request(true, true);
    private int batches;

    FedEngine(boolean recordsAll) {
        filter = new MarketFilter(writer, recordsAll, writer::isConflating, _ -> {});
        log.at(HOUR_NS).start(Levels.NEWEST).openSession(FEED, "FEED:feed");
        reconnect();
        log.connect(OPERATOR, "OPERATOR:operator", 1);
        feed.commit(PlainInstrument.encode(feed.begin(new InstrumentDefinedEncoder()), 0, "BTC", 1_000_000)
                .venue(VenueRegistry.DEFAULT.perpetual())
                .kind(InstrumentKind.LINEAR_PERPETUAL)
                .fundingIntervalNs(HOUR_NS));
        filter.feedState(0, FeedState.SYNCED);
        drain();
        command(log.shard(0, 0));
        command(log.shardLimits(0, 100_000, HOUR_NS)
                .maxOrderLots(1_000)
                .maxPositionLots(1_000_000)
                .maxOrdersPerWindow(1_000));
    }

    private void onOutput(long session, DirectBuffer buffer, int offset, int length) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, offset);
        if (session == FEED) {
            responses.add(EngineDriver.copy(buffer, offset, length));
        } else if (header.templateId() == InputRejectedDecoder.TEMPLATE_ID) {
            throw new AssertionError(new InputRejectedDecoder()
                    .wrapAndApplyHeader(buffer, offset, header)
                    .reason());
        }
    }

    private void pollFeed() {
        feed.poll(log.timeNs(), (buffer, offset, length) -> {
            final int count = InputBatch.count(buffer, offset, length);
            if (count == 0) {
                log.put(FEED, buffer, offset, length);
            }
            for (int i = 0, at = offset + InputBatch.FIRST; i < count; i++, at = InputBatch.next(buffer, at)) {
                log.put(FEED, buffer, at, InputBatch.lengthAt(buffer, at));
            }
            batches += Math.min(1, count);
            return true;
        });
        responses.forEach(response -> feed.onMessage(log.timeNs(), response, 0));
        responses.clear();
    }

    private void command(MessageEncoderFlyweight encoder) {
        log.send(OPERATOR, encoder);
        if (needs.isUrgent(state())) {
            publishNeeds();
        }
    }

    void placeStop(Side side, TriggerBy by, long triggerTicks, int trailingPpm) {
        final SubmitOrdersEncoder order = log.begin(new SubmitOrdersEncoder());
        PlainOrder.encode(
                        order,
                        0,
                        side,
                        trailingPpm == 0 ? OrderType.STOP_MARKET : OrderType.TRAILING_STOP,
                        TimeInForce.IOC,
                        0,
                        10)
                .triggerBy(by)
                .triggerTicks(triggerTicks)
                .trailingPpm(trailingPpm);
        command(order);
    }

    void defineBot(String kind) {
        command(log.portfolio(1, kind, "bot", 0));
    }

    void publishNeeds() {
        needs.publish(state(), (message, _) -> {
            if (filter.onMessage(message, 0)) {
                feed.allowBatches();
            }
        });
    }

    void reconnect() {
        feed.onSessionOpened(log.timeNs());
        pollFeed();
    }

    /** The feed receives an event, 10 ms after the previous one. */
    void receive(Consumer<MarketData> event) {
        log.advance(TimeUnit.MILLISECONDS.toNanos(10));
        filter.onTime(log.timeNs());
        filter.onTimer();
        event.accept(filter);
        filter.endBatch();
    }

    /** The log takes everything that waits. */
    void drain() {
        do {
            pollFeed();
        } while (writer.poll() > 0);
    }

    /** The trigger price of each stop that has not triggered, by order id. */
    Map<Long, Long> waitingStops() {
        final Map<Long, Long> stops = new TreeMap<>();
        for (SyntheticOrder order = state().orders().firstOpen();
                order != null;
                order = state().orders().after(order)) {
            if (!order.isTriggered()) {
                stops.put(order.orderId(), order.terms().triggerTicks());
            }
        }
        return stops;
    }

    EngineState state() {
        return log.state();
    }

    long inputs() {
        return feed.lastSequence();
    }

    long conflated() {
        return writer.conflated();
    }

    int batches() {
        return batches;
    }
}
