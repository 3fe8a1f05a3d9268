package io.lockstep.firmrisk;

import io.lockstep.codecs.Release;
import io.lockstep.process.WorkLoop;
import io.lockstep.process.discovery.ServiceKind;
import io.lockstep.process.options.SettingsOptions;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ./lockstep risk}. */
@Command(
        name = "lockstep risk",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description =
                "Enforces limits on exposure and loss across all cells of a deployment, until it is stopped (SIGTERM, Ctrl-C). It"
                        + " grants each cell a budget that expires; without one, a cell only reduces positions.",
        subcommands = RiskStatusCommand.class,
        footer = {
            "",
            "Exit codes: 0 stopped on request (143 or 130 by a signal), 2 invalid settings, 3 stopped by an error (see the log).",
            "All settings with their defaults: ops/config/risk.conf"
        })
public final class RiskMain implements Callable<Integer> {
    @Mixin
    private final SettingsOptions settings = new SettingsOptions();

    @Option(
            names = "--id",
            paramLabel = "N",
            description = "This process's id in deployment.risk (default: the one on this machine).")
    private @Nullable Integer id;

    public static void main(String[] args) {
        System.exit(new CommandLine(new RiskMain()).execute(args));
    }

    @Override
    public Integer call() {
        settings.set("id", id);
        return settings.runRegistered(ServiceKind.RISK, (file, overrides) -> {
            final RiskConfig config = RiskConfig.load(file, overrides);
            final LimitsEndpoint limits = new LimitsEndpoint(Objects.requireNonNull(file), overrides, config.policy());
            return () -> WorkLoop.run("risk", () -> new RiskService(config, limits));
        });
    }
}
