package io.lockstep.cell.deploy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.lockstep.archivetools.text.JsonOutput;
import io.lockstep.archivetools.text.TextTable;
import io.lockstep.codecs.Release;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.deployment.Project;
import io.lockstep.process.discovery.CellLookup;
import io.lockstep.process.discovery.RegisteredProcess;
import io.lockstep.process.discovery.Registry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code ./lockstep discover}. */
@Command(
        name = "lockstep discover",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = "Lists the cells that are registered at ZooKeeper, and their running processes.",
        footer = {
            "",
            "Example: lockstep discover prod --zookeeper 10.0.0.9:2181 --json",
            "",
            "Exit codes: 0 listed, 1 ZooKeeper does not respond or CELL is not registered, 2 invalid options or settings."
        })
public final class DiscoverMain implements Callable<Integer> {
    private record Listing(List<Cell> cells) {}

    private record Cell(String name, List<RegisteredProcess> processes) {}

    @Parameters(arity = "0..1", paramLabel = "CELL", description = "The name of one cell (default: all cells).")
    private @Nullable String name;

    @Option(
            names = "--zookeeper",
            paramLabel = "HOST:PORT,…",
            description = "The ZooKeeper servers (default: those of the settings file, else $LOCKSTEP_ZOOKEEPER).")
    private @Nullable String zookeeper;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description =
                    "The deployment file (default: lockstep.conf), or a file with the settings that differ from ops/config/operator.conf.")
    private @Nullable Path file;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description = "How long to wait for ZooKeeper, such as 5s (default: 15s).")
    private @Nullable String timeout;

    @Option(names = "--json", description = "Print JSON.")
    private boolean isJson;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    public static void main(String[] args) {
        System.exit(new CommandLine(new DiscoverMain()).execute(args));
    }

    @Override
    public Integer call() {
        try {
            final Listing listing = query();
            if (isJson) {
                print(JsonOutput.of(listing));
            } else {
                printTable(listing);
            }
            return 0;
        } catch (ConfigException | IllegalArgumentException | IOException e) {
            spec.commandLine().getErr().println(spec.name() + ": " + e.getMessage());
            return e instanceof IOException ? 1 : 2;
        }
    }

    private Listing query() throws IOException {
        final Config config = ConfigFiles.load(
                "operator", Project.settingsFile(file), timeout == null ? List.of() : List.of("timeout=" + timeout));
        final String servers = zookeeper == null ? config.getString("zookeeper") : zookeeper;
        if (servers.isEmpty()) {
            throw new IllegalArgumentException("ZooKeeper's address is missing: pass --zookeeper HOST:PORT, or set"
                    + " LOCKSTEP_ZOOKEEPER or deployment.zookeeper");
        }
        try (Registry registry = Registry.connect(servers, config.getDuration("timeout"))) {
            final Map<String, List<RegisteredProcess>> cells = registry.cells();
            if (name != null && !cells.containsKey(name)) {
                throw new IOException(CellLookup.unknownCell(name, cells.keySet()));
            }
            return new Listing(cells.entrySet().stream()
                    .filter(cell -> name == null || cell.getKey().equals(name))
                    .map(cell -> new Cell(cell.getKey(), cell.getValue()))
                    .toList());
        }
    }

    private void printTable(Listing listing) {
        if (listing.cells().isEmpty()) {
            print("No cell is registered. Processes register if their deployment file sets deployment.zookeeper.");
            return;
        }
        final List<List<String>> table =
                new ArrayList<>(List.of(List.of("CELL", "PROCESS", "HOST", "URL", "VERSION", "STARTED")));
        for (final Cell cell : listing.cells()) {
            for (final RegisteredProcess process : cell.processes()) {
                final Instant started =
                        Instant.ofEpochMilli(process.startedAtMs()).truncatedTo(ChronoUnit.SECONDS);
                table.add(List.of(
                        cell.name(),
                        process.name(),
                        process.host(),
                        process.url(),
                        process.version(),
                        started.toString()));
            }
        }
        TextTable.write(table, table.getFirst().size(), this::print);
    }

    private void print(String line) {
        spec.commandLine().getOut().println(line);
    }
}
