package io.lockstep.cell.deploy.up;

import com.typesafe.config.ConfigException;
import io.lockstep.cell.deploy.DeploymentCommand;
import io.lockstep.codecs.Release;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.ProcessKind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ./lockstep logs}. */
@Command(
        name = "lockstep logs",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description =
                "Prints the logs of this machine's processes in the order of time, also after they have stopped. Under systemd, it reads the journal.",
        footer = {"", "Exit codes: 0 done, 1 a log cannot be read, 2 invalid options or settings."})
public final class LogsMain extends DeploymentCommand {

    static final int DEFAULT_LINES = 200;

    private static final int MAX_LINES = 20_000;
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(200);

    /** @param unit the systemd service whose journal has the lines instead; null if the file has them */
    private record Source(String name, Path file, @Nullable String unit) {}

    @Option(
            names = {"-f", "--follow"},
            description = "Keep printing new lines, until Ctrl-C.")
    private boolean follows;

    @Option(
            names = {"-n", "--tail"},
            paramLabel = "N",
            description = "Begin with the last N lines (default: 200).")
    private int lines = DEFAULT_LINES;

    @Parameters(
            arity = "0..1",
            paramLabel = "NAME",
            description = "A bot, a process such as gateway-1, a kind such as gateway, or up (default: all).")
    private @Nullable String name;

    public static void main(String[] args) {
        System.exit(new CommandLine(new LogsMain()).execute(args));
    }

    @Override
    protected int run() throws IOException {
        if (lines < 0 || lines > MAX_LINES) {
            throw new IllegalArgumentException("--tail must be 0 to " + MAX_LINES + ", but is " + lines
                    + ". The whole files are in the data directory's folder logs");
        }
        final List<Deployment> cells = cells();
        final Map<String, List<Source>> byName = new LinkedHashMap<>();
        for (final Deployment cell : cells) {
            addSources(cell, byName);
        }
        final List<Source> sources = byName.getOrDefault(Objects.toString(name, ""), List.of()).stream()
                .distinct()
                .toList();
        if (sources.isEmpty()) {
            throw new IllegalArgumentException(whyMissing(cells, byName.keySet()));
        }
        final List<String> units =
                sources.stream().map(Source::unit).filter(Objects::nonNull).toList();
        return units.isEmpty() ? printFiles(sources) : printJournal(units);
    }

    /** The empty name stands for all processes. */
    private void addSources(Deployment cell, Map<String, List<Source>> byName) throws IOException {
        final boolean usesJournal = SystemdUnits.ranLast(cell, SystemdUnits.DIRECTORY);
        for (final DeployedProcess process : cell.local()) {
            final String unit = usesJournal ? SystemdUnits.name(cell, process) : null;
            final Source source = new Source(
                    new Launcher(cell).nameOf(process), UpOutput.logFile(cell, cell.serviceOf(process)), unit);
            add(
                    byName,
                    source,
                    "",
                    source.name(),
                    cell.qualifiedName(process),
                    process.kind().label());
            if (process.kind() == ProcessKind.RUNNER && name != null) {
                final Path folder = cell.dataDirOf(process).resolve("bots");
                for (final String bot : bots(cell, folder)) {
                    add(byName, new Source(source.name(), folder.resolve(bot).resolve("bot.log"), unit), bot);
                }
            }
        }
        if (!cell.local().isEmpty()) {
            add(byName, new Source(UpOutput.NAME, UpOutput.logFile(cell, UpOutput.NAME), null), "", UpOutput.NAME);
        }
    }

    /** Those that have run, and those that the file lists. */
    private static List<String> bots(Deployment cell, Path folder) {
        final List<String> bots = new ArrayList<>(
                List.of(Objects.requireNonNullElse(folder.toFile().list(), new String[0])));
        try {
            ConfigFiles.loadPartly("trading", cell.file())
                    .getObject("strategies")
                    .forEach((bot, settings) -> {
                        if (settings instanceof Map<?, ?> map && map.containsKey("bot")) {
                            bots.add(bot);
                        }
                    });
        } catch (ConfigException _) {
            // the logs are needed most while a setting is wrong
        }
        return bots;
    }

    private static void add(Map<String, List<Source>> byName, Source source, String... names) {
        for (final String each : names) {
            byName.computeIfAbsent(each, _ -> new ArrayList<>()).add(source);
        }
    }

    private String whyMissing(List<Deployment> cells, Set<String> names) {
        final String hosts = cells.stream()
                .flatMap(cell -> cell.processes().stream()
                        .filter(each -> names.isEmpty()
                                || cell.qualifiedName(each).equals(name)
                                || each.kind().label().equals(name)))
                .map(DeployedProcess::host)
                .distinct()
                .collect(Collectors.joining(", "));
        return hosts.isEmpty()
                ? "this machine has no process or Python bot \"" + name + "\". Choose one of: "
                        + names.stream().filter(each -> !each.isEmpty()).collect(Collectors.joining(", "))
                : Objects.toString(name, "the cell") + " runs on " + hosts + ": run lockstep logs there";
    }

    private int printFiles(List<Source> sources) throws IOException {
        final List<LogReader> readers = new ArrayList<>();
        final List<LogReader.Entry> entries = new ArrayList<>();
        for (final Source source : sources) {
            readers.add(new LogReader(source.name(), source.file()));
            entries.addAll(readers.getLast().last(lines));
        }
        if (entries.isEmpty() && lines > 0) {
            print("Nothing is logged yet. Processes log here once lockstep up has started them.");
        }
        printLast(entries, lines, sources.size() > 1);
        while (follows && !isOutputClosed()) {
            LockSupport.parkNanos(POLL_NS);
            entries.clear();
            for (final LogReader reader : readers) {
                entries.addAll(reader.next());
            }
            printLast(entries, entries.size(), sources.size() > 1);
        }
        return 0;
    }

    private void printLast(List<LogReader.Entry> entries, int count, boolean withNames) {
        entries.stream()
                .sorted(Comparator.comparing(LogReader.Entry::time))
                .skip(Math.max(0, entries.size() - count))
                .forEach(each -> print(withNames ? LogLine.prefixed(each.name(), each.text()) : each.text()));
    }

    private int printJournal(List<String> units) throws IOException {
        final List<String> command =
                new ArrayList<>(List.of("journalctl", "--no-pager", "--output=with-unit", "--lines=" + lines));
        units.forEach(unit -> command.add("--unit=" + unit));
        command.addAll(follows ? List.of("--follow") : List.of());
        final Process journal = new ProcessBuilder(command).inheritIO().start();
        Runtime.getRuntime().addShutdownHook(new Thread(journal::destroy));
        if (journal.onExit().join().exitValue() == 1) {
            throw new IOException("cannot read the journal of systemd: repeat the command with sudo");
        }
        return 0;
    }
}
