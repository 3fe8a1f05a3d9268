package io.lockstep.chaostests.upkeep;

import io.lockstep.cell.Cell;
import io.lockstep.cell.CellProcess;
import io.lockstep.cell.DeploymentWriter;
import io.lockstep.cell.Place;
import io.lockstep.process.log.ClusterAddress;
import io.lockstep.process.log.StatusPages;
import io.lockstep.process.status.MemberStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** {@code ./lockstep backup --follow} beside a cell. */
record CellBackup(Path directory, ClusterAddress address, CellProcess process) {
    /** Not started yet. */
    static CellBackup addTo(Cell cell, Place place) throws IOException {
        return new CellBackup(
                cell.directory().resolve("backup"),
                new ClusterAddress(List.of(place.address("backup", DeploymentWriter.BACKUP)), place.clientHost()),
                cell.backupProcess());
    }

    /** Whether it follows, and has the log up to there. */
    boolean has(long position) {
        final MemberStatus status = StatusPages.ask(address).get(0);
        return status != null && status.role() == MemberStatus.Role.BACKUP && status.position() >= position;
    }
}
