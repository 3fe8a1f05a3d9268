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
import io.lockstep.statemachine.engine.portfolio.PortfolioHost;
import io.lockstep.statemachine.engine.risk.MarginMode;
import io.lockstep.statemachine.engine.time.EngineClock;
import io.lockstep.statemachine.engine.time.TimerKind;
import io.lockstep.statemachine.engine.time.Timers;
import io.lockstep.statemachine.engine.venue.LeverageRequest;
import org.jspecify.annotations.Nullable;

/**
 * A strategy's access to market data, positions, orders, time and persistent state.
 *
 * <p>Declare parameters, variables, indicators and bars in the constructor, always in the same order: a snapshot
 * identifies them by position. A length can be a parameter, which makes it tunable: {@code
 * context.window(context.parameter("averageNs", "60 s"))}.
 *
 * <p>Prices are in ticks, quantities in lots, and amounts in units of 10^-8 of an asset.
 */
public final class StrategyContext {
    private static final long BP = 10_000;
    private static final long MANY_STEPS = 1_000_000;

    private final int strategyId;
    private final PortfolioHost host;
    private final Shard shard;
    private final @Nullable Shard otherShard;
    private final Holding holding;
    /** Position and PnL of its second leg; null if it has only one. */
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
    private final Hedging hedging = new Hedging(this);
    private final CalculationRequests requests = new CalculationRequests(this);
    private @Nullable StrategySlot slot;
    private int generation;

    StrategyContext(
            int strategyId,
            PortfolioHost host,
            Levels levels,
            EngineClock clock,
            Timers timers,
            SyntheticOrders orders,
            Proposals proposals,
            StrategyTraces traces) {
        this.strategyId = strategyId;
        this.host = host;
        shard = host.shards().get(0);
        otherShard = host.shards().end() == 2 ? host.shards().get(1) : null;
        holding = new Holding(shard, strategyId);
        otherHolding = otherShard == null ? null : new Holding(otherShard, strategyId);
        this.levels = levels;
        this.clock = clock;
        this.timers = timers;
        this.orders = orders;
        this.proposals = proposals;
        this.traces = traces;
        bars = new BarList(clock);
    }

    /**
     * Declares a parameter with a default such as {@code "60 s"}, {@code "10 bp"}, {@code "0.01"} or {@code "500 USDT"}.
     * The name must end with its unit: Ns, Ppm, Bp, Lots (the base asset) or Units (the settlement asset). A quantity is
     * rounded up to the instrument's lot size and minimum.
     *
     * @throws IllegalArgumentException if the name has no unit, or the text is not a value of that unit
     */
    public Parameter parameter(String name, String standard) {
        final long mostParts = name.endsWith("Ppm") ? Money.PPM : name.endsWith("Bp") ? BP : Long.MAX_VALUE / 4;
        final long least = mostParts == Long.MAX_VALUE / 4 ? 1 : 0;
        return parameter(name, UnitText.parse(name, standard, shard.instrument()), least, mostParts);
    }

    /** Declares a parameter with an integer default and an inclusive range, such as the length of an indicator. */
    public Parameter parameter(String name, long standard, long min, long max) {
        final Parameter parameter = new Parameter(name, standard, min, max);
        parameters.add(parameter);
        return parameter;
    }

    /** Declares a value that is calculated outside the engine, by the Python function of this name, with its inclusive range. */
    public Calculation calculation(String name, long min, long max) {
        final Calculation calculation = new Calculation(requests, calculations.end(), name, min, max);
        calculations.add(calculation);
        return calculation;
    }

    /** Declares a persistent number. */
    public Variable variable(long initial) {
        final Variable variable = new Variable(memory, initial);
        variables.add(variable);
        return variable;
    }

    /** Declares a persistent table of numbers, initially 0. */
    public Table table(int rows, int columns) {
        return new Table(memory, rows, columns);
    }

    /** Declares a ring buffer of the latest values. */
    public Ring ring(int capacity) {
        return new Ring(memory, capacity);
    }

    /**
     * Declares a rolling window over a duration such as {@code "60 s"}: average, VWAP, standard deviation, high and low.
     */
    public Window window(String time) {
        return window(constant("lengthNs", UnitText.parse("lengthNs", time, shard.instrument())));
    }

    /** Declares a rolling window over a number of samples. */
    public Window window(int samples) {
        return window(constant("samples", samples));
    }

    /**
     * Declares a rolling window over a duration if the parameter's name ends with Ns, otherwise over a number of
     * samples.
     */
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

    /**
     * Declares trade bars of its first instrument, such as {@code "1 h"}. Each closed bar goes to {@link
     * Strategy#onBar}.
     */
    public Bars bars(String time) {
        return bars(shard, constant("lengthNs", UnitText.parse("lengthNs", time, shard.instrument())));
    }

    /** Declares trade bars of either leg. */
    public Bars bars(Shard of, Parameter lengthNs) {
        return bars.add(new Bars(memory, of, lengthNs, false));
    }

    /** Declares bars of the mid price, rounded down, of either leg. */
    public Bars quoteBars(Shard of, Parameter lengthNs) {
        return bars.add(new Bars(memory, of, lengthNs, true));
    }

    private static Parameter constant(String name, long value) {
        if (value < 1) {
            throw new IllegalArgumentException(name + " must be positive, but is " + value);
        }
        return new Parameter(name, value, value, value);
    }

    /** A price that is some basis points lower, rounded down to the first instrument's price step. */
    public long belowBp(long priceTicks, long bp) {
        final long stepTicks = shard.instrument().priceStepTicks();
        return Math.floorDiv(priceTicks - roundedUp(priceTicks, bp), stepTicks) * stepTicks;
    }

    /** A price that is some basis points higher, rounded up to the first instrument's price step. */
    public long aboveBp(long priceTicks, long bp) {
        final long stepTicks = shard.instrument().priceStepTicks();
        return Math.ceilDiv(priceTicks + roundedUp(priceTicks, bp), stepTicks) * stepTicks;
    }

    private static long roundedUp(long priceTicks, long bp) {
        return Math.ceilDiv(Math.multiplyExact(priceTicks, bp), BP);
    }

    /**
     * The quantity of the first instrument that an amount buys at a price, rounded down to its lot size.
     *
     * @param units 10^-8 of the quote asset
     * @return 0 if the quantity is below the instrument's minimum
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

    /** Position and PnL of its first leg. */
    public Holding holding() {
        return holding;
    }

    /** Position and PnL of its second leg; null if it has only one. */
    public @Nullable Holding otherHolding() {
        return otherHolding;
    }

    /** Its first leg: one instrument on one account, with order book and position. */
    public Shard shard() {
        return shard;
    }

    /** Its second leg; null if it has only one. */
    public @Nullable Shard otherShard() {
        return otherShard;
    }

    /** Whether a behaviour is active. Included strategies use this to replay old logs unchanged. */
    public boolean has(Behaviour behaviour) {
        return levels.has(behaviour);
    }

    /**
     * Records a signal value and the threshold it must reach. Backtests and replays show it as the reason for an order,
     * or for the lack of one. It changes no state and is nearly free in production, so it can be called on every event.
     */
    public void because(String name, long value, long threshold) {
        traces.reason(strategyId, name, value, threshold);
    }

    /** The time of the current log entry, in nanoseconds since the Unix epoch. */
    public long nowNs() {
        return clock.nowNs();
    }

    /** One of its open orders; null if the order has ended, was rejected, or is not its own. */
    public @Nullable SyntheticOrder openOrder(long orderId) {
        final SyntheticOrder order = orders.findOpen(orderId);
        return order != null && order.strategyId() == strategyId ? order : null;
    }

    /**
     * Proposes a buy order on its first leg: {@code buy(lots).market()}, or a bracket such as {@code
     * buy(lots).limit(price).stopAt(lower).takeAt(higher)}. Proposals are risk-checked after the callback returns.
     */
    public Proposal buy(long quantityLots) {
        return submit(shard, Side.BUY, quantityLots);
    }

    /** Proposes a sell order, like {@link #buy}. Its stop is above the price, and its target below. */
    public Proposal sell(long quantityLots) {
        return submit(shard, Side.SELL, quantityLots);
    }

    /** Proposes an order on either leg; {@link Proposal} lists the defaults. */
    public Proposal submit(Shard on, Side side, long quantityLots) {
        return proposals
                .submit(strategyId, orders.newOrderId(), on, side, quantityLots)
                .retryUnsentFor(Proposal.RETRY_UNSENT_NS);
    }

    /** Proposes a new price and quantity for an open order. */
    public void replace(SyntheticOrder order, long priceTicks, long quantityLots) {
        about(Proposal.Kind.REPLACE, order, quantityLots).limit(priceTicks);
    }

    /** Proposes to cancel an open order. It stays open until the venue confirms: see {@link Strategy#onOrder}. */
    public void cancel(SyntheticOrder order) {
        about(Proposal.Kind.CANCEL, order, order.quantityLots());
    }

    /**
     * Sets the leverage and margin mode of a derivative leg at the exchange. Entries wait for its confirmation, and are rejected if
     * the exchange has other values. Call it in {@link Strategy#onStart} or a later callback.
     *
     * @param leverage from 1 to 1000, within the limit {@code MAX_LEVERAGE}
     */
    public void leverage(Shard on, int leverage, boolean isolated) {
        if (leverage < 1 || leverage > LeverageRequest.MAX_LEVERAGE) {
            throw new IllegalArgumentException(
                    "leverage must be from 1 to " + LeverageRequest.MAX_LEVERAGE + ", but is " + leverage);
        }
        host.requestLeverage(on, isolated ? MarginMode.ISOLATED : MarginMode.CROSS, leverage);
    }

    /** The hedged position on its two legs: {@code hedge().target(lots)} or {@code hedge().hedgeFills()}. */
    public Hedging hedge() {
        return hedging;
    }

    /** Stops the strategy after its earlier proposals have been carried out, and cancels its entries. Its closes and exits go on. */
    public void exited() {
        proposals.next(Proposal.Kind.EXIT, strategyId, SyntheticOrder.NONE, shard, Side.BUY, 0);
    }

    private Proposal about(Proposal.Kind kind, SyntheticOrder order, long quantityLots) {
        return proposals.next(kind, strategyId, order.orderId(), order.shard(), order.side(), quantityLots);
    }

    /** Sets a timer. {@link Strategy#onTimer} receives the tag after the delay, and never in the same event. */
    public void schedule(long delayNs, int tag) {
        final long subject = StrategyTimer.subject(strategyId, generation, tag);
        final long dueNs = clock.nowNs() + Math.max(1, delayNs);
        final boolean isNever = dueNs < clock.nowNs() && levels.has(Behaviour.DISTANT_TIMERS);
        if (timers.schedule(isNever ? Long.MAX_VALUE : dueNs, TimerKind.STRATEGY, subject) == Timers.NONE) {
            throw new IllegalStateException("the cell's capacity TIMERS is used up: set fewer timers, or raise it");
        }
    }

    /** Counts the resets of its state. Timers of an earlier generation are ignored. */
    public int generation() {
        return generation;
    }

    /** For the engine; a strategy jar that calls it is rejected. */
    public PortfolioHost host() {
        return host;
    }

    void install(StrategySlot installed) {
        slot = installed;
    }

    /** @throws IllegalStateException while the strategy is being constructed */
    StrategySlot slot(String action) {
        if (slot == null) {
            throw new IllegalStateException("a constructor cannot " + action
                    + ", because it runs again whenever a member starts: use onStart or a later callback");
        }
        return slot;
    }

    CalculationRequests requests() {
        return requests;
    }

    BarList bars() {
        return bars;
    }

    void forget() {
        generation = (generation + 1) & StrategyTimer.MAX_GENERATION;
        memory.forget();
    }

    /** Takes over the parameters that were set in the previous version, and invalidates its timers. */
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

    /** In a snapshot, the state of its calculation requests follows its memory. */
    public void restoreValue(int index, long value) {
        if (index < memory.size() || calculations.end() == 0) {
            memory.restore(index, value);
        } else {
            requests.open().blocks().restore(index - memory.size(), value);
        }
    }

    public void restoreGeneration(int newGeneration) {
        generation = newGeneration;
    }

    public Slots<Parameter> parameters() {
        return parameters;
    }

    /** The variables declared with {@link #variable}. */
    public Slots<Variable> variables() {
        return variables;
    }

    /** All its persistent state. */
    public Memory memory() {
        return memory;
    }

    public Slots<Calculation> calculations() {
        return calculations;
    }

    /** For the engine: whether the strategy is being constructed from a snapshot. */
    public boolean restoresSnapshot() {
        return levels.isRestoring();
    }
}
