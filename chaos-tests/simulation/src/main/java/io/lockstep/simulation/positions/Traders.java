package io.lockstep.simulation.positions;

import io.lockstep.codecs.log.PairsSelectedEncoder;
import io.lockstep.codecs.log.PortfolioDefinedEncoder;
import io.lockstep.codecs.log.StrategyAction;
import io.lockstep.codecs.log.StrategyCommandEncoder;
import io.lockstep.codecs.log.StrategyDefinedEncoder;
import io.lockstep.codecs.log.StrategyParameterSetEncoder;
import io.lockstep.simulation.world.Programs;
import io.lockstep.simulation.world.SimulatedStrategies;
import io.lockstep.simulation.world.TradedWorld;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.simulation.world.Voice;
import io.lockstep.simulation.world.World;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.hook.HookStrategy;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** The strategies of a position world. They share all shards and both wallets with each other and with the operator. */
final class Traders {
    static final int MOMENTUM = 0;
    static final int MARKET_MAKER = 1;
    static final List<Integer> PORTFOLIOS = List.of(2, 3);
    static final int MANAGED = 3;
    static final int BOT = 4;
    static final int BRACKETS = 5;
    static final int HOOK = 6;
    static final int COUNT = 7;
    static final List<Integer> TICK_STRATEGIES = List.of(MOMENTUM, MARKET_MAKER, BRACKETS);
    static final long MAX_SIGNAL_AGE_NS = 5 * VirtualTime.SECOND;
    static final long MAX_SIGNAL_UNITS = 1_000 * RandomLimits.USDT;

    private static final List<Integer> ALL_SHARDS =
            IntStream.range(0, TradedWorld.SHARDS).boxed().toList();

    private final Voice desk;
    private final int[] tickShards;

    /** @param tickShards the shard of each of {@link #TICK_STRATEGIES} */
    Traders(Voice desk, int[] tickShards) {
        this.desk = desk;
        this.tickShards = tickShards;
    }

    /** Starts only the bot and the hook, which are idle until they get a decision or signal. */
    void define(SplittableRandom random) {
        defineTickStrategies();
        definePortfolios();
        for (int id : List.of(MOMENTUM, MARKET_MAKER)) {
            set(id, "quantityLots", 50);
            set(id, "maxPositionLots", 500);
        }
        set(MARKET_MAKER, "requoteIntervalNs", VirtualTime.SECOND);
        set(HOOK, HookStrategy.MAX_POSITION, MAX_SIGNAL_UNITS);
        set(HOOK, "maxSignalAgeNs", MAX_SIGNAL_AGE_NS);
        reseed(random);
        command(BOT, StrategyAction.START);
        command(HOOK, StrategyAction.START);
    }

    void defineTickStrategies() {
        defineTickStrategy(MOMENTUM, "momentum", tickShards[0]);
        defineTickStrategy(MARKET_MAKER, "market-maker", tickShards[1]);
        defineTickStrategy(BRACKETS, SimulatedStrategies.RANDOM_BRACKETS, tickShards[2]);
    }

    private void defineTickStrategy(int id, String kind, int shardId) {
        desk.say(desk.begin(new StrategyDefinedEncoder())
                .strategyId(id)
                .shardId(shardId)
                .otherShardId(Shard.NONE)
                .kind(kind)
                .name(kind));
    }

    void definePortfolios() {
        PORTFOLIOS.forEach(id -> definePortfolio(id, ALL_SHARDS));
        definePortfolio(BOT, ALL_SHARDS);
        definePortfolio(HOOK, ALL_SHARDS);
    }

    /** Selects or drops a shard for a portfolio or the bot, or ends its pair list. A dropped shard is then removed, if it is free. */
    String selectPairs(int shardId, SplittableRandom random) {
        final int id = random.nextBoolean() ? BOT : PORTFOLIOS.get(random.nextInt(PORTFOLIOS.size()));
        final boolean ends = random.nextInt(5) == 0;
        final List<Integer> selected = ends ? List.of() : random.nextBoolean() ? ALL_SHARDS : without(shardId);
        definePortfolio(id, ALL_SHARDS);
        select(id, selected);
        if (!ends && random.nextBoolean()) {
            definePortfolio(id, selected);
        }
        return "the pair list of owner-" + id + (ends ? " ends" : " selects the shards " + selected);
    }

    /** An empty selection ends the pair list. */
    void select(int id, List<Integer> selected) {
        final PairsSelectedEncoder message = desk.begin(new PairsSelectedEncoder())
                .strategyId(id)
                .candidates(selected.isEmpty() ? 0 : TradedWorld.SHARDS)
                .rule("simulated");
        final var shards = message.shardsCount(selected.size());
        selected.forEach(each -> shards.next().shardId(each));
        desk.say(message);
    }

    void useLeverage(SplittableRandom random) {
        PORTFOLIOS.forEach(id -> set(id, SimulatedStrategies.LEVERAGE, leverage(random)));
        set(BRACKETS, SimulatedStrategies.LEVERAGE, leverage(random));
    }

    /** Few values, so that owners often agree. */
    static int leverage(SplittableRandom random) {
        return random.nextBoolean() ? 5 : 10;
    }

    void handleExits() {
        set(BRACKETS, SimulatedStrategies.HANDLES_EXIT, 1);
        command(BRACKETS, StrategyAction.START);
    }

    private static List<Integer> without(int shardId) {
        return ALL_SHARDS.stream().filter(each -> each != shardId).toList();
    }

    void definePortfolio(int id, List<Integer> shardIds) {
        final String kind = switch (id) {
            case MANAGED -> SimulatedStrategies.MANAGED_PORTFOLIO;
            case BOT -> "bot:";
            case HOOK -> HookStrategy.KIND;
            default -> SimulatedStrategies.RANDOM_PORTFOLIO;
        };
        final PortfolioDefinedEncoder message = desk.begin(new PortfolioDefinedEncoder())
                .strategyId(id)
                .kind(kind)
                .name("owner-" + id);
        final var shards = message.shardsCount(shardIds.size());
        shardIds.forEach(each -> shards.next().shardId(each));
        desk.say(message);
    }

    void reseed(SplittableRandom random) {
        PORTFOLIOS.forEach(id -> set(id, "seed", random.nextInt(1, 1_000_000)));
    }

    /** No strategy makes another decision. Positions and exits remain. */
    void idle() {
        PORTFOLIOS.forEach(id -> set(id, "seed", 0));
        command(MOMENTUM, StrategyAction.STOP);
        command(BRACKETS, StrategyAction.STOP);
        command(MARKET_MAKER, StrategyAction.STOP);
    }

    void command(int id, StrategyAction action) {
        desk.say(desk.begin(new StrategyCommandEncoder()).strategyId(id).action(action));
    }

    private void set(int id, String parameter, long value) {
        desk.say(desk.begin(new StrategyParameterSetEncoder())
                .strategyId(id)
                .parameter(parameter)
                .value(value));
    }

    /** In a world with programs, mostly one of those. */
    static int any(World world, SplittableRandom random) {
        return world.settings().rules().hasPrograms() && random.nextInt(6) > 0
                ? random.nextInt(Programs.FIRST, Programs.END)
                : random.nextInt(COUNT);
    }
}
