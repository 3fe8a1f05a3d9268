package io.lockstep.benchmarks.engine;

import io.lockstep.benchmarks.measure.BenchOptions;
import io.lockstep.benchmarks.measure.Figures;
import io.lockstep.benchmarks.measure.Machine;
import io.lockstep.benchmarks.measure.Median;
import io.lockstep.cell.ChildProcess;
import io.lockstep.codecs.Release;
import io.lockstep.services.ChildOutput;
import io.lockstep.testkit.EngineDriver;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.format.OutputFormat;
import org.openjdk.jmh.runner.format.OutputFormatFactory;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code ./lockstep bench engine}: one engine on one thread, and its snapshots. */
@Command(
        name = "engine",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = "One engine on one thread: inputs a second, bytes allocated per input, snapshots.")
public final class EngineCommand implements Callable<Integer> {
    static final String MEMBER_HEAP = "-Xmx512m";
    private static final String MANY_ORDERS_HEAP = "-Xmx1g";
    static final String FEW_INSTRUMENTS = "4";

    @Mixin
    private BenchOptions options = new BenchOptions();

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Override
    public Integer call() throws Exception {
        final Figures figures = new Figures(spec.commandLine().getOut(), options.json());
        figures.say("machine", Machine.describe());
        figures.say("settings", "one thread, one fork, serial collector, " + MEMBER_HEAP);
        figures.say(
                "method",
                "JMH, from encoded input to encoded output, including hash chain and checkpoints. bestQuote:"
                        + " 4 instruments, each with a market maker that reprices on every quote and sends an order"
                        + " through the risk checks about every 100 inputs; the venue's responses are processed but not"
                        + " counted. bestQuoteOf1000: 996 more instruments. depthUpdate: 20 levels. executionReport:"
                        + " one-lot fills of two large orders. orderLife: proposal, risk checks, attempt,"
                        + " acknowledgement, two fills with fees, and ledger postings. timer: a heartbeat that fires one"
                        + " of 200 strategy timers. protectedQuote and stopMove: a quote or a set-stop for one of 10"
                        + " positions with a stop and a confirmed backstop; Of1000: beside 990 more such positions.");
        runInputs(figures);
        runSnapshot(figures);
        runManyOrders(figures);
        figures.print();
        return 0;
    }

    private void runInputs(Figures figures) throws RunnerException {
        final ChainedOptionsBuilder builder = new OptionsBuilder()
                .include(EngineBench.class.getName() + "\\.")
                .include(ProtectionBench.class.getName() + "\\.")
                .forks(1)
                .jvmArgs(EngineBaseline.jvmArguments())
                .addProfiler(GCProfiler.class)
                .shouldFailOnError(true)
                .warmupIterations(options.quick() ? 1 : 4)
                .warmupTime(TimeValue.milliseconds(options.quick() ? 300 : 2_000))
                .measurementIterations(options.quick() ? 1 : 5)
                .measurementTime(TimeValue.milliseconds(options.quick() ? 300 : 2_000));
        if (options.quick()) {
            builder.param("instruments", FEW_INSTRUMENTS);
        }
        final OutputFormat progress = OutputFormatFactory.createFormatInstance(System.err, VerboseMode.NORMAL);
        final Collection<RunResult> results = new Runner(builder.build(), progress).run();
        final Map<String, Double> rates = new HashMap<>();
        for (RunResult result : results) {
            final String kind = kind(result);
            final double rate = result.getPrimaryResult().getScore();
            rates.put(kind, rate);
            figures.add("engine." + kind + ".inputsPerSecond", rate, "inputs/s");
            figures.add("engine." + kind + ".bytesPerInput", allocated(result), "bytes");
        }
        for (String kind : List.of("protectedQuote", "stopMove")) {
            final double few = Objects.requireNonNull(rates.get(kind));
            final double many = Objects.requireNonNull(rates.get(kind + "Of" + ProtectionBench.MANY));
            figures.add("engine." + kind + ".costRatio", few / many, "times");
        }
    }

    private static String kind(RunResult result) {
        final String instruments = result.getParams().getParam("instruments");
        final String size = instruments == null ? result.getParams().getParam("positions") : instruments;
        final boolean isSmall = size == null || size.equals(FEW_INSTRUMENTS) || size.equals(ProtectionBench.FEW);
        return result.getPrimaryResult().getLabel() + (isSmall ? "" : "Of" + size);
    }

    @SuppressWarnings("rawtypes") // JMH's own map of results is
    private static double allocated(RunResult result) {
        return result.getSecondaryResults().entrySet().stream()
                .filter(entry -> entry.getKey().endsWith("gc.alloc.rate.norm"))
                .mapToDouble(entry -> entry.getValue().getScore())
                .findFirst()
                .orElse(Double.NaN);
    }

    private void runSnapshot(Figures figures) throws IOException, InterruptedException {
        final int orders = options.quick() ? 10_000 : 100_000;
        final int instruments = options.quick() ? 100 : 1_000;
        final int rounds = options.quick() ? 3 : 15;
        figures.say(
                "snapshot",
                String.format(
                        "%,d open orders, %,d instruments with 20 levels or more; first and median of %d rounds",
                        orders, instruments, rounds));
        System.err.println("snapshot of " + orders + " orders …");
        final List<String> lines = ChildOutput.of(snapshotCommand(MEMBER_HEAP, orders, instruments, rounds));
        final double[] writes = values(lines, "write ");
        final double[] loads = values(lines, "load ");
        figures.add("engine.snapshot.firstWriteMillis", writes[0], "ms");
        figures.add("engine.snapshot.firstLoadMillis", loads[0], "ms");
        figures.add("engine.snapshot.writeMillis", Median.of(writes), "ms");
        figures.add("engine.snapshot.loadMillis", Median.of(loads), "ms");
        figures.add("engine.snapshot.heapMegabytes", values(lines, "heap ")[0], "MB");
        figures.add("engine.snapshot.bytes", values(lines, "bytes ")[0], "bytes");
    }

    /** Whether a member of a gigabyte holds a million open orders. */
    private void runManyOrders(Figures figures) throws IOException, InterruptedException {
        final int orders = options.quick() ? 20_000 : 1_000_000;
        figures.say("many orders", String.format("%,d open orders in a heap of %s", orders, MANY_ORDERS_HEAP));
        System.err.println(orders + " open orders …");
        final List<String> lines = ChildOutput.of(snapshotCommand(MANY_ORDERS_HEAP, orders, 1_000, 0));
        figures.add("engine.manyOrders.count", orders, "orders");
        figures.add("engine.manyOrders.heapMegabytes", values(lines, "heap ")[0], "MB");
    }

    /**
     * A JVM keeps the index of each jar that it has searched in its heap. The test kit follows the benchmarks' own jar on the class
     * path, so that the measured heap includes no indexes of the libraries between them.
     */
    private static List<String> snapshotCommand(String heap, int orders, int instruments, int rounds) {
        final List<String> command = new ArrayList<>(ChildProcess.command(
                heap,
                SnapshotBench.class.getName(),
                List.of(Integer.toString(orders), Integer.toString(instruments), Integer.toString(rounds))));
        final int classPath = command.indexOf("-cp") + 1;
        final String benchmarks = location(SnapshotBench.class);
        final String withTestKit = benchmarks + File.pathSeparator + location(EngineDriver.class);
        command.set(classPath, command.get(classPath).replace(benchmarks, withTestKit));
        return command;
    }

    private static String location(Class<?> type) {
        final URL url = type.getProtectionDomain().getCodeSource().getLocation();
        return Path.of(URI.create(url.toString())).toString();
    }

    private static double[] values(List<String> lines, String prefix) {
        return lines.stream()
                .filter(line -> line.startsWith(prefix))
                .mapToDouble(line -> Double.parseDouble(line.substring(prefix.length())))
                .toArray();
    }
}
