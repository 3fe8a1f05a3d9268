package io.lockstep.venue;

import com.typesafe.config.Config;
import io.lockstep.codecs.Release;
import io.lockstep.codecs.venue.ExchangeNames;
import io.lockstep.gatewayingress.feed.AppliedFile;
import io.lockstep.gatewayingress.feed.ChangedFile;
import io.lockstep.gatewayingress.feed.LiveFeeds;
import io.lockstep.process.WorkLoop;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.PriceSource;
import io.lockstep.process.deployment.SelectedInstruments;
import io.lockstep.process.deployment.SettingsFile;
import io.lockstep.process.options.SettingsOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ./lockstep venue-simulator}: runs a paper venue until it is told to stop. */
@Command(
        name = "lockstep venue-simulator",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        subcommands = {TransferCommand.Deposit.class, TransferCommand.Withdraw.class},
        description = {
            "Runs a paper venue with the protocols of Binance spot, Binance USD-M, OKX and Bybit, until it is stopped"
                    + " (SIGTERM, Ctrl-C). Client libraries for these work with it when their addresses are changed to"
                    + " those that it prints. It plays a market, matches orders against it and keeps a ledger, from which"
                    + " it continues after a restart.",
            "",
            "Every API key is an account, and its signature is not checked, unless the settings give it a key."
                    + " Its status port serves the injected faults and the ledger:",
            "",
            "  curl http://127.0.0.1:20102/admin/faults",
            "  curl -X POST http://127.0.0.1:20102/admin/faults?event-dropped=9000",
            "  curl http://127.0.0.1:20102/admin/ledger",
            ""
        },
        footer = {
            "",
            "Exit codes: 0 stopped on request (143 or 130 by a signal), 2 invalid settings or source, 3"
                    + " stopped by an error (see the log).",
            "All settings with their defaults: ops/config/venue.conf, live.conf"
        })
public final class VenueMain implements Callable<Integer> {
    @Mixin
    private final SettingsOptions settings = new SettingsOptions();

    @Option(
            names = "--port",
            paramLabel = "N",
            description = "Port for REST and WebSocket clients; same as --set port=N (default: 20100).")
    private @Nullable Integer port;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "Directory for its ledger; same as --set data-dir=DIR (default: data/venue).")
    private @Nullable Path dataDir;

    @Option(
            names = "--source",
            completionCandidates = ExchangeNames.class,
            paramLabel = "SOURCE",
            description =
                    "The market: synthetic, file:PATH[,PATH…], ${COMPLETION-CANDIDATES}; same as --set source=SOURCE (default:"
                            + " synthetic).")
    private @Nullable String source;

    @Option(
            names = "--symbols",
            paramLabel = "SYMBOL[,SYMBOL…]",
            description = "Symbols of a live market: BTCUSDT, spot:BTCUSDT or usdm:BTCUSDT; same as --set symbols=[…]"
                    + " (default: BTCUSDT,ETHUSDT).")
    private @Nullable String symbols;

    @Option(
            names = "--speed",
            paramLabel = "N|max",
            description =
                    "Speed of the market: 1 is as recorded, max as fast as possible; same as --set speed=N (default: 1).")
    private @Nullable String speed;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Random seed of a synthetic market; same as --set seed=N (default: 1).")
    private @Nullable Long seed;

    @Option(
            names = "--start",
            paramLabel = "WHEN",
            description =
                    "When the market starts: at-once, or with the first listener; same as --set start=WHEN (default:"
                            + " at-once).")
    private @Nullable String start;

    @Option(
            names = "--fault",
            paramLabel = "NAME=PPM",
            description =
                    "Rate of a deliberate fault, in parts per million; may be repeated. Names: ops/config/venue.conf.")
    private List<String> faults = new ArrayList<>();

    public static void main(String[] args) {
        System.exit(new CommandLine(new VenueMain()).execute(args));
    }

    @Override
    public Integer call() {
        settings.set("port", port);
        settings.set("data-dir", dataDir);
        settings.set("source", source);
        settings.set("symbols", symbols == null ? null : "[\"" + symbols.replace(",", "\",\"") + "\"]");
        settings.set("speed", speed);
        settings.set("seed", seed);
        settings.set("start", start);
        faults.forEach(fault -> settings.add("faults.ppm." + fault));
        return settings.runService((file, all) -> {
            final VenueConfig config = VenueConfig.load(file, all);
            if (file != null && SettingsFile.read(file).isDeployment()) {
                final Deployment deployment = Deployment.load(file);
                final boolean isLasting = deployment.isSynthetic()
                        || config.markets().values().stream().anyMatch(market -> LiveFeeds.isLive(market.source()));
                final SelectedInstruments selected = SelectedInstruments.of(deployment);
                final Supplier<Config> pairs = new ChangedFile<>(selected.file(), selected::content);
                final AppliedFile applied = new AppliedFile(file);
                return () -> WorkLoop.run("venue-simulator", () -> {
                    new PriceSource(deployment).recordIfUnknown();
                    return new DeployedVenue(
                            config,
                            isLasting,
                            () -> applied.settings().content().withFallback(pairs.get()),
                            () -> applied.settings().inPlaceOf(file, () -> VenueConfig.load(file, all)));
                });
            }
            return () -> WorkLoop.run("venue-simulator", () -> new VenueProcess(config));
        });
    }
}
