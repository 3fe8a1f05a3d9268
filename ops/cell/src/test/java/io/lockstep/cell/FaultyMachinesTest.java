package io.lockstep.cell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Members with the default settings, on machines whose disk, CPU or network fails them. Needs a C compiler. */
@Tag("slow")
@Tag("long")
@EnabledOnOs(OS.LINUX)
final class FaultyMachinesTest extends CellOperator {
    @TempDir
    private Path directory;

    /** Runs each member with faulty-machine.c, controlled by a file of the member's name. */
    private record FaultyMachines(Path directory, int basePort) implements Place {
        @Override
        public CellProcess process(String name, String mainClass, String heap, List<String> arguments) {
            final List<String> command = new ArrayList<>(List.of(
                    "env",
                    "LD_PRELOAD=" + directory.resolve("faults.so"),
                    "MACHINE_FAULT=" + directory.resolve(name + ".fault"),
                    "JDK_JAVA_OPTIONS=-XX:TieredStopAtLevel=1"));
            command.addAll(ChildProcess.command(heap, mainClass, arguments));
            return new ChildProcess(name, Cell.logs(directory), command);
        }
    }

    @BeforeEach
    void start() throws IOException, InterruptedException {
        final Process compiler = new ProcessBuilder(
                        "cc",
                        "-shared",
                        "-fPIC",
                        "-o",
                        directory.resolve("faults.so").toString(),
                        "src/test/resources/io/lockstep/cell/faulty-machine.c")
                .start();
        assertThat(compiler.waitFor(1, TimeUnit.MINUTES) && compiler.exitValue() == 0)
                .as("compiled")
                .isTrue();
        final Cell.Plan plan = new Cell.Plan(
                new Cell.Market("synthetic", "1", 7),
                null,
                OwnStrategies.of(
                        TurnsStrategy.jar(directory, "own", TurnsStrategy.SOURCE), Map.of("quantityLots", "0.01")),
                1,
                1,
                List.of(),
                List.of());
        trading = new TradingCell(
                new Cell(
                        directory,
                        plan,
                        new FaultyMachines(
                                directory, ThisMachine.withFreePorts(directory).basePort()),
                        null),
                _ -> {});
        awaitTrading();
    }

    @AfterEach
    void stop() {
        CloseHelper.close(trading);
    }

    @Test
    void shouldFailOverAndRejoinWithFsyncsOfHalfASecond() throws IOException {
        for (final CellProcess member : trading.cell().members()) {
            inject(member, "500");
        }
        command(0, "snapshot");
        final CellProcess killed = trading.killLeader();
        awaitTrading();
        killed.start();
        awaitTrading();
        audit();
    }

    @Test
    void shouldRejoinAndVoteWithLittleCpu() throws IOException {
        final ChildProcess starved = member("FOLLOWER");
        starved.pause();
        final long orders = trading.ledger().orders();
        final long streamEndsNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(5);
        trading.await("a backlog", () -> trading.ledger().orders() > orders && System.nanoTime() > streamEndsNs);
        final CellProcess killed;
        try (ScheduledExecutorService quota = Executors.newSingleThreadScheduledExecutor()) {
            final var _ = quota.scheduleWithFixedDelay(() -> runBriefly(starved), 0, 500, TimeUnit.MILLISECONDS);
            awaitJoined();
            killed = trading.killLeader();
            awaitJoined();
        }
        starved.resume();
        killed.start();
        awaitTrading();
        audit();
    }

    private static void runBriefly(ChildProcess member) {
        try {
            member.resume();
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
            member.pause();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void shouldStopALeaderWithAStalledLogAndMembersWithAFailedFsync() throws IOException {
        restartAfterExit(inject(member("LEADER"), "0 log-stream"), "has committed nothing");
        restartAfterExit(inject(member("FOLLOWER"), "0 .rec"), "an fsync failed");
        for (final String fileOfAeron : List.of("mapped", "recording.log")) {
            final ChildProcess follower = inject(member("FOLLOWER"), "0 " + fileOfAeron);
            trading.stopLeader().start();
            restartAfterExit(follower, "an fsync failed");
        }
        audit();
    }

    private void restartAfterExit(ChildProcess member, String reason) throws IOException {
        trading.await("the exit of " + member.name(), () -> !member.isAlive());
        assertThat(member.exitCode()).isEqualTo(3);
        assertThat(log(member.name())).contains(reason);
        Files.delete(Path.of(member.log()));
        inject(member, "0").start();
        awaitTrading();
    }

    private <T extends CellProcess> T inject(T member, String fault) throws IOException {
        Files.writeString(directory.resolve(member.name() + ".fault"), fault);
        return member;
    }

    private ChildProcess member(String role) throws IOException {
        final List<Cell.MemberStatus> found = new ArrayList<>();
        trading.await(
                role,
                () -> found.addAll(trading.cell().status().stream()
                        .filter(status -> status.role().equals(role))
                        .toList()));
        return (ChildProcess) trading.cell().member(found.getFirst());
    }

    /** Until every running member has joined, and applied an input that is committed after this call. */
    private void awaitJoined() throws IOException {
        trading.commands().checkpoint();
        final long position = trading.observer().position();
        trading.await(
                "all running members",
                () -> trading.cell().status().stream()
                        .allMatch(
                                status -> !status.isAlive() || (!status.isElecting() && status.position() > position)));
    }

    private void awaitTrading() throws IOException {
        awaitJoined();
        trading.poll();
        final long orders = trading.ledger().orders();
        trading.await("another order", () -> trading.ledger().orders() > orders);
    }

    private void audit() throws IOException {
        final CellReport report = trading.finish();
        assertThat(report.isGood()).as(report.summary()).isTrue();
    }
}
