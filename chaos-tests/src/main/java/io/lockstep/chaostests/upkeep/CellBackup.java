package io.lockstep.chaostests.upkeep;

import io.lockstep.cell.Cell;
import io.lockstep.cell.CellProcess;
import io.lockstep.cell.Place;
import io.lockstep.clusternode.BackupMain;
import io.lockstep.process.log.ClusterAddress;
import io.lockstep.process.log.StatusPages;
import io.lockstep.process.status.MemberStatus;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** {@code ./lockstep backup --follow} beside a cell. */
final class CellBackup implements AutoCloseable {
    /** Where a fourth member would be. */
    private static final int PORT = 30;

    private final Path directory;
    private final ClusterAddress address;
    private final CellProcess process;
    private final Thread hook;

    /**
     * Not started yet.
     *
     * @param settings of the members
     */
    CellBackup(Cell cell, Place place, List<String> settings) {
        directory = cell.directory().resolve("backup");
        address = new ClusterAddress(List.of(address(place)), place.clientHost());
        final List<String> arguments = new ArrayList<>(List.of(
                "--follow",
                "--to=" + directory,
                "--set=members=[\"" + String.join("\",\"", cell.address().members()) + "\"]",
                "--set=principals=" + cell.principals()));
        settings.forEach(setting -> arguments.add("--set=" + setting));
        process = place.process("backup", BackupMain.class.getName(), "-Xmx256m", arguments);
        hook = new Thread(process::stop, "stop-backup");
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** For the setting {@code backup}. */
    static String address(Place place) {
        return place.host("backup") + ":" + (place.basePort() + PORT);
    }

    Path directory() {
        return directory;
    }

    CellProcess process() {
        return process;
    }

    /** Whether it follows, and has the log up to there. */
    boolean has(long position) {
        final MemberStatus status = StatusPages.ask(address).get(0);
        return status != null && status.role() == MemberStatus.Role.BACKUP && status.position() >= position;
    }

    @Override
    public void close() {
        process.stop();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // the hook runs already
        }
    }
}
