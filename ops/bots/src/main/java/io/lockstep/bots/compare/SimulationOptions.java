package io.lockstep.bots.compare;

import io.lockstep.backtest.FillArguments;
import io.lockstep.backtest.cell.BacktestWorkers;
import io.lockstep.bots.run.BotSettings;
import io.lockstep.python.BotException;
import io.lockstep.python.BotProcess;
import io.lockstep.python.BotSpec;
import io.lockstep.python.FreqtradeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that drift reports and shadows share. */
final class SimulationOptions {
    @Mixin
    final FillArguments fills = new FillArguments();

    @Option(
            names = "--worker",
            paramLabel = "FILE.py",
            description = "Run the calculations that a jar requests with the functions of this Python file.")
    private @Nullable Path worker;

    @Option(names = FreqtradeConfig.OPTION, paramLabel = "FILE", description = FreqtradeConfig.HELP)
    @Nullable
    Path freqtradeConfig;

    /** Null without the option. */
    @Nullable
    BacktestWorkers startWorkers(Consumer<String> warnings) throws IOException {
        return worker == null ? null : new BacktestWorkers(worker, 1, warnings);
    }

    /** @param source a Python file, or a folder with bot.py */
    BotProcess startBot(Path source) throws BotException {
        return Files.isDirectory(source)
                ? BotProcess.startIn(source, "bot.py", freqtradeConfig)
                : BotProcess.start(source, freqtradeConfig);
    }

    /**
     * A bot's declaration with the given values as its defaults.
     *
     * @param barNs replaces the length of a single time frame
     */
    static BotSpec configure(BotSpec spec, BotSettings settings, long barNs) {
        final List<BotSpec.Param> params = new ArrayList<>(spec.params());
        settings.params().forEach((index, value) -> {
            final BotSpec.Param param = params.get(index);
            params.set(
                    index,
                    new BotSpec.Param(
                            param.name(), param.isDecimal(), value, param.min(), param.max(), param.choices()));
        });
        final List<BotSpec.Timeframe> frames = spec.timeframes().stream()
                .map(each -> spec.timeframes().size() == 1 && barNs > 0
                        ? new BotSpec.Timeframe(barNs, each.warmup(), each.keep())
                        : each)
                .toList();
        return new BotSpec(
                spec.name(),
                spec.symbols(),
                spec.symbolsLocation(),
                spec.capital(),
                spec.fees(),
                frames,
                params,
                spec.callbacks(),
                spec.protocol(),
                spec.hasColumns(),
                spec.freqtrade(),
                spec.pairList(),
                spec.depth());
    }
}
