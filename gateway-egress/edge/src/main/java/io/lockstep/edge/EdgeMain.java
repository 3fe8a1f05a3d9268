package io.lockstep.edge;

import io.lockstep.codecs.FileErrors;
import io.lockstep.codecs.Release;
import io.lockstep.edge.desk.ClusterDesk;
import io.lockstep.edge.people.People;
import io.lockstep.edge.people.Person;
import io.lockstep.edge.people.Role;
import io.lockstep.edge.view.CellHistory;
import io.lockstep.process.WorkLoop;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.Firm;
import io.lockstep.process.deployment.FirmDirectory;
import io.lockstep.process.deployment.FirmFile;
import io.lockstep.process.deployment.SettingsFile;
import io.lockstep.process.discovery.ServiceKind;
import io.lockstep.process.options.SettingsOptions;
import io.lockstep.process.status.ProcessInfo;
import io.lockstep.process.status.StatusJson;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.Callable;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ./lockstep edge}: runs the edge of a cell until it is told to stop. */
@Command(
        name = "lockstep edge",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = "Serves a cell's dashboard, HTTP API and WebSocket stream until it is stopped (SIGTERM, Ctrl-C).",
        footer = {
            "",
            "Exit codes: 0 stopped on request (143 or 130 by a signal),"
                    + " 2 wrong settings, 3 stopped by an error (see the log).",
            "All settings with their defaults: ops/config/edge.conf"
        })
public final class EdgeMain implements Callable<Integer> {
    /** The users of a new edge. */
    private static final List<Person> FIRST = List.of(
            new Person("operator", Set.of(Role.TRADER, Role.RISK, Role.OPERATOR), "operator", null),
            new Person("admin", Set.of(Role.ADMIN, Role.AUDITOR), null, null));

    @Mixin
    private final SettingsOptions settings = new SettingsOptions();

    @Option(
            names = "--link",
            paramLabel = "PERSON",
            description =
                    "Print a one-time sign-in link for a user who has no password or has forgotten it. If the edge is already running, only print the link, as lockstep sign-in does.")
    private @Nullable String linkFor;

    @Option(
            names = "--reset-second-factor",
            paramLabel = "PERSON",
            description =
                    "Remove a user's TOTP second factor, if no other administrator can. Stop the running edge first.")
    private @Nullable String resetSecondFactor;

    public static void main(String[] args) {
        System.exit(new CommandLine(new EdgeMain()).execute(args));
    }

    @Override
    public Integer call() {
        return settings.runRegistered(ServiceKind.EDGE, (file, all) -> {
            final SequencedMap<FirmDirectory.Entry, EdgeConfig> cells = cells(file, all);
            if (printsOnlyLink(cells.firstEntry().getValue())) {
                return () -> 0;
            }
            return () -> WorkLoop.run("edge", () -> {
                final UsersReplication replication =
                        file == null || !SettingsFile.read(file).isDeployment()
                                ? null
                                : UsersReplication.of(cells.firstEntry().getValue());
                if (replication != null) {
                    replication.restoreIfMissing();
                }
                final Running first = new Running(cells, linkFor, resetSecondFactor);
                publishInfo(Objects.requireNonNull(cells.firstEntry().getValue().people())
                        .resolveSibling(ProcessInfo.EDGE_FILE));
                return new Restarting(cells, first, replication);
            });
        });
    }

    private boolean printsOnlyLink(EdgeConfig config) {
        if (linkFor == null || resetSecondFactor != null) {
            return false;
        }
        try {
            final Optional<RunningEdge> running = RunningEdge.find(Objects.requireNonNull(config.people()));
            if (running.isPresent()) {
                System.out.println(running.get().invite(linkFor));
            }
            return running.isPresent();
        } catch (IOException e) {
            throw new IllegalArgumentException(FileErrors.text(e), e);
        }
    }

    private static void publishInfo(Path file) {
        try {
            Files.writeString(file, StatusJson.write(ProcessInfo.now()));
        } catch (IOException e) {
            System.err.println(
                    "warning: cannot write " + file + ", so every upgrade restarts the edge: " + e.getMessage());
        }
    }

    private static SequencedMap<FirmDirectory.Entry, EdgeConfig> cells(@Nullable Path file, List<String> settings) {
        final SequencedMap<FirmDirectory.Entry, EdgeConfig> cells = new LinkedHashMap<>();
        if (file == null || SettingsFile.read(file).cells().isEmpty()) {
            final String name = file == null || SettingsFile.ifDeployment(file) == null
                    ? "lockstep"
                    : Deployment.load(file).name();
            cells.put(new FirmDirectory.Entry(name, List.of(), List.of()), EdgeConfig.load(file, settings));
        } else {
            Firm.load(file)
                    .directory()
                    .cells()
                    .forEach(cell -> cells.put(cell, EdgeConfig.load(FirmFile.withCell(file, cell.name()), settings)));
        }
        return cells;
    }

    /** Replaces the edge when a replica has failed, because its views and its clients' streams may describe a lost history. */
    private static final class Restarting implements WorkLoop.Worker {
        private final SequencedMap<FirmDirectory.Entry, EdgeConfig> configs;
        private final RestartPolicy policy = new RestartPolicy(System.nanoTime());
        private final @Nullable UsersReplication replication;
        private @Nullable Running running;

        private Restarting(
                SequencedMap<FirmDirectory.Entry, EdgeConfig> configs,
                Running first,
                @Nullable UsersReplication replication) {
            this.configs = configs;
            this.replication = replication;
            running = first;
            if (replication != null) {
                replication.start();
            }
        }

        @Override
        public int poll() {
            if (running != null
                    && running.followers.stream()
                            .anyMatch(follower -> policy.isDue(follower.stream().failure(), System.nanoTime()))) {
                stopEdge();
                try {
                    running = new Running(configs, null, null);
                    policy.onRestart(System.nanoTime());
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
            if (running != null) {
                running.followers.forEach(LogFollower::poll);
            }
            return 0;
        }

        @Override
        public IdleStrategy idle() {
            return new SleepingMillisIdleStrategy(100);
        }

        @Override
        public void close() {
            stopEdge();
            CloseHelper.quietClose(replication);
        }

        private void stopEdge() {
            CloseHelper.quietClose(running);
            running = null;
        }
    }

    /** An edge with an observer of its own for each cell. */
    private static final class Running implements AutoCloseable {
        private final List<LogFollower> followers = new ArrayList<>();
        private final Edge edge;
        private final @Nullable Closeable published;

        private Running(
                SequencedMap<FirmDirectory.Entry, EdgeConfig> configs,
                @Nullable String linkFor,
                @Nullable String resetSecondFactor)
                throws IOException {
            try {
                final Path file =
                        Objects.requireNonNull(configs.firstEntry().getValue().people());
                final People people = People.in(file, FIRST);
                if (linkFor != null) {
                    RunningEdge.requireLocalUser(people, linkFor, file);
                }
                if (resetSecondFactor != null && !people.removeSecondFactor(resetSecondFactor)) {
                    throw new IOException(resetSecondFactor + " has no second factor in " + file
                            + ": start the edge without --reset-second-factor");
                }
                final List<EdgeCell> cells = new ArrayList<>();
                for (final Map.Entry<FirmDirectory.Entry, EdgeConfig> cell : configs.entrySet()) {
                    cells.add(follow(cell.getKey(), cell.getValue()));
                }
                edge = new Edge(cells, people, null);
                published = new RunningEdge(file, edge.publicUrl()).publish();
                System.out.println("dashboard: " + edge.address());
                final boolean isClosed = people.isClosedToAll(); // as at the first start
                for (final Person person : people.all()) {
                    if ((isClosed && !people.isSingleSignOn(person.name()))
                            || person.name().equals(linkFor)) {
                        edge.announce(person.name());
                    }
                }
            } catch (IOException | RuntimeException e) {
                CloseHelper.quietCloseAll(followers);
                throw e;
            }
        }

        private EdgeCell follow(FirmDirectory.Entry contents, EdgeConfig config) throws IOException {
            final CellHistory history = new CellHistory(config.sourceId());
            final Path store = LogFollower.directory(config).resolve("history-" + contents.name() + ".db");
            final LogFollower follower = new LogFollower(config, history, followers.size(), store);
            followers.add(follower);

            final ClusterDesk desk = new ClusterDesk(
                            config.cluster(), follower.aeronDirectory(), history, follower, config.principals())
                    .waking(follower::wakeDriver);
            return new EdgeCell(config, follower, history, desk, contents);
        }

        @Override
        public void close() {
            CloseHelper.quietCloseAll(published, edge);
            CloseHelper.quietCloseAll(followers);
        }
    }
}
