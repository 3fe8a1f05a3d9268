package io.lockstep.chaostests.upgrade;

import io.lockstep.cell.CellProcess;
import io.lockstep.cell.PausableProcess;
import io.lockstep.cell.Place;
import io.lockstep.cell.ThisMachine;
import java.util.List;

/** This machine, where members, feeds and gateways begin as the released build's: each is an {@link UpgradedProcess}. */
public record UpgradingPlace(ThisMachine here, ReleasedBuild released) implements Place {

    @Override
    public int basePort() {
        return here.basePort();
    }

    @Override
    public CellProcess process(String name, String mainClass, String heap, List<String> arguments) {
        final CellProcess built = here.process(name, mainClass, heap, arguments);
        final PausableProcess before = released.process(here.logs(), name, mainClass, heap, arguments);
        return before == null ? built : new UpgradedProcess(before, (PausableProcess) built);
    }
}
