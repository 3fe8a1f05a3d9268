package io.lockstep.testkit;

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
import io.lockstep.codecs.log.LeaseRenewEncoder;
import io.lockstep.codecs.log.LeaseRequestEncoder;
import io.lockstep.codecs.log.Liquidity;
import io.lockstep.codecs.log.OrderType;
import io.lockstep.codecs.log.PortfolioDefinedEncoder;
import io.lockstep.codecs.log.PositionSide;
import io.lockstep.codecs.log.RiskLimit;
import io.lockstep.codecs.log.RiskLimitSetEncoder;
import io.lockstep.codecs.log.RiskLimitsSetEncoder;
import io.lockstep.codecs.log.Scope;
import io.lockstep.codecs.log.ShardDefinedEncoder;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.log.StrategyAction;
import io.lockstep.codecs.log.StrategyCommandEncoder;
import io.lockstep.codecs.log.StrategyDefinedEncoder;
import io.lockstep.codecs.log.StrategyParameterSetEncoder;
import io.lockstep.codecs.log.SubmitOrdersEncoder;
import io.lockstep.codecs.log.TimeInForce;
import io.lockstep.codecs.log.TradeEncoder;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.services.PlainInstrument;
import io.lockstep.services.PlainOrder;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.session.Role;
import java.io.IOException;
import org.agrona.sbe.MessageEncoderFlyweight;

/**
 * Where inputs are written: an {@link EngineDriver}, or a cluster. The default methods begin the common messages with ordinary values.
 * The caller may change any field, and sends the message before it begins the next one.
 */
public interface InputLog {
    /** A limit that tests do not reach. */
    long UNLIMITED = 1L << 50;

    /** Wraps the encoder around the role's next message. */
    <E extends MessageEncoderFlyweight> E begin(Role role, E encoder);

    void send(Role role, MessageEncoderFlyweight message);

    /** Waits until all inputs are applied, because one role's input may depend on another's. */
    void settle() throws IOException;

    /** The log's time, as far as the writer knows it. */
    long timeNs();

    /** A {@link PlainInstrument} on the default exchange. */
    default InstrumentDefinedEncoder instrument(int id, InstrumentKind kind, String baseAsset, long maxLots) {
        return PlainInstrument.encode(begin(Role.FEED, new InstrumentDefinedEncoder()), id, baseAsset, maxLots)
                .kind(kind)
                .venue(kind == InstrumentKind.SPOT ? VenueRegistry.DEFAULT.spot() : VenueRegistry.DEFAULT.perpetual());
    }

    /** BTCUSDT with a tick and a lot of 1. */
    default InstrumentDefinedEncoder wholeUnitInstrument(int id, InstrumentKind kind, long maxLots) {
        return instrument(id, kind, "BTC", maxLots)
                .symbol("BTCUSDT")
                .priceExponent((byte) 0)
                .quantityExponent((byte) 0);
    }

    default FeedStatusEncoder feedSynced(int instrumentId) {
        return begin(Role.FEED, new FeedStatusEncoder())
                .instrumentId(instrumentId)
                .state(FeedState.SYNCED);
    }

    default BestQuoteEncoder quote(int instrumentId, long venueSequence, long bidTicks, long askTicks, long lots) {
        return begin(Role.FEED, new BestQuoteEncoder())
                .instrumentId(instrumentId)
                .venueSequence(venueSequence)
                .bidTicks(bidTicks)
                .bidLots(lots)
                .askTicks(askTicks)
                .askLots(lots);
    }

    default TradeEncoder trade(int instrumentId, long tradeId, Side aggressor, long priceTicks, long lots) {
        return begin(Role.FEED, new TradeEncoder())
                .instrumentId(instrumentId)
                .tradeId(tradeId)
                .aggressor(aggressor)
                .priceTicks(priceTicks)
                .quantityLots(lots);
    }

    /** A shard on the instrument with the same id. */
    default ShardDefinedEncoder shard(int id, int accountId) {
        return begin(Role.OPERATOR, new ShardDefinedEncoder())
                .shardId(id)
                .accountId(accountId)
                .instrumentId(id)
                .positionSide(PositionSide.NET);
    }

    /**
     * Limits on size and rate that stop no order.
     *
     * @param timeoutNs the maximum age of market data, and the deadline of an order
     */
    default RiskLimitsSetEncoder shardLimits(int shardId, int collarPpm, long timeoutNs) {
        return begin(Role.OPERATOR, new RiskLimitsSetEncoder())
                .shardId(shardId)
                .maxOrderLots(UNLIMITED)
                .maxOrderNotionalUnits(UNLIMITED)
                .priceCollarPpm(collarPpm)
                .maxPositionLots(UNLIMITED)
                .maxOrdersPerWindow(100)
                .windowNs(1)
                .staleAfterNs(timeoutNs)
                .placeWithinNs(timeoutNs);
    }

    default RiskLimitSetEncoder cellLimit(RiskLimit limit, long value) {
        return begin(Role.OPERATOR, new RiskLimitSetEncoder())
                .scopeKind(Scope.TOTAL)
                .limitKind(limit)
                .value(value);
    }

    default ChangeDecidedEncoder approval(long changeId) {
        return begin(Role.OPERATOR, new ChangeDecidedEncoder())
                .changeId(changeId)
                .approved((short) 1);
    }

    /** A strategy on shard 0 only. */
    default StrategyDefinedEncoder strategy(int id, String kind, String name) {
        return begin(Role.OPERATOR, new StrategyDefinedEncoder())
                .strategyId(id)
                .kind(kind)
                .name(name)
                .otherShardId(Shard.NONE);
    }

    default PortfolioDefinedEncoder portfolio(int id, String kind, String name, int... shardIds) {
        final PortfolioDefinedEncoder message = begin(Role.OPERATOR, new PortfolioDefinedEncoder())
                .strategyId(id)
                .kind(kind)
                .name(name);
        final PortfolioDefinedEncoder.ShardsEncoder shards = message.shardsCount(shardIds.length);
        for (final int shardId : shardIds) {
            shards.next().shardId(shardId);
        }
        return message;
    }

    default StrategyParameterSetEncoder parameter(int strategyId, String name, long value) {
        return begin(Role.OPERATOR, new StrategyParameterSetEncoder())
                .strategyId(strategyId)
                .parameter(name)
                .value(value);
    }

    default StrategyCommandEncoder command(int strategyId, StrategyAction action) {
        return begin(Role.OPERATOR, new StrategyCommandEncoder())
                .strategyId(strategyId)
                .action(action);
    }

    default SubmitOrdersEncoder limitOrder(int shardId, Side side, long priceTicks, long lots) {
        final SubmitOrdersEncoder order = begin(Role.OPERATOR, new SubmitOrdersEncoder());
        PlainOrder.encode(order, shardId, side, OrderType.LIMIT, TimeInForce.GTC, priceTicks, lots);
        return order;
    }

    default SubmitOrdersEncoder marketOrder(int shardId, Side side, long lots) {
        final SubmitOrdersEncoder order = begin(Role.OPERATOR, new SubmitOrdersEncoder());
        PlainOrder.encode(order, shardId, side, OrderType.MARKET, TimeInForce.IOC, 0, lots);
        return order;
    }

    default SubmitOrdersEncoder stopOrder(int shardId, Side side, long triggerTicks, long lots) {
        final SubmitOrdersEncoder order = begin(Role.OPERATOR, new SubmitOrdersEncoder());
        PlainOrder.encode(order, shardId, side, OrderType.STOP_MARKET, TimeInForce.GTC, 0, lots)
                .triggerTicks(triggerTicks);
        return order;
    }

    default LeaseRequestEncoder leaseRequest(int accountId) {
        return begin(Role.GATEWAY, new LeaseRequestEncoder())
                .accountId(accountId)
                .gatewayId(1);
    }

    default LeaseRenewEncoder leaseRenewal(int accountId, long epoch) {
        return begin(Role.GATEWAY, new LeaseRenewEncoder()).accountId(accountId).epoch(epoch);
    }

    default BalanceReportEncoder balance(int accountId, long epoch, String asset, long units) {
        return begin(Role.GATEWAY, new BalanceReportEncoder())
                .accountId(accountId)
                .epoch(epoch)
                .walletUnits(units)
                .isSettled((short) 1)
                .asset(asset);
    }

    /** A report on an order's first attempt, as a maker. */
    default ExecutionReportEncoder report(int shardId, long orderId, Side side, ExecutionKind kind) {
        return begin(Role.GATEWAY, new ExecutionReportEncoder())
                .shardId(shardId)
                .orderId(orderId)
                .attempt(1)
                .side(side)
                .kind(kind)
                .liquidity(Liquidity.MAKER)
                .fillOrigin(FillOrigin.ORDER);
    }

    /** A fill of an order's first attempt, as a taker. */
    default ExecutionReportEncoder fill(
            int shardId, long orderId, Side side, long tradeId, long priceTicks, long lots) {
        return report(shardId, orderId, side, ExecutionKind.FILL)
                .liquidity(Liquidity.TAKER)
                .tradeId(tradeId)
                .priceTicks(priceTicks)
                .quantityLots(lots);
    }
}
