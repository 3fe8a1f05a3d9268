package io.lockstep.cell.deploy.up;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.cell.deploy.Cli;
import io.lockstep.cell.deploy.ResetMain;
import io.lockstep.cell.deploy.Shell;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.supervision.PidFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The verbs on cells that do not run. {@code test_verbs.py} has a running one. */
final class VerbsTest {
    private final Path folder;
    private final Deployment cell;

    VerbsTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        cell = Cli.init(folder);
    }

    private Cli run(Object command, String... arguments) {
        return Cli.run(
                command,
                Stream.concat(Stream.of("--config", cell.file().toString()), Stream.of(arguments))
                        .toArray(String[]::new));
    }

    private Path write(String name, String text) throws IOException {
        final Path file = cell.dataDir().resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private void set(String line) throws IOException {
        Files.writeString(cell.file(), line + "\n", StandardOpenOption.APPEND);
    }

    @Test
    void shouldMergeTheEndsOfLogsByTime() throws IOException {
        write(
                "logs/feed-1.log",
                "2030-01-31T12:00:00.000 old\n".repeat(5_000) + "2030-01-31T12:00:02.000 second\n\tat frame\n");
        write("logs/gateway-1.log", "2030-01-31T12:00:01.000 first\n2030-01-31T12:00:03.000 third\nunfinish");

        assertThat(run(new LogsMain(), "-n", "4").expect(0))
                .hasLineCount(4)
                .containsSubsequence("gateway-1 |", "first", "second", "frame", "third");
        assertThat(run(new LogsMain(), "-n", "4000", "feed").expect(0))
                .hasLineCount(4_000)
                .startsWith("2030");
        assertThat(run(new LogsMain(), "fed").expect(2)).contains("\"fed\"", "feed-1");
        assertThat(run(new LogsMain(), "-n", "-1").expect(2)).contains("but is -1");
    }

    @Test
    void shouldStopAnOrphanButNoProcessOfAStaleOrCopiedPidFile(@TempDir Path other) throws IOException {
        final List<Process> processes = new ArrayList<>();
        try {
            for (final Path file : List.of(cell.file(), other.resolve("lockstep.conf"), cell.file())) {
                final Process process =
                        new ProcessBuilder("sh", "-c", "read line", "--config", file.toString()).start();
                new PidFile(write("run/member-" + processes.size() + ".pid", "")).write(process.toHandle());
                processes.add(process);
            }
            write("run/member-0.pid", processes.getFirst().pid() + " 1000");
            write("run/up.lock", "");

            assertThat(run(new DownMain()).expect(0)).contains("is stopped");
            assertThat(processes.getLast().onExit()).succeedsWithin(Duration.ofMinutes(1));
            assertThat(run(new DownMain()).expect(0)).contains("is not running");
            assertThat(processes.subList(0, 2)).allMatch(Process::isAlive);
        } finally {
            processes.forEach(Process::destroy);
        }
    }

    @Test
    void shouldNotTakeTheFileOfADeadEdgeForARunningOne() throws IOException {
        write("edge/people.url", "http://127.0.0.1:1");
        assertThat(run(new SignInMain()).expect(1)).contains("not running", "lockstep up");
    }

    @Test
    void shouldNameTheOtherMachine() throws IOException {
        Files.writeString(
                cell.file(), Files.readString(cell.file()).replace("edge = \"127.0.0.1", "edge = \"192.0.2.1"));
        assertThat(List.of(
                        run(new SignInMain()).expect(1),
                        run(new LogsMain(), "edge").expect(2),
                        run(new DownMain()).expect(0),
                        run(new ResetMain(), "-y").expect(2)))
                .allMatch(text -> text.contains("192.0.2.1"));
    }

    @Test
    void shouldResetOnlyAConfirmedDryRun() throws IOException {
        final Path log = write("node-0/archive/log", "");
        final List<Path> kept = List.of(write("edge/people", ""), write("notes.txt", ""));
        assertThat(run(new ResetMain(), "-y").expect(2)).contains("may not be a dry run");
        write("venue/ledger", "");
        assertThat(run(new ResetMain()).expect(1)).contains("--yes");
        final String paper = Files.readString(cell.file());
        for (final String line : List.of(
                "deployment.mode = testnet",
                "deployment.mode = live",
                "gateway.venue-environment = LIVE",
                "node.data-dir = elsewhere")) {
            set(line);
            assertThat(run(new ResetMain(), "-y").expect(2)).containsAnyOf("only a dry run", "deletes only in");
            Files.writeString(cell.file(), paper);
        }
        assertThat(log).exists();

        run(new ResetMain(), "-y").expect(0);

        assertThat(log).doesNotExist();
        assertThat(kept).allMatch(Files::exists);
        assertThat(Deployment.load(cell.file()).cellIdentity()).isNotEqualTo(cell.cellIdentity());
    }

    @Test
    void shouldKnowWhichProcessesTheStopsNeed() {
        assertThat(cell.processes().stream()
                        .filter(each -> StopNotice.suspendsStops(cell, each::equals, _ -> true))
                        .map(DeployedProcess::name))
                .containsExactly("venue", "feed-1", "gateway-1");
        assertThat(StopNotice.suspendsStops(
                        cell,
                        cell.processes().get(0)::equals,
                        each -> !each.name().equals("member-1")))
                .isTrue();
    }

    @Test
    void shouldDisableOnlyTheServicesOfItsOwnFile() throws IOException {
        final Path unit =
                Files.writeString(folder.resolve("lockstep-member-0.service"), "--config /other/lockstep.conf");
        assertThat(SystemdUnits.installed(cell, folder)).isEmpty();
        Files.writeString(
                unit,
                new SystemdUnits(new Launcher(cell), "user")
                        .text(cell.processes().getFirst()));
        final List<String> commands = new ArrayList<>();
        final Shell systemd = command -> {
            commands.add(String.join(" ", command));
            return new Shell.Result(0, "");
        };

        assertThat(SystemdUnits.ranLast(cell, folder)).isTrue();
        assertThat(SystemdUnits.disable(SystemdUnits.installed(cell, folder), systemd, _ -> {}))
                .isTrue();
        assertThat(commands.getLast()).endsWith("systemctl disable --now lockstep-member-0.service");
        Files.writeString(folder.resolve("lockstep-gateway-1.service"), "");
        assertThat(SystemdUnits.installed(cell, folder))
                .containsExactly("lockstep-gateway-1.service", "lockstep-member-0.service");
        Files.writeString(folder.resolve("lockstep-gateway-1.service"), "WorkingDirectory=/other\n");
        assertThat(SystemdUnits.installed(cell, folder)).isEmpty();
    }
}
