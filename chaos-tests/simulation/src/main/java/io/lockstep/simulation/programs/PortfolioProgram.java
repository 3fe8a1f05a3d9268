package io.lockstep.simulation.programs;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.bot.IntentKind;
import io.lockstep.statemachine.engine.hedge.HedgeSetting;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.strategyapi.Bars;
import io.lockstep.strategyapi.Fill;
import io.lockstep.strategyapi.Hedge;
import io.lockstep.strategyapi.Instrument;
import io.lockstep.strategyapi.Param;
import io.lockstep.strategyapi.Portfolio;
import io.lockstep.strategyapi.PortfolioStrategy;
import io.lockstep.strategyapi.State;
import io.lockstep.strategyapi.Trade;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** A portfolio strategy that makes a {@link RandomDecision} through the Java API whenever its parameter changes, and sometimes after a fill. */
public final class PortfolioProgram implements PortfolioStrategy {
    public static final String KIND = "portfolio-program";

    // The fields of the state.
    private static final int LAST_DECISION = 0;
    private static final int FIRST_LEG = 1;
    private static final int SECOND_LEG = 2;
    private static final int TARGET_LOTS = 3;

    private final Portfolio portfolio;
    private final StrategyContext context;
    private final Param style;
    private final Param decision;
    private final State state;
    private final State orderIds;
    private final State readings;

    public PortfolioProgram(Portfolio portfolio, StrategyContext context) {
        this.portfolio = portfolio;
        this.context = context;
        style = portfolio.param(ProgramParameters.STYLE, 0, 0, Integer.MAX_VALUE);
        decision = portfolio.param(ProgramParameters.DECISION, 0, 0, Integer.MAX_VALUE);
        state = portfolio.state("state", 4);
        orderIds = portfolio.state("orderIds", 4);
        readings = portfolio.state("readings", 1);
        portfolio.timeframe("1s", 1);
        portfolio.timeframe("7s", 0);
    }

    /** It stores what it reads, so that members disagree if a reading differs after a restore. */
    @Override
    public void onBar(Bars bars) {
        if (bars.instrument().isFlat()) {
            return;
        }
        final Instrument instrument = bars.instrument();
        final Trade trade = instrument.trade();
        readings.set(
                0,
                Objects.hash(
                        readings.get(0),
                        bars.close(),
                        portfolio.cash(),
                        instrument.openOrders(),
                        instrument.pnl(),
                        instrument.stopPrice(),
                        trade.entries(),
                        trade.realisedPnl()));
    }

    @Override
    public void onQuote(Instrument instrument) {
        final int number = (int) decision.get();
        if (number != state.get(LAST_DECISION)) {
            state.set(LAST_DECISION, number);
            state.set(TARGET_LOTS, 0);
            decide(ProgramParameters.shardOf(number), number);
        } else if (state.get(TARGET_LOTS) != 0
                && shard(instrument).shardId() == state.get(FIRST_LEG)
                && find((int) state.get(SECOND_LEG)) != null) {
            execute(
                    List.of(new Intent(
                            IntentKind.HEDGE_TARGET,
                            (int) state.get(FIRST_LEG),
                            (long) state.get(TARGET_LOTS),
                            0,
                            (long) state.get(SECOND_LEG))),
                    true);
        }
    }

    @Override
    public void onFill(Fill fill) {
        final long seed = context.nowNs() + (long) decision.get();
        if (decision.get() != 0
                && new SplittableRandom(~seed).nextInt(8) == 0
                && Style.of((long) style.get()).reacts()) {
            state.set(TARGET_LOTS, 0);
            decide(shard(fill.instrument()).shardId(), seed);
        }
    }

    private void decide(int shardId, long seed) {
        if (decision.get() != 0) {
            execute(
                    RandomDecision.draw(
                            ownerId(), context.host().shards(), Style.of((long) style.get()), shardId, seed),
                    false);
        }
    }

    private void execute(List<Intent> intents, boolean isRepeated) {
        Journal.add(new Decision(ownerId(), intents, isRepeated));
        Hedge hedge = null;
        double trailingDistance = 0;
        for (Intent intent : intents) {
            final Instrument instrument = Objects.requireNonNull(find(intent.shardId()));
            switch (intent.kind()) {
                case HEDGE_TARGET -> hedge = targetHedged(instrument, intent);
                case HEDGE_FILLS -> hedge = instrument.hedgeFills(Objects.requireNonNull(find((int) intent.key())));
                case HEDGE_SETTING -> set(Objects.requireNonNull(hedge), instrument, intent);
                case TRAILING_STOP -> {
                    trailingDistance = intent.value() / 1e6;
                    instrument.trailingStop(trailingDistance);
                }
                case TRAILING_ACTIVATION ->
                    instrument.trailingStop(trailingDistance, price(instrument, intent.value()));
                default -> execute(instrument, intent);
            }
        }
    }

    private void execute(Instrument instrument, Intent intent) {
        final long value = intent.value();
        switch (intent.kind()) {
            case TARGET_LOTS -> {
                if (value == 0) {
                    instrument.close();
                } else {
                    instrument.targetPosition(quantity(instrument, value));
                }
            }
            case TARGET_WEIGHT -> instrument.targetWeight(value / 1e9);
            case RESIZE -> instrument.resize(quantity(instrument, value));
            case PARTIAL_EXIT -> instrument.close(value / 1e6);
            case STOP_LOSS -> instrument.stopLoss(price(instrument, value));
            case TAKE_PROFIT -> instrument.takeProfit(price(instrument, value));
            case BUY_LIMIT ->
                orderIds.set((int) intent.key(), (double)
                        instrument.buyLimit(quantity(instrument, value), price(instrument, intent.priceTicks())));
            case SELL_LIMIT ->
                orderIds.set((int) intent.key(), (double)
                        instrument.sellLimit(quantity(instrument, value), price(instrument, intent.priceTicks())));
            case CANCEL -> instrument.cancel((long) orderIds.get((int) intent.key()));
            case CANCEL_ALL -> instrument.cancelOrders();
            case LIMIT_OR_CANCEL, LIMIT_OR_MARKET ->
                instrument.atLimit(
                        price(instrument, value),
                        Duration.ofNanos(intent.key()),
                        intent.kind() == IntentKind.LIMIT_OR_MARKET);
            case REPRICE -> instrument.reprice(price(instrument, value));
            case LEVERAGE -> instrument.leverage((int) value, intent.key() == 1);
            case TAG -> instrument.tag(Character.toString((char) value));
            case PAUSE_ENTRIES -> instrument.pauseEntries(Duration.ofNanos(value));
            case MAX_POSITIONS -> portfolio.maxOpenPositions((int) value);
            case COOLDOWN -> portfolio.cooldown(Duration.ofNanos(value));
            case PROFIT_TARGET -> portfolio.profitTarget(Duration.ofNanos(intent.key()), value / 1e6);
            default -> {} // only a bot clears its rules
        }
    }

    private Hedge targetHedged(Instrument first, Intent intent) {
        if (Style.of((long) style.get()).repeats()) {
            state.set(FIRST_LEG, intent.shardId());
            state.set(SECOND_LEG, (double) intent.key());
            state.set(TARGET_LOTS, (double) intent.value());
        }
        return first.targetHedged(Objects.requireNonNull(find((int) intent.key())), quantity(first, intent.value()));
    }

    private void set(Hedge hedge, Instrument first, Intent intent) {
        final long value = intent.value();
        switch (HedgeSetting.values()[(int) intent.priceTicks()]) {
            case TOLERANCE_LOTS -> hedge.tolerance(quantity(first, value));
            case SLICES -> hedge.slices((int) value);
            case SLICE_INTERVAL_NS -> hedge.sliceInterval(Duration.ofNanos(value));
            case MAKER_FOR_NS -> hedge.makerFor(Duration.ofNanos(value));
            case REPRICE_NS -> hedge.reprice(Duration.ofNanos(value));
            case SLIPPAGE_PPM -> hedge.slippage(value / 1e6);
            case RETRY_NS -> hedge.retry(Duration.ofNanos(value));
            case CHASE_NS -> hedge.chase(Duration.ofNanos(value));
            case GIVE_UP_NS -> hedge.giveUp(Duration.ofNanos(value));
            case COOLDOWN_NS -> hedge.cooldown(Duration.ofNanos(value));
            case PAUSE_AT_PPM -> hedge.pauseAt(value / 1e6);
            case LEAVE_AT_PPM -> hedge.leaveAt(value / 1e6);
        }
    }

    private double price(Instrument instrument, long ticks) {
        return (double) ticks
                / (double) Math.powExact(10L, -shard(instrument).instrument().priceExponent());
    }

    private double quantity(Instrument instrument, long lots) {
        return (double) (lots * shard(instrument).instrument().unitsPerLot()) / 1e8;
    }

    private int ownerId() {
        return ProgramParameters.ownerOf((long) style.get());
    }

    private Shard shard(Instrument instrument) {
        return context.host().shards().get(portfolio.instruments().indexOf(instrument));
    }

    private @Nullable Instrument find(int shardId) {
        return portfolio.instruments().stream()
                .filter(each -> shard(each).shardId() == shardId)
                .findFirst()
                .orElse(null);
    }
}
