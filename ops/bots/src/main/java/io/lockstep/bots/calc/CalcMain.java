package io.lockstep.bots.calc;

import io.lockstep.codecs.Release;
import io.lockstep.process.WorkLoop;
import io.lockstep.process.discovery.ServiceKind;
import io.lockstep.process.options.SettingsOptions;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ./lockstep calc}. */
@Command(
        name = "lockstep calc",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = {
            "Runs the calculations that Java strategies request on a pool of Python workers, and writes the results into the log,"
                    + " until it is stopped (SIGTERM, Ctrl-C). If several instances run, the first result counts."
        },
        footer = {
            "",
            "Example: lockstep calc --worker model.py --workers 4",
            "",
            "Exit codes: 0 stopped on request, 2 invalid settings or the file cannot be loaded, 3 stopped by an error (see the log).",
            "All settings with their defaults: ops/config/calc.conf"
        })
public final class CalcMain implements Callable<Integer> {
    @Mixin
    private final SettingsOptions settings = new SettingsOptions();

    @Option(
            names = "--worker",
            paramLabel = "FILE.py",
            description = "The Python file, with one function for each calculation.")
    private @Nullable Path worker;

    @Option(names = "--workers", paramLabel = "N", description = "The number of Python processes (default: 2).")
    private @Nullable Integer workers;

    public static void main(String[] args) {
        System.exit(new CommandLine(new CalcMain()).execute(args));
    }

    @Override
    public Integer call() {
        settings.set("worker", worker);
        settings.set("workers", workers);
        return settings.runRegistered(ServiceKind.CALC, (file, overrides) -> {
            final CalcConfig config = CalcConfig.load(file, overrides);
            return () -> WorkLoop.run("calc", () -> new CalcProcess(config));
        });
    }
}
