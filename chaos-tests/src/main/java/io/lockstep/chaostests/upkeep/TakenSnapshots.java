package io.lockstep.chaostests.upkeep;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.lockstep.cell.Cell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Counts a cell's snapshots. No member need know of all, since a copy over the network begins with the last one: so their positions
 * are noted in the cell's directory, also for the next run there.
 */
final class TakenSnapshots {
    private TakenSnapshots() {}

    /**
     * Those that any member has whole, or had when this was asked before.
     *
     * @param cell its directory
     */
    static int count(Path cell) throws IOException {
        final Path noted = cell.resolve("snapshots.txt");
        final Set<String> positions = new LinkedHashSet<>();
        if (Files.exists(noted)) {
            positions.addAll(Files.readAllLines(noted));
        }
        for (int id = 0; id < Cell.MEMBERS; id++) {
            final Path raft = cell.resolve("node-" + id).resolve("cluster");
            try (RecordingLog log = new RecordingLog(raft.toFile(), false)) {
                log.entries().stream()
                        .filter(entry -> entry.isValid
                                && entry.type == RecordingLog.ENTRY_TYPE_SNAPSHOT
                                && entry.serviceId == ConsensusModule.Configuration.SERVICE_ID)
                        .forEach(entry -> positions.add(Long.toString(entry.logPosition)));
            }
        }
        Files.write(noted, positions);
        return positions.size();
    }
}
