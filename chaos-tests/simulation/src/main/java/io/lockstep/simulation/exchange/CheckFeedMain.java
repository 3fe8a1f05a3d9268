package io.lockstep.simulation.exchange;

import io.lockstep.codecs.Release;
import io.lockstep.gatewayingress.feed.FeedFactory;
import io.lockstep.gatewayingress.feed.FrameSource;
import io.lockstep.services.ScenarioRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.agrona.concurrent.ShutdownSignalBarrier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./lockstep check-feed}: the live feed at an exchange with faults. */
@Command(
        name = "lockstep check-feed",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = {
            "Paper-trades a cell against a local TLS server that imitates Binance's paths, stream names"
                    + " and rate limits. The server closes all connections every minute, drops updates, goes silent,"
                    + " bans the address temporarily, and performs the daily disconnect. One of two feeds is killed"
                    + " every 20 seconds. The cell's order books are compared with the server's once a second.",
            "",
            "Exit codes: 0 passed; 1 a book was wrong, nothing was traded, or the feed broke one of Binance's rules."
        })
public final class CheckFeedMain implements Callable<Integer> {
    @Option(
            names = "--for",
            paramLabel = "DURATION",
            defaultValue = "10m",
            description = "How long, as in 90s or 10m (default: ${DEFAULT-VALUE}).")
    @SuppressWarnings("NullAway.Init")
    private Duration duration;

    @Option(names = "--fast", description = "Faults every few seconds instead of minutes.")
    private boolean fast;

    @Option(
            names = "--serve",
            paramLabel = "PORT",
            description = "Only start the server, without faults, and print how to connect to it.")
    private int port = -1;

    @Option(
            names = "--source",
            paramLabel = "SOURCE",
            defaultValue = "synthetic",
            description = "Market data source: synthetic or file:PATH[,PATH…] (default: ${DEFAULT-VALUE}).")
    @SuppressWarnings("NullAway.Init")
    private String source;

    @Option(
            names = "--seed",
            paramLabel = "N",
            defaultValue = "1",
            description = "Random seed (default: ${DEFAULT-VALUE}).")
    private long seed;

    private CheckFeedMain() {}

    public static void main(String[] args) {
        System.exit(commandLine().execute(args));
    }

    static CommandLine commandLine() {
        return new CommandLine(new CheckFeedMain())
                .registerConverter(
                        Duration.class, text -> Duration.parse("PT" + text.toUpperCase(java.util.Locale.ROOT)));
    }

    @Override
    public Integer call() throws IOException {
        final Path directory = Files.createTempDirectory("lockstep-check-feed-");
        final FrameSource frames = FeedFactory.frames(source, seed);
        if (port >= 0) {
            serve(directory, frames);
            return 0;
        }
        try (StandIn exchange = new StandIn(directory, 0, frames, fast ? Faults.OF_SECONDS : Faults.OF_MINUTES)) {
            return new ScenarioRunner(directory, seed, System.out::println)
                    .execute(run -> new FeedCheck(exchange, run).run(duration))
                    .finish(true);
        }
    }

    private void serve(Path directory, FrameSource frames) throws IOException {
        try (ShutdownSignalBarrier barrier = new ShutdownSignalBarrier();
                StandIn exchange = new StandIn(directory, port, frames, Faults.NONE)) {
            System.out.println("An exchange with BTCUSDT and ETHUSDT runs until Ctrl-C. To connect to it:");
            System.out.println("  export SSL_CERT_FILE=" + exchange.certificate());
            System.out.println("  ./lockstep demo --source binance:" + exchange.url());
            barrier.await();
        }
    }
}
