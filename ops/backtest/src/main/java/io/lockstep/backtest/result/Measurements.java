package io.lockstep.backtest.result;

import io.lockstep.archivetools.figures.Words;
import io.lockstep.archivetools.metrics.BuyAndHold;
import io.lockstep.archivetools.metrics.Days;
import io.lockstep.archivetools.metrics.Dealing;
import io.lockstep.archivetools.metrics.Equity;
import io.lockstep.archivetools.metrics.Exposure;
import io.lockstep.archivetools.metrics.Performance;
import io.lockstep.archivetools.metrics.Trade;
import io.lockstep.archivetools.metrics.Trades;
import io.lockstep.backtest.cell.Cell;
import io.lockstep.backtest.cell.PerExchange;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Observes a cell during a backtest and produces its {@link Result}. */
public final class Measurements {
    private final Cell cell;
    private final EngineState engine;
    private final PerExchange<Map<String, Long>> capitalUnits;
    private final List<Integer> shardIds;
    private final Valuation valuation;
    private final Equity equity;
    private final BuyAndHold buyAndHold;
    private final Exposure exposure = new Exposure();
    private final Days days = new Days();
    private final Recorder recorder;
    private final TradeLabels labels;
    private @Nullable SampleListener samples;
    private long startNs;
    private boolean hasBenchmark;

    /**
     * @param strategies of the cell
     * @param capitalUnits the starting balances of each account, by asset
     * @param trades receives each closed trade
     * @throws IOException if the shards' settlement assets cannot be converted to one asset
     */
    public Measurements(
            Cell cell,
            List<StrategyContext> strategies,
            PerExchange<Map<String, Long>> capitalUnits,
            Consumer<Trade> trades)
            throws IOException {
        this.cell = cell;
        engine = cell.engine();
        this.capitalUnits = capitalUnits;
        shardIds = strategies.stream()
                .map(context -> context.host().shards())
                .flatMap(shards -> IntStream.range(0, shards.end()).mapToObj(shards::get))
                .filter(cell::hasCapital)
                .map(Shard::shardId)
                .distinct()
                .sorted()
                .toList();
        valuation = new Valuation(engine);
        equity = new Equity(cashUnits());
        buyAndHold = new BuyAndHold(valuation, shardIds);
        labels = new TradeLabels(cell, valuation);
        recorder = new Recorder(cell, valuation, days, labels, trades);
        cell.attach(recorder, recorder);
    }

    /** The part of the starting capital of all accounts that is held in the reporting asset. */
    public long cashUnits() {
        return valuation.capitalUnits(
                capitalUnits.map(units -> Map.of(valuation.asset(), units.getOrDefault(valuation.asset(), 0L))),
                cell::hasCapital);
    }

    /** Trading begins. What the strategies proposed before, during the warm-up, is not counted. */
    public void begin(long nowNs) {
        startNs = nowNs;
        recorder.begin();
        equity.begin(nowNs, valuation.capitalUnits(capitalUnits, cell::hasCapital));
    }

    /** Passes on each sample, and keeps all trades and fills. */
    public void reportTo(SampleListener listener) {
        samples = listener;
        labels.keepAll();
        recorder.hedges().keepAll();
        recorder.trades().keepAll();
        recorder.dealing().keepAll();
    }

    /** The benchmark buys at the next sample. Like a strategy that is still warming up, it holds cash until then. */
    public void beginBenchmark() {
        hasBenchmark = true;
    }

    /** While it is set, fills count as the settlement of a delisted instrument. */
    public void setSettling(boolean isSettling) {
        recorder.setSettling(isSettling);
    }

    /** For limit orders that a cell would send only once they are marketable. */
    public void countAllAsTakers() {
        recorder.countAllAsTakers();
    }

    public MarkOuts markOuts() {
        return recorder.markOuts();
    }

    public boolean hasBegun() {
        return startNs != 0;
    }

    /** Records equity and exposure at the current prices. */
    public void sample(long nowNs) {
        if (!hasBegun()) {
            return;
        }
        // A candle that closes at midnight shows the move of the day that has just ended.
        final long periodNs = Math.max(startNs, nowNs - 1);
        final Valuation.Totals totals = valuation.totals();
        equity.on(nowNs, periodNs, totals.profitUnits());
        days.onProfit(periodNs, totals.profitUnits());
        exposure.on(nowNs, totals.exposureUnits() / 1e8);
        recorder.hedges().review();
        if (hasBenchmark) {
            buyAndHold.sample(nowNs, equity.capitalUnits());
        } else {
            buyAndHold.line().add(nowNs, 0);
        }
        if (samples != null) {
            samples.onSample(
                    nowNs,
                    totals.profitUnits(),
                    equity.capitalUnits() + totals.profitUnits(),
                    valuation.openPositions());
        }
    }

    /** @param endNs the time of the last market event */
    public Result finish(long endNs, List<Result.Setting> parameters, List<String> runNotes, List<String> runWarnings) {
        sample(endNs);
        equity.finish();
        final Trades trades = recorder.trades();
        trades.finish();
        recorder.hedges().finish();
        final List<Performance.Traded> markets = shardIds.stream()
                .map(id -> new Performance.Traded(
                        id,
                        engine.shards().get(id).instrument(),
                        valuation.money(id),
                        trades.ofShard(id),
                        buyAndHold.returnOf(id)))
                .toList();
        final List<String> notes = new ArrayList<>(runNotes);
        noteTruncation(notes, "trades", trades.count(), Trades.KEPT);
        noteTruncation(notes, "hedged trades", recorder.hedges().count(), Trades.KEPT);
        noteTruncation(notes, "fills", recorder.dealing().fills(), Dealing.KEPT);
        final List<String> symbols =
                markets.stream().map(each -> each.instrument().symbol()).toList();
        final ProfitRange range = ProfitRange.of(cell, valuation, markets);
        range.note().ifPresent(notes::add);
        noteFees(notes, valuation.money());
        final List<String> warnings = Notes.merge(
                Stream.of(
                                recorder.incidents().warnings(),
                                recorder.hedges().guard().warning(valuation.asset(), cell.hasPlayedCandles()).stream()
                                        .toList(),
                                runWarnings,
                                range.warning(valuation.asset()).stream().toList())
                        .flatMap(List::stream)
                        .toList(),
                symbols);
        return new Result(
                valuation.asset(),
                startNs,
                endNs,
                valuation.money(),
                equity,
                exposure,
                trades,
                days,
                recorder.dealing(),
                recorder.funnel(),
                cell.ambiguousCandles(),
                cell.liquidations(),
                markets,
                buyAndHold.line(),
                parameters,
                Stream.concat(Notes.merge(notes, symbols).stream(), warnings.stream())
                        .toList(),
                warnings,
                recorder.incidents().haltedNs(!cell.closedGates().isEmpty(), endNs),
                range,
                labels,
                recorder.hedges(),
                markOuts().rows(),
                Map.of());
    }

    private void noteFees(List<String> notes, Performance.Money money) {
        final long grossUnits = money.profitUnits() + money.feesUnits();
        if (grossUnits >= 0 && money.feesUnits() > grossUnits) {
            notes.add(
                    "the fees of " + Words.money(money.feesUnits(), valuation.asset()) + " exceed the gross profit of "
                            + Words.money(grossUnits, valuation.asset()) + ": trade less often, or at lower fees");
        }
    }

    private static void noteTruncation(List<String> notes, String what, long count, int kept) {
        if (count > kept) {
            notes.add("only the first " + kept + " of " + count + " " + what
                    + " are listed in JSON; the metrics and CSV files have all");
        }
    }
}
