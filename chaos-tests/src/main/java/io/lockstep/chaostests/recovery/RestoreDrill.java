package io.lockstep.chaostests.recovery;

import io.lockstep.cell.Cell;
import io.lockstep.cell.CellProcess;
import io.lockstep.cell.audit.VenueLedgerFile;
import io.lockstep.clusternode.BackupMain;
import io.lockstep.statemachine.engine.risk.StateCause;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import picocli.CommandLine;

/** Destroys parts of a trading cell, and restores them as ops/docs/operations/backup.md describes. Each step returns its violations. */
public final class RestoreDrill {
    private static final int LOST_ORDERS = 30;

    private final Cell cell;
    private final RecoveryCheck.Supervisor supervisor;
    private final Predicate<VenueLedgerFile.Line> isEntry;
    private final Path backup;

    /** Takes a backup, and lets the cell trade on so that the backup is stale. */
    public RestoreDrill(Cell cell, RecoveryCheck.Supervisor supervisor, Predicate<VenueLedgerFile.Line> isEntry)
            throws IOException {
        this.isEntry = isEntry;
        this.cell = cell;
        this.supervisor = supervisor;
        backup = cell.directory().resolve("stale-backup");
        copy(directory(cell.members().getFirst()), backup);
        new RecoveryCheck(cell, supervisor).awaitOrders(LOST_ORDERS);
    }

    /** @param losesJournals whether the gateways' disks are lost as well */
    public List<String> restore(boolean losesJournals) throws IOException {
        final List<CellProcess> all = new ArrayList<>(cell.gateways());
        all.addAll(cell.feeds());
        all.addAll(cell.members());
        all.forEach(CellProcess::kill);
        if (losesJournals) {
            deleteJournals();
        }
        for (CellProcess member : cell.members()) {
            restore(directory(member));
        }

        final RecoveryCheck check = new RecoveryCheck(cell, supervisor, isEntry);
        for (CellProcess process : all.reversed()) {
            process.start();
        }
        return check.run(StateCause.LOG_LOSS);
    }

    /** Restarts the gateways under their ids with empty directories, while the members keep running. Only a single gateway halts the cell. */
    public List<String> loseJournals() throws IOException {
        final boolean hasStandby = cell.gateways().size() > 1;
        if (hasStandby) {
            tradeThroughEachGateway();
        }
        cell.gateways().forEach(CellProcess::stop);
        deleteJournals();
        final RecoveryCheck check = new RecoveryCheck(cell, supervisor, isEntry);
        for (CellProcess gateway : cell.gateways()) {
            gateway.start();
        }
        return hasStandby ? check.runWithoutHalt() : check.run(StateCause.SEND_JOURNAL_LOSS);
    }

    /** With ZooKeeper, the engine knows only the gateways that were once elected. */
    private void tradeThroughEachGateway() throws IOException {
        for (CellProcess gateway : cell.gateways()) {
            cell.gateways().forEach(CellProcess::stop);
            gateway.start();
            new RecoveryCheck(cell, () -> {}).awaitOrders(1);
        }
    }

    private void deleteJournals() throws IOException {
        for (CellProcess gateway : cell.gateways()) {
            empty(directory(gateway));
        }
    }

    /** Keeps the directory itself, which a container may have mounted. */
    private void restore(Path member) throws IOException {
        final Path copy = cell.directory().resolve("restored");
        copy(backup, copy);
        empty(member);
        for (Path file : list(copy)) {
            Files.move(file, member.resolve(file.getFileName()));
        }
        Files.delete(copy);
    }

    private Path directory(CellProcess process) {
        return cell.directory().resolve(process.name());
    }

    private static void copy(Path from, Path to) throws IOException {
        if (new CommandLine(new BackupMain()).execute("--from=" + from, "--to=" + to) != 0) {
            throw new IOException("lockstep backup cannot copy " + from + " to " + to);
        }
    }

    private static void empty(Path directory) throws IOException {
        list(directory).forEach(file -> IoUtil.delete(file.toFile(), false));
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }
}
