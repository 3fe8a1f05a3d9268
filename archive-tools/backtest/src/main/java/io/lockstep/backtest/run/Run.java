package io.lockstep.backtest.run;

import io.lockstep.archivetools.UnitWords;
import io.lockstep.backtest.cell.CandleStep;
import io.lockstep.backtest.cell.Cell;
import io.lockstep.backtest.cell.PaperCell;
import io.lockstep.backtest.data.PastMarket;
import io.lockstep.backtest.result.Days;
import io.lockstep.backtest.result.Equity;
import io.lockstep.backtest.result.Exposure;
import io.lockstep.backtest.result.Recorder;
import io.lockstep.backtest.result.Result;
import io.lockstep.backtest.result.Series;
import io.lockstep.backtest.result.Trade;
import io.lockstep.backtest.result.Trades;
import io.lockstep.codecs.log.StrategyAction;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.feed.MarketData;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.venue.exchange.Latency;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** One plan on its way through a market: a cell, and what is written down of it. */
final class Run {
    private static final long SAMPLE_NS = TimeUnit.SECONDS.toNanos(1);

    /** By then everything that was on its way has arrived, and funding was read. */
    private static final long SETTLED_NS = TimeUnit.SECONDS.toNanos(10);

    /** More than a venue's usual maintenance takes. */
    private static final long LONG_GAP_NS = TimeUnit.HOURS.toNanos(12);

    private final long fromNs;
    private final long longGapNs;
    private final Cell cell;
    private final Recorder recorder;
    private final Worth worth;
    private final Parameters parameters;
    private final long accounts;
    private final Map<String, Long> capitalUnits;
    private final Equity equity;
    private final Exposure exposure = new Exposure();
    private final Days days = new Days();
    private final Map<Shard, Series> prices = new TreeMap<>((a, b) -> Integer.compare(a.shardId(), b.shardId()));
    private final List<String> notes = new ArrayList<>();
    private final List<Parameters.Of> toStart = new ArrayList<>();
    private final Supplier<List<String>> warnings;
    private long startedNs;
    private long sampledNs;
    private long nowNs;
    private int gaps;
    private long longestGapNs;

    /**
     * @param fromNs strategies may start then
     * @param trades takes each trade that ended
     */
    Run(long startNs, long fromNs, PastMarket market, Cell.Opener cells, Plan plan, Consumer<Trade> trades)
            throws IOException {
        this.fromNs = fromNs;
        longGapNs = Math.max(LONG_GAP_NS, 2 * market.pauseNs());
        notes.addAll(market.notes());
        warnings = market::warnings;
        cell = cells.open(
                startNs,
                new PaperCell.Settings(
                        market.instruments(),
                        stopped(plan.cell()),
                        plan.fees(),
                        new Latency(plan.latency(), 1),
                        plan.capitalUnits()),
                plan.strategies());
        recorder = new Recorder(cell.engine(), new Trades(trades));
        cell.attach(recorder, recorder);
        worth = new Worth(cell.engine());
        accounts = plan.cell().shards().stream()
                .mapToInt(CellConfig.Shard::accountId)
                .distinct()
                .count();
        capitalUnits = plan.capitalUnits();
        equity = new Equity(settledUnits());
        final List<Parameters.Of> strategies = new ArrayList<>();
        for (final CellConfig.Strategy each : plan.cell().strategies()) {
            final StrategyContext context = Objects.requireNonNull(
                            cell.engine().strategies().find(each.id()))
                    .context();
            final var strategy = new Parameters.Of(each.id(), each.name(), context);
            strategies.add(strategy);
            prices.put(context.shard(), new Series());
            if (each.start()) {
                toStart.add(strategy);
            }
        }
        parameters = new Parameters(cell, strategies);
        for (final Map.Entry<String, String> parameter : plan.parameters().entrySet()) {
            parameters.set(parameter.getKey(), parameter.getValue());
        }
        notes.addAll(parameters.warnings());
    }

    /** The capital in the asset that money is counted in. */
    private long settledUnits() {
        return accounts * capitalUnits.getOrDefault(worth.asset(), 0L);
    }

    private static CellConfig stopped(CellConfig cell) {
        return new CellConfig(
                cell.instruments(),
                cell.shards(),
                cell.strategies().stream()
                        .map(each -> new CellConfig.Strategy(
                                each.id(),
                                each.name(),
                                each.kind(),
                                each.shardId(),
                                each.otherShardId(),
                                false,
                                each.parameters()))
                        .toList());
    }

    MarketData market() {
        return cell.market();
    }

    /** It is so late, and the market has news: they follow. */
    void advance(long newNowNs) throws IOException {
        if (newNowNs - sampledNs >= SAMPLE_NS) {
            sample();
        }
        if (startedNs != 0 && newNowNs - nowNs >= longGapNs) {
            gaps++;
            longestGapNs = Math.max(longestGapNs, newNowNs - nowNs);
        }
        nowNs = newNowNs;
        cell.advance(nowNs);
        if (nowNs >= fromNs && !toStart.isEmpty()) {
            start();
        }
    }

    /**
     * Plays candles, after {@link #advance} to the time of their step.
     *
     * @param toNs strategies do not see a close at or after this time
     */
    void play(CandleStep step, long toNs) throws IOException {
        cell.trade(step);
        if (step.isOpening()) {
            advance(nowNs);
        } else if (step.closeNs() < toNs) {
            nowNs = Math.max(nowNs, step.closeNs());
            cell.advance(nowNs);
            cell.publish(step);
            if (nowNs >= fromNs && !toStart.isEmpty()) {
                start();
            }
        }
    }

    /** Starts what has a price to go by, of the time that is tested. */
    private void start() throws IOException {
        for (final Parameters.Of strategy : List.copyOf(toStart)) {
            final Shard other = strategy.context().otherShard();
            if (hasPrice(strategy.context().shard()) && (other == null || hasPrice(other))) {
                toStart.remove(strategy);
                final String note = parameters.fit(strategy, settledUnits());
                if (note != null) {
                    notes.add(note);
                }
                cell.commands().tell(strategy.name(), StrategyAction.START);
                if (startedNs == 0) {
                    startedNs = nowNs;
                    equity.begin(worth.capitalUnits(capitalUnits));
                }
            }
        }
    }

    /** One of before the time that is tested does not count. */
    private boolean hasPrice(Shard shard) {
        return shard.book().twiceMidTicks() > 0 && shard.book().updatedNs() >= fromNs;
    }

    private void sample() {
        if (startedNs == 0) {
            return;
        }
        sampledNs = nowNs;
        final long profitUnits = worth.profitUnits();
        equity.on(nowNs, profitUnits);
        exposure.on(nowNs, worth.exposureUnits() / 1e8);
        days.on(
                nowNs,
                profitUnits,
                recorder.trades().count(),
                recorder.dealing().turnover());
        prices.forEach((shard, line) -> {
            if (hasPrice(shard)) {
                line.add(nowNs, shard.book().twiceMidTicks() / 2.0);
            }
        });
    }

    /** The market has ended: strategies are stopped, and what is on its way arrives. */
    Result finish() throws IOException {
        for (final Parameters.Of strategy : parameters.all()) {
            if (!toStart.contains(strategy)) {
                cell.commands().tell(strategy.name(), StrategyAction.STOP);
            }
        }
        final long endNs = nowNs;
        cell.advance(nowNs + SETTLED_NS);
        sample();
        recorder.trades().finish();
        notes.addAll(warnings.get());
        if (gaps > 0) {
            notes.add("the data has " + (gaps == 1 ? "a gap of " : gaps + " gaps of up to ")
                    + UnitWords.duration(longestGapNs)
                    + ", over which positions and old prices are kept: choose a time with --from and --to");
        }
        if (recorder.trades().count() > Trades.KEPT) {
            notes.add("of " + recorder.trades().count() + " trades only the first " + Trades.KEPT + " are listed");
        }
        if (cell.ambiguousCandles() > 0) {
            notes.add(
                    "ambiguous candles: " + cell.ambiguousCandles() + ". Each reached both the stop and the target of a"
                            + " position and was counted as a stop. Add finer data for these periods to resolve them");
        }
        if (cell.liquidations() > 0) {
            notes.add("liquidations: " + cell.liquidations() + ". The margin balance fell below the maintenance margin,"
                    + " and trading in the liquidated instruments was halted");
        }
        cell.closedGates().forEach(why -> notes.add("from then on the order gateway sent nothing: " + why));
        return new Result(
                worth.asset(),
                startedNs,
                endNs,
                worth.money(),
                equity,
                exposure,
                recorder.trades(),
                days,
                recorder.dealing(),
                recorder.funnel(),
                prices.entrySet().stream()
                        .map(each -> new Result.Traded(
                                each.getKey().shardId(),
                                each.getKey().instrument(),
                                each.getValue(),
                                each.getKey().position().lots()))
                        .toList(),
                parameters.now(),
                List.copyOf(notes));
    }
}
