package io.lockstep.events;

import io.lockstep.codecs.log.InstrumentDefinedEncoder;
import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.log.VenueEnvironment;
import io.lockstep.events.alerts.AlertMonitor;
import io.lockstep.events.alerts.MonitorState;
import io.lockstep.events.alerts.Notification;
import io.lockstep.events.alerts.Thresholds;
import io.lockstep.events.alerts.Topic;
import io.lockstep.events.decode.EventDecoder;
import io.lockstep.events.stream.EventListener;
import io.lockstep.events.stream.StreamStart;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.statemachine.wire.OutputSink;
import io.lockstep.statemachine.wire.SnapshotReader;
import io.lockstep.statemachine.wire.SnapshotWriter;
import io.lockstep.testkit.EngineDriver;
import io.lockstep.testkit.LoggedInput;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.agrona.sbe.MessageEncoderFlyweight;

/** A log in memory, which tests write and then replay into a decoder, optionally from a snapshot. */
final class ScriptedLog {
    static final long START_NS = EngineDriver.START_NS;
    static final int FEED = 1;
    static final int GATEWAY = 2;
    static final int OPERATOR = 3;
    static final int APPROVER = 4;
    static final int MEMBER = 5;
    static final String FAULTY_KIND = "faulty";
    /** Below behaviour level 10, its timer is always due. */
    static final String LOOPING_KIND = "looping";

    static final int ENTRY_LENGTH = 100;

    private final List<LoggedInput> entries = new ArrayList<>();
    private final Set<Long> electionPositions = new HashSet<>();
    private final EngineDriver log = new EngineDriver(Strategies::create, (_, _, _, _) -> {});
    private final UnaryOperator<InstrumentDefinedEncoder> terms;
    private long tradeId;

    /** Begins with shard 0 on instrument 0 (BTC), ready to trade at 60,000. */
    int level = Levels.NEWEST;

    ScriptedLog() {
        this(UnaryOperator.identity());
    }

    /** @param terms changes each instrument from a plain spot pair */
    ScriptedLog(UnaryOperator<InstrumentDefinedEncoder> terms) {
        this.terms = terms;
        log.entryLength(ENTRY_LENGTH).request(true, true).intercept(entries::add);
        log.tick();
        open(FEED, "FEED:feed");
        open(GATEWAY, "GATEWAY:gateway-1");
        open(OPERATOR, "OPERATOR:alice");
        instrument(0, "BTC");
        send(OPERATOR, log.shard(0, 0));
        final long weekNs = Duration.ofDays(7).toNanos();
        send(
                OPERATOR,
                log.shardLimits(0, 10_000, weekNs)
                        .maxOrderLots(10_000)
                        .maxPositionLots(100_000)
                        .windowNs(weekNs));
        send(GATEWAY, log.leaseRequest(0));
        quote(0, 6_000_000);
    }

    void instrument(int id, String baseAsset) {
        send(FEED, terms.apply(log.instrument(id, InstrumentKind.SPOT, baseAsset, 1_000_000)));
        send(FEED, log.feedSynced(id));
    }

    void quote(int instrumentId, long midTicks) {
        send(
                FEED,
                log.quote(instrumentId, entries.size(), midTicks - 1, midTicks + 1, 1)
                        .receiveTimeNs(log.timeNs()));
    }

    void trade(long priceTicks, long lots) {
        send(FEED, log.trade(0, ++tradeId, Side.BUY, priceTicks, lots));
    }

    void submit(Side side, long priceTicks, long lots) {
        send(OPERATOR, log.limitOrder(0, side, priceTicks, lots));
    }

    void stop(long triggerTicks, long lots) {
        send(OPERATOR, log.stopOrder(0, Side.SELL, triggerTicks, lots));
    }

    /** Reports a fill of 1,000 lots, with a fee of 0.00075. */
    void fill(long orderId, long venueTradeId, Side side, long priceTicks, String feeAsset) {
        send(
                GATEWAY,
                log.fill(0, orderId, side, venueTradeId, priceTicks, 1_000)
                        .feeUnits(75_000)
                        .feeAsset(feeAsset));
    }

    /** Appends a timer entry. */
    void elapse(Duration duration) {
        log.advance(duration.toNanos()).tick();
    }

    /** Appends the first entry of a new leader. */
    void elect() {
        log.tick();
        electionPositions.add(position());
    }

    /** Appends the last message again, as a writer does that missed its acknowledgement. */
    void resend() {
        final LoggedInput last = entries.getLast();
        log.put(last.sessionId(), last.data(), 0, last.data().capacity());
    }

    long position() {
        return log.position();
    }

    void open(int source, String principal) {
        log.connect(source, principal, 40 + source);
    }

    <E extends MessageEncoderFlyweight> E begin(E message) {
        return log.begin(message);
    }

    void send(int source, MessageEncoderFlyweight message) {
        log.send(source, message);
    }

    /** Appends a message that has no sequence number. */
    void put(int source, MessageEncoderFlyweight message) {
        log.put(source, message);
    }

    List<Event> events(Set<EventKind> kinds, StreamStart start, long snapshotPosition) {
        final List<Event> events = new ArrayList<>();
        replay(EventListener.of(kinds, events::add), start, snapshotPosition);
        return events;
    }

    <T extends Event> List<T> events(Class<T> type) {
        return events(EnumSet.allOf(EventKind.class), StreamStart.BEGINNING, 0).stream()
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }

    /** Lets time pass under a lease, and returns all notifications of a topic since the log began. */
    List<String> notificationsAfter(int seconds, Topic topic) {
        return notificationsAfter(seconds, topic, VenueEnvironment.PAPER);
    }

    List<String> notificationsAfter(int seconds, Topic topic, VenueEnvironment environment) {
        for (int i = 0; i < seconds; i++) {
            elapse(Duration.ofSeconds(1));
            send(GATEWAY, log.leaseRenewal(0, 1).environment(environment));
        }
        final List<Notification> all = new ArrayList<>();
        replay(
                new AlertMonitor(
                        Thresholds.DEFAULT,
                        MonitorState.startingAt(Instant.EPOCH),
                        Set::of,
                        (found, _) -> all.addAll(found)),
                StreamStart.BEGINNING,
                0);
        return all.stream()
                .filter(each -> each.topic() == topic)
                .map(each -> each.status() + " " + each.severity() + " " + each.title())
                .toList();
    }

    /** @param snapshotPosition the decoder's engine is loaded from a snapshot that is taken here */
    void replay(EventListener listener, StreamStart start, long snapshotPosition) {
        final EngineHost earlier = host((_, _, _, _) -> {});
        earlier.onNewTerm(0, level);
        final int skipped = (int) (snapshotPosition / ENTRY_LENGTH);
        entries.subList(0, skipped).forEach(entry -> apply(earlier, entry));
        final List<EventDecoder> sink = new ArrayList<>();
        final EngineHost host =
                host((session, output, offset, length) -> sink.getFirst().onOutput(session, output, offset, length));
        if (skipped == 0) {
            host.onNewTerm(0, level);
        } else {
            SnapshotWriter.write(earlier, false, new SnapshotReader(host)::read);
        }
        final EventDecoder decoder = new EventDecoder(host, snapshotPosition, listener, start, null);
        sink.add(decoder);
        for (final LoggedInput entry : entries.subList(skipped, entries.size())) {
            decoder.beginEntry(entry.position(), entry.timeNs());
            if (entry.isMessage()) {
                decoder.onInput(entry.data(), 0, entry.data().capacity());
            } else if (electionPositions.contains(entry.position())) {
                decoder.onNewTerm(entry.position(), 1);
            }
            apply(host, entry);
            decoder.endEntry();
        }
    }

    private static EngineHost host(OutputSink sink) {
        final Strategy faulty = new Strategy() {
            @Override
            public void onQuote(Shard shard) {
                throw new ArithmeticException();
            }
        };
        return EngineDriver.newHost(
                (kind, context) -> switch (kind) {
                    case FAULTY_KIND -> faulty;
                    case LOOPING_KIND -> looping(context);
                    default -> Strategies.create(kind, context);
                },
                sink);
    }

    private static Strategy looping(StrategyContext context) {
        return new Strategy() {
            @Override
            public void onQuote(Shard shard) {
                onTimer(0);
            }

            @Override
            public void onTimer(int tag) {
                context.schedule(Long.MAX_VALUE, tag);
            }
        };
    }

    private static void apply(EngineHost host, LoggedInput entry) {
        entry.applyTo(host);
        if (entry.kind() == LoggedInput.Kind.TIMER) {
            host.identifyCell(entry.timeNs());
        }
    }
}
