package io.lockstep.benchmarks.data;

import io.lockstep.benchmarks.measure.BenchOptions;
import io.lockstep.benchmarks.measure.Figures;
import io.lockstep.benchmarks.measure.Machine;
import io.lockstep.codecs.Release;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code ./lockstep bench feed}: from an exchange's message to the cluster's input. */
@Command(
        name = "feed",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = {
            "Throughput of decoding Binance's messages into cluster inputs, and of the same market as Bybit's messages.",
            "The baseline is Jackson, which binds the same messages to objects and maintains order books."
        })
public final class FeedCommand implements Callable<Integer> {
    @Mixin
    private BenchOptions options = new BenchOptions();

    @Parameters(
            arity = "0..1",
            paramLabel = "SOURCE",
            defaultValue = "synthetic",
            description = "synthetic (default), or file:PATH[,PATH…] with recordings.")
    @SuppressWarnings("NullAway.Init")
    private String source;

    @Option(
            names = "--frames",
            paramLabel = "N",
            description = "Maximum number of messages (default: 300000; 20000 with --quick).")
    private @Nullable Integer frames;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "Rounds of each measurement (default: 7; 1 with --quick).")
    private @Nullable Integer rounds;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Override
    public Integer call() throws Exception {
        final Figures figures = new Figures(spec.commandLine().getOut(), options.json());
        figures.say("machine", Machine.describe());
        figures.say(
                "method", "One thread, with the messages in memory; both decoders alternate in one process; medians.");
        final FeedBench bench = new FeedBench(source, options.orDefault(frames, 300_000, 20_000));
        bench.run(figures, "feed", options.orDefault(rounds, 7, 1));
        bench.asBybit().run(figures, "feed.bybit", options.orDefault(rounds, 7, 1));
        figures.print();
        return 0;
    }
}
