package io.lockstep.benchmarks.engine;

import io.lockstep.benchmarks.measure.BenchOptions;
import io.lockstep.benchmarks.measure.Figures;
import io.lockstep.benchmarks.measure.Machine;
import io.lockstep.codecs.Release;
import java.util.concurrent.Callable;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.TimeValue;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code ./lockstep bench orders}: complete order lives on one thread, against exchange-core. */
@Command(
        name = "orders",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = "Complete order lives a second on one thread, against the matching engine exchange-core.")
public final class OrdersCommand implements Callable<Integer> {
    @Mixin
    private BenchOptions options = new BenchOptions();

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Override
    public Integer call() throws RunnerException {
        final Figures figures = new Figures(spec.commandLine().getOut(), options.json());
        figures.say("machine", Machine.describe());
        figures.say("method", "JMH, one thread. An order passes the risk checks, is accepted and fills in two parts.");
        final double own = livesPerSecond(EngineBench.class, EngineCommand.FEW_INSTRUMENTS);
        final double peer = livesPerSecond(ExchangeCoreBench.class, EngineCommand.FEW_INSTRUMENTS);
        figures.add("orders.lockstep", own, "orders/s");
        figures.add("orders.exchangeCore", peer, "orders/s");
        figures.add("orders.ratio", own / peer, "ratio");
        figures.say("limited", "the same with a quote for each order, and limits on the cell's gross and net exposure");
        final double few = livesPerSecond(LimitsBench.class, EngineCommand.FEW_INSTRUMENTS);
        final double many = livesPerSecond(LimitsBench.class, "1000");
        figures.add("orders.limited.of4Shards", few, "orders/s");
        figures.add("orders.limited.of1000Shards", many, "orders/s");
        figures.add("orders.limited.ratio", many / few, "ratio");
        figures.print();
        return 0;
    }

    private double livesPerSecond(Class<?> benchmark, String instruments) throws RunnerException {
        final int iterations = options.quick() ? 1 : 4;
        final TimeValue time = TimeValue.milliseconds(options.quick() ? 300 : 1_000);
        return EngineBaseline.score(benchmark, "orderLife", instruments, iterations, time);
    }
}
