package io.lockstep.chaostests.connect;

import io.lockstep.cell.CellProcess;
import io.lockstep.cell.CellReport;
import io.lockstep.services.Kcat;
import io.lockstep.services.Server;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/** Kills connector, broker, leader and database in turn while a cell trades and intents arrive, then audits all servers. */
public final class ConnectChaos {
    public static final String NAME = "connect";
    public static final String DESCRIPTION =
            "connector, Kafka broker, leader and PostgreSQL are killed in turn; needs no Docker";

    private static final int BURST = 20;
    private static final long INTENT_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** @param compared how many items each check compared */
    public record Result(int kills, long seconds, Map<String, Integer> compared, List<String> violations) {
        public String summary() {
            return (violations.isEmpty() ? "passed: " : "FAILED: ") + kills + " kills in " + seconds + " s; compared "
                    + compared;
        }
    }

    private enum Target {
        CONNECTOR,
        BROKER,
        LEADER,
        DATABASE
    }

    /** Restarts what was killed. */
    @FunctionalInterface
    private interface Restart {
        void run() throws IOException;
    }

    private final ConnectedCell connected;
    private final IntentProducer intents;
    private final SplittableRandom random;

    private ConnectChaos(ConnectedCell connected, IntentProducer intents, long seed) {
        this.connected = connected;
        this.intents = intents;
        random = new SplittableRandom(seed);
    }

    /** @throws IOException if the run could not start; a run that does not recover is a violation */
    public static Result run(int kills, long seed, Path directory, Consumer<String> progress) throws IOException {
        final long startNs = System.nanoTime();
        final LongSupplier seconds = () -> TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs);
        try (ConnectedCell connected = new ConnectedCell(directory, seed, progress);
                IntentProducer intents =
                        new IntentProducer(connected.servers().kafka().bootstrapServers())) {
            connected.addInstance();
            connected.addInstance();
            connected.awaitConnectors();
            final ConnectChaos chaos = new ConnectChaos(connected, intents, seed);
            int done = 0;
            try {
                while (done < kills) {
                    if (done == kills / 2) {
                        connected.takeSnapshot();
                    }
                    final Target target = Target.values()[done++ % Target.values().length];
                    progress.accept(seconds.getAsLong() + " s: kill " + done + " of " + kills + ": "
                            + target.name().toLowerCase(Locale.ROOT));
                    chaos.killAndRecover(target);
                }
                final ConnectAudit audit = finish(connected, intents);
                return new Result(done, seconds.getAsLong(), audit.counts(), audit.violations());
            } catch (IOException | SQLException e) {
                return new Result(done, seconds.getAsLong(), Map.of(), List.of(String.valueOf(e.getMessage())));
            }
        }
    }

    /** Stops the cell and the connectors, and audits what they left. */
    static ConnectAudit finish(ConnectedCell connected, IntentProducer intents) throws IOException, SQLException {
        intents.flush();
        final Kcat kcat = connected.kcat();
        connected
                .trading()
                .await(
                        "a result or dead letter for every intent",
                        () -> kcat.read("evt.trading.intent.v1").stream()
                                        .map(Kcat.Message::key)
                                        .collect(Collectors.toSet())
                                        .containsAll(intents.quantities().keySet())
                                && kcat.read("cmd.order.v1.dlq").size() >= intents.deadLetters());
        connected.drain();
        final CellReport report = connected.trading().finish();
        final ConnectAudit audit = new ConnectAudit(connected);
        audit.checkAll(intents);
        if (!report.isGood()) {
            audit.violations().add(report.summary());
        }
        return audit;
    }

    /** Each kill hits a burst of intents, so that some are executed but have no committed result yet. */
    private void killAndRecover(Target target) throws IOException {
        final CellProcess activeInstance = activeInstance();
        intents.send(BURST);
        intents.flush();
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(random.nextInt(30, 300)));
        final Restart restart = switch (target) {
            case CONNECTOR -> {
                activeInstance.kill();
                yield activeInstance::start;
            }
            case BROKER -> kill(connected.servers().kafka());
            case LEADER -> connected.trading().killLeader()::start;
            case DATABASE -> kill(connected.servers().postgres());
        };
        for (int step = random.nextInt(10, 30); step > 0; step--) {
            intents.send(1);
            connected.trading().poll();
            LockSupport.parkNanos(INTENT_INTERVAL_NS);
        }
        restart.run();
        connected
                .trading()
                .await(
                        "all members",
                        () -> connected.trading().cell().status().stream()
                                .allMatch(member -> !member.role().isEmpty() && !member.isElecting()));
        connected.awaitConnectors();
    }

    private static Restart kill(Server server) {
        server.kill();
        return server::start;
    }

    /** The instance that executes intents. */
    private CellProcess activeInstance() {
        return connected.instances().stream()
                .filter(instance ->
                        instance.active().stream().anyMatch(each -> each.name().equals("kafka-orders")))
                .findFirst()
                .orElse(connected.instances().getFirst())
                .process();
    }
}
