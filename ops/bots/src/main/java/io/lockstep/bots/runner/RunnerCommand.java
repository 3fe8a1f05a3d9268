package io.lockstep.bots.runner;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.lockstep.process.WorkLoop;
import io.lockstep.process.discovery.ServiceKind;
import io.lockstep.process.options.SettingsOptions;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ./lockstep bot runner}. */
@Command(
        name = "runner",
        mixinStandardHelpOptions = true,
        description =
                "Runs the bots that are assigned to this machine, and restarts them, until it is stopped (SIGTERM, Ctrl-C)."
                        + " Without --id it needs an API key with the right run.",
        footer = {
            "",
            "Exit codes: 0 stopped on request (143 or 130 by a signal), 2 wrong settings, 3 stopped by an error (see the log).",
            "All settings with their defaults: ops/config/runner.conf"
        })
public final class RunnerCommand implements Callable<Integer> {
    @Mixin
    private final SettingsOptions settings = new SettingsOptions();

    @Option(
            names = "--name",
            paramLabel = "RUNNER",
            description = "The name to which bots are assigned (default: the host name).")
    private @Nullable String name;

    @Option(
            names = "--id",
            paramLabel = "N",
            description = "Run the deployment's bots, as this entry of deployment.runners.")
    private @Nullable Integer id;

    @Override
    public Integer call() {
        settings.set("name", name);
        settings.set("id", id);
        // The other bot commands log only warnings, but a service's log should show when bots start and stop.
        if (System.getenv("LOCKSTEP_LOG") == null
                && LoggerFactory.getLogger(getClass().getPackageName()) instanceof Logger logger) {
            logger.setLevel(Level.INFO);
        }
        return settings.runRegistered(ServiceKind.RUNNER, (file, all) -> {
            final RunnerConfig config = RunnerConfig.load(file, all);
            settings.set("name", config.name()); // it is also registered under its default name
            return () -> WorkLoop.run("bot runner", () -> new Runner(config));
        });
    }
}
