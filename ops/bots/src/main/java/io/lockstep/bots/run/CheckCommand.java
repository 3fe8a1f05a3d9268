package io.lockstep.bots.run;

import io.lockstep.codecs.Release;
import io.lockstep.python.FreqtradeConfig;
import io.lockstep.python.Python;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ./lockstep bot check}. */
@Command(
        name = "check",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        header = "Imports a bot or a Freqtrade strategy, and reports whether it can run.",
        description =
                "Lists each feature of a Freqtrade strategy as supported, different or unsupported. Needs no cell and no data.",
        footer = {
            "",
            "Example: lockstep bot check MyStrategy.py --freqtrade-config config.json",
            "",
            "Exit codes: 0 it can run, 1 an unsupported feature would change its trades, 2 it could not be loaded."
        })
public final class CheckCommand implements Callable<Integer> {
    @Parameters(paramLabel = "FILE.py", description = "The bot. FILE.py:CLASS selects one of several.")
    private Path file = Path.of("");

    @Option(names = FreqtradeConfig.OPTION, paramLabel = "FILE", description = FreqtradeConfig.HELP)
    private @Nullable Path freqtradeConfig;

    @Option(names = "--json", description = "Print the result as one JSON object.")
    private boolean isJson;

    @Override
    public Integer call() throws IOException, InterruptedException {
        final ProcessBuilder check = Python.command(
                "lockstep.runtime.check",
                isJson ? "json" : "text",
                file.toString(),
                freqtradeConfig == null ? "" : freqtradeConfig.toString());
        return Python.start(check.inheritIO()).waitFor();
    }
}
