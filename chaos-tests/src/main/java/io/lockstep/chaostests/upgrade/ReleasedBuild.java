package io.lockstep.chaostests.upgrade;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigValue;
import io.lockstep.cell.Cell;
import io.lockstep.cell.CellObserver;
import io.lockstep.cell.ChildProcess;
import io.lockstep.cell.PausableProcess;
import io.lockstep.cell.TradingCell;
import io.lockstep.process.deployment.ConfigFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;

/** An earlier build of the project, made from its commit; its processes are started as users start them. */
public final class ReleasedBuild {
    /** The commit of release 0.1.0. */
    public static final String FIRST = "a7f802b";

    private static final long PATIENCE_MIN = 15;

    /** Commands of the launcher, by main class: those that earlier builds have too. */
    private static final Map<String, String> COMMANDS = Map.of(
            "io.lockstep.clusternode.NodeMain", "node",
            "io.lockstep.gatewayingress.feed.FeedMain", "feed",
            "io.lockstep.gatewayegress.GatewayMain", "gateway");

    private final Path home;

    private ReleasedBuild(Path home) {
        this.home = home;
    }

    /** The commit of the last release in the source tree's list of releases. */
    public static String previous(Path sourceTree) throws IOException {
        return Files.readAllLines(sourceTree.resolve("ops/compatibility/releases.txt")).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> line.strip().split("\\s+", -1)[1])
                .toList()
                .getLast();
    }

    /** Builds a commit of the source tree, where it was not built before. */
    public static ReleasedBuild of(Path sourceTree, String commit) throws IOException {
        final Path home = sourceTree.resolve("target/releases").resolve(commit).toAbsolutePath();
        if (!Files.exists(home)) {
            final Path unfinished = home.resolveSibling(commit + ".part");
            IoUtil.delete(unfinished.toFile(), true);
            Files.createDirectories(home.getParent());
            run(sourceTree, "git", "clone", "--quiet", "--no-checkout", sourceTree.toString(), unfinished.toString());
            run(unfinished, "git", "checkout", "--quiet", commit);
            Files.move(unfinished, home);
        }
        run(home, "./lockstep", "build");
        return new ReleasedBuild(home);
    }

    private static void run(Path directory, String... command) throws IOException {
        final Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectInput(new File("/dev/null"))
                .inheritIO()
                .start();
        try {
            if (!process.waitFor(PATIENCE_MIN, TimeUnit.MINUTES)) {
                process.destroyForcibly();
                throw new IOException(String.join(" ", command) + " did not exit within the timeout");
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
        if (process.exitValue() != 0) {
            throw new IOException(String.join(" ", command) + " failed in " + directory);
        }
    }

    public Path home() {
        return home;
    }

    /** Whether its members have a setting: one of the first level, as {@code backup}. */
    public boolean hasMemberSetting(String name) throws IOException {
        return Files.readString(home.resolve("ops/config/node.conf")).contains("\n  " + name + " = ");
    }

    /** Whether its {@code init} and {@code grow} can create the reference cell, as from release 0.5.0. */
    boolean hasReferenceCell() {
        return Files.exists(home.resolve("ops/config/trading.conf"));
    }

    /** Whether processes of this class are upgraded: a paper venue and ZooKeeper are not. */
    public static boolean isUpgraded(String mainClass) {
        return COMMANDS.containsKey(mainClass);
    }

    /** Of its processes, where it is the {@link #FIRST}. */
    public String classPath() throws IOException {
        final Path target = home.resolve("chaos-tests/target");
        try (Stream<Path> jars = Files.list(target.resolve("lib"))) {
            return Stream.concat(Stream.of(target.resolve("classes")), jars.sorted())
                    .map(Path::toString)
                    .collect(Collectors.joining(File.pathSeparator));
        }
    }

    /** Its own operator brings a cell's configuration into the log. */
    public TradingCell.Watcher operator(Cell cell) {
        return new TradingCell.Watcher() {
            @Override
            public void onObserver(CellObserver observer, String aeronDirectory) {}

            @Override
            public boolean configures() throws IOException {
                apply(cell);
                return true;
            }
        };
    }

    private void apply(Cell cell) throws IOException {
        run(
                home,
                "./lockstep",
                "command",
                "--cell",
                cell.cellFile().toString(),
                "--set",
                "members=[\"" + String.join("\",\"", cell.address().members()) + "\"]",
                "--set",
                "principals=" + cell.principals(),
                "--set",
                "egress-host=" + cell.address().egressHost(),
                "apply");
    }

    /** @return null for a process that is no part of what is upgraded */
    @Nullable
    PausableProcess process(Path logs, String name, String mainClass, String heap, List<String> arguments) {
        final String word = COMMANDS.get(mainClass);
        if (word == null) {
            return null;
        }
        final List<String> command = new ArrayList<>(List.of(
                "env",
                "LOCKSTEP_JAVA_OPTIONS=" + heap + " -XX:TieredStopAtLevel=1",
                home.resolve("lockstep").toString(),
                word));
        command.addAll(arguments(mainClass, arguments));
        return new ChildProcess(name, logs, command);
    }

    /**
     * Translates a command line of {@code up}, because a release may reject this build's deployment file, and the first had none.
     *
     * @param ofUp {@code --config FILE --id N}, and any further options
     * @return the settings that differ from the defaults, as far as the release has them
     */
    public List<String> arguments(String mainClass, List<String> ofUp) {
        final String section = COMMANDS.get(mainClass);
        if (section == null) {
            return ofUp;
        }
        final Path file = Path.of(ofUp.get(1));
        final boolean isFeed = section.equals("feed");
        final Config defaults = ConfigFiles.load(section, null, List.of());
        final Path releasedFile = home.resolve("ops/config/" + section + ".conf");
        final Config known =
                ConfigFactory.parseFile(releasedFile.toFile()).resolve().getConfig(section);
        final List<String> arguments = new ArrayList<>(ofUp.subList(4, ofUp.size()));
        if (isFeed && !arguments.contains("--cell")) {
            arguments.add("--cell=" + file.resolveSibling("cell.conf"));
        }
        final String id = (isFeed ? "source-id=" : "id=") + ofUp.get(3);
        final Config settings =
                ConfigFiles.load(section, file, List.of(id, "principals=" + file.resolveSibling("principals")));
        for (final Map.Entry<String, ConfigValue> setting : settings.entrySet()) {
            final String path = setting.getKey();
            // The derived egress-host is this machine's, but the process may run in a container.
            final ConfigValue value = path.equals("egress-host") ? settings.getValue("http-host") : setting.getValue();
            if (known.hasPath(path) && !value.equals(defaults.getValue(path))) {
                final String json = value.render(ConfigRenderOptions.concise());
                arguments.add("--set=" + path + "=" + (value.unwrapped() instanceof String text ? text : json));
            }
        }
        return arguments;
    }
}
