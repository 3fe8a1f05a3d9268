package io.lockstep.benchmarks.venue;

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
import picocli.CommandLine.Spec;

/** {@code ./lockstep bench gateway}: an order's way through the gateway. */
@Command(
        name = "gateway",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = {
            "How long an order takes from the outbox to the socket, against a paper venue in another process.",
            "The baseline is an empty task submitted to the same thread.",
            "Fails if the venue is overloaded and leaves orders in doubt, except with --quick."
        })
public final class GatewayCommand implements Callable<Integer> {
    @Mixin
    private BenchOptions options = new BenchOptions();

    @Option(
            names = "--rate",
            paramLabel = "N",
            defaultValue = "1000",
            description = "Orders a second (default: ${DEFAULT-VALUE}).")
    private int rate;

    @Option(names = "--seconds", paramLabel = "N", description = "Duration in seconds (default: 30; 2 with --quick).")
    private @Nullable Integer seconds;

    @Option(
            names = "--exchange",
            paramLabel = "NAME",
            defaultValue = "binance",
            description = "The protocol: binance, okx or bybit (default: ${DEFAULT-VALUE}).")
    @SuppressWarnings("NullAway.Init")
    private OutboxEntries.Market market;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Override
    public Integer call() throws Exception {
        final Figures figures = new Figures(spec.commandLine().getOut(), options.json());
        figures.say("machine", Machine.describe());
        final int length = options.orDefault(seconds, 30, 2);
        figures.say(
                "settings",
                String.format("%,d orders a second for %d s, signed with HMAC, %s", rate, length, market.venue));
        try (GatewayBench bench = GatewayBench.start(market)) {
            bench.run(figures, rate, options.orDefault(null, 20, 1), length, !options.quick());
        }
        figures.print();
        return 0;
    }
}
