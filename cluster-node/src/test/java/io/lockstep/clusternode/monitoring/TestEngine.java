package io.lockstep.clusternode.monitoring;

import static io.lockstep.statemachine.engine.session.Role.FEED;
import static io.lockstep.statemachine.engine.session.Role.GATEWAY;
import static io.lockstep.statemachine.engine.session.Role.OPERATOR;

import io.lockstep.codecs.log.ExecutionKind;
import io.lockstep.codecs.log.ExecutionReportEncoder;
import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.log.InstrumentStatus;
import io.lockstep.codecs.log.Liquidity;
import io.lockstep.codecs.log.MarginMode;
import io.lockstep.codecs.log.MarginReportEncoder;
import io.lockstep.codecs.log.MarketOrigin;
import io.lockstep.codecs.log.RiskLimit;
import io.lockstep.codecs.log.Scope;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.log.StrategyAction;
import io.lockstep.codecs.log.TradingState;
import io.lockstep.codecs.log.TradingStateSetEncoder;
import io.lockstep.codecs.log.VenueEnvironment;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.wire.OutputSink;
import io.lockstep.testkit.EngineDriver;

/** An engine with one spot shard, a leased account and a market of 99 to 101. A tick and a lot are 1. */
public final class TestEngine {
    static final long UNIT = 100_000_000;
    static final long SECOND_NS = 1_000_000_000;

    private static final int GATEWAY_SESSION = 2;
    private static final int APPROVER = 4;

    private final EngineDriver log;
    private final InstrumentKind instrumentKind;

    public TestEngine(OutputSink sink) {
        this(sink, InstrumentKind.SPOT);
    }

    TestEngine(OutputSink sink, InstrumentKind instrumentKind) {
        this.instrumentKind = instrumentKind;
        log = new EngineDriver(
                (kind, context) -> kind.equals("manual") ? Strategies.create(kind, context) : new Faulty(), sink);
        log.at(SECOND_NS).start(Levels.NEWEST);
        log.connect("FEED:feed", "GATEWAY:gateway", "OPERATOR:alice", "OPERATOR:bob");
        define(InstrumentStatus.TRADING);
        log.send(OPERATOR, log.shard(0, 0));
        log.send(
                OPERATOR,
                log.shardLimits(0, 50_000, SECOND_NS)
                        .maxOrderLots(100)
                        .maxOrderNotionalUnits(1_000_000 * UNIT)
                        .maxPositionLots(100)
                        .maxOrdersPerWindow(10)
                        .windowNs(SECOND_NS));
        log.send(FEED, log.feedSynced(0));
        quote(99, 101);
        log.send(GATEWAY, log.leaseRequest(0).gatewayId(7));
    }

    private static final class Faulty implements Strategy {
        @Override
        public void onStart() {
            throw new IllegalStateException("first line\nsecond line");
        }
    }

    public EngineState state() {
        return log.state();
    }

    void define(InstrumentStatus status) {
        log.send(FEED, log.wholeUnitInstrument(0, instrumentKind, 1_000).status(status));
    }

    void advance(long ns) {
        log.advance(ns).tick();
    }

    void quote(long bid, long ask) {
        log.send(FEED, log.quote(0, log.position(), bid, ask, 50));
    }

    void trading(Scope scope, TradingState state) {
        log.send(
                OPERATOR,
                log.begin(new TradingStateSetEncoder()).scopeKind(scope).state(state));
    }

    void limit(RiskLimit limit, long value) {
        log.send(OPERATOR, log.cellLimit(limit, value));
    }

    void approve() {
        log.send(APPROVER, log.approval(state().changes().lastChangeId()));
    }

    void balance(long usdt) {
        balance(usdt, "USDT");
    }

    void balance(long amount, String asset) {
        log.send(GATEWAY, log.balance(0, 1, asset, amount * UNIT));
    }

    void startFaultyStrategy(int id, String name) {
        log.send(OPERATOR, log.strategy(id, "faulty", name));
        log.send(OPERATOR, log.command(id, StrategyAction.START));
    }

    /** A running pair of shard 0 and a perpetual on shard 1, which has no gateway. */
    void startPair(int id, String name) {
        log.send(FEED, log.wholeUnitInstrument(1, InstrumentKind.LINEAR_PERPETUAL, 1_000));
        log.send(OPERATOR, log.shard(1, 1));
        log.send(OPERATOR, log.strategy(id, "manual", name).otherShardId(1));
        log.send(OPERATOR, log.command(id, StrategyAction.START));
    }

    /** A fill of 10 that the venue reports for a strategy's order that the engine has no record of. */
    void fillFor(int strategyId) {
        log.send(GATEWAY, fillOf(99).ownerTag(strategyId + 1));
    }

    /** Buys 10 at 100. */
    void buy() {
        log.send(OPERATOR, log.limitOrder(0, Side.BUY, 100, 10));
    }

    void report(long orderId, ExecutionKind kind) {
        log.send(GATEWAY, log.report(0, orderId, Side.BUY, kind).epoch(1));
    }

    void fill(long orderId, long feeUnits, String feeAsset) {
        log.send(GATEWAY, fillOf(orderId).feeUnits(feeUnits).feeAsset(feeAsset));
    }

    private ExecutionReportEncoder fillOf(long orderId) {
        return log.fill(0, orderId, Side.BUY, orderId, 100, 10)
                .liquidity(Liquidity.MAKER)
                .epoch(1);
    }

    void loseGateway() {
        log.closeSession(GATEWAY_SESSION);
    }

    void goLive(MarketOrigin prices) {
        log.send(FEED, log.feedSynced(0).marketOrigin(prices));
        log.send(GATEWAY, log.leaseRequest(0).gatewayId(7).environment(VenueEnvironment.LIVE));
    }

    void stop(long triggerTicks) {
        log.send(OPERATOR, log.stopOrder(0, Side.SELL, triggerTicks, 10));
    }

    void crossMargin(int leverage) {
        final MarginReportEncoder report = log.begin(new MarginReportEncoder())
                .epoch(1)
                .marginMode(MarginMode.CROSS)
                .leverage(leverage);
        report.bracketsCount(1).next().maintenancePpm(10_000);
        log.send(GATEWAY, report);
    }
}
