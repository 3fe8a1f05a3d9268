package io.lockstep.commands.input;

import io.lockstep.codecs.log.AdjustmentRequestedEncoder;
import io.lockstep.codecs.log.Algorithm;
import io.lockstep.codecs.log.AmendOrderEncoder;
import io.lockstep.codecs.log.CancelAllEncoder;
import io.lockstep.codecs.log.CancelEntriesEncoder;
import io.lockstep.codecs.log.CancelOrderEncoder;
import io.lockstep.codecs.log.ChangeDecidedEncoder;
import io.lockstep.codecs.log.CheckpointRequestEncoder;
import io.lockstep.codecs.log.CorrectionRequestedEncoder;
import io.lockstep.codecs.log.FundsMovedEncoder;
import io.lockstep.codecs.log.LevelRaisedEncoder;
import io.lockstep.codecs.log.LimitSetEncoder;
import io.lockstep.codecs.log.MarginBracketsSetEncoder;
import io.lockstep.codecs.log.OrderType;
import io.lockstep.codecs.log.PortfolioDefinedEncoder;
import io.lockstep.codecs.log.PositionAssignedEncoder;
import io.lockstep.codecs.log.ReportingAssetSetEncoder;
import io.lockstep.codecs.log.RiskLimitSetEncoder;
import io.lockstep.codecs.log.RiskLimitsSetEncoder;
import io.lockstep.codecs.log.Scope;
import io.lockstep.codecs.log.ShardDefinedEncoder;
import io.lockstep.codecs.log.ShardMarginSetEncoder;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.log.StrategyCommandEncoder;
import io.lockstep.codecs.log.StrategyDefinedEncoder;
import io.lockstep.codecs.log.StrategyParameterSetEncoder;
import io.lockstep.codecs.log.SubmitOrdersEncoder;
import io.lockstep.codecs.log.TimeInForce;
import io.lockstep.codecs.log.ToleranceSetEncoder;
import io.lockstep.codecs.log.TradingStateSetEncoder;
import io.lockstep.codecs.log.TriggerBy;
import io.lockstep.commands.cell.Directory;
import io.lockstep.commands.cell.Target;
import io.lockstep.statemachine.engine.Limit;
import io.lockstep.statemachine.engine.ledger.PositionSide;
import io.lockstep.statemachine.engine.order.ListKind;
import io.lockstep.statemachine.engine.order.OrderTerms;
import io.lockstep.statemachine.engine.risk.MarginMode;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.TradingState;
import io.lockstep.statemachine.engine.strategy.StrategyAction;
import java.util.List;
import java.util.Map;

/** Encodes every input that an operator can send. Arguments are in engine units, and have been validated. */
public final class CommandEncoder {
    /** One bracket of maintenance margin. */
    public record MarginBracket(long floorUnits, long maintenancePpm, long deductionUnits) {}

    private CommandEncoder() {}

    /** The engine's enums and the schema's have the same constants. */
    private static <W extends Enum<W>> W wire(Class<W> type, Enum<?> constant) {
        return Enum.valueOf(type, constant.name());
    }

    public static LogInput submitOrders(Directory.Shard shard, ListKind kind, List<OrderTerms> legs) {
        return writer -> {
            final SubmitOrdersEncoder submit = writer.begin(new SubmitOrdersEncoder());
            final SubmitOrdersEncoder.LegsEncoder group = submit.listKind(
                            wire(io.lockstep.codecs.log.ListKind.class, kind))
                    .legsCount(legs.size());
            legs.forEach(leg -> encodeLeg(shard, leg, group.next()));
            return submit;
        };
    }

    private static void encodeLeg(Directory.Shard shard, OrderTerms leg, SubmitOrdersEncoder.LegsEncoder encoder) {
        encoder.shardId(shard.id())
                .side(wire(Side.class, leg.side()))
                .orderType(wire(OrderType.class, leg.type()))
                .timeInForce(wire(TimeInForce.class, leg.timeInForce()))
                .triggerBy(wire(TriggerBy.class, leg.triggerBy()))
                .algorithm(wire(Algorithm.class, leg.algorithm()))
                .retries(leg.retries())
                .slices(leg.slices())
                .priceTicks(leg.priceTicks())
                .quantityLots(leg.quantityLots())
                .triggerTicks(leg.triggerTicks())
                .trailingPpm(leg.trailingPpm())
                .displayLots(leg.displayLots())
                .durationNs(leg.durationNs())
                .expiresNs(leg.expiresNs())
                .target(shard.digest())
                .flags()
                .clear()
                .postOnly(leg.isPostOnly())
                .reduceOnly(leg.isReduceOnly());
    }

    /** A value of 0 stays as it is. */
    public static LogInput amendOrder(
            long orderId, Directory.Shard shard, long priceTicks, long lots, long triggerTicks) {
        return writer -> writer.begin(new AmendOrderEncoder())
                .orderId(orderId)
                .priceTicks(priceTicks)
                .quantityLots(lots)
                .triggerTicks(triggerTicks)
                .target(shard.digest());
    }

    public static LogInput cancelOrder(long orderId) {
        return writer -> writer.begin(new CancelOrderEncoder()).orderId(orderId);
    }

    public static LogInput cancelAll(Target target) {
        return writer -> writer.begin(new CancelAllEncoder())
                .scopeKind(wire(Scope.class, target.scope()))
                .scopeId(target.id())
                .target(target.digest());
    }

    public static LogInput assignPosition(Directory.Shard shard, int fromId, int toId, long lots, long stopTicks) {
        return writer -> writer.begin(new PositionAssignedEncoder())
                .shardId(shard.id())
                .fromStrategyId(fromId)
                .toStrategyId(toId)
                .quantityLots(lots)
                .stopTicks(stopTicks)
                .target(shard.digest());
    }

    public static LogInput cancelEntries(Target target) {
        return writer -> writer.begin(new CancelEntriesEncoder())
                .scopeKind(wire(Scope.class, target.scope()))
                .scopeId(target.id())
                .target(target.digest());
    }

    public static LogInput tradingState(Target target, TradingState state) {
        return writer -> writer.begin(new TradingStateSetEncoder())
                .state(wire(io.lockstep.codecs.log.TradingState.class, state))
                .scopeKind(wire(Scope.class, target.scope()))
                .scopeId(target.id())
                .target(target.digest());
    }

    public static LogInput limit(Target target, RiskLimit limit, long value) {
        return writer -> writer.begin(new RiskLimitSetEncoder())
                .limitKind(wire(io.lockstep.codecs.log.RiskLimit.class, limit))
                .value(value)
                .scopeKind(wire(Scope.class, target.scope()))
                .scopeId(target.id())
                .target(target.digest());
    }

    public static LogInput shardLimits(Target shard, Map<RiskLimit, Long> limits) {
        final Map<RiskLimit, Long> values = Map.copyOf(limits);
        return writer -> writer.begin(new RiskLimitsSetEncoder())
                .shardId(shard.id())
                .maxOrderLots(values.getOrDefault(RiskLimit.MAX_ORDER_LOTS, RiskLimit.NONE))
                .maxOrderNotionalUnits(values.getOrDefault(RiskLimit.MAX_ORDER_NOTIONAL_UNITS, RiskLimit.NONE))
                .priceCollarPpm(values.getOrDefault(RiskLimit.PRICE_COLLAR_PPM, RiskLimit.NONE))
                .maxPositionLots(values.getOrDefault(RiskLimit.MAX_POSITION_LOTS, RiskLimit.NONE))
                .maxOrdersPerWindow(values.getOrDefault(RiskLimit.ORDERS_PER_WINDOW, RiskLimit.NONE))
                .windowNs(values.getOrDefault(RiskLimit.WINDOW_NS, RiskLimit.NONE))
                .staleAfterNs(values.getOrDefault(RiskLimit.STALE_AFTER_NS, RiskLimit.NONE))
                .placeWithinNs(values.getOrDefault(RiskLimit.PLACE_WITHIN_NS, RiskLimit.NONE))
                .target(shard.digest());
    }

    public static LogInput decideChange(long changeId, boolean isApproved) {
        return writer ->
                writer.begin(new ChangeDecidedEncoder()).changeId(changeId).approved((short) (isApproved ? 1 : 0));
    }

    public static LogInput moveFunds(Target from, Target to, long units) {
        return writer -> writer.begin(new FundsMovedEncoder())
                .scopeKind(wire(Scope.class, from.scope()))
                .fromId(from.id())
                .toId(to.id())
                .amountUnits(units);
    }

    public static LogInput reportingAsset(String asset) {
        return writer -> writer.begin(new ReportingAssetSetEncoder()).asset(asset);
    }

    public static LogInput margin(Directory.Shard shard, MarginMode mode, int leverage) {
        return writer -> writer.begin(new ShardMarginSetEncoder())
                .shardId(shard.id())
                .marginMode(wire(io.lockstep.codecs.log.MarginMode.class, mode))
                .leverage(leverage);
    }

    public static LogInput marginBrackets(int instrumentId, List<MarginBracket> brackets) {
        return writer -> {
            final MarginBracketsSetEncoder set = writer.begin(new MarginBracketsSetEncoder());
            final var group = set.instrumentId(instrumentId).bracketsCount(brackets.size());
            brackets.forEach(each -> group.next()
                    .floorUnits(each.floorUnits())
                    .maintenancePpm(each.maintenancePpm())
                    .deductionUnits(each.deductionUnits()));
            return set;
        };
    }

    public static LogInput defineShard(int shardId, int accountId, int instrumentId, PositionSide side) {
        return writer -> writer.begin(new ShardDefinedEncoder())
                .shardId(shardId)
                .accountId(accountId)
                .instrumentId(instrumentId)
                .positionSide(wire(io.lockstep.codecs.log.PositionSide.class, side));
    }

    /** One or two shards use the older message, which every behaviour level accepts. */
    public static LogInput defineStrategy(int strategyId, String name, String kind, List<Integer> shardIds) {
        if (shardIds.size() > 2) {
            return writer -> {
                final PortfolioDefinedEncoder message = writer.begin(new PortfolioDefinedEncoder())
                        .strategyId(strategyId)
                        .kind(kind)
                        .name(name);
                final PortfolioDefinedEncoder.ShardsEncoder shards = message.shardsCount(shardIds.size());
                shardIds.forEach(id -> shards.next().shardId(id));
                return message;
            };
        }
        final int shardId = shardIds.getFirst();
        final int otherShardId = shardIds.size() == 2 ? shardIds.getLast() : Directory.NO_SHARD;
        return writer -> writer.begin(new StrategyDefinedEncoder())
                .strategyId(strategyId)
                .shardId(shardId)
                .otherShardId(otherShardId)
                .kind(kind)
                .name(name);
    }

    public static LogInput controlStrategy(Directory.Strategy strategy, StrategyAction action) {
        return writer -> writer.begin(new StrategyCommandEncoder())
                .strategyId(strategy.id())
                .action(wire(io.lockstep.codecs.log.StrategyAction.class, action))
                .target(strategy.digest());
    }

    public static LogInput parameter(Directory.Strategy strategy, String name, long value) {
        return writer -> writer.begin(new StrategyParameterSetEncoder())
                .strategyId(strategy.id())
                .value(value)
                .parameter(name)
                .target(strategy.digest());
    }

    public static LogInput correctWallet(int accountId, String asset, long units, String reason) {
        return writer -> writer.begin(new CorrectionRequestedEncoder())
                .accountId(accountId)
                .shardId(Directory.NO_SHARD)
                .amount(units)
                .priceTicks(0)
                .asset(asset)
                .reason(reason);
    }

    /** The wallet correction of cells below behaviour level 6, which has no reason. */
    public static LogInput adjustWallet(int accountId, String asset, long units) {
        return writer -> writer.begin(new AdjustmentRequestedEncoder())
                .accountId(accountId)
                .amountUnits(units)
                .asset(asset);
    }

    public static LogInput correctPosition(Directory.Shard shard, long lots, long priceTicks, String reason) {
        return writer -> writer.begin(new CorrectionRequestedEncoder())
                .accountId(shard.accountId())
                .shardId(shard.id())
                .amount(lots)
                .priceTicks(priceTicks)
                .asset("")
                .reason(reason);
    }

    public static LogInput tolerance(int accountId, String asset, long units, String reason) {
        return writer -> writer.begin(new ToleranceSetEncoder())
                .accountId(accountId)
                .toleranceUnits(units)
                .asset(asset)
                .reason(reason);
    }

    public static LogInput capacity(Limit capacity, long value) {
        return writer -> writer.begin(new LimitSetEncoder())
                .limitId((short) capacity.ordinal())
                .value(value);
    }

    public static LogInput raiseLevel(int level) {
        return writer -> writer.begin(new LevelRaisedEncoder()).level(level);
    }

    public static LogInput checkpoint() {
        return writer -> writer.begin(new CheckpointRequestEncoder());
    }
}
