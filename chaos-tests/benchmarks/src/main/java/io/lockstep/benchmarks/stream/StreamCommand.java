package io.lockstep.benchmarks.stream;

import io.lockstep.benchmarks.measure.BenchOptions;
import io.lockstep.benchmarks.measure.Figures;
import io.lockstep.benchmarks.measure.Machine;
import io.lockstep.codecs.Release;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code ./lockstep bench stream}. */
@Command(
        name = "stream",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = {
            "Latency of the edge's WebSocket stream, from an event's log entry until a client has received it.",
            "One member and one edge run in their own processes. A missing event fails the run."
        })
public final class StreamCommand implements Callable<Integer> {
    /** The edge accepts 1,000 connections, and the sign-in may still hold one. */
    private static final int MAX_CLIENTS = 900;

    private static final int MIN_RATE = 100;

    @Mixin
    private BenchOptions options = new BenchOptions();

    @Option(names = "--clients", paramLabel = "N", description = "WebSocket clients (default: 100; 5 with --quick).")
    private @Nullable Integer clients;

    @Option(
            names = "--rate",
            paramLabel = "N",
            description = "Events a second that each client receives (default: 5000; 500 with --quick).")
    private @Nullable Integer rate;

    @Option(names = "--seconds", paramLabel = "N", description = "Measured seconds (default: 20; 1 with --quick).")
    private @Nullable Integer seconds;

    @Option(
            names = "--warm-up",
            paramLabel = "N",
            description = "Seconds before the measurement (default: 30; 0 with --quick).")
    private @Nullable Integer warmUp;

    @Option(names = "--uncompressed", description = "The clients do not offer permessage-deflate.")
    private boolean isUncompressed;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Override
    public Integer call() throws Exception {
        final StreamBench.Settings settings = new StreamBench.Settings(
                within("--clients", options.orDefault(clients, 100, 5), 1, MAX_CLIENTS),
                within("--rate", options.orDefault(rate, 5_000, 500), MIN_RATE, 100_000),
                within("--warm-up", options.orDefault(warmUp, 30, 0), 0, 3_600),
                within("--seconds", options.orDefault(seconds, 20, 1), 1, 3_600),
                !isUncompressed);
        final Figures figures = new Figures(spec.commandLine().getOut(), options.json());
        figures.say("machine", Machine.describe());
        figures.say(
                "settings",
                String.format(
                        "%d clients, each with %,d events a second on orders, fills, positions and journal, %s; %d s"
                                + " after %d s of warm-up.",
                        settings.clients(),
                        settings.eventsPerSecond(),
                        isUncompressed ? "uncompressed" : "compressed",
                        settings.seconds(),
                        settings.warmUpSeconds()));
        final Path directory = Files.createTempDirectory("lockstep-bench-");
        new StreamBench(settings).run(directory, figures);
        // After a failure it stays, with the logs of member and edge.
        IoUtil.delete(directory.toFile(), true);
        figures.print();
        return 0;
    }

    private int within(String option, int value, int min, int max) {
        if (value < min || value > max) {
            throw new ParameterException(
                    spec.commandLine(), option + " must be from " + min + " to " + max + ", but is " + value);
        }
        return value;
    }
}
