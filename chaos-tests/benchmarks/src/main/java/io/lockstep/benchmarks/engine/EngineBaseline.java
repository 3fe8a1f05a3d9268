package io.lockstep.benchmarks.engine;

import io.lockstep.cell.ChildProcess;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/** Short runs of single JMH benchmarks, each in a JVM of its own as in {@code bench engine}. */
public final class EngineBaseline {
    private EngineBaseline() {}

    public static double quotesPerSecond(boolean isQuick) throws RunnerException {
        return score(
                EngineBench.class, "bestQuote", EngineCommand.FEW_INSTRUMENTS, isQuick ? 1 : 3, TimeValue.seconds(1));
    }

    /** Without the AOT cache, whose profiles come from another workload: results would depend on whether it has been built. */
    static String[] jvmArguments() {
        return ChildProcess.jvmArguments(EngineCommand.MEMBER_HEAP).stream()
                .filter(argument -> !argument.startsWith("-XX:AOTCache="))
                .toArray(String[]::new);
    }

    /** Operations a second, after as many warm-up iterations as measured ones. */
    static double score(Class<?> benchmark, String method, String instruments, int iterations, TimeValue time)
            throws RunnerException {
        return new Runner(new OptionsBuilder()
                        .include(benchmark.getName() + "\\." + method + "$")
                        .param("instruments", instruments)
                        .forks(1)
                        .jvmArgs(jvmArguments())
                        .shouldFailOnError(true)
                        .verbosity(VerboseMode.SILENT)
                        .warmupIterations(iterations)
                        .warmupTime(time)
                        .measurementIterations(iterations)
                        .measurementTime(time)
                        .build())
                .runSingle()
                .getPrimaryResult()
                .getScore();
    }
}
