package io.lockstep.chaostests.upkeep;

import io.lockstep.cell.demo.Durations;
import io.lockstep.chaostests.chaos.containers.LoopDisk;
import io.lockstep.chaostests.upgrade.ReleasedBuild;
import io.lockstep.codecs.FileErrors;
import io.lockstep.codecs.Release;
import io.lockstep.services.ScenarioRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code ./lockstep check-upkeep}: years of a cell's upkeep in minutes. */
@Command(
        name = "lockstep check-upkeep",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = "Accelerated ageing test: a local cell trades with small segments, a snapshot every two"
                + " seconds and a cold copy of the old log. The seed selects the faults: a member is killed; a"
                + " member loses its data and is restored from the leader, a live backup or the network; one"
                + " process or all are paused for 15 s; all disks fill up; a process is upgraded or rolled back."
                + " Finally the venue's ledger must match the log, disk usage must be bounded, and the first"
                + " order must still be explainable.%n",
        footer = {
            "",
            "To fill disks it needs root, loop devices and mkfs.ext4. The cell's data grows by some gigabytes an hour.",
            "Durations are written like 90s, 20m or 2h.",
            "Exit codes: 0 passed; 1 an order was lost or duplicated, members differ, or the cell did not"
                    + " recover; 2 it could not run."
        })
public final class CheckUpkeepMain implements Callable<Integer> {
    @Option(
            names = "--for",
            paramLabel = "DURATION",
            defaultValue = "5m",
            description = "How long it trades (default: ${DEFAULT-VALUE}).")
    @SuppressWarnings("NullAway.Init")
    private Duration duration;

    @Option(
            names = "--seed",
            paramLabel = "N",
            defaultValue = "1",
            description = "Random seed of market and faults (default: ${DEFAULT-VALUE}).")
    private long seed;

    @Option(
            names = "--speed",
            paramLabel = "N",
            defaultValue = "10",
            description = "Speed of the market, as a multiple of real time (default: ${DEFAULT-VALUE}).")
    private int speed;

    @Option(
            names = "--fault",
            paramLabel = "NAME",
            description = "Only this fault: ${COMPLETION-CANDIDATES}; may be repeated (default: all).")
    private List<UpkeepFault> faults = new ArrayList<>();

    @Option(
            names = "--from",
            paramLabel = "COMMIT",
            description = "Start the cell with this released commit, which must support the retain settings, and"
                    + " include upgrades and rollbacks (default: only this build).")
    private @Nullable String from;

    @Option(
            names = "--json",
            description = "Print one JSON object instead of a table. Progress goes to standard error.")
    private boolean json;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "Data directory to keep: a new one, or that of an earlier run to continue (default: a"
                    + " temporary one, deleted if the check passes).")
    private @Nullable Path dataDir;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    private CheckUpkeepMain() {}

    public static void main(String[] args) {
        System.exit(commandLine().execute(args));
    }

    static CommandLine commandLine() {
        return new CommandLine(new CheckUpkeepMain())
                .registerConverter(Duration.class, new Durations())
                .setCaseInsensitiveEnumValuesAllowed(true);
    }

    @Override
    public Integer call() {
        final Consumer<String> events = json ? System.err::println : System.out::println;
        if (speed < 1) {
            throw new CommandLine.ParameterException(spec.commandLine(), "--speed must be at least 1, but is " + speed);
        }
        final List<UpkeepFault> faults = possible(events);
        try {
            final ReleasedBuild released = from == null ? null : ReleasedBuild.of(ScenarioRunner.home(), from);
            if (released != null && !released.hasMemberSetting("backup") && faults.remove(UpkeepFault.RESTORE)) {
                events.accept(from + " has no backup --follow: continuing without a backup");
            }
            final Path directory =
                    dataDir == null ? Files.createTempDirectory("lockstep-check-upkeep-") : directory(dataDir);
            return run(directory, new UpkeepCheck.Plan(duration, speed, faults, released, dataDir != null), events);
        } catch (IOException e) {
            System.err.println("lockstep check-upkeep: " + FileErrors.text(e));
            return 2;
        }
    }

    private static Path directory(Path given) throws IOException {
        if (MemberDisks.areIn(given)) {
            return given;
        }
        if (Files.exists(given)) {
            throw new IOException(given + " exists, but was not created by check-upkeep: choose a new directory");
        }
        return Files.createDirectories(given);
    }

    private int run(Path directory, UpkeepCheck.Plan plan, Consumer<String> events) throws IOException {
        events.accept("the cell's data is in " + directory);
        return new ScenarioRunner(directory, seed, events)
                .execute(run -> {
                    final UpkeepResult result = new UpkeepCheck(run, plan).run();
                    System.out.println(json ? result.json() : result.table());
                    if (!result.isGood()) {
                        run.violation("the result has findings");
                    }
                })
                .finish(plan.isKept());
    }

    /** All but those that this machine cannot inject. */
    private List<UpkeepFault> possible(Consumer<String> events) {
        final List<UpkeepFault> wanted =
                new ArrayList<>(faults.isEmpty() ? EnumSet.allOf(UpkeepFault.class) : EnumSet.copyOf(faults));
        if (from == null) {
            if (faults.contains(UpkeepFault.UPGRADE)) {
                throw new CommandLine.ParameterException(
                        spec.commandLine(), "--fault upgrade requires --from, the build to start with");
            }
            wanted.remove(UpkeepFault.UPGRADE);
        }
        if (wanted.contains(UpkeepFault.FILL) && !LoopDisk.canBeFilled()) {
            final String why =
                    "disks cannot be filled here: that needs root, loop devices that may be mounted, and mkfs.ext4";
            if (!faults.isEmpty()) {
                throw new CommandLine.ParameterException(spec.commandLine(), why);
            }
            wanted.remove(UpkeepFault.FILL);
            events.accept(why + ". Continuing without that fault");
        }
        return wanted;
    }
}
