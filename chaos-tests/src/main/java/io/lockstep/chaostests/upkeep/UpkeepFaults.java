package io.lockstep.chaostests.upkeep;

import io.lockstep.cell.Cell;
import io.lockstep.cell.CellProcess;
import io.lockstep.cell.PausableProcess;
import io.lockstep.cell.TradingCell;
import io.lockstep.chaostests.chaos.containers.ReplaceCommand;
import io.lockstep.chaostests.upgrade.UpgradedProcess;
import io.lockstep.process.log.StatusPages;
import io.lockstep.process.status.MemberStatus;
import io.lockstep.statemachine.engine.risk.DiskSpace;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Injects each {@link UpkeepFault} into a trading cell, does what an operator does then, and waits until it trades as before. */
final class UpkeepFaults {
    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(15);
    private static final long DOWN_NS = TimeUnit.SECONDS.toNanos(5);

    /** So long the disks stay as full as they are. */
    private static final long FULL_NS = TimeUnit.SECONDS.toNanos(6);

    /** What a member was doing when the disk became full may come to its end. */
    private static final long SETTLE_NS = TimeUnit.SECONDS.toNanos(1);

    private static final long ROUND_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long REFILL_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Between the marks, on a small disk: below a tenth no new risk is taken, below a twentieth no snapshot. */
    private static final int LITTLE_PERMILLE = 75;

    private static final int HARDLY_ANY_PERMILLE = 40;
    private static final int ALL_PERMILLE = 1_000;

    private final TradingCell trading;
    private final MemberDisks disks;
    private final @Nullable CellBackup backup;
    private final SplittableRandom random;
    private final Consumer<String> events;
    private final List<CellProcess> unpaused = new ArrayList<>();
    private int restored;

    /** @param backup null where none follows the cell */
    UpkeepFaults(
            TradingCell trading,
            MemberDisks disks,
            @Nullable CellBackup backup,
            SplittableRandom random,
            Consumer<String> events) {
        this.trading = trading;
        this.disks = disks;
        this.backup = backup;
        this.random = random;
        this.events = events;
    }

    /**
     * Injects one, and returns when the cell is well again.
     *
     * @return how long that took from the moment at which nothing stood in its way any more
     * @throws IOException where it does not become so, or did what it must not
     */
    long inject(UpkeepFault fault) throws IOException {
        switch (fault) {
            case KILL -> kill();
            case LOSE -> lose("with the leader's data", List.of());
            case RESTORE -> restore(Objects.requireNonNull(backup));
            case PAUSE -> pause(List.of(next()));
            case STALL -> pause(processes());
            case FILL -> fill();
            case UPGRADE -> upgrade();
        }
        final long healedNs = System.nanoTime();
        awaitWell();
        return System.nanoTime() - healedNs;
    }

    /** Lets it trade for a while. */
    void rest(long ns) throws IOException {
        final long untilNs = System.nanoTime() + ns;
        while (System.nanoTime() < untilNs) {
            trading.poll();
            LockSupport.parkNanos(ROUND_NS);
        }
    }

    private void kill() throws IOException {
        final CellProcess member = strike();
        rest(random.nextLong(DOWN_NS));
        member.start();
        events.accept(member.name() + " started again");
    }

    private CellProcess strike() {
        final CellProcess member = trading.cell().members().get(random.nextInt(Cell.MEMBERS));
        member.kill();
        events.accept(member.name() + " killed");
        return member;
    }

    /** As ops/runbooks/damaged-log.md says. */
    private void lose(String how, List<String> options) throws IOException {
        final CellProcess member = strike();
        final int lost = trading.cell().members().indexOf(member);
        disks.lose(lost);
        events.accept(member.name() + " has lost its data");
        ReplaceCommand.run(trading.cell(), lost, options);
        member.start();
        events.accept(member.name() + " is replaced " + how + ", and started");
    }

    /** In turns over the network, and from a backup that has been killed a moment ago. */
    private void restore(CellBackup from) throws IOException {
        if (restored++ % 2 == 1) {
            lose("over the network", List.of("--fetch"));
            return;
        }
        from.process().kill();
        from.process().start();
        events.accept("the backup killed, and started again");
        awaitWell();
        lose("from the backup", List.of("--from=" + from.directory()));
    }

    /** One after another: each once before one is taken again. */
    private CellProcess next() {
        if (unpaused.isEmpty()) {
            unpaused.addAll(processes());
        }
        return unpaused.remove(random.nextInt(unpaused.size()));
    }

    private void pause(List<CellProcess> some) throws IOException {
        for (CellProcess process : some) {
            ((PausableProcess) process).pause();
        }
        events.accept(some.size() == 1 ? some.getFirst().name() + " is paused" : "all processes are paused");
        rest(PAUSE_NS);
        for (CellProcess process : some) {
            ((PausableProcess) process).resume();
        }
        events.accept(some.size() == 1 ? "it is resumed" : "they are resumed");
    }

    /** There and back, as long as both builds know the behaviour of the log. */
    private void upgrade() throws IOException {
        final List<UpgradedProcess> some = processes().stream()
                .filter(UpgradedProcess.class::isInstance)
                .map(UpgradedProcess.class::cast)
                .toList();
        final UpgradedProcess process = some.get(random.nextInt(some.size()));
        process.change();
        events.accept(process.name() + " now runs " + (process.isReleased() ? "the released build" : "this build"));
    }

    private List<CellProcess> processes() {
        final Cell cell = trading.cell();
        final List<CellProcess> all = new ArrayList<>(cell.members());
        all.addAll(cell.feeds());
        all.addAll(cell.gateways());
        all.add(cell.venue());
        if (backup != null) {
            all.add(backup.process());
        }
        return all;
    }

    private void fill() throws IOException {
        // Either state will do: a log that grows fast takes the remaining room at once.
        awaitDisks(EnumSet.of(DiskSpace.LITTLE, DiskSpace.HARDLY_ANY), LITTLE_PERMILLE);
        events.accept("the members' disk space is low: no new risk");
        keepFilled(FULL_NS, LITTLE_PERMILLE);
        awaitDisks(EnumSet.of(DiskSpace.HARDLY_ANY), HARDLY_ANY_PERMILLE);
        events.accept("the disks are nearly full: no snapshots");
        keepFilled(SETTLE_NS, HARDLY_ANY_PERMILLE);
        final List<Long> snapshots = snapshots();
        keepFilled(FULL_NS, HARDLY_ANY_PERMILLE);
        if (!snapshots().equals(snapshots)) {
            throw new IOException("a snapshot was taken although the disks were nearly full");
        }
        mustLive();
        disks.free();
        awaitDisks(EnumSet.of(DiskSpace.ENOUGH), ALL_PERMILLE);
        events.accept("disk space is available again");
    }

    /** Fills the disks again and again, since members free room as their old log goes to the cold copy. */
    private void keepFilled(long ns, int permille) throws IOException {
        final long untilNs = System.nanoTime() + ns;
        while (System.nanoTime() < untilNs) {
            disks.fill(permille);
            rest(REFILL_NS);
        }
    }

    /** @param permille no more of each disk is left free meanwhile */
    private void awaitDisks(Set<DiskSpace> spaces, int permille) throws IOException {
        trading.await("all members to report disk space as one of " + spaces, () -> {
            disks.fill(permille);
            final Collection<MemberStatus> pages =
                    StatusPages.ask(trading.cell().address()).values();
            return pages.size() == Cell.MEMBERS
                    && pages.stream()
                            .allMatch(page -> spaces.stream()
                                    .anyMatch(space -> space.name().equals(page.disksOfCell())));
        });
    }

    /** Of the log, where each member took its last one. */
    private List<Long> snapshots() {
        return StatusPages.ask(trading.cell().address()).values().stream()
                .map(page -> Objects.requireNonNullElse(page.snapshotPosition(), 0L))
                .toList();
    }

    /** All members take part, orders come to the venue, and the backup follows. */
    private void awaitWell() throws IOException {
        trading.await("all members to join", () -> {
            mustLive();
            return trading.cell().status().stream().allMatch(member -> !member.isElecting() && member.position() > 0);
        });
        final long orders = trading.ledger().orders();
        trading.await("orders at the venue", () -> trading.ledger().orders() > orders);
        final long position = trading.observer().position();
        trading.await("the backup to follow", () -> backup == null || backup.has(position));
    }

    /** Nobody ends by himself. */
    private void mustLive() throws IOException {
        for (CellProcess process : processes()) {
            if (!process.isAlive()) {
                throw new IOException(process.name() + " exited unexpectedly: see " + process.log() + " for the cause");
            }
        }
    }
}
