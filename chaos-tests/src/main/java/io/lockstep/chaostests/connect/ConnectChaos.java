package io.lockstep.chaostests.connect;

import io.lockstep.cell.CellProcess;
import io.lockstep.cell.CellReport;
import io.lockstep.services.Kcat;
import io.lockstep.services.ScenarioRunner;
import io.lockstep.services.Server;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/** Kills connector, broker, leader and database in turn while a cell trades and intents arrive, then audits all servers. */
public final class ConnectChaos {
    public static final String DESCRIPTION =
            "connector, Kafka broker, leader and PostgreSQL are killed in turn; needs no Docker";

    private static final int BURST = 20;
    private static final long INTENT_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);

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

    public static void run(ScenarioRunner run, int kills) throws IOException {
        try (ConnectedCell connected = new ConnectedCell(run.directory(), run.seed(), run::report);
                IntentProducer intents =
                        new IntentProducer(connected.servers().kafka().bootstrapServers())) {
            connected.addInstance();
            connected.addInstance();
            connected.awaitConnectors();
            run.started();
            run.result(Map.of("kills", 0, "compared", Map.of()));
            final ConnectChaos chaos = new ConnectChaos(connected, intents, run.seed());
            for (int done = 0; done < kills; done++) {
                if (done == kills / 2) {
                    connected.takeSnapshot();
                }
                final Target target = Target.values()[done % Target.values().length];
                run.log("strike", target.name().toLowerCase(Locale.ROOT), "kill " + (done + 1) + " of " + kills);
                run.result(Map.of("kills", done + 1));
                chaos.killAndRecover(target);
            }
            final ConnectAudit audit = finish(connected, intents);
            run.result(Map.of("compared", audit.counts()));
            audit.counts().forEach(run::count);
            audit.violations().forEach(run::violation);
        } catch (SQLException e) {
            throw new IOException(e);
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
