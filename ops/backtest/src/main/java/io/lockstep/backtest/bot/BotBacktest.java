package io.lockstep.backtest.bot;

import io.lockstep.archivetools.metrics.Trade;
import io.lockstep.backtest.data.PastMarket;
import io.lockstep.backtest.page.PriceHistory;
import io.lockstep.backtest.result.Result;
import io.lockstep.backtest.result.SampleListener;
import io.lockstep.backtest.run.Backtest;
import io.lockstep.backtest.run.ExternalStrategy;
import io.lockstep.backtest.run.Plan;
import io.lockstep.python.BotException;
import io.lockstep.python.BotProcess;
import io.lockstep.python.BotSpec;
import io.lockstep.python.Indicator;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Backtests the bot of a file. Each backtest has a fresh Python process, so the trials of a search cannot affect each other. */
public final class BotBacktest implements ExternalStrategy {
    private final Path file;
    private final @Nullable Path freqtradeConfig;
    private final BotSpec spec;
    private final BarCollector collector = new BarCollector();

    /** The process that reported the spec, until the first backtest takes it. */
    private @Nullable BotProcess unused;

    /** Starts a process, which exits with this one if no backtest follows. */
    public BotBacktest(Path file, @Nullable Path freqtradeConfig) throws BotException {
        this.file = file;
        this.freqtradeConfig = freqtradeConfig;
        final BotProcess first = BotProcess.start(file, freqtradeConfig);
        spec = first.spec();
        unused = first;
    }

    public BotSpec spec() {
        return spec;
    }

    @Override
    public Strategy create(String kind, StrategyContext context) {
        return new PythonStrategy(context, spec, Decider.NONE);
    }

    private synchronized @Nullable BotProcess takeUnused() {
        final BotProcess first = unused;
        unused = null;
        return first;
    }

    @Override
    public Result play(
            PastMarket market, Plan plan, Backtest.Span span, Consumer<Trade> trades, Backtest.Progress progress)
            throws IOException {
        final BotProcess first = takeUnused();
        try (BotProcess bot = first == null ? BotProcess.start(file, freqtradeConfig) : first) {
            if (!bot.spec().equals(spec)) {
                throw new BotException(file + " has changed during the search: run it again");
            }
            if (spec.hasColumns()) {
                collector.bars(market, withNumbers(plan), span, spec).sendTo(bot);
            }
            final Result result;
            if (ReadAhead.suits(spec)) {
                final ReadAhead.Player player = (sender, checkStopped) ->
                        play(market, plan.reportingTo(null), span, sender, _ -> {}, (_, _, _) -> checkStopped.run());
                try (ReadAhead ahead = new ReadAhead(bot, player)) {
                    result = play(market, plan, span, ahead, trades, progress);
                }
            } else {
                result = play(market, plan, span, new Decider.Direct(bot), trades, progress);
            }
            final List<String> warnings = bot.endBacktest();
            final Map<Integer, List<Indicator>> indicators =
                    plan.samples() == null || plan.samples().equals(SampleListener.NONE)
                            ? Map.of()
                            : indicators(bot, plan, result, market);
            bot.finish();
            return result.with(
                    result.parameters().stream().map(this::withChoice).toList(), warnings, indicators);
        } catch (BotFailure e) {
            throw e.reason();
        }
    }

    private static Map<Integer, List<Indicator>> indicators(BotProcess bot, Plan plan, Result result, PastMarket market)
            throws BotException {
        final long periodNs = PriceHistory.intervalNs(
                result.toNs() - result.fromNs(), market.instruments().size());
        final List<Integer> shardIds = plan.cell().strategies().getFirst().shardIds();
        final Map<Integer, List<Indicator>> byShard = new HashMap<>();
        for (int leg = 0; leg < shardIds.size(); leg++) {
            byShard.put(shardIds.get(leg), Indicator.request(bot, leg, periodNs));
        }
        return byShard;
    }

    private Result.Setting withChoice(Result.Setting setting) {
        return spec.params().stream()
                .filter(param ->
                        param.name().equals(setting.name()) && !param.choices().isEmpty())
                .map(param -> param.choices().get(Integer.parseInt(setting.value())))
                .map(choice -> new Result.Setting(setting.strategy(), setting.name(), choice))
                .findFirst()
                .orElse(setting);
    }

    private Plan withNumbers(Plan plan) {
        final Map<String, String> parameters = new LinkedHashMap<>(plan.parameters());
        spec.params().forEach(param -> parameters.computeIfPresent(param.name(), (_, text) -> param.asNumber(text)));
        return plan.with(parameters);
    }

    private Result play(
            PastMarket market,
            Plan plan,
            Backtest.Span span,
            Decider decider,
            Consumer<Trade> trades,
            Backtest.Progress progress)
            throws IOException {
        final Plan running = withNumbers(plan).with((_, context) -> new PythonStrategy(context, spec, decider));
        return Backtest.play(market, List.of(running), span, trades, progress).getFirst();
    }
}
