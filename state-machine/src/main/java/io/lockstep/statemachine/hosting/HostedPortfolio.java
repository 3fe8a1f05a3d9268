package io.lockstep.statemachine.hosting;

import io.lockstep.codecs.ShardName;
import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.calculation.CalculationSlot;
import io.lockstep.statemachine.engine.calculation.Calculations;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.portfolio.PortfolioListener;
import io.lockstep.statemachine.engine.portfolio.StrategyPortfolio;
import io.lockstep.statemachine.engine.portfolio.TradeRequest;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.strategyapi.Calculation;
import io.lockstep.strategyapi.Instrument;
import io.lockstep.strategyapi.Param;
import io.lockstep.strategyapi.PerInstrument;
import io.lockstep.strategyapi.Portfolio;
import io.lockstep.strategyapi.State;
import io.lockstep.strategyapi.Timeframe;
import io.lockstep.strategyapi.Variable;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** Implements the API's {@link Portfolio} on the engine's. */
final class HostedPortfolio implements Portfolio {
    static final int MAX_BARS = 100_000;

    private static final double MAX_CAPITAL = 1e10;

    /** What the strategy's code is doing, which decides what it may call. */
    private enum Activity {
        DECLARING,
        CALCULATING,
        DECIDING
    }

    private final StrategyContext context;
    private final Runnable beforeCall;
    private final HostedParams params;
    private final StrategyPortfolio engine;
    private final Explanations explanations;
    private final HostedInstrument[] all;
    private final List<Instrument> instruments;
    private final Slots<HostedInstrument> byShard = new Slots<>();
    /** A cache, because strategies look names up in every callback. */
    private final Map<String, Instrument> byName = new TreeMap<>();

    private final Ranking ranking;
    private final Calculations calculations;
    private final Slots<HostedCalculation> declaredCalculations = new Slots<>();
    private HostedTimeframe[] timeframes = new HostedTimeframe[0];
    private Schedule[] schedules = new Schedule[0];
    private Activity activity = Activity.DECLARING;

    // Caches, which a member that starts from a snapshot fills again.
    private final Map<String, ZoneRule> zones = new TreeMap<>();
    private long checkedVersion = -1;
    private double equity;
    private boolean isEquityCached;

    <L extends PortfolioListener & Calculations.Listener> HostedPortfolio(
            StrategyContext context, L listener, Runnable beforeCall) {
        this.context = context;
        this.beforeCall = beforeCall;
        params = new HostedParams(context);
        engine =
                context.host().open(params.decimal("capital", 0, 0, MAX_CAPITAL).parameter(), listener);
        explanations = new Explanations(context.host(), engine.strategyId());
        all = new HostedInstrument[engine.legs().length];
        for (PortfolioLeg leg : engine.legs()) {
            all[leg.index()] = new HostedInstrument(this, context, leg);
            byShard.put(leg.shard().shardId(), all[leg.index()]);
        }
        instruments = List.<Instrument>of(all);
        ranking = new Ranking(all);
        calculations = context.host().openCalculations(engine, listener);
    }

    void endDeclarations() {
        engine.allocateBars();
        for (HostedTimeframe timeframe : timeframes) {
            timeframe.bind();
        }
        activity = Activity.DECIDING;
    }

    /** Recalculates the indicators if parameters or bars have changed since the last event. */
    void beginEvent() {
        isEquityCached = false;
        long version = params.digest();
        for (HostedTimeframe timeframe : timeframes) {
            version = HostedParams.mix(version, timeframe.revision());
        }
        if (version != checkedVersion) {
            activity = Activity.CALCULATING;
            checkedVersion = -1; // in case an indicator throws
            for (HostedTimeframe timeframe : timeframes) {
                timeframe.indicators().refresh(beforeCall);
            }
            checkedVersion = version;
        }
        activity = Activity.DECIDING;
    }

    void updateIndicators(HostedTimeframe timeframe) {
        activity = Activity.CALCULATING;
        beforeCall.run();
        timeframe.indicators().update();
        activity = Activity.DECIDING;
    }

    void requireDeclaring(String method) {
        if (activity != Activity.DECLARING) {
            throw new IllegalStateException(
                    method + "() declares something, so only the strategy's constructor may call it");
        }
    }

    void requireCallback(String method) {
        if (activity != Activity.DECIDING) {
            throw new IllegalStateException(method + "() cannot be called in "
                    + (activity == Activity.DECLARING
                            ? "the constructor, which runs again whenever a member starts"
                            : "an indicator's update, which may be replayed")
                    + ": call it in onStart or another callback");
        }
    }

    @Override
    public List<Instrument> instruments() {
        return instruments;
    }

    @Override
    public Instrument instrument(String symbol) {
        return context.has(Behaviour.INSTRUMENT_NAMES)
                ? byName.computeIfAbsent(symbol, this::resolve)
                : withExactName(symbol);
    }

    private Instrument resolve(String symbol) {
        final List<HostedInstrument> known = List.of(all);
        final List<HostedInstrument> exact =
                known.stream().filter(each -> each.matches(symbol)).toList();
        final List<HostedInstrument> found =
                exact.isEmpty() ? ShardName.select(symbol, known, HostedInstrument::name) : exact;
        if (found.size() != 1) {
            throw new IllegalArgumentException((found.isEmpty()
                            ? "the portfolio has no instrument " + symbol
                            : symbol + " matches several instruments")
                    + ": use one of "
                    + (found.isEmpty() ? known : found)
                            .stream().map(HostedInstrument::name).toList());
        }
        return found.getFirst();
    }

    private Instrument withExactName(String symbol) {
        Instrument found = null;
        for (HostedInstrument each : all) {
            if (each.matches(symbol)) {
                if (found != null) {
                    throw new IllegalArgumentException(
                            symbol + " matches several instruments: use a longer name, such as " + each.name());
                }
                found = each;
            }
        }
        if (found == null) {
            throw new IllegalArgumentException("the portfolio has no instrument " + symbol + ", only " + instruments);
        }
        return found;
    }

    @Override
    public Timeframe timeframe(String length, int warmup) {
        requireDeclaring("timeframe");
        if (warmup < 0 || warmup > MAX_BARS) {
            throw new IllegalArgumentException("the warm-up must be 0 to " + MAX_BARS + " bars, but is " + warmup);
        }
        final HostedTimeframe added =
                new HostedTimeframe(this, engine.addPeriod(HostedTimeframe.parseNs(length), warmup));
        timeframes = Arrays.copyOf(timeframes, timeframes.length + 1);
        timeframes[timeframes.length - 1] = added;
        Arrays.sort(timeframes, Comparator.comparing(HostedTimeframe::length).reversed()); // the engine's order
        return added;
    }

    @Override
    public Param param(String name, int initial, int min, int max) {
        requireDeclaring("param");
        return params.whole(name, initial, min, max);
    }

    @Override
    public Param param(String name, double initial, double min, double max) {
        requireDeclaring("param");
        return params.decimal(name, initial, min, max);
    }

    @Override
    public Variable variable(String name, double initial) {
        return declareVariable("the variable " + name, initial);
    }

    Variable declareVariable(String key, double initial) {
        requireDeclaring("variable");
        final Variable variable = new HostedState(engine.blocks().declare(key, 1), 0);
        variable.set(initial);
        return variable;
    }

    @Override
    public State state(String name, int size) {
        requireDeclaring("state");
        return new HostedState(engine.blocks().declare("the state " + name, size), 0);
    }

    @Override
    public Calculation calculation(String name) {
        return declareCalculation(name, null);
    }

    Calculation declareCalculation(String name, @Nullable HostedInstrument instrument) {
        requireDeclaring("calculation");
        final HostedCalculation added = new HostedCalculation(this, calculations, name, instrument);
        declaredCalculations.add(added);
        return added;
    }

    HostedCalculation of(CalculationSlot calculation) {
        return declaredCalculations.get(calculation.index());
    }

    Calculations calculations() {
        return calculations;
    }

    @Override
    public <T> PerInstrument<T> each(Function<Instrument, T> factory) {
        requireDeclaring("each");
        final Slots<T> objects = new Slots<>();
        for (HostedInstrument instrument : all) {
            objects.add(factory.apply(instrument));
        }
        return instrument -> objects.get(((HostedInstrument) instrument).index());
    }

    @Override
    public void schedule(String when, Runnable action) {
        requireDeclaring("schedule");
        final CalendarRule rule = CalendarRule.parse(when);
        final Schedule added = new Schedule(rule, action, declareNumbered("the schedule " + when, 1));
        added.restart(context.nowNs());
        schedules = Arrays.copyOf(schedules, schedules.length + 1);
        schedules[schedules.length - 1] = added;
    }

    /** Declarations with equal keys are told apart by their order. */
    long[] declareNumbered(String key, int size) {
        int number = 1;
        while (engine.blocks().has(key + " #" + number)) {
            number++;
        }
        return engine.blocks().declare(key + " #" + number, size);
    }

    @Override
    public double equity() {
        requireCallback("equity");
        if (!isEquityCached) {
            equity = Scale.money(engine.funds().equityUnits());
            isEquityCached = true;
        }
        return equity;
    }

    @Override
    public double cash() {
        requireCallback("cash");
        return Scale.money(engine.funds().cashUnits());
    }

    @Override
    public int openPositions() {
        requireCallback("openPositions");
        int count = 0;
        for (PortfolioLeg leg : engine.legs()) {
            count += leg.isInvested() ? 1 : 0;
        }
        return count;
    }

    @Override
    public void maxOpenPositions(int count) {
        requireCallback("maxOpenPositions");
        if (count < 0) {
            throw new IllegalArgumentException("maxOpenPositions(): the count must not be negative, but is " + count);
        }
        TradeRequest.MAX_POSITIONS.apply(all[0].leg(), count, 0);
    }

    @Override
    public void cooldown(Duration duration) {
        requireCallback("cooldown");
        TradeRequest.COOLDOWN.apply(all[0].leg(), TradeValues.nanos("cooldown", duration), 0);
    }

    @Override
    public void profitTarget(Duration age, double profit) {
        requireCallback("profitTarget");
        final long ppm = Math.round(profit * Money.PPM);
        if (Double.isNaN(profit) || !TradeRequest.PROFIT_TARGET.accepts(ppm, 0)) {
            throw new IllegalArgumentException("profitTarget(): the profit must be from -1 to 1000, but is " + profit);
        }
        TradeRequest.PROFIT_TARGET.apply(all[0].leg(), ppm, TradeValues.nanos("profitTarget", age));
    }

    @Override
    public List<Instrument> rank(ToDoubleFunction<Instrument> score) {
        requireCallback("rank");
        return ranking.by(score);
    }

    @Override
    public Instant now() {
        requireCallback("now");
        return Instant.ofEpochSecond(0, context.nowNs());
    }

    @Override
    public LocalDateTime now(String zone) {
        final Instant now = now();
        return LocalDateTime.ofInstant(
                now,
                ZoneOffset.ofTotalSeconds(
                        zones.computeIfAbsent(zone, ZoneRule::parse).offsetSeconds(now.getEpochSecond())));
    }

    @Override
    public void because(String name, double value) {
        explanations.compare(Shard.NONE, name, value, Relation.NONE, 0);
    }

    @Override
    public boolean above(String name, double value, double threshold) {
        return explanations.compare(Shard.NONE, name, value, Relation.ABOVE, threshold);
    }

    @Override
    public boolean below(String name, double value, double threshold) {
        return explanations.compare(Shard.NONE, name, value, Relation.BELOW, threshold);
    }

    @Override
    public void log(String message) {
        explanations.log(Shard.NONE, message);
    }

    HostedInstrument of(Shard shard) {
        return byShard.get(shard.shardId());
    }

    HostedInstrument[] all() {
        return all;
    }

    /** The longest first. */
    HostedTimeframe[] timeframes() {
        return timeframes;
    }

    Schedule[] schedules() {
        return schedules;
    }

    StrategyPortfolio engine() {
        return engine;
    }

    Explanations explanations() {
        return explanations;
    }
}
