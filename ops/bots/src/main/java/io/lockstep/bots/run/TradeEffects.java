package io.lockstep.bots.run;

import io.lockstep.codecs.log.DecisionEnd;
import io.lockstep.codecs.log.IntentKind;
import io.lockstep.codecs.venue.InstrumentName;
import io.lockstep.python.BotEvents;
import io.lockstep.python.BotException;
import io.lockstep.python.BotProcess;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.bot.BotCheckpoint;
import io.lockstep.statemachine.engine.bot.BotStrategy;
import io.lockstep.statemachine.engine.deployment.DeploymentDesk;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.portfolio.ExitKind;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.portfolio.TradeRules;
import io.lockstep.statemachine.wire.Names;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Previews what a bot's new version does to its open trades. It resumes that version on a replica, and sends none of its intents. */
public final class TradeEffects {
    private final BotProcess python;
    private final EngineState state;
    private final BotStrategy bot;
    private final Names names;

    private TradeEffects(BotProcess python, EngineState state, BotStrategy bot) {
        this.python = python;
        this.state = state;
        this.bot = bot;
        names = new Names(state);
    }

    /**
     * Returns a line for each open trade.
     *
     * @param python the new version, which has had no request yet
     */
    public static List<String> of(EngineState state, String name, BotProcess python, Map<String, String> parameters) {
        final BotStrategy bot = BotStrategy.of(DeploymentDesk.strategyOf(state, name));
        return bot == null
                ? List.of()
                : new TradeEffects(python, state, bot)
                        .lines(parameters)
                        .map(line -> name + ": " + line)
                        .toList();
    }

    private Stream<String> lines(Map<String, String> parameters) {
        final List<PortfolioLeg> open =
                Stream.of(bot.portfolio().legs()).filter(leg -> leg.side() != 0).toList();
        try {
            final List<Decision.Intent> intents = open.isEmpty() ? List.of() : resume(parameters);
            return open.stream().map(leg -> trade(leg) + ": " + String.join(", ", exits(leg, intents)));
        } catch (BotException e) {
            return Stream.concat(
                    open.stream().map(this::trade),
                    Stream.of("the new stops and targets cannot be previewed: " + e.getMessage()));
        }
    }

    private List<Decision.Intent> resume(Map<String, String> parameters) throws BotException {
        if (python.spec().timeframes().size() != bot.portfolio().periods().length) {
            throw new BotException("the time frames change");
        }
        final BotEvents events = new BotEvents(python.spec(), bot.portfolio());
        events.restore(checkpoint());
        BotSettings.of(python.spec(), parameters, Map.of()).params().forEach(events::param);
        new EventRelay(events, state, _ -> {}).resume();
        python.send(events.take());
        final DecisionCollector collector = new DecisionCollector(
                Stream.of(bot.portfolio().legs())
                        .map(leg -> leg.shard().shardId())
                        .toList(),
                _ -> {});
        python.receive().deliver(collector);
        return collector.take(0, 0, DecisionEnd.COMMIT).intents();
    }

    private byte[] checkpoint() {
        final BotCheckpoint saved = bot.checkpoint();
        final ByteBuffer bytes = ByteBuffer.allocate(BotCheckpoint.MAX_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        IntStream.range(0, BotCheckpoint.wordsFor(saved.bytes()))
                .mapToLong(saved::word)
                .forEach(bytes::putLong);
        return Arrays.copyOf(bytes.array(), saved.bytes());
    }

    private String trade(PortfolioLeg leg) {
        final int shardId = leg.shard().shardId();
        final Instrument instrument = leg.shard().instrument();
        return "open trade of " + names.coins(shardId, leg.lots()) + " on " + names.shard(shardId)
                + (python.spec().lists(InstrumentName.of(instrument.venue(), instrument.symbol()))
                        ? ""
                        : " (no longer listed: managed to its end, without new entries)");
    }

    private List<String> exits(PortfolioLeg leg, List<Decision.Intent> intents) {
        final long step = leg.shard().instrument().priceStepTicks();
        final LongFunction<String> price = ticks -> ticks == 0
                ? "none"
                : names.price(leg.shard().shardId(), leg.side() * Math.ceilDiv(leg.side() * ticks, step) * step);
        final long stopTicks = level(leg, ExitKind.STOP_LOSS, intents);
        final long trailingPpm = level(leg, ExitKind.TRAILING_STOP, intents);
        final long ageNs = state.clock().nowNs() - leg.trade().entryNs();
        final long targetPpm = intents.stream()
                .filter(each -> each.kind() == IntentKind.PROFIT_TARGET && each.key() <= ageNs)
                .max(Comparator.comparingLong(Decision.Intent::key))
                .map(Decision.Intent::value)
                .orElse(TradeRules.NO_TARGET);
        final List<String> changes = new ArrayList<>();
        addChange(changes, "stop", leg.exits().level(ExitKind.STOP_LOSS), stopTicks, price);
        addChange(
                changes,
                "trailing stop",
                leg.exits().level(ExitKind.TRAILING_STOP),
                trailingPpm,
                ppm -> ppm == 0 ? "none" : percent(ppm));
        addChange(
                changes,
                "profit target",
                bot.portfolio().rules().returnPpm(ageNs),
                targetPpm,
                ppm -> ppm == TradeRules.NO_TARGET ? "none" : percent(ppm));
        if (changes.isEmpty()) {
            return List.of("its stop stays " + price.apply(stopTicks));
        }
        if (isPassed(leg, stopTicks, targetPpm)) {
            changes.add("so it CLOSES AT ONCE near " + price.apply(leg.priceTicks()));
        }
        return changes;
    }

    private static boolean isPassed(PortfolioLeg leg, long stopTicks, long targetPpm) {
        final long ticks = leg.priceTicks();
        final double costUnits = (double) leg.position().costUnits();
        final double returnPpm = Money.PPM * (leg.position().valueUnits(ticks) - costUnits) / Math.abs(costUnits);
        return ticks != 0 && ((stopTicks != 0 && leg.side() * (ticks - stopTicks) <= 0) || returnPpm >= targetPpm);
    }

    private static long level(PortfolioLeg leg, ExitKind kind, List<Decision.Intent> intents) {
        return intents.stream()
                .filter(each ->
                        each.shardId() == leg.shard().shardId() && each.kind() == IntentKind.valueOf(kind.name()))
                .map(Decision.Intent::value)
                .reduce(leg.exits().level(kind), (_, later) -> later);
    }

    private static void addChange(List<String> changes, String name, long from, long to, LongFunction<String> text) {
        if (from != to) {
            changes.add(name + " " + text.apply(from) + " → " + text.apply(to));
        }
    }

    private static String percent(long ppm) {
        return String.format(Locale.ROOT, "%.2f%%", 100.0 * ppm / Money.PPM);
    }
}
