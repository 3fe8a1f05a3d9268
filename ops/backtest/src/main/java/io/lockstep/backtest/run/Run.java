package io.lockstep.backtest.run;

import io.lockstep.archivetools.metrics.Trade;
import io.lockstep.archivetools.text.UnitWords;
import io.lockstep.backtest.cell.CandleStep;
import io.lockstep.backtest.cell.Cell;
import io.lockstep.backtest.cell.UpcomingCandles;
import io.lockstep.backtest.data.PastMarket;
import io.lockstep.backtest.result.Measurements;
import io.lockstep.backtest.result.Result;
import io.lockstep.backtest.result.ShardLabels;
import io.lockstep.codecs.log.StrategyAction;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.feed.MarketData;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.portfolio.PortfolioHost;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Runs one plan through a market: starts its strategies, ends the warm-up, and takes measurements. */
final class Run {
    private static final long SAMPLE_NS = TimeUnit.SECONDS.toNanos(1);

    /** Long enough for orders in flight to arrive and for funding to be booked. */
    private static final long SETTLED_NS = TimeUnit.SECONDS.toNanos(10);

    /** Longer than a venue's usual maintenance. */
    private static final long LONG_GAP_NS = TimeUnit.HOURS.toNanos(12);

    private final long dataFromNs;
    private final long warmUpNs;
    private final long longGapNs;
    private final Cell cell;
    private final CellRisk risk;
    private final Parameters parameters;
    private final Measurements measurements;
    private final Delistings delistings;
    private final MissingFunding missingFunding;
    private final Readiness readiness;
    private final @Nullable PastSelections selections;
    private final List<String> notes = new ArrayList<>();
    private final List<Parameters.Of> toStart = new ArrayList<>();
    private final Supplier<List<String>> dataWarnings;

    /** When the warm-up ends. Without {@code --from}, this is known only once a strategy has started. */
    private long warmUpEndNs;

    private boolean isWarmingUp;
    private boolean isStopped;

    /** When the first strategy was started; 0 before that. */
    private long startedNs;

    private long tradingNs;
    private long sampledNs;
    private long nowNs;
    private int gaps;
    private long longestGapNs;

    /** @param trades receives each closed trade */
    Run(long startNs, Backtest.Span span, PastMarket market, Cell.Opener cells, Plan plan, Consumer<Trade> trades)
            throws IOException {
        dataFromNs = span.dataFromNs();
        warmUpNs = span.warmUpNs();
        warmUpEndNs = span.fromNs() == Long.MIN_VALUE ? Long.MAX_VALUE : span.fromNs();
        longGapNs = Math.max(LONG_GAP_NS, 2 * market.pauseNs());
        notes.addAll(plan.deployed().notes());
        notes.addAll(market.notes());
        dataWarnings = market::warnings;
        cell = cells.open(startNs, plan.settings(market), plan.strategies());
        risk = new CellRisk(cell, plan.cell());
        final List<Parameters.Of> strategies = new ArrayList<>();
        for (final CellConfig.Strategy each : plan.cell().strategies()) {
            final StrategyContext context = Objects.requireNonNull(
                            cell.engine().strategies().find(each.id()))
                    .context();
            final var strategy = new Parameters.Of(each.id(), each.name(), context);
            strategies.add(strategy);
            if (each.start()) {
                toStart.add(strategy);
            }
        }
        final List<StrategyContext> contexts =
                strategies.stream().map(Parameters.Of::context).toList();
        measurements = new Measurements(cell, contexts, plan.capitalUnits(), trades);
        if (plan.samples() != null) {
            measurements.reportTo(plan.samples());
        }
        if (plan.deployed().limitOrdersTake()) {
            measurements.countAllAsTakers();
        }
        missingFunding = new MissingFunding(cell.engine());
        delistings = new Delistings(market, span.toNs(), cell, measurements);
        readiness = new Readiness(toStart.stream().map(Parameters.Of::context).toList());
        isWarmingUp = span.warmUpNs() > 0;
        if (isWarmingUp) {
            cell.commands().halt();
        }
        parameters = new Parameters(cell, strategies, plan.deployed().stakeUnits());
        for (final Map.Entry<String, String> parameter : plan.parameters().entrySet()) {
            parameters.set(parameter.getKey(), parameter.getValue());
        }
        notes.addAll(parameters.warnings());
        selections = plan.pairList() == null
                ? null
                : new PastSelections(
                        plan.pairList(),
                        plan.cell(),
                        market.instruments(),
                        cell.commands().desk());
    }

    static CellConfig stopped(CellConfig cell) {
        return new CellConfig(
                cell.instruments(),
                cell.shards(),
                cell.strategies().stream()
                        .map(each -> new CellConfig.Strategy(
                                each.id(), each.name(), each.kind(), each.shardIds(), false, each.parameters()))
                        .toList());
    }

    MarketData market() {
        return cell.market();
    }

    void readAhead(UpcomingCandles candles) {
        cell.readAhead(candles);
    }

    /** Advances the clock to the time of the next market event. */
    void advance(long newNowNs) throws IOException {
        if (newNowNs - sampledNs >= SAMPLE_NS) {
            sample();
        }
        if (measurements.hasBegun() && newNowNs - nowNs >= longGapNs) {
            gaps++;
            longestGapNs = Math.max(longestGapNs, newNowNs - nowNs);
        }
        moveTo(newNowNs);
        delistings.review(nowNs);
        if (nowNs >= dataFromNs && !toStart.isEmpty()) {
            start();
        }
    }

    /**
     * Plays candles, after {@link #advance} to the time of their step.
     *
     * @param toNs a close at this time values the open positions, but strategies do not see it
     */
    void play(CandleStep step, long toNs) throws IOException {
        measurements.markOuts().onCandle();
        cell.trade(step);
        if (step.isOpening()) {
            advance(nowNs);
        } else {
            if (step.closeNs() >= toNs) {
                stop();
            } else if (selections != null) {
                selections.onClose(step, measurements.hasBegun());
            }
            risk.beforeClose(step);
            moveTo(Math.max(nowNs, step.closeNs()));
            cell.publish(step);
            risk.afterClose(step);
            if (nowNs >= dataFromNs && !toStart.isEmpty()) {
                start();
            }
        }
    }

    private void moveTo(long newNowNs) throws IOException {
        if (isWarmingUp && newNowNs >= warmUpEndNs) {
            endWarmUp(newNowNs);
        }
        nowNs = newNowNs;
        missingFunding.beforeAdvance(nowNs);
        cell.advance(nowNs);
        measurements.markOuts().advance(nowNs);
    }

    /** Trading resumes just before the period, so that the bar that closes at its start can be traded. */
    private void endWarmUp(long firstEventNs) throws IOException {
        isWarmingUp = false;
        cell.advance(Math.max(nowNs, warmUpEndNs - 1));
        cell.resume();
        if (startedNs == 0) {
            notes.add("--warm-up had no effect, because there is no data before --from");
        } else {
            tradingNs = firstEventNs;
            measurements.begin(tradingNs);
            restartPortfolios();
        }
    }

    /** The orders of their first {@code onStart} were rejected, because trading was halted. */
    private void restartPortfolios() throws IOException {
        for (final Parameters.Of strategy : parameters.all()) {
            final StrategySlot slot =
                    Objects.requireNonNull(cell.engine().strategies().find(strategy.id()));
            if (slot.portfolio() != null && slot.state() == StrategyState.RUNNING) {
                cell.commands().tell(strategy.name(), StrategyAction.STOP);
                cell.commands().tell(strategy.name(), StrategyAction.START);
            }
        }
    }

    /** Starts each strategy as soon as its instruments have a price. */
    private void start() throws IOException {
        for (final Parameters.Of strategy : List.copyOf(toStart)) {
            if (hasPrices(strategy.context().host())) {
                toStart.remove(strategy);
                parameters.fit(strategy, measurements.cashUnits());
                if (startedNs == 0) {
                    startedNs = nowNs;
                    warmUpEndNs = warmUpEndNs == Long.MAX_VALUE ? nowNs + warmUpNs : warmUpEndNs;
                }
                if (!isWarmingUp && !measurements.hasBegun()) {
                    tradingNs = nowNs;
                    measurements.begin(tradingNs);
                    measure();
                }
                cell.commands().tell(strategy.name(), StrategyAction.START);
            }
        }
    }

    /** A portfolio starts with its first instrument, because others may be listed later. */
    private boolean hasPrices(PortfolioHost strategy) {
        final IntStream legs = IntStream.range(0, strategy.shards().end());
        return strategy.portfolio() == null
                ? legs.allMatch(i -> hasPrice(strategy.shards().get(i)))
                : legs.anyMatch(i -> hasPrice(strategy.shards().get(i)));
    }

    /** A price from before the warm-up and the tested period does not count. */
    private boolean hasPrice(Shard shard) {
        return shard.book().twiceMidTicks() > 0 && shard.book().updatedNs() >= dataFromNs;
    }

    private void measure() {
        if (readiness.canTrade()) {
            measurements.beginBenchmark();
        }
        measurements.sample(nowNs);
    }

    private void sample() {
        sampledNs = nowNs;
        measure();
        readiness.sample(nowNs);
    }

    private void stop() throws IOException {
        if (isStopped) {
            return;
        }
        isStopped = true;
        readiness.sample(nowNs);
        for (final Parameters.Of strategy : parameters.all()) {
            // It may never have started, or may have stopped itself.
            if (Objects.requireNonNull(cell.engine().strategies().find(strategy.id()))
                            .state()
                    != StrategyState.STOPPED) {
                cell.commands().tell(strategy.name(), StrategyAction.STOP);
            }
        }
        toStart.clear();
    }

    /** The data has ended: stops the strategies, and lets orders in flight arrive. */
    Result finish() throws IOException {
        stop();
        cell.readAhead(UpcomingCandles.NONE); // later candles are not part of the test
        cell.advance(nowNs + SETTLED_NS);
        final List<String> warnings = new ArrayList<>(dataWarnings.get());
        notes.addAll(parameters.notes());
        if (isWarmingUp) {
            warnings.add("the data ends during the warm-up: shorten --warm-up, or choose an earlier --from");
        } else if (measurements.hasBegun()) {
            notes.addAll(readiness.notes(tradingNs, tradingNs - startedNs));
        }
        if (gaps > 0) {
            warnings.add("the data has " + (gaps == 1 ? "a gap of " : gaps + " gaps of up to ")
                    + UnitWords.duration(longestGapNs)
                    + ", during which positions stay open at the last price: select a period with --from and --to");
        }
        warnings.addAll(delistings.warnings());
        missingFunding.finish(nowNs, warnings, notes);
        if (selections != null) {
            notes.add(selections.note());
            warnings.addAll(selections.warnings());
        }

        noteEndedData();
        cell.shortfalls().forEach(why -> notes.add("orders without funds were not sent: " + why));
        if (cell.ambiguousCandles() > 0) {
            notes.add(
                    "ambiguous candles: " + cell.ambiguousCandles() + ". Each reached both the stop and the target of a"
                            + " position and was counted as a stop. Add finer data for these periods to resolve them");
        }
        if (cell.liquidations() > 0) {
            notes.add(
                    "liquidations: " + cell.liquidations() + ". The margin balance fell below the maintenance margin");
        }
        cell.closedGates().forEach(why -> warnings.addFirst("the order gateway stopped sending: " + why));
        return measurements.finish(nowNs, parameters.now(), notes, warnings);
    }

    private void noteEndedData() {
        for (int id = 0; id < cell.engine().shards().end(); id++) {
            final Shard shard = cell.engine().shards().find(id);
            if (shard != null
                    && shard.position().lots() != 0
                    && nowNs - shard.book().updatedNs() >= longGapNs) {
                notes.add("the data of " + new ShardLabels(cell.engine()).of(id)
                        + " ends early, while a position is open: it cannot be closed, and is valued at "
                        + (shard.book().isEstimated()
                                ? "an estimate from the other leg of its hedged position"
                                : "its last price"));
            }
        }
    }
}
