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
        final double own = livesPerSecond(EngineBench.class);
        final double peer = livesPerSecond(ExchangeCoreBench.class);
        figures.add("orders.lockstep", own, "orders/s");
        figures.add("orders.exchangeCore", peer, "orders/s");
        figures.add("orders.ratio", own / peer, "ratio");
        figures.print();
        return 0;
    }

    private double livesPerSecond(Class<?> benchmark) throws RunnerException {
        final int iterations = options.quick() ? 1 : 4;
        final TimeValue time = TimeValue.milliseconds(options.quick() ? 300 : 1_000);
        return EngineBaseline.score(benchmark, "orderLife", iterations, time);
    }
}
