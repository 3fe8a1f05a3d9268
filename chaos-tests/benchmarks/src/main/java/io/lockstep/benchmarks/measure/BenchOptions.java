package io.lockstep.benchmarks.measure;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** What every benchmark can be told. */
public final class BenchOptions {
    @Option(names = "--json", description = "Print only JSON Lines on standard output.")
    private boolean json;

    @Option(names = "--quick", description = "Smoke test of a few seconds. Its figures are not reliable.")
    private boolean quick;

    public boolean json() {
        return json;
    }

    public boolean quick() {
        return quick;
    }

    /** What was given, or else what holds usually, or with --quick. */
    public int orDefault(@Nullable Integer given, int usual, int whenQuick) {
        return given == null ? (quick ? whenQuick : usual) : given;
    }
}
