package io.lockstep.edge;

import io.lockstep.edge.desk.Desk;
import io.lockstep.edge.view.CellHistory;
import io.lockstep.edge.view.Replica;
import io.lockstep.process.deployment.FirmDirectory;

/**
 * One of the cells that an edge serves.
 *
 * @param config its addresses and directories; the edge's own settings are those of the first cell
 * @param history is fed by the observer behind the replica
 * @param desk submits commands; it is closed with the edge
 */
public record EdgeCell(
        EdgeConfig config, Replica replica, CellHistory history, Desk desk, FirmDirectory.Entry contents) {}
