package io.lockstep.benchmarks.connect;

import io.lockstep.benchmarks.measure.BenchOptions;
import io.lockstep.benchmarks.measure.Figures;
import io.lockstep.benchmarks.measure.Machine;
import io.lockstep.codecs.Release;
import io.lockstep.connect.ConnectMain;
import io.lockstep.services.KafkaServer;
import io.lockstep.services.PostgresServer;
import io.lockstep.services.TempDirectory;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code ./lockstep bench connect}. */
@Command(
        name = "connect",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = {
            "Catch-up rate of the Kafka and PostgreSQL connectors, against a bare transactional producer and a bare COPY,"
                    + " and the time until an event is visible.",
            "Needs the source tree, and PostgreSQL on the PATH (.ci/install-services)."
        })
public final class ConnectCommand implements Callable<Integer> {
    private static final int MIN_ORDERS = 1_000;

    @Mixin
    private BenchOptions options = new BenchOptions();

    @Option(
            names = "--orders",
            paramLabel = "N",
            description = "Filled orders in the log to catch up with (default: 20000; 1000 with --quick).")
    private @Nullable Integer orders;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "Catch-up rounds after the warm-up (default: 3; 1 with --quick).")
    private @Nullable Integer rounds;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            description = "Duration of the latency run (default: 30; 5 with --quick).")
    private @Nullable Integer seconds;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Override
    public Integer call() throws Exception {
        final int orderCount = options.orDefault(orders, 20_000, MIN_ORDERS);
        final int roundCount = options.orDefault(rounds, 3, 1);
        final int duration = options.orDefault(seconds, 30, 5);
        if (orderCount < MIN_ORDERS || roundCount < 1 || duration < 1) {
            throw new IllegalArgumentException(
                    "--orders must be at least " + MIN_ORDERS + ", --rounds and --seconds at least 1,"
                            + " but they are " + orderCount + ", " + roundCount + " and " + duration);
        }
        final Figures figures = new Figures(spec.commandLine().getOut(), options.json());
        figures.say("machine", Machine.describe());
        figures.say("settings", "one member, one Kafka broker, PostgreSQL and the connectors, all on this machine");
        figures.say(
                "method",
                "Catch-up: from the member's log to the server's commit; medians. Bare: the same records and rows,");
        figures.say(
                "",
                "already serialised. Visible: from the leader's timestamp to a reader, at "
                        + ConnectBench.EVENTS_PER_SECOND + " events/s.");
        ConnectMain.quietenClientLibraries();
        try (TempDirectory directory = new TempDirectory("bench");
                PostgresServer postgres = new PostgresServer();
                KafkaServer kafka = new KafkaServer(true)) {
            postgres.start();
            kafka.start();
            final ConnectBench bench = new ConnectBench(directory.path(), kafka, postgres, figures);
            bench.catchUp(orderCount, roundCount);
            bench.latency(duration);
        }
        figures.print();
        return 0;
    }
}
