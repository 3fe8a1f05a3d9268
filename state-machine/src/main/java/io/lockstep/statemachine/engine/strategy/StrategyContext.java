package io.lockstep.statemachine.engine.strategy;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.time.EngineClock;
import io.lockstep.statemachine.engine.time.TimerKind;
import io.lockstep.statemachine.engine.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * A strategy's view of the world, and the only way it acts on it.
 *
 * <p>What it declares (parameters, and all that it remembers) it declares in its constructor, always in the same order: a
 * snapshot knows these things by their place. Lengths may be parameters: {@code context.window(context.parameter("averageNs",
 * "60 s"))} can be tuned.
 */
public final class StrategyContext {
    private static final long BP = 10_000;
    private static final long MANY_STEPS = 1_000_000;

    /** Covers a gateway failover followed by the proof that the venue never received the order. */
    private static final long RETRY_UNSENT_NS = 30_000_000_000L;

    private final int strategyId;
    private final Shard shard;
    private final @Nullable Shard otherShard;
    private final Holding holding;
    private final @Nullable Holding otherHolding;
    private final Levels levels;
    private final EngineClock clock;
    private final Timers timers;
    private final SyntheticOrders orders;
    private final Proposals proposals;
    private final StrategyTraces traces;
    private final Slots<Parameter> parameters = new Slots<>();
    private final Slots<Variable> variables = new Slots<>();
    private final Memory memory = new Memory();
    private final BarList bars;
    private final Slots<Calculation> calculations = new Slots<>();
    private int generation;

    StrategyContext(
            int strategyId,
            Shard shard,
            @Nullable Shard otherShard,
            Levels levels,
            EngineClock clock,
            Timers timers,
            SyntheticOrders orders,
            Proposals proposals,
            StrategyTraces traces) {
        this.strategyId = strategyId;
        this.shard = shard;
        this.otherShard = otherShard;
        holding = new Holding(shard);
        otherHolding = otherShard == null ? null : new Holding(otherShard);
        this.levels = levels;
        this.clock = clock;
        this.timers = timers;
        this.orders = orders;
        this.proposals = proposals;
        this.traces = traces;
        bars = new BarList(clock);
    }

    /**
     * Declares a parameter, its usual value as people write it: {@code "60 s"}, {@code "10 bp"}, {@code "0.01 BTC"}. The end of
     * its name says what it is counted in: Ns, Ppm, Bp, Lots, or Units of 10^-8 of the settlement asset. Lots are at least what
     * the instrument allows.
     *
     * @throws IllegalArgumentException where the text is no such value, with what may be written
     */
    public Parameter parameter(String name, String standard) {
        final long mostParts = name.endsWith("Ppm") ? Money.PPM : name.endsWith("Bp") ? BP : Long.MAX_VALUE / 4;
        final long least = mostParts == Long.MAX_VALUE / 4 ? 1 : 0;
        return parameter(name, UnitText.parse(name, standard, shard.instrument()), least, mostParts);
    }

    /** Declares a parameter. */
    public Parameter parameter(String name, long standard, long min, long max) {
        final Parameter parameter = new Parameter(name, standard, min, max);
        parameters.add(parameter);
        return parameter;
    }

    /** Declares something that is calculated outside. */
    public Calculation calculation(String name, long min, long max) {
        final Calculation calculation = new Calculation(name, min, max);
        calculations.add(calculation);
        return calculation;
    }

    /** Declares a variable. */
    public Variable variable(long initial) {
        final Variable variable = new Variable(memory, initial);
        variables.add(variable);
        return variable;
    }

    /** Declares a table of numbers. */
    public Table table(int rows, int columns) {
        return new Table(memory, rows, columns);
    }

    /** Declares a ring, which keeps the latest numbers. */
    public Ring ring(int capacity) {
        return new Ring(memory, capacity);
    }

    /** Declares a window over a time, {@code "60 s"} say: average, VWAP, deviation, highest and lowest. */
    public Window window(String time) {
        return window(constant("lengthNs", UnitText.parse("lengthNs", time, shard.instrument())));
    }

    /** Declares a window over the latest samples. */
    public Window window(int samples) {
        return window(constant("samples", samples));
    }

    /** Declares a window over a time where the parameter's name ends with Ns; otherwise over so many samples. */
    public Window window(Parameter length) {
        return new Window(memory, clock, length);
    }

    /** Declares an exponential moving average. */
    public Ema ema(int length) {
        return ema(constant("length", length));
    }

    public Ema ema(Parameter length) {
        return new Ema(memory, length);
    }

    /** Declares a relative strength index. */
    public Rsi rsi(int length) {
        return rsi(constant("length", length));
    }

    public Rsi rsi(Parameter length) {
        return new Rsi(memory, length);
    }

    /** Declares an average true range. */
    public Atr atr(int length) {
        return atr(constant("length", length));
    }

    public Atr atr(Parameter length) {
        return new Atr(memory, length);
    }

    /** Declares bars of the trades where it trades: {@link Strategy#onBar} is told of each. */
    public Bars bars(String time) {
        return bars(shard, constant("lengthNs", UnitText.parse("lengthNs", time, shard.instrument())));
    }

    /** Declares bars of the trades on one of its shards' instruments. */
    public Bars bars(Shard of, Parameter lengthNs) {
        return bars.add(new Bars(memory, of, lengthNs, false));
    }

    /** Declares bars of the best quotes: of the middle between them, rounded down. */
    public Bars quoteBars(Shard of, Parameter lengthNs) {
        return bars.add(new Bars(memory, of, lengthNs, true));
    }

    private static Parameter constant(String name, long value) {
        if (value < 1) {
            throw new IllegalArgumentException(name + " is " + value);
        }
        return new Parameter(name, value, value, value);
    }

    /** The price that is so many basis points below another one: a whole price step, rounded away from it. */
    public long belowBp(long priceTicks, long bp) {
        final long stepTicks = shard.instrument().priceStepTicks();
        return Math.floorDiv(priceTicks - roundedUp(priceTicks, bp), stepTicks) * stepTicks;
    }

    /** The price that is so many basis points above another one: a whole price step, rounded away from it. */
    public long aboveBp(long priceTicks, long bp) {
        final long stepTicks = shard.instrument().priceStepTicks();
        return Math.ceilDiv(priceTicks + roundedUp(priceTicks, bp), stepTicks) * stepTicks;
    }

    private static long roundedUp(long priceTicks, long bp) {
        return Math.ceilDiv(Math.multiplyExact(priceTicks, bp), BP);
    }

    /**
     * How much of the instrument an amount buys at a price: whole quantity steps, rounded down.
     *
     * @param units 10^-8 of the asset that prices are in
     * @return 0 where it is less than the instrument allows
     */
    public long lotsWorth(long units, long priceTicks) {
        final Instrument instrument = shard.instrument();
        final long step = instrument.quantityStepLots();
        final long worth =
                instrument.notionalUnits(priceTicks, MANY_STEPS * step); // of one it would be rounded too much
        if (worth <= 0) {
            return 0;
        }
        long lots = Money.multiplyDivide(units, MANY_STEPS, worth) * step;
        while (instrument.notionalUnits(priceTicks, lots) > units) {
            lots -= step;
        }
        return lots < instrument.minQuantityLots() ? 0 : lots;
    }

    /** What it holds and has made where it trades. */
    public Holding holding() {
        return holding;
    }

    /** What it holds and has made with its other leg; null where it has one leg only. */
    public @Nullable Holding otherHolding() {
        return otherHolding;
    }

    /** Where it trades. */
    public Shard shard() {
        return shard;
    }

    /** Its other leg; null where it has one leg only. */
    public @Nullable Shard otherShard() {
        return otherShard;
    }

    /** Whether this behaviour is in force: for strategies that come with the engine, which replay every old log. */
    public boolean has(Behaviour behaviour) {
        return levels.has(behaviour);
    }

    /**
     * Says why it trades, or why not: what it looked at, and what that had to reach. Replays and backtests show it; otherwise
     * it costs nothing. It changes nothing, so it may be said at every quote.
     */
    public void because(String name, long value, long threshold) {
        traces.reason(strategyId, name, value, threshold);
    }

    /** The log's time, in nanoseconds since the Unix epoch. */
    public long nowNs() {
        return clock.nowNs();
    }

    /** An order of its own that is open; null otherwise. */
    public @Nullable SyntheticOrder openOrder(long orderId) {
        final SyntheticOrder order = orders.findOpen(orderId);
        return order != null && order.strategyId() == strategyId ? order : null;
    }

    /**
     * Proposes to buy where it trades, with all that is to become of it: {@code buy(lots).limit(price).stopAt(lower).takeAt(higher)},
     * or {@code buy(lots).market()}.
     */
    public Proposal buy(long quantityLots) {
        return submit(shard, Side.BUY, quantityLots);
    }

    /** Proposes to sell where it trades, as {@link #buy}: a stop is above the price then, and what it takes below. */
    public Proposal sell(long quantityLots) {
        return submit(shard, Side.SELL, quantityLots);
    }

    /** Proposes an order; what is not said otherwise is as in {@link Proposal}. */
    public Proposal submit(Shard on, Side side, long quantityLots) {
        return proposals
                .submit(strategyId, orders.newOrderId(), on, side, quantityLots)
                .retryUnsentFor(RETRY_UNSENT_NS);
    }

    /** Proposes another price and quantity for an open order. */
    public void replace(SyntheticOrder order, long priceTicks, long quantityLots) {
        about(Proposal.Kind.REPLACE, order, quantityLots).limit(priceTicks);
    }

    public void cancel(SyntheticOrder order) {
        about(Proposal.Kind.CANCEL, order, order.quantityLots());
    }

    /** It is done: what it proposed before is carried out, then it is stopped. */
    public void exited() {
        proposals.next(Proposal.Kind.EXIT, strategyId, SyntheticOrder.NONE, shard, Side.BUY, 0);
    }

    private Proposal about(Proposal.Kind kind, SyntheticOrder order, long quantityLots) {
        return proposals.next(kind, strategyId, order.orderId(), order.shard(), order.side(), quantityLots);
    }

    /** Asks to be told by {@link Strategy#onTimer}, never in the same moment. */
    public void schedule(long delayNs, int tag) {
        final long subject = StrategyTimer.subject(strategyId, generation, tag);
        if (timers.schedule(clock.nowNs() + Math.max(1, delayNs), TimerKind.STRATEGY, subject) == Timers.NONE) {
            throw new IllegalStateException("no room for a timer");
        }
    }

    /** How often its variables were forgotten: timers of an earlier time are void. */
    public int generation() {
        return generation;
    }

    /** To be told of what happens. */
    BarList bars() {
        return bars;
    }

    void forget() {
        generation = (generation + 1) & StrategyTimer.MAX_GENERATION;
        memory.forget();
    }

    /** Takes over from another version of the strategy: parameters that were set, and that its timers are void. */
    void inherit(StrategyContext before) {
        for (int i = 0; i < parameters.end(); i++) {
            for (int j = 0; j < before.parameters.end(); j++) {
                final Parameter old = before.parameters.get(j);
                if (old.name().equals(parameters.get(i).name()) && old.get() != old.standard()) {
                    parameters.get(i).set(old.get()); // stays as it is where it may no longer be so
                }
            }
        }
        generation = before.generation;
        forget();
    }

    public void restoreGeneration(int newGeneration) {
        generation = newGeneration;
    }

    public Slots<Parameter> parameters() {
        return parameters;
    }

    /** What it declared with {@link #variable}. */
    public Slots<Variable> variables() {
        return variables;
    }

    /** All that it remembers. */
    public Memory memory() {
        return memory;
    }

    public Slots<Calculation> calculations() {
        return calculations;
    }
}
