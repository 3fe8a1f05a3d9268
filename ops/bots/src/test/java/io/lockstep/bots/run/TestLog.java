package io.lockstep.bots.run;

import io.lockstep.codecs.PlainInstrument;
import io.lockstep.codecs.log.BestQuoteEncoder;
import io.lockstep.codecs.log.ExecutionKind;
import io.lockstep.codecs.log.ExecutionReportEncoder;
import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.FeedStatusEncoder;
import io.lockstep.codecs.log.FillOrigin;
import io.lockstep.codecs.log.InstrumentDefinedEncoder;
import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.log.LeaseRenewEncoder;
import io.lockstep.codecs.log.LeaseRequestEncoder;
import io.lockstep.codecs.log.Liquidity;
import io.lockstep.codecs.log.MessageHeaderEncoder;
import io.lockstep.codecs.log.OriginEncoder;
import io.lockstep.codecs.log.PortfolioDefinedEncoder;
import io.lockstep.codecs.log.PositionSide;
import io.lockstep.codecs.log.RiskLimitsSetEncoder;
import io.lockstep.codecs.log.ShardDefinedEncoder;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.log.SourceHelloEncoder;
import io.lockstep.codecs.log.StrategyAction;
import io.lockstep.codecs.log.StrategyCommandEncoder;
import io.lockstep.codecs.log.StrategyParameterSetEncoder;
import io.lockstep.codecs.log.TradeEncoder;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.log.VenueEnvironment;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.codecs.outbox.PlaceOrderDecoder;
import io.lockstep.codecs.outbox.ProposalRejectedDecoder;
import io.lockstep.process.log.LogWriter;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.outbox.Account;
import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.statemachine.wire.HashGuard;
import io.lockstep.statemachine.wire.OutputSink;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

/** The log of a cell with one instrument and one bot, and the leader's engine. Without a gateway, it rejects and records every order. */
final class TestLog {
    static final int BOT = 100;

    private static final long FEED = 1;
    private static final long OPERATOR = 2;
    private static final long GATEWAY = 3;

    record Entry(long position, long timeNs, Consumer<EngineHost> input) {}

    final List<Entry> entries = new ArrayList<>();

    /** The lots of each order that has reached the risk checks. */
    final List<Long> orders = new ArrayList<>();

    final EngineHost leader = engine(this::onOutput);

    private final Map<Long, Consumer<DirectBuffer>> sessions = new HashMap<>();
    private final Map<Long, Long> sequences = new HashMap<>();
    private final UnsafeBuffer scratch = new UnsafeBuffer(new byte[LogWriter.MAX_MESSAGE_LENGTH]);
    private final Queue<PlaceOrderDecoder> placed = new ArrayDeque<>();
    private long lastSession;
    private long nowNs = TimeUnit.DAYS.toNanos(20_000);

    TestLog() {
        for (final String principal : List.of("FEED:feed", "OPERATOR:operator", "GATEWAY:gateway")) {
            final long session = open(principal, _ -> {});
            final SourceHelloEncoder hello =
                    begin(new SourceHelloEncoder()).sourceId((int) session).writerId(session);
            append(session, scratch, MessageHeaderEncoder.ENCODED_LENGTH + hello.encodedLength());
        }
        send(
                FEED,
                PlainInstrument.encode(begin(new InstrumentDefinedEncoder()), 0, "BTC", 1_000_000)
                        .symbol("BTCUSDT"));
        send(OPERATOR, begin(new ShardDefinedEncoder()).positionSide(PositionSide.NET));
        final PortfolioDefinedEncoder bot = begin(new PortfolioDefinedEncoder())
                .strategyId(BOT)
                .kind("bot:")
                .name("test");
        bot.shardsCount(1).next().shardId(0);
        send(OPERATOR, bot);
    }

    static EngineHost engine(OutputSink outputs) {
        final EngineHost engine = new EngineHost(Strategies::create, outputs, new HashGuard(-1), (_, _, _) -> {});
        engine.onNewTerm(0, Levels.NEWEST);
        return engine;
    }

    private void onOutput(long session, DirectBuffer buffer, int offset, int length) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, offset);
        if (header.templateId() == ProposalRejectedDecoder.TEMPLATE_ID) {
            orders.add(new ProposalRejectedDecoder()
                    .wrapAndApplyHeader(buffer, offset, header)
                    .quantityLots());
        }
        if (header.templateId() == PlaceOrderDecoder.TEMPLATE_ID) {
            placed.add(new PlaceOrderDecoder()
                    .wrapAndApplyHeader(copy(buffer, offset, length), 0, new MessageHeaderDecoder()));
        }
        sessions.getOrDefault(session, _ -> {}).accept(copy(buffer, offset, length));
    }

    private static DirectBuffer copy(DirectBuffer buffer, int offset, int length) {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return new UnsafeBuffer(bytes);
    }

    private interface Input {
        void apply(EngineHost engine, long position, long timeNs);
    }

    private void add(Input input) {
        final long position = 64L * (entries.size() + 1);
        final long timeNs = nowNs;
        entries.add(new Entry(position, timeNs, engine -> input.apply(engine, position, timeNs)));
        entries.getLast().input().accept(leader);
    }

    long open(String principal, Consumer<DirectBuffer> responses) {
        final long session = ++lastSession;
        sessions.put(session, responses);
        add((engine, position, timeNs) ->
                engine.onSessionOpened(position, timeNs, session, principal.getBytes(StandardCharsets.US_ASCII)));
        return session;
    }

    void close(long session) {
        add((engine, position, timeNs) -> engine.onSessionClosed(position, timeNs, session));
    }

    void append(long session, DirectBuffer message, int length) {
        final DirectBuffer copy = copy(message, 0, length);
        add((engine, position, timeNs) -> engine.onMessage(position, timeNs, session, copy, 0, length));
    }

    private <E extends MessageEncoderFlyweight> E begin(E encoder) {
        scratch.setMemory(0, scratch.capacity(), (byte) 0);
        new MessageHeaderEncoder()
                .wrap(scratch, 0)
                .blockLength(encoder.sbeBlockLength())
                .templateId(encoder.sbeTemplateId())
                .schemaId(encoder.sbeSchemaId())
                .version(encoder.sbeSchemaVersion());
        encoder.wrap(scratch, MessageHeaderEncoder.ENCODED_LENGTH);
        return encoder;
    }

    private void send(long session, MessageEncoderFlyweight encoder) {
        new OriginEncoder()
                .wrap(scratch, MessageHeaderEncoder.ENCODED_LENGTH)
                .sourceId((int) session)
                .sequence(sequences.merge(session, 1L, Long::sum));
        append(session, scratch, MessageHeaderEncoder.ENCODED_LENGTH + encoder.encodedLength());
    }

    /** Gives the bot bars of a second on BTC and ETH, and limits that let it trade. */
    void defineTwoPairs() {
        send(
                FEED,
                PlainInstrument.encode(begin(new InstrumentDefinedEncoder()), 1, "ETH", 1_000_000)
                        .symbol("ETHUSDT"));
        addSecondShard();
    }

    /** The same, with BTC's perpetual in place of ETH. */
    void defineSpotAndPerpetual() {
        send(
                FEED,
                PlainInstrument.encode(begin(new InstrumentDefinedEncoder()), 1, "BTC", 1_000_000)
                        .symbol("BTCUSDT")
                        .venue(Venue.BINANCE_USDM)
                        .kind(InstrumentKind.LINEAR_PERPETUAL));
        addSecondShard();
    }

    private void addSecondShard() {
        send(
                OPERATOR,
                begin(new ShardDefinedEncoder()).shardId(1).instrumentId(1).positionSide(PositionSide.NET));
        final long large = 1L << 50;
        for (int id = 0; id < 2; id++) {
            send(FEED, begin(new FeedStatusEncoder()).instrumentId(id).state(FeedState.SYNCED));
            send(
                    OPERATOR,
                    begin(new RiskLimitsSetEncoder())
                            .shardId(id)
                            .maxOrderLots(large)
                            .maxOrderNotionalUnits(large)
                            .maxPositionLots(large)
                            .maxOrdersPerWindow(100)
                            .windowNs(1)
                            .staleAfterNs(large)
                            .placeWithinNs(large));
        }
        redefineBot(2);
        send(
                OPERATOR,
                begin(new StrategyParameterSetEncoder())
                        .strategyId(BOT)
                        .parameter("capital:dec")
                        .value(1_000 * 100_000_000L));
    }

    void redefineBot(int pairs) {
        final PortfolioDefinedEncoder bot = begin(new PortfolioDefinedEncoder())
                .strategyId(BOT)
                .kind("bot:1s/1")
                .name("test");
        final PortfolioDefinedEncoder.ShardsEncoder shards = bot.shardsCount(pairs);
        for (int id = 0; id < pairs; id++) {
            shards.next().shardId(id);
        }
        send(OPERATOR, bot);
    }

    /** Both pairs trade at this price, at which a gateway fills all orders. */
    void trade(VenueEnvironment environment, long ticks) {
        final Account account = leader.state().accounts().get(0);
        send(
                GATEWAY,
                account.isLeased()
                        ? begin(new LeaseRenewEncoder()).epoch(account.epoch()).environment(environment)
                        : begin(new LeaseRequestEncoder()).gatewayId(1).environment(environment));
        for (int id = 0; id < 2; id++) {
            send(
                    FEED,
                    begin(new BestQuoteEncoder())
                            .instrumentId(id)
                            .venueSequence(entries.size())
                            .bidTicks(ticks - 1)
                            .bidLots(1)
                            .askTicks(ticks + 1)
                            .askLots(1));
            send(
                    FEED,
                    begin(new TradeEncoder())
                            .instrumentId(id)
                            .tradeId(entries.size())
                            .aggressor(Side.BUY)
                            .priceTicks(ticks)
                            .quantityLots(1));
        }
        for (PlaceOrderDecoder order = placed.poll(); order != null; order = placed.poll()) {
            send(
                    GATEWAY,
                    begin(new ExecutionReportEncoder())
                            .shardId(order.shardId())
                            .orderId(order.orderId())
                            .attempt(order.attempt())
                            .kind(ExecutionKind.FILL)
                            .side(Side.valueOf(order.side().name()))
                            .liquidity(Liquidity.TAKER)
                            .fillOrigin(FillOrigin.ORDER)
                            .tradeId(entries.size())
                            .priceTicks(ticks)
                            .quantityLots(order.quantityLots()));
        }
    }

    void startBot() {
        send(OPERATOR, begin(new StrategyCommandEncoder()).strategyId(BOT).action(StrategyAction.START));
    }

    void stopBot() {
        send(OPERATOR, begin(new StrategyCommandEncoder()).strategyId(BOT).action(StrategyAction.STOP));
    }

    void quote() {
        send(
                FEED,
                begin(new BestQuoteEncoder())
                        .venueSequence(entries.size())
                        .bidTicks(9_900)
                        .bidLots(1)
                        .askTicks(10_100)
                        .askLots(1));
    }

    void advance(Duration by) {
        nowNs += by.toNanos();
        add(EngineHost::onTimer);
    }

    long nowNs() {
        return nowNs;
    }

    StrategySlot slot() {
        return Objects.requireNonNull(leader.state().strategies().find(BOT));
    }
}
