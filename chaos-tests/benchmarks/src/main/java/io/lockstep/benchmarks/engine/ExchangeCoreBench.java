package io.lockstep.benchmarks.engine;

import exchange.core2.core.common.CoreSymbolSpecification;
import exchange.core2.core.common.OrderAction;
import exchange.core2.core.common.OrderType;
import exchange.core2.core.common.SymbolType;
import exchange.core2.core.common.cmd.CommandResultCode;
import exchange.core2.core.common.cmd.OrderCommand;
import exchange.core2.core.common.cmd.OrderCommandType;
import exchange.core2.core.common.config.ExchangeConfiguration;
import exchange.core2.core.orderbook.OrderBookDirectImpl;
import exchange.core2.core.processors.MatchingEngineRouter;
import exchange.core2.core.processors.RiskEngine;
import exchange.core2.core.processors.SharedPool;
import exchange.core2.core.processors.journaling.DummySerializationProcessor;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** The risk, matching and settlement stages of exchange-core, called on one thread without its Disruptor and journal. */
@State(Scope.Thread)
public class ExchangeCoreBench {
    private static final int SYMBOL = 1;
    private static final int BASE = 1;
    private static final int QUOTE = 2;
    private static final long MAKER = 1;
    private static final long TAKER = 2;
    private static final long PRICE = 6_000_000;
    private static final long LOTS = 1_000;

    private final ExchangeConfiguration config =
            ExchangeConfiguration.defaultBuilder().build();
    private final SharedPool pool = SharedPool.createTestSharedPool();
    private final RiskEngine risk = new RiskEngine(0, 1, DummySerializationProcessor.INSTANCE, pool, config);
    private final MatchingEngineRouter matching = new MatchingEngineRouter(
            0, 1, DummySerializationProcessor.INSTANCE, OrderBookDirectImpl::new, pool, config);
    private final OrderCommand command = new OrderCommand();
    private long lives;
    private long sequence;

    @Setup
    public void define() {
        final CoreSymbolSpecification symbol = CoreSymbolSpecification.builder()
                .symbolId(SYMBOL)
                .type(SymbolType.CURRENCY_EXCHANGE_PAIR)
                .baseCurrency(BASE)
                .quoteCurrency(QUOTE)
                .baseScaleK(1)
                .quoteScaleK(1)
                .takerFee(2)
                .makerFee(1)
                .build();
        risk.getSymbolSpecificationProvider().addSymbol(symbol);
        matching.getOrderBooks()
                .put(
                        SYMBOL,
                        new OrderBookDirectImpl(
                                symbol, matching.getObjectsPool(), matching.getEventsHelper(), config.getLoggingCfg()));
        for (long user = MAKER; user <= TAKER; user++) {
            risk.getUserProfileService().addEmptyUserProfile(user);
            risk.getUserProfileService().balanceAdjustment(user, BASE, Long.MAX_VALUE / 8, ++sequence);
            risk.getUserProfileService().balanceAdjustment(user, QUOTE, Long.MAX_VALUE / 8, ++sequence);
        }
    }

    /** One resting order, and the two IOC orders that fill it. */
    @Benchmark
    public long orderLife() {
        final OrderAction side = (++lives & 1) == 0 ? OrderAction.ASK : OrderAction.BID;
        place(MAKER, side, OrderType.GTC, LOTS);
        place(TAKER, side.opposite(), OrderType.IOC, LOTS / 2);
        place(TAKER, side.opposite(), OrderType.IOC, LOTS / 2);
        if (command.matcherEvent == null || !command.matcherEvent.matchedOrderCompleted) {
            throw new IllegalStateException("exchange-core did not fill the resting order");
        }
        return sequence;
    }

    private void place(long user, OrderAction side, OrderType type, long lots) {
        command.command = OrderCommandType.PLACE_ORDER;
        command.resultCode = CommandResultCode.NEW;
        command.matcherEvent = null;
        command.orderId = ++sequence;
        command.symbol = SYMBOL;
        command.uid = user;
        command.action = side;
        command.orderType = type;
        command.price = PRICE;
        command.reserveBidPrice = PRICE;
        command.size = lots;
        risk.preProcessCommand(sequence, command);
        matching.processOrder(sequence, command);
        risk.handlerRiskRelease(sequence, command);
        if (command.resultCode != CommandResultCode.SUCCESS) {
            throw new IllegalStateException("exchange-core rejected an order: " + command.resultCode);
        }
    }
}
