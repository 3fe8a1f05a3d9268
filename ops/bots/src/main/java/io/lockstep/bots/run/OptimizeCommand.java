package io.lockstep.bots.run;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.codecs.Release;
import io.lockstep.python.FreqtradeConfig;
import io.lockstep.python.Python;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ./lockstep bot optimize}, which passes its options to {@code lockstep.optimize}. */
@Command(
        name = "optimize",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        header = "Searches the parameters of a bot or a Freqtrade strategy, and tests them out of sample.",
        description =
                "Needs Optuna and cloudpickle. Options after -- are those of backtest, such as --from and --fees.",
        footer = {
            "",
            "Example: lockstep bot optimize S.py --freqtrade-config config.json --source user_data/data --spaces buy,roi --save -- --from 2024-01-01",
            "",
            "Exit codes: 0 the best trial has a trade, 1 it has none, 2 invalid options, or an error in the bot."
        })
public final class OptimizeCommand implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "FILE.py", description = "The bot. FILE.py:CLASS selects one of several.")
    private String file = "";

    @Parameters(index = "1..*", paramLabel = "OPTION", description = "After --, further options of backtest.")
    private List<String> backtestOptions = new ArrayList<>();

    @Option(names = FreqtradeConfig.OPTION, paramLabel = "FILE", description = FreqtradeConfig.HELP)
    private @Nullable String freqtradeConfig;

    @Option(
            names = "--source",
            paramLabel = "PATH",
            description = "Market data; may be repeated (default: the history cache).")
    private List<String> sources = new ArrayList<>();

    @Option(
            names = "--spaces",
            split = ",",
            paramLabel = "SPACE",
            description =
                    "Of a Freqtrade strategy: buy, sell, roi, stoploss, trailing, trades, protection, default or all (default: its own parameters).")
    private List<String> spaces = new ArrayList<>();

    @Option(
            names = {"--param", "--set"},
            paramLabel = "NAME=VALUES",
            description =
                    "A parameter's bounds 5..50, with a step 5..50..5, a list 5,10, or a constant. May be repeated.")
    private Map<String, String> parameters = new LinkedHashMap<>();

    @Option(
            names = "--objective",
            paramLabel = "NAME",
            description =
                    "sharpe, sortino, calmar, profit, profit_less_drawdown, profit_factor, expectancy, hourly_return, or FILE.py:NAME (default: sharpe).")
    private @Nullable String objective;

    @Option(names = "--trials", paramLabel = "N", description = "The number of backtests (default: 100).")
    private @Nullable Integer trials;

    @Option(names = "--folds", paramLabel = "N", description = "The number of out-of-sample periods (default: 4).")
    private @Nullable Integer folds;

    @Option(names = "--min-trades", paramLabel = "N", description = "A trial with fewer closed trades ranks last.")
    private @Nullable Integer minTrades;

    @Option(names = "--jobs", paramLabel = "N", description = "Parallel trials (default: all cores).")
    private @Nullable Integer jobs;

    @Option(names = "--seed", paramLabel = "N", description = "The sampler's seed (default: 0).")
    private @Nullable Integer seed;

    @Option(names = "--storage", paramLabel = "FILE", description = "Keep the trials here, and resume from them.")
    private @Nullable String storage;

    @Option(
            names = "--save",
            description = "Write the best values to a Freqtrade strategy's parameter file. An old one is kept as .bak.")
    private boolean saves;

    @Option(names = "--json", description = "Print the result as one JSON object.")
    private boolean isJson;

    @Override
    public Integer call() throws IOException, InterruptedException {
        final Map<String, @Nullable Object> options = new LinkedHashMap<>();
        options.put("bot", file);
        options.put("options", backtestOptions);
        options.put("freqtrade_config", freqtradeConfig);
        options.put("source", sources);
        options.put("spaces", spaces);
        options.put("params", parameters);
        options.put("objective", objective);
        options.put("trials", trials);
        options.put("folds", folds);
        options.put("min_trades", minTrades);
        options.put("jobs", jobs);
        options.put("seed", seed);
        options.put("storage", storage);
        options.put("save", saves);
        options.put("json", isJson);
        final ProcessBuilder optimize =
                Python.command("lockstep.research.command", new ObjectMapper().writeValueAsString(options));
        final String home = System.getProperty("lockstep.home");
        if (home != null) {
            optimize.environment().put("LOCKSTEP_HOME", home); // the trials run on this engine
        }
        return Python.start(optimize.inheritIO()).waitFor();
    }
}
