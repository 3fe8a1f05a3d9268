package io.lockstep.marketfiles.command;

import io.lockstep.codecs.Release;
import io.lockstep.gatewayingress.feed.file.RecordingName;
import io.lockstep.marketfiles.MarketFiles;
import io.lockstep.marketfiles.check.Check;
import io.lockstep.marketfiles.events.EventSource;
import io.lockstep.marketfiles.events.MarketFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code ./lockstep data check}. */
@Command(
        name = "check",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        header = "Validates market data files, and reports their content, detected layout and warnings.",
        footer = {
            "",
            "Example: lockstep data check BTCUSDT-1m-2024-01.zip",
            "",
            "Exit codes: 0 no warnings, 1 warnings, 2 a file cannot be read."
        })
final class CheckCommand implements Callable<Integer> {
    @Parameters(
            paramLabel = "FILE",
            arity = "1..*",
            description = "Files, folders, or quoted patterns such as 'data/*.zip'.")
    @SuppressWarnings("NullAway.Init")
    private List<String> names;

    @Mixin
    private SymbolArgument symbol = new SymbolArgument();

    @Mixin
    private ReadArguments arguments = new ReadArguments();

    @Option(names = "--json", description = "Print a JSON object for each file.")
    private boolean json;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Override
    public Integer call() {
        final PrintWriter out = spec.commandLine().getOut();
        int exitCode = 0;
        try {
            final List<Path> paths = MarketFiles.paths(names);
            final boolean hasRecordings = paths.stream().anyMatch(RecordingName::isMarket);
            for (final Path path : paths) {
                // A recording's trading rules are checked with it.
                if (!hasRecordings || !RecordingName.isExchangeInfo(path)) {
                    exitCode = Math.max(exitCode, check(path, out));
                }
            }
        } catch (IOException e) {
            exitCode = fail(e);
        }
        out.flush();
        return exitCode;
    }

    private int fail(IOException e) {
        spec.commandLine().getErr().println("lockstep data check: " + MarketFiles.message(e));
        return 2;
    }

    private int check(Path path, PrintWriter out) {
        int exitCode = 0;
        try {
            for (final MarketFile file :
                    MarketFiles.find(path, arguments.options().withSymbol(symbol.name))) {
                final Check check = read(file);
                out.println(json ? CheckReport.json(file, check) : CheckReport.text(file, check));
                exitCode = Math.max(exitCode, check.findings().isEmpty() ? 0 : 1);
            }
        } catch (IOException e) {
            exitCode = fail(e);
        }
        return exitCode;
    }

    private static Check read(MarketFile file) throws IOException {
        try (EventSource source = MarketFiles.merge(List.of(file));
                ProgressLine progress = new ProgressLine()) {
            return new Check(source, progress);
        }
    }
}
