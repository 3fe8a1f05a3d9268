package io.lockstep.events;

import io.lockstep.codecs.PlainInstrument;
import io.lockstep.codecs.PlainOrder;
import io.lockstep.codecs.log.BestQuoteEncoder;
import io.lockstep.codecs.log.ExecutionKind;
import io.lockstep.codecs.log.ExecutionReportEncoder;
import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.FeedStatusEncoder;
import io.lockstep.codecs.log.FillOrigin;
import io.lockstep.codecs.log.InstrumentDefinedEncoder;
import io.lockstep.codecs.log.LeaseRenewEncoder;
import io.lockstep.codecs.log.LeaseRequestEncoder;
import io.lockstep.codecs.log.Liquidity;
import io.lockstep.codecs.log.MessageHeaderEncoder;
import io.lockstep.codecs.log.OrderType;
import io.lockstep.codecs.log.OriginEncoder;
import io.lockstep.codecs.log.PositionSide;
import io.lockstep.codecs.log.RiskLimitsSetEncoder;
import io.lockstep.codecs.log.ShardDefinedEncoder;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.log.SourceHelloEncoder;
import io.lockstep.codecs.log.SubmitOrdersEncoder;
import io.lockstep.codecs.log.TimeInForce;
import io.lockstep.codecs.log.TradeEncoder;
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
import io.lockstep.statemachine.wire.HashGuard;
import io.lockstep.statemachine.wire.OutputSink;
import io.lockstep.statemachine.wire.SnapshotReader;
import io.lockstep.statemachine.wire.SnapshotWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

/** A log in memory, which tests write and then replay into a decoder, optionally from a snapshot. */
final class ScriptedLog {
    static final long START_NS = 1_700_000_000_000_000_000L;
    static final int FEED = 1;
    static final int GATEWAY = 2;
    static final int OPERATOR = 3;
    static final int APPROVER = 4;
    static final int MEMBER = 5;
    static final String FAULTY_KIND = "faulty";
    /** Below behaviour level 10, its timer is always due. */
    static final String LOOPING_KIND = "looping";

    static final int ENTRY_LENGTH = 100;

    private static final int ELECTION = -1;

    /** @param principal set if the entry opens a session; otherwise the entry is a message, or a timer if that is empty */
    @SuppressWarnings("ArrayRecordComponent")
    private record Entry(long timeNs, int session, String principal, byte[] message) {}

    private final List<Entry> entries = new ArrayList<>();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1_024]);
    private final long[] sequences = new long[MEMBER + 1];
    private final UnaryOperator<InstrumentDefinedEncoder> terms;
    private long nowNs = START_NS;
    private long tradeId;

    /** Begins with shard 0 on instrument 0 (BTC), ready to trade at 60,000. */
    int level = Levels.NEWEST;

    ScriptedLog() {
        this(UnaryOperator.identity());
    }

    /** @param terms changes each instrument from a plain spot pair */
    ScriptedLog(UnaryOperator<InstrumentDefinedEncoder> terms) {
        this.terms = terms;
        elapse(Duration.ZERO);
        open(FEED, "FEED:feed");
        open(GATEWAY, "GATEWAY:gateway-1");
        open(OPERATOR, "OPERATOR:alice");
        instrument(0, "BTC");
        send(OPERATOR, begin(OPERATOR, new ShardDefinedEncoder()).positionSide(PositionSide.NET));
        final long weekNs = Duration.ofDays(7).toNanos();
        send(
                OPERATOR,
                begin(OPERATOR, new RiskLimitsSetEncoder())
                        .maxOrderLots(10_000)
                        .maxOrderNotionalUnits(1L << 50)
                        .priceCollarPpm(10_000)
                        .maxPositionLots(100_000)
                        .maxOrdersPerWindow(100)
                        .windowNs(weekNs)
                        .staleAfterNs(weekNs)
                        .placeWithinNs(weekNs));
        send(GATEWAY, begin(GATEWAY, new LeaseRequestEncoder()).gatewayId(1));
        quote(0, 6_000_000);
    }

    void instrument(int id, String baseAsset) {
        send(
                FEED,
                terms.apply(
                        PlainInstrument.encode(begin(FEED, new InstrumentDefinedEncoder()), id, baseAsset, 1_000_000)));
        send(FEED, begin(FEED, new FeedStatusEncoder()).instrumentId(id).state(FeedState.SYNCED));
    }

    void quote(int instrumentId, long midTicks) {
        send(
                FEED,
                begin(FEED, new BestQuoteEncoder())
                        .instrumentId(instrumentId)
                        .receiveTimeNs(nowNs)
                        .venueSequence(entries.size())
                        .bidTicks(midTicks - 1)
                        .bidLots(1)
                        .askTicks(midTicks + 1)
                        .askLots(1));
    }

    void trade(long priceTicks, long lots) {
        send(
                FEED,
                begin(FEED, new TradeEncoder())
                        .aggressor(Side.BUY)
                        .tradeId(++tradeId)
                        .priceTicks(priceTicks)
                        .quantityLots(lots));
    }

    void submit(Side side, long priceTicks, long lots) {
        final SubmitOrdersEncoder order = begin(OPERATOR, new SubmitOrdersEncoder());
        PlainOrder.encode(order, 0, side, OrderType.LIMIT, TimeInForce.GTC, priceTicks, lots);
        send(OPERATOR, order);
    }

    /** Reports a fill of 1,000 lots, with a fee of 0.00075. */
    void fill(long orderId, long venueTradeId, Side side, long priceTicks, String feeAsset) {
        send(
                GATEWAY,
                begin(GATEWAY, new ExecutionReportEncoder())
                        .orderId(orderId)
                        .attempt(1)
                        .kind(ExecutionKind.FILL)
                        .side(side)
                        .liquidity(Liquidity.TAKER)
                        .fillOrigin(FillOrigin.ORDER)
                        .tradeId(venueTradeId)
                        .priceTicks(priceTicks)
                        .quantityLots(1_000)
                        .feeUnits(75_000)
                        .feeAsset(feeAsset));
    }

    /** Appends a timer entry. */
    void elapse(Duration duration) {
        nowNs += duration.toNanos();
        entries.add(new Entry(nowNs, 0, "", new byte[0]));
    }

    /** Appends the first entry of a new leader. */
    void elect() {
        entries.add(new Entry(nowNs, ELECTION, "", new byte[0]));
    }

    /** Appends the last entry again, as a writer does that missed its acknowledgement. */
    void resend() {
        entries.add(entries.getLast());
    }

    long position() {
        return (long) entries.size() * ENTRY_LENGTH;
    }

    void open(int source, String principal) {
        entries.add(new Entry(nowNs, source, principal, new byte[0]));
        send(
                source,
                new SourceHelloEncoder()
                        .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                        .sourceId(source)
                        .writerId(40 + source));
    }

    /** Begins the source's next input, with all other fields 0. */
    <E extends MessageEncoderFlyweight> E begin(int source, E message) {
        buffer.setMemory(0, buffer.capacity(), (byte) 0);
        new MessageHeaderEncoder()
                .wrap(buffer, 0)
                .blockLength(message.sbeBlockLength())
                .templateId(message.sbeTemplateId())
                .schemaId(message.sbeSchemaId())
                .version(message.sbeSchemaVersion());
        new OriginEncoder()
                .wrap(buffer, MessageHeaderEncoder.ENCODED_LENGTH)
                .sourceId(source)
                .sequence(++sequences[source])
                .flags()
                .ackRequested(true)
                .resultRequested(true);
        message.wrap(buffer, MessageHeaderEncoder.ENCODED_LENGTH);
        return message;
    }

    void send(int source, MessageEncoderFlyweight message) {
        entries.add(new Entry(
                nowNs,
                source,
                "",
                Arrays.copyOf(buffer.byteArray(), MessageHeaderEncoder.ENCODED_LENGTH + message.encodedLength())));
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
            send(GATEWAY, begin(GATEWAY, new LeaseRenewEncoder()).epoch(1).environment(environment));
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
        long position = 0;
        while (position < snapshotPosition) {
            position += ENTRY_LENGTH;
            apply(earlier, position);
        }
        final List<EventDecoder> sink = new ArrayList<>();
        final EngineHost host =
                host((session, output, offset, length) -> sink.getFirst().onOutput(session, output, offset, length));
        if (position == 0) {
            host.onNewTerm(0, level);
        } else {
            SnapshotWriter.write(earlier, false, new SnapshotReader(host)::read);
        }
        final EventDecoder decoder = new EventDecoder(host, position, listener, start, null);
        sink.add(decoder);
        while (position < position()) {
            position += ENTRY_LENGTH;
            final Entry entry = entry(position);
            decoder.beginEntry(position, entry.timeNs);
            decoder.onInput(new UnsafeBuffer(entry.message), 0, entry.message.length);
            if (entry.session == ELECTION) {
                decoder.onNewTerm(position, 1);
            }
            apply(host, position);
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
        return new EngineHost(
                (kind, context) -> switch (kind) {
                    case FAULTY_KIND -> faulty;
                    case LOOPING_KIND -> looping(context);
                    default -> Strategies.create(kind, context);
                },
                sink,
                new HashGuard(-1),
                (_, _, _) -> {});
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

    private Entry entry(long position) {
        return entries.get((int) (position / ENTRY_LENGTH) - 1);
    }

    private void apply(EngineHost host, long position) {
        final Entry entry = entry(position);
        if (!entry.principal.isEmpty()) {
            host.onSessionOpened(
                    position, entry.timeNs, entry.session, entry.principal.getBytes(StandardCharsets.US_ASCII));
        } else if (entry.message.length > 0) {
            host.onMessage(
                    position, entry.timeNs, entry.session, new UnsafeBuffer(entry.message), 0, entry.message.length);
        } else {
            host.onTimer(position, entry.timeNs);
            host.identifyCell(entry.timeNs);
        }
    }

    void stop(long triggerTicks, long lots) {
        final SubmitOrdersEncoder stop = begin(OPERATOR, new SubmitOrdersEncoder());
        PlainOrder.encode(stop, 0, Side.SELL, OrderType.STOP_MARKET, TimeInForce.GTC, 0, lots)
                .triggerTicks(triggerTicks);
        send(OPERATOR, stop);
    }
}
