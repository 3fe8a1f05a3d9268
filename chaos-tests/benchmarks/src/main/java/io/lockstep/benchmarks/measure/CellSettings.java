package io.lockstep.benchmarks.measure;

import io.lockstep.cell.Harness;
import java.util.List;
import picocli.CommandLine.Option;

/** Selects the settings of a measured cell. The default stays comparable with earlier releases. */
public final class CellSettings {
    @Option(
            names = "--init",
            description = "Use the settings that lockstep init writes, with forced durability in every cluster.")
    private boolean isInit;

    public Harness harness() {
        return isInit ? Harness.LOCAL : Harness.OLD_DEFAULTS;
    }

    /** The settings of the members of a cluster that has no other processes. */
    public List<String> members() {
        return harness().settings("node");
    }

    public String describe() {
        return isInit ? "the settings of init (forced durability)" : "the built-in settings (replicated durability)";
    }
}
