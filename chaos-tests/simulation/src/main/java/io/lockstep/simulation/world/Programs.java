package io.lockstep.simulation.world;

import io.lockstep.codecs.Unit;
import io.lockstep.codecs.log.PairsSelectedEncoder;
import io.lockstep.codecs.log.PortfolioDefinedEncoder;
import io.lockstep.codecs.log.StrategyAction;
import io.lockstep.codecs.log.StrategyCommandEncoder;
import io.lockstep.codecs.log.StrategyDefinedEncoder;
import io.lockstep.codecs.log.StrategyParameterSetEncoder;
import io.lockstep.simulation.programs.HedgeSettings;
import io.lockstep.simulation.programs.PortfolioProgram;
import io.lockstep.simulation.programs.ProgramParameters;
import io.lockstep.simulation.programs.Style;
import io.lockstep.simulation.programs.TickProgram;
import io.lockstep.statemachine.engine.Shard;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Defines the random programs of a world, and prompts their decisions: two portfolios, a tick strategy, a bot and an included pair. */
public final class Programs {
    public static final int FIRST = 7;
    public static final int TICK = 9;
    public static final int BOT = 10;
    public static final int PAIR = 11;
    public static final int END = 12;

    private final World world;
    private final Voice desk;
    private final int[] styles = new int[END];
    private final BotProgram bot;
    private final List<TradedMarket> pairLegs;
    private final String pairKind;
    private List<TradedMarket> tickLegs;

    public Programs(World world, int busyShard) {
        this.world = world;
        desk = world.desk();
        final SplittableRandom random =
                new SplittableRandom(~world.settings().rules().programSeed());
        Arrays.setAll(styles, id -> ProgramParameters.draw(id, random));
        bot = new BotProgram(world, Style.of(styles[BOT]));
        tickLegs = legs(busyShard, random);
        pairLegs = legs(busyShard, random);
        pairKind = random.nextBoolean() || pairLegs.getLast().isSpot()
                ? "manual"
                : pairLegs.getFirst().isSpot() ? "spot-perp" : "perp-perp";
    }

    private List<TradedMarket> legs(int busyShard, SplittableRandom random) {
        final TradedMarket one = world.markets()
                .get(
                        random.nextBoolean()
                                ? busyShard
                                : random.nextInt(world.markets().size()));
        final List<TradedMarket> others = world.markets().ofCoin(one.coin()).stream()
                .filter(each -> !each.equals(one) && !(each.isSpot() && one.isSpot()))
                .toList();
        final List<TradedMarket> legs = List.of(one, others.get(random.nextInt(others.size())));
        return random.nextBoolean() ? legs : legs.reversed();
    }

    public void start() {
        for (int id = FIRST; id < END; id++) {
            define(id, allShards());
            if (id == PAIR) {
                HedgeSettings.draw(styles[PAIR]).forEach((setting, value) -> set(PAIR, setting.parameterName(), value));
                set(PAIR, "targetLots", 0);
                set(PAIR, "enterPpm", -1_000_000);
            } else if (id != BOT) {
                set(id, ProgramParameters.STYLE, styles[id]);
            }
            if (id != TICK && id != PAIR && styles[id] / ProgramParameters.BASE % 4 == 0) {
                set(
                        id,
                        "capital" + Unit.DECIMAL_SUFFIX,
                        Math.min(9_000, 3 * Style.of(styles[id]).maxUsdt()) * 100_000_000);
            }
            desk.say(desk.begin(new StrategyCommandEncoder()).strategyId(id).action(StrategyAction.START));
        }
    }

    /** For the story. */
    public List<String> describe() {
        return IntStream.range(FIRST, END)
                .mapToObj(id ->
                        "owner-" + id + " has " + (id == PAIR ? HedgeSettings.draw(styles[id]) : Style.of(styles[id])))
                .toList();
    }

    public void poll() {
        bot.poll();
    }

    /** Returns a description. */
    public String decide(int id, int shardId, SplittableRandom random) {
        if (id == BOT) {
            bot.decide(shardId, random.nextLong());
        } else if (id == PAIR) {
            final Shard first = world.engine().shards().find(pairLegs.getFirst().id());
            final int side = pairLegs.getLast().isSpot()
                            || (pairKind.equals("manual")
                                    && !pairLegs.getFirst().isSpot()
                                    && random.nextBoolean())
                    ? -1
                    : 1;
            set(
                    PAIR,
                    "targetLots",
                    random.nextInt(5) == 0 || first == null || first.book().bidTicks() == 0
                            ? 0
                            : side * Style.of(styles[PAIR]).lots(first, random));
        } else {
            set(id, ProgramParameters.DECISION, ProgramParameters.draw(shardId, random));
        }
        return "owner-" + id + " decides";
    }

    /** No program makes another decision by itself. */
    public void idle() {
        IntStream.rangeClosed(FIRST, TICK).forEach(id -> set(id, ProgramParameters.DECISION, 0));
    }

    /** A pair list drops a shard, or ends. A new version of the program may then leave that shard out. Returns a description. */
    public String redefine(int id, int shardId, SplittableRandom random) {
        final boolean drops = random.nextBoolean() && id != TICK && id != PAIR;
        final List<Integer> kept =
                allShards().stream().filter(each -> each != shardId || !drops).toList();
        define(id, allShards());
        if (id != TICK && id != PAIR) {
            final PairsSelectedEncoder message = desk.begin(new PairsSelectedEncoder())
                    .strategyId(id)
                    .candidates(drops ? world.markets().size() : 0)
                    .rule("simulated");
            final var shards = message.shardsCount(drops ? kept.size() : 0);
            kept.stream().filter(_ -> drops).forEach(each -> shards.next().shardId(each));
            desk.say(message);
        }
        if (drops && random.nextBoolean()) {
            define(id, kept);
        }
        return "owner-" + id + " is defined again" + (drops ? ", and drops shard " + shardId : "");
    }

    /** A new version of the tick program gets other legs, whatever it holds on its former ones. Returns a description. */
    public String changeLegs(SplittableRandom random) {
        tickLegs = legs(tickLegs.getFirst().id(), random);
        define(TICK, allShards());
        desk.say(desk.begin(new StrategyCommandEncoder()).strategyId(TICK).action(StrategyAction.START));
        return "owner-" + TICK + " is defined on other legs";
    }

    private List<Integer> allShards() {
        return IntStream.range(0, world.markets().size()).boxed().toList();
    }

    private void define(int id, List<Integer> shardIds) {
        if (id == TICK || id == PAIR) {
            final List<TradedMarket> legs = id == TICK ? tickLegs : pairLegs;
            desk.say(desk.begin(new StrategyDefinedEncoder())
                    .strategyId(id)
                    .shardId(legs.getFirst().id())
                    .otherShardId(legs.getLast().id())
                    .kind(id == TICK ? TickProgram.KIND : pairKind)
                    .name("owner-" + id));
        } else {
            final PortfolioDefinedEncoder message = desk.begin(new PortfolioDefinedEncoder())
                    .strategyId(id)
                    .kind(id == BOT ? "bot:" : PortfolioProgram.KIND)
                    .name("owner-" + id);
            final var shards = message.shardsCount(shardIds.size());
            shardIds.forEach(each -> shards.next().shardId(each));
            desk.say(message);
        }
    }

    private void set(int id, String parameter, long value) {
        desk.say(desk.begin(new StrategyParameterSetEncoder())
                .strategyId(id)
                .parameter(parameter)
                .value(value));
    }
}
