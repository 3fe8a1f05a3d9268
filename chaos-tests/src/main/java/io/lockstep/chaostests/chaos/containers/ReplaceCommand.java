package io.lockstep.chaostests.chaos.containers;

import io.lockstep.cell.Cell;
import io.lockstep.cell.ChildProcess;
import io.lockstep.clusternode.ReplaceMain;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** {@code ./lockstep replace}, as an operator runs it for a member that is down. */
public final class ReplaceCommand {
    private ReplaceCommand() {}

    /** @throws IOException with what it said, where it refuses */
    public static void run(Cell cell, int member, List<String> more) throws IOException {
        final List<String> options = new ArrayList<>(
                List.of("--id=" + member, "--config=" + cell.deployment().file(), "--wait=60"));
        options.addAll(more);
        HostCommands.runAs("lockstep replace", ChildProcess.command("-Xmx256m", ReplaceMain.class.getName(), options));
    }
}
