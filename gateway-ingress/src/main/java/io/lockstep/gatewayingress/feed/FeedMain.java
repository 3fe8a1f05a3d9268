package io.lockstep.gatewayingress.feed;

import io.lockstep.codecs.Release;
import io.lockstep.codecs.venue.ExchangeNames;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.process.WorkLoop;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.Mode;
import io.lockstep.process.deployment.SelectedInstruments;
import io.lockstep.process.deployment.SelectedInstruments.Entry;
import io.lockstep.process.deployment.SettingsFile;
import io.lockstep.process.discovery.ServiceKind;
import io.lockstep.process.options.SettingsOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ./lockstep feed}: brings market data into the log until it is told to stop. */
@Command(
        name = "lockstep feed",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = {
            "Publishes market data to the cluster until it is stopped (SIGTERM, Ctrl-C).",
            "Retries until the venue responds."
        },
        footer = {
            "",
            "Exit codes: 0 stopped on request (143 or 130 by a signal), 2 invalid settings or source, 3"
                    + " stopped by an error (see the log).",
            "All settings with their defaults: ops/config/feed.conf, live.conf, cell.conf"
        })
public final class FeedMain implements Callable<Integer> {
    @Mixin
    private final SettingsOptions settings = new SettingsOptions();

    @Option(
            names = "--id",
            paramLabel = "N",
            description =
                    "This feed's number; same as --set source-id=N (default: the deployment's feed on this machine, else 1).")
    private @Nullable Integer id;

    @Option(
            names = "--cell",
            paramLabel = "FILE",
            description =
                    "The cell file (default: the deployment file, else ops/config/cell.conf). Instruments that are added to it are published without a restart.")
    private @Nullable Path cell;

    @Option(
            names = "--source",
            paramLabel = "SOURCE",
            completionCandidates = ExchangeNames.class,
            description =
                    "${COMPLETION-CANDIDATES}, http://HOST:PORT (a paper venue), synthetic or file:PATH[,PATH…]; same as --set"
                            + " source=SOURCE (default: http://127.0.0.1:20100).")
    private @Nullable String source;

    @Option(
            names = "--speed",
            paramLabel = "N|max",
            description = "Speed of a synthetic or recorded market: 1 is as recorded, max as fast as possible; same as"
                    + " --set speed=N (default: 1).")
    private @Nullable String speed;

    public static void main(String[] args) {
        System.exit(new CommandLine(new FeedMain()).execute(args));
    }

    @Override
    public Integer call() {
        settings.set("source-id", id);
        settings.set("source", source);
        settings.set("speed", speed);
        return settings.runRegistered(ServiceKind.FEED, (file, all) -> {
            final FeedConfig config = FeedConfig.load(file, all);
            cell = cell == null ? SettingsFile.ifDeployment(file) : cell;
            final List<InstrumentKey> keys = instruments();
            final boolean isLive = file != null
                    && Deployment.isStrict(file)
                    && Deployment.load(file).environment() == Mode.LIVE;
            if (isLive) {
                FeedOrigin.requireExchange(config, keys);
            }
            final Supplier<List<InstrumentKey>> listed =
                    cell == null ? () -> keys : AppliedFile.of(cell, this::instruments);
            final Supplier<List<Entry>> selected = selected(SettingsFile.ifDeployment(file));
            final Supplier<List<InstrumentKey>> known = () -> withSelected(listed.get(), selected.get());
            final Supplier<Set<Integer>> released = () -> released(listed.get(), selected.get());
            final Supplier<FeedConfig> current =
                    file == null ? () -> config : AppliedFile.of(file, () -> FeedConfig.load(file, all));
            final CellSubscriptions.Inputs inputs = new CellSubscriptions.Inputs(known, released, current);
            return () -> WorkLoop.run("feed", () -> new FeedProcess(config, inputs, isLive));
        });
    }

    private static Supplier<List<Entry>> selected(@Nullable Path deploymentFile) {
        if (deploymentFile == null) {
            return List::of;
        }
        final SelectedInstruments file = SelectedInstruments.of(Deployment.load(deploymentFile));
        return new ChangedFile<>(file.file(), file::read);
    }

    private static List<InstrumentKey> withSelected(List<InstrumentKey> listed, List<Entry> selected) {
        return Stream.concat(
                        listed.stream(),
                        selected.stream().map(each -> new InstrumentKey(each.id(), each.venue(), each.symbol())))
                .distinct()
                .toList();
    }

    /** An instrument that the cell file lists is never released. */
    private static Set<Integer> released(List<InstrumentKey> listed, List<Entry> selected) {
        return selected.stream()
                .filter(each -> each.isReleased() && listed.stream().noneMatch(key -> key.instrumentId() == each.id()))
                .map(Entry::id)
                .collect(Collectors.toSet());
    }

    private List<InstrumentKey> instruments() {
        return CellConfig.instruments(cell).stream()
                .map(CellConfig.Instrument::key)
                .toList();
    }
}
