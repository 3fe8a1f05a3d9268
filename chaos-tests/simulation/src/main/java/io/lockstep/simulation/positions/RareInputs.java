package io.lockstep.simulation.positions;

import io.lockstep.codecs.log.CorrectionRequestedEncoder;
import io.lockstep.codecs.log.HistorySuppliedEncoder;
import io.lockstep.codecs.log.InstrumentDefinedEncoder;
import io.lockstep.codecs.log.OrderFiltersSetEncoder;
import io.lockstep.codecs.log.PositionAssignedEncoder;
import io.lockstep.codecs.log.RiskLimitSetEncoder;
import io.lockstep.codecs.log.Scope;
import io.lockstep.codecs.log.ToleranceSetEncoder;
import io.lockstep.codecs.log.TradeCloseRequestedEncoder;
import io.lockstep.codecs.log.TradeStopSetEncoder;
import io.lockstep.simulation.world.Programs;
import io.lockstep.simulation.world.TradedMarket;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.simulation.world.Voice;
import io.lockstep.simulation.world.World;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.risk.LimitUse;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.RiskScope;
import io.lockstep.statemachine.headline.TradingStatus;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What feeds, monitoring and other clients than the command layer do in a world with programs. */
record RareInputs(World world, TradedMarket market, SplittableRandom random) {
    private static final int UNKNOWN_ID = 30;

    /** The feed reports stricter rules than the venue enforces, so that large orders must be split. */
    void tightenFilters() {
        final Voice feed = world.market().feed();
        final long ticks = world.market().bidTicks(market.id());
        final long maxLots = market.minLots(ticks) + market.inSteps(lotsWorth(random.nextLong(60, 600)));
        feed.say(market.define(feed.begin(new InstrumentDefinedEncoder()))
                .maxNotionalUnits(oneOf(0, market.valueUnits(ticks, 2 * maxLots)))
                .bandUpPpm(oneOf(0, 150_000))
                .bandDownPpm(oneOf(0, 150_000)));
        feed.say(feed.begin(new OrderFiltersSetEncoder())
                .instrumentId(market.id())
                .minPriceTicks(oneOf(0, ticks / 2))
                .maxPriceTicks(oneOf(0, 2 * ticks))
                .marketMinLots(oneOf(0, market.stepLots()))
                .marketMaxLots(oneOf(0, maxLots))
                .marketStepLots(oneOf(0, market.stepLots()))
                .marketHasMinNotional((short) 1)
                .marketHasMaxNotional((short) random.nextInt(2)));
    }

    /** Bars that may overlap the strategy's own, leave a gap, or be invalid. */
    void supplyHistory() {
        final long ticks = world.market().bidTicks(market.id());
        final long nowNs = world.time().nowNs();
        final HistorySuppliedEncoder message = world.desk()
                .begin(new HistorySuppliedEncoder())
                .strategyId(random.nextInt(Programs.FIRST, Programs.TICK))
                .shardId(shardId())
                .lengthNs(VirtualTime.SECOND)
                .lastOpenNs(nowNs - nowNs % VirtualTime.SECOND - oneOf(-1, 0, 0, 1, 3, 100) * VirtualTime.SECOND);
        final int count = random.nextInt(6);
        final var bars = message.barsCount(count);
        for (int i = 0; i < count; i++) {
            bars.next()
                    .openTicks(ticks)
                    .highTicks(ticks + random.nextLong(-1, 15))
                    .lowTicks(ticks - random.nextLong(-1, 15))
                    .closeTicks(ticks)
                    .volumeLots(random.nextLong(-1, 15));
        }
        world.desk().say(message);
    }

    /** The command layer would reject most of these arguments, and the engine must do so too. */
    void sendUncheckedCommand() {
        final Voice desk = world.desk();
        final long ticks = world.market().bidTicks(market.id());
        final long stopTicks = oneOf(-1, 0, ticks * 99 / 100, ticks * 101 / 100);
        final long lots = oneOf(-1, 0, 1, market.inSteps(lotsWorth(30)), lotsWorth(100_000));
        desk.say(
                switch (random.nextInt(6)) {
                    case 0 ->
                        desk.begin(new TradeStopSetEncoder())
                                .shardId(shardId())
                                .strategyId(ownerId())
                                .stopTicks(stopTicks);
                    case 1 ->
                        desk.begin(new TradeCloseRequestedEncoder())
                                .shardId(shardId())
                                .strategyId(ownerId())
                                .quantityLots(lots)
                                .fractionPpm(oneOf(-1, 0, 0, 500_000, 2_000_000));
                    case 2 ->
                        desk.begin(new PositionAssignedEncoder())
                                .shardId(shardId())
                                .fromStrategyId(ownerId())
                                .toStrategyId(ownerId())
                                .quantityLots(lots)
                                .stopTicks(stopTicks);
                    case 3 ->
                        desk.begin(new ToleranceSetEncoder())
                                .accountId(market.accountId())
                                .toleranceUnits(oneOf(-1, 0, 10, Long.MAX_VALUE))
                                .asset("USDT")
                                .reason(random.nextBoolean() ? "simulated" : "");
                    case 4 ->
                        desk.begin(new RiskLimitSetEncoder())
                                .scopeKind(Scope.get((short) random.nextInt(4)))
                                .scopeId(shardId())
                                .limitKind(io.lockstep.codecs.log.RiskLimit.valueOf(
                                        RiskLimit.values()[random.nextInt(RiskLimit.values().length)].name()))
                                .value(oneOf(-2, Long.MAX_VALUE));
                    default -> // without a reason, because a valid one would part the ledger from the venue's
                        desk.begin(new CorrectionRequestedEncoder())
                                .accountId((int) oneOf(market.accountId(), 0, UNKNOWN_ID))
                                .shardId((int) oneOf(-1, shardId()))
                                .amount(lots)
                                .priceTicks(stopTicks)
                                .asset("USDT")
                                .reason("");
                });
    }

    /** Monitoring reads one member's state. If that changed anything, the members would disagree. */
    void readStatus() {
        TradingStatus.of(world.engine());
        final LimitUse use = new LimitUse(world.engine());
        final Slots<RiskScope> scopes = world.engine().scopes().all();
        IntStream.range(0, scopes.end())
                .mapToObj(scopes::get)
                .forEach(scope -> Stream.of(RiskLimit.values())
                        .filter(scope.limits()::has)
                        .forEach(limit -> use.of(scope, limit)));
    }

    private long lotsWorth(long usdt) {
        return usdt * RandomLimits.USDT / market.valueUnits(world.market().bidTicks(market.id()), 1);
    }

    private int shardId() {
        return random.nextInt(10) == 0 ? UNKNOWN_ID : market.id();
    }

    private int ownerId() {
        return random.nextInt(10) == 0 ? UNKNOWN_ID : Traders.any(world, random);
    }

    private long oneOf(long... values) {
        return values[random.nextInt(values.length)];
    }
}
