package io.lockstep.cell;

import io.lockstep.codecs.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** All processes on this machine, on ports that nobody uses. */
public record ThisMachine(Path logs, int basePort) implements Place {
    /** Without an AOT cache, the optimising compilers of nine JVMs would take the processor time that orders wait for. */
    private static final String QUICK_COMPILER = "-XX:TieredStopAtLevel=1";

    /**
     * Whoever compiles lets those pass who work. That needs no rights, whatever the JVM would warn of.
     */
    private static final List<String> POLITE_COMPILERS = List.of(
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:-PrintWarnings",
            "-XX:ThreadPriorityPolicy=1",
            "-XX:CompilerThreadPriority=5");

    /** @param logs where its processes write what they say */
    public static ThisMachine withFreePorts(Path logs) throws IOException {
        return new ThisMachine(logs, FreePorts.findForCells(1));
    }

    @Override
    public CellProcess process(String name, String mainClass, String heap, List<String> arguments) {
        final List<String> options = new ArrayList<>(ChildProcess.jvmArguments(heap));
        options.addAll(POLITE_COMPILERS);
        if (!ChildProcess.hasAotCache() || System.getenv("LOCKSTEP_QUICK_JIT") != null) {
            options.add(QUICK_COMPILER);
        }
        return new ChildProcess(name, logs, ChildProcess.command(options, mainClass, arguments));
    }
}
