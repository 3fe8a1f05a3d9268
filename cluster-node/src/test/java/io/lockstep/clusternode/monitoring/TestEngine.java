package io.lockstep.clusternode.monitoring;

import io.lockstep.codecs.PlainOrder;
import io.lockstep.codecs.log.BalanceReportEncoder;
import io.lockstep.codecs.log.BestQuoteEncoder;
import io.lockstep.codecs.log.ChangeDecidedEncoder;
import io.lockstep.codecs.log.ExecutionKind;
import io.lockstep.codecs.log.ExecutionReportEncoder;
import io.lockstep.codecs.log.FeedState;
import io.lockstep.codecs.log.FeedStatusEncoder;
import io.lockstep.codecs.log.FillOrigin;
import io.lockstep.codecs.log.InstrumentDefinedEncoder;
import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.log.InstrumentStatus;
import io.lockstep.codecs.log.LeaseRequestEncoder;
import io.lockstep.codecs.log.Liquidity;
import io.lockstep.codecs.log.MarginMode;
import io.lockstep.codecs.log.MarginReportEncoder;
import io.lockstep.codecs.log.MarketOrigin;
import io.lockstep.codecs.log.MessageHeaderEncoder;
import io.lockstep.codecs.log.OrderType;
import io.lockstep.codecs.log.OriginEncoder;
import io.lockstep.codecs.log.PositionSide;
import io.lockstep.codecs.log.RiskLimit;
import io.lockstep.codecs.log.RiskLimitSetEncoder;
import io.lockstep.codecs.log.RiskLimitsSetEncoder;
import io.lockstep.codecs.log.Scope;
import io.lockstep.codecs.log.ShardDefinedEncoder;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.log.SourceHelloEncoder;
import io.lockstep.codecs.log.StrategyAction;
import io.lockstep.codecs.log.StrategyCommandEncoder;
import io.lockstep.codecs.log.StrategyDefinedEncoder;
import io.lockstep.codecs.log.SubmitOrdersEncoder;
import io.lockstep.codecs.log.TimeInForce;
import io.lockstep.codecs.log.TradingState;
import io.lockstep.codecs.log.TradingStateSetEncoder;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.log.VenueEnvironment;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.statemachine.wire.HashGuard;
import io.lockstep.statemachine.wire.OutputSink;
import java.nio.charset.StandardCharsets;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

/** An engine with one spot shard, a leased account and a market of 99 to 101. A tick and a lot are 1. */
public final class TestEngine {
    static final long UNIT = 100_000_000;
    static final long SECOND_NS = 1_000_000_000;

    private static final int FEED = 1;
    private static final int GATEWAY = 2;
    private static final int OPERATOR = 3;
    private static final int APPROVER = 4;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1024]);
    private final long[] sequences = new long[APPROVER + 1];
    private final EngineHost host;
    private final InstrumentKind instrumentKind;
    private long timeNs = SECOND_NS;
    private long position;

    public TestEngine(OutputSink sink) {
        this(sink, InstrumentKind.SPOT);
    }

    TestEngine(OutputSink sink, InstrumentKind instrumentKind) {
        this.instrumentKind = instrumentKind;
        host = new EngineHost(
                (kind, context) -> kind.equals("manual") ? Strategies.create(kind, context) : new Faulty(),
                sink,
                new HashGuard(-1),
                (_, _, _) -> {});
        host.onNewTerm(0, Levels.NEWEST);
        open(FEED, "FEED:feed");
        open(GATEWAY, "GATEWAY:gateway");
        open(OPERATOR, "OPERATOR:alice");
        open(APPROVER, "OPERATOR:bob");
        define(InstrumentStatus.TRADING);
        send(OPERATOR, begin(new ShardDefinedEncoder()).positionSide(PositionSide.NET));
        send(
                OPERATOR,
                begin(new RiskLimitsSetEncoder())
                        .maxOrderLots(100)
                        .maxOrderNotionalUnits(1_000_000 * UNIT)
                        .priceCollarPpm(50_000)
                        .maxPositionLots(100)
                        .maxOrdersPerWindow(10)
                        .windowNs(SECOND_NS)
                        .staleAfterNs(SECOND_NS)
                        .placeWithinNs(SECOND_NS));
        send(FEED, begin(new FeedStatusEncoder()).state(FeedState.SYNCED));
        quote(99, 101);
        send(GATEWAY, begin(new LeaseRequestEncoder()).gatewayId(7));
    }

    private static final class Faulty implements Strategy {
        @Override
        public void onStart() {
            throw new IllegalStateException("first line\nsecond line");
        }
    }

    public EngineState state() {
        return host.state();
    }

    void define(InstrumentStatus status) {
        define(0, instrumentKind, status);
    }

    private void define(int instrumentId, InstrumentKind kind, InstrumentStatus status) {
        send(
                FEED,
                begin(new InstrumentDefinedEncoder())
                        .instrumentId(instrumentId)
                        .venue(kind == InstrumentKind.SPOT ? Venue.BINANCE_SPOT : Venue.BINANCE_USDM)
                        .kind(kind)
                        .status(status)
                        .symbol("BTCUSDT")
                        .baseAsset("BTC")
                        .quoteAsset("USDT")
                        .settleAsset("USDT")
                        .contractUnits(UNIT)
                        .priceStepTicks(1)
                        .quantityStepLots(1)
                        .minQuantityLots(1)
                        .maxQuantityLots(1_000));
    }

    void advance(long ns) {
        timeNs += ns;
        host.onTimer(++position, timeNs);
    }

    void quote(long bid, long ask) {
        send(
                FEED,
                begin(new BestQuoteEncoder())
                        .venueSequence(position)
                        .bidTicks(bid)
                        .bidLots(50)
                        .askTicks(ask)
                        .askLots(50));
    }

    void trading(Scope scope, TradingState state) {
        send(OPERATOR, begin(new TradingStateSetEncoder()).scopeKind(scope).state(state));
    }

    void limit(RiskLimit limit, long value) {
        send(
                OPERATOR,
                begin(new RiskLimitSetEncoder())
                        .scopeKind(Scope.TOTAL)
                        .limitKind(limit)
                        .value(value));
    }

    void approve() {
        send(
                APPROVER,
                begin(new ChangeDecidedEncoder())
                        .changeId(state().changes().lastChangeId())
                        .approved((short) 1));
    }

    void balance(long usdt) {
        balance(usdt, "USDT");
    }

    void balance(long amount, String asset) {
        send(
                GATEWAY,
                begin(new BalanceReportEncoder())
                        .epoch(1)
                        .walletUnits(amount * UNIT)
                        .isSettled((short) 1)
                        .asset(asset));
    }

    void startFaultyStrategy(int id, String name) {
        send(
                OPERATOR,
                begin(new StrategyDefinedEncoder())
                        .strategyId(id)
                        .kind("faulty")
                        .name(name)
                        .otherShardId(Shard.NONE));
        send(OPERATOR, begin(new StrategyCommandEncoder()).strategyId(id).action(StrategyAction.START));
    }

    /** A running pair of shard 0 and a perpetual on shard 1, which has no gateway. */
    void startPair(int id, String name) {
        define(1, InstrumentKind.LINEAR_PERPETUAL, InstrumentStatus.TRADING);
        send(
                OPERATOR,
                begin(new ShardDefinedEncoder())
                        .shardId(1)
                        .instrumentId(1)
                        .accountId(1)
                        .positionSide(PositionSide.NET));
        send(
                OPERATOR,
                begin(new StrategyDefinedEncoder())
                        .strategyId(id)
                        .otherShardId(1)
                        .kind("manual")
                        .name(name));
        send(OPERATOR, begin(new StrategyCommandEncoder()).strategyId(id).action(StrategyAction.START));
    }

    /** A fill of 10 that the venue reports for a strategy's order that the engine has no record of. */
    void fillFor(int strategyId) {
        send(
                GATEWAY,
                execution(99, ExecutionKind.FILL)
                        .tradeId(99)
                        .priceTicks(100)
                        .quantityLots(10)
                        .ownerTag(strategyId + 1));
    }

    /** Buys 10 at 100. */
    void buy() {
        final SubmitOrdersEncoder submit = begin(new SubmitOrdersEncoder());
        PlainOrder.encode(submit, 0, Side.BUY, OrderType.LIMIT, TimeInForce.GTC, 100, 10);
        send(OPERATOR, submit);
    }

    void report(long orderId, ExecutionKind kind) {
        send(GATEWAY, execution(orderId, kind));
    }

    void fill(long orderId, long feeUnits, String feeAsset) {
        send(
                GATEWAY,
                execution(orderId, ExecutionKind.FILL)
                        .tradeId(orderId)
                        .priceTicks(100)
                        .quantityLots(10)
                        .feeUnits(feeUnits)
                        .feeAsset(feeAsset));
    }

    void loseGateway() {
        host.onSessionClosed(++position, timeNs, GATEWAY);
    }

    private ExecutionReportEncoder execution(long orderId, ExecutionKind kind) {
        return begin(new ExecutionReportEncoder())
                .orderId(orderId)
                .attempt(1)
                .kind(kind)
                .side(Side.BUY)
                .liquidity(Liquidity.MAKER)
                .fillOrigin(FillOrigin.ORDER)
                .epoch(1);
    }

    private void open(int session, String principal) {
        host.onSessionOpened(++position, timeNs, session, principal.getBytes(StandardCharsets.US_ASCII));
        deliver(session, begin(new SourceHelloEncoder()).sourceId(session).writerId(session));
    }

    private <E extends MessageEncoderFlyweight> E begin(E encoder) {
        buffer.setMemory(0, buffer.capacity(), (byte) 0);
        new MessageHeaderEncoder()
                .wrap(buffer, 0)
                .blockLength(encoder.sbeBlockLength())
                .templateId(encoder.sbeTemplateId())
                .schemaId(encoder.sbeSchemaId())
                .version(encoder.sbeSchemaVersion());
        encoder.wrap(buffer, MessageHeaderEncoder.ENCODED_LENGTH);
        return encoder;
    }

    private void send(int session, MessageEncoderFlyweight encoder) {
        new OriginEncoder()
                .wrap(buffer, MessageHeaderEncoder.ENCODED_LENGTH)
                .sourceId(session)
                .sequence(++sequences[session]);
        deliver(session, encoder);
    }

    private void deliver(int session, MessageEncoderFlyweight encoder) {
        host.onMessage(
                ++position, timeNs, session, buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + encoder.encodedLength());
    }

    void goLive(MarketOrigin prices) {
        send(FEED, begin(new FeedStatusEncoder()).state(FeedState.SYNCED).marketOrigin(prices));
        send(GATEWAY, begin(new LeaseRequestEncoder()).gatewayId(7).environment(VenueEnvironment.LIVE));
    }

    void stop(long triggerTicks) {
        final SubmitOrdersEncoder stop = begin(new SubmitOrdersEncoder());
        PlainOrder.encode(stop, 0, Side.SELL, OrderType.STOP_MARKET, TimeInForce.GTC, 0, 10)
                .triggerTicks(triggerTicks);
        send(OPERATOR, stop);
    }

    void crossMargin(int leverage) {
        final MarginReportEncoder report = begin(new MarginReportEncoder())
                .epoch(1)
                .marginMode(MarginMode.CROSS)
                .leverage(leverage);
        report.bracketsCount(1).next().maintenancePpm(10_000);
        send(GATEWAY, report);
    }
}
