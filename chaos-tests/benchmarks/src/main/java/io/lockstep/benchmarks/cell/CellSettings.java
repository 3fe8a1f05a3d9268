package io.lockstep.benchmarks.cell;

import io.lockstep.cell.Harness;
import java.util.List;
import picocli.CommandLine.Option;

/** Selects the settings of a measured cell. The default stays comparable with earlier releases. */
final class CellSettings {
    @Option(
            names = "--init",
            description = "Use the settings that lockstep init writes, with forced durability in the echo cluster too.")
    private boolean isInit;

    Harness harness() {
        return isInit ? Harness.LOCAL : Harness.OLD_DEFAULTS;
    }

    /** The settings of the echo cluster's members. */
    List<String> echo() {
        return harness().settings("node");
    }
}
