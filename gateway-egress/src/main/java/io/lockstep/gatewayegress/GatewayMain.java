package io.lockstep.gatewayegress;

import io.lockstep.codecs.Release;
import io.lockstep.process.WorkLoop;
import io.lockstep.process.deployment.Firm;
import io.lockstep.process.deployment.FirmFile;
import io.lockstep.process.deployment.SettingsFile;
import io.lockstep.process.discovery.ServiceKind;
import io.lockstep.process.options.SettingsOptions;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ./lockstep gateway}: runs an order gateway until it is told to stop. */
@Command(
        name = "lockstep gateway",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = "Sends orders to the venue until it is stopped (SIGTERM, Ctrl-C).",
        footer = {
            "",
            "Exit codes: 0 stopped on request (143 or 130 by a signal), 2 invalid settings, 3 stopped by"
                    + " an error (see the log).",
            "All settings with their defaults: ops/config/gateway.conf"
        })
public final class GatewayMain implements Callable<Integer> {
    @Mixin
    private final SettingsOptions settings = new SettingsOptions();

    @Option(
            names = "--id",
            paramLabel = "N",
            description = "This gateway's number (default: the deployment's gateway on this machine, else 1).")
    private @Nullable Integer id;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "Directory for its journals; same as --set data-dir=DIR (default: data/gateway-N).")
    private @Nullable Path dataDir;

    @Option(
            names = "--venue-url",
            paramLabel = "URL",
            description = "URL of the paper venue; same as --set venue-url=URL (default: http://127.0.0.1:20100).")
    private @Nullable String venueUrl;

    @Option(
            names = "--live",
            description = "Trade real money, at the exchange itself. Asks for a typed confirmation, unless the setting"
                    + " i-understand-this-trades-real-money is true.")
    private boolean live;

    public static void main(String[] args) {
        System.exit(new CommandLine(new GatewayMain()).execute(args));
    }

    @Override
    public Integer call() {
        settings.set("id", id);
        settings.set("data-dir", dataDir);
        settings.set("venue-environment", live ? GatewayConfig.Environment.LIVE : null);
        settings.set("venue-url", venueUrl);
        return settings.runRegistered(ServiceKind.GATEWAY, (file, all) -> {
            final GatewayConfig config = GatewayConfig.load(file, all);
            if (file != null && FirmFile.cellOf(file) != null) {
                Firm.load(FirmFile.withoutCell(file)).requireDisjointCells();
            }
            final String refusal = LiveConsent.refusal(config, live, LiveConsent::askAtTerminal);
            if (refusal != null) {
                throw new IllegalArgumentException(refusal);
            }
            final Path deployment = SettingsFile.ifDeployment(file);
            final Supplier<GatewayConfig> latest =
                    deployment == null ? () -> config : AddedAccounts.following(deployment, all);
            return () -> WorkLoop.run("gateway", () -> new OrderGateway(config, latest));
        });
    }
}
