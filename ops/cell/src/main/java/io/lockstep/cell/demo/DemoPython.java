package io.lockstep.cell.demo;

import io.lockstep.bots.run.BotDefinition;
import io.lockstep.bots.run.BotSettings;
import io.lockstep.cell.Cell;
import io.lockstep.cell.PythonService;
import io.lockstep.codecs.Unit;
import io.lockstep.gatewayingress.command.BotRegistry;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.command.Commands;
import io.lockstep.gatewayingress.command.HistorySource;
import io.lockstep.python.BotProcess;
import io.lockstep.python.FreqtradeConfig;
import io.lockstep.python.calc.WorkerPool;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The Python code of a demo.
 *
 * @param worker the file of {@code lockstep calc}
 */
record DemoPython(@Nullable Bot bot, @Nullable Path worker) {
    static final DemoPython NONE = new DemoPython(null, null);

    /** @param options of {@code lockstep bot run} */
    record Bot(Path file, BotDefinition definition, List<String> options) {}

    /** The demo's options for it. */
    static final class Options {
        @Option(
                names = "--bot",
                paramLabel = "FILE.py",
                description = "Run only this Python bot: ops/docs/strategies/python-live.md.")
        private @Nullable Path bot;

        @Option(
                names = "--timeframe",
                paramLabel = "DURATION",
                description = "With --bot: replace its time frame, such as 1h by 2s, to see it trade sooner.")
        private @Nullable String timeframe;

        @Option(
                names = "--worker",
                paramLabel = "FILE.py",
                description = "With --strategy-jar: run its calculations with the functions of this Python file.")
        private @Nullable Path worker;

        @Option(names = FreqtradeConfig.OPTION, paramLabel = "FILE", description = FreqtradeConfig.HELP)
        private @Nullable Path freqtradeConfig;

        boolean hasBot() {
            return bot != null;
        }

        /** Loads the files, so that an error in them ends the demo before a cell is started. */
        DemoPython load(Map<String, String> parameters, boolean hasJar) throws IOException {
            if (bot == null && timeframe != null) {
                throw new IOException("--timeframe needs --bot");
            } else if (bot == null && freqtradeConfig != null) {
                throw new IOException(FreqtradeConfig.OPTION + " needs --bot");
            } else if (worker != null && !hasJar) {
                throw new IOException("--worker needs --strategy-jar");
            } else if (worker != null) {
                new WorkerPool(worker, 1, Duration.ZERO, _ -> {}).close();
            }
            return new DemoPython(bot == null ? null : load(bot, parameters), worker);
        }

        private Bot load(Path file, Map<String, String> parameters) throws IOException {
            try (BotProcess process = BotProcess.start(file, freqtradeConfig)) {
                BotSettings.of(process.spec(), parameters, Map.of());
                final List<String> options = new ArrayList<>(List.of("--offline"));
                parameters.forEach((name, value) -> options.addAll(List.of("--param", name + "=" + value)));
                if (timeframe != null) {
                    options.addAll(List.of("--timeframe", timeframe));
                }
                if (freqtradeConfig != null) {
                    options.addAll(List.of(FreqtradeConfig.OPTION, freqtradeConfig.toString()));
                }
                return new Bot(file, BotDefinition.of(process.spec(), null, timeframe), options);
            }
        }
    }

    /** The demo warms a bot up itself, because the prices of its market are not those of the history cache. */
    List<PythonService> start(Cell cell, Commands commands, HistorySource history, Consumer<String> events)
            throws IOException {
        final List<PythonService> services = new ArrayList<>();
        if (bot != null) {
            final BotRegistry registry = new BotRegistry(commands);
            final BotDefinition definition = bot.definition();
            final CellConfig.Strategy strategy =
                    registry.define(definition.name(), definition.kind(), definition.shards(registry, List.of()));
            registry.warmUp(strategy, history).forEach(events);
            if (definition.shortestBarNs() > TimeUnit.MINUTES.toNanos(1)) {
                events.accept(definition.name() + " decides when its bars of "
                        + Unit.NANOSECONDS.format(definition.shortestBarNs())
                        + " close. To see it trade sooner, add --timeframe 2s");
            }
            services.add(PythonService.bot(PythonService.Target.of(cell), "bot", bot.file(), bot.options(), events));
        }
        if (worker != null) {
            services.add(PythonService.calc(PythonService.Target.of(cell), worker, List.of(), events));
        }
        return services;
    }
}
