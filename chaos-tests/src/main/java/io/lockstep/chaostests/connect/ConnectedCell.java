package io.lockstep.chaostests.connect;

import io.aeron.driver.MediaDriver;
import io.lockstep.cell.Cell;
import io.lockstep.cell.Harness;
import io.lockstep.cell.TradingCell;
import io.lockstep.codecs.log.StrategyAction;
import io.lockstep.connect.ConnectMain;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.command.OperatorConfig;
import io.lockstep.gatewayingress.command.OperatorDesk;
import io.lockstep.process.RuntimeDirectory;
import io.lockstep.process.log.EmbeddedDriver;
import io.lockstep.services.Kcat;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.agrona.CloseHelper;

/** A trading cell with Kafka, PostgreSQL, Valkey and instances of {@code ./lockstep connect}, all as processes on this machine. */
final class ConnectedCell implements AutoCloseable {
    /** Only intents trade on this shard, so that every order there can be traced to one. */
    static final String INTENT_SHARD = "ETHUSDT.spot#0";

    static final int INTENT_SHARD_ID = 2;

    /** The strategy that trades there until the cell has started. Its last orders can reach the venue after it was stopped. */
    static final int MAKER_ID = 3;

    private static final String STRATEGY_ON_INTENT_SHARD = "maker-eth-spot";
    private static final Set<String> CONNECTORS = Set.of("kafka", "kafka-orders", "postgres", "redis");
    private static final int SNAPSHOT_SOURCE_ID = 191;
    private static final long STATUS_POLL_NS = TimeUnit.MILLISECONDS.toNanos(200);

    /** Leaves two cores enough time for eleven processes. */
    private static final String MARKET_SPEED = "0.25";

    private final List<AutoCloseable> resources = new ArrayList<>();
    private final List<ConnectInstance> instances = new ArrayList<>();
    private final List<String> settings = new ArrayList<>(List.of(
            "kafka.partitions=2",
            "kafka.events.market-data=[bars]",
            "kafka.orders.enabled=true",
            "redis.stream-length=1000000"));
    private final ConnectServers servers;
    private final TradingCell trading;

    ConnectedCell(Path directory, long seed, Consumer<String> progress) throws IOException {
        try {
            ConnectMain.quietenClientLibraries();
            progress.accept("starting Valkey, PostgreSQL and Kafka …");
            servers = new ConnectServers();
            resources.add(servers);
            final Cell cell = new Cell(
                    directory,
                    new Cell.Plan(new Cell.Market("synthetic", MARKET_SPEED, seed), null, 1).with(Harness.LOCAL));
            trading = new TradingCell(cell, progress);
            resources.add(trading);
            trading.commands().tell(STRATEGY_ON_INTENT_SHARD, StrategyAction.STOP);
            settings.add("members=[\"" + String.join("\",\"", cell.address().members()) + "\"]");
            settings.add("principals=" + cell.principals());
            settings.addAll(servers.settings(cell.directory().resolve("keys")));
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    /** The settings that enable all connectors, each {@code path=value}. */
    List<String> settings() {
        return settings;
    }

    ConnectInstance addInstance() throws IOException {
        final ConnectInstance instance =
                new ConnectInstance("connect-" + (instances.size() + 1), trading.cell(), settings);
        resources.add(instance);
        instances.add(instance);
        return instance;
    }

    /** Waits until every connector has committed, in one instance or another, all that the log has now. */
    void awaitConnectors() throws IOException {
        final long position = trading.observer().position();
        try {
            trading.await("all connectors past log position " + position, () -> havePassed(position));
        } catch (IOException e) {
            throw new IOException(
                    e.getMessage() + ". Status: "
                            + instances.stream().map(ConnectInstance::status).toList(),
                    e);
        }
    }

    private boolean havePassed(long position) throws IOException {
        LockSupport.parkNanos(STATUS_POLL_NS);
        final Set<String> passed = new HashSet<>();
        for (final ConnectInstance instance : instances) {
            if (!instance.process().isAlive()) {
                throw new IOException("a connector process has exited by itself: see "
                        + instance.process().log());
            }
            instance.active().stream()
                    .filter(connector -> connector.position() > position)
                    .forEach(connector -> passed.add(connector.name()));
        }
        return passed.containsAll(CONNECTORS);
    }

    /** Connectors that start later load this snapshot, as they do in a cell that has run for an hour. */
    void takeSnapshot() throws IOException {
        final Cell cell = trading.cell();
        final OperatorConfig operator = new OperatorConfig(
                cell.address(), cell.principals(), "operator", SNAPSHOT_SOURCE_ID, TimeUnit.MINUTES.toNanos(1));
        try (RuntimeDirectory runtime = new RuntimeDirectory("snapshot");
                MediaDriver driver = EmbeddedDriver.launchCalm(runtime);
                OperatorDesk desk = new OperatorDesk(operator, driver.aeronDirectoryName())) {
            desk.takeSnapshot();
        }
    }

    /** Ends all trading, lets the connectors catch up, and stops them. */
    void drain() throws IOException {
        for (final CellConfig.Strategy strategy :
                CellConfig.load(trading.cell().cellFile(), List.of()).strategies()) {
            if (!strategy.name().equals(STRATEGY_ON_INTENT_SHARD)) {
                trading.commands().tell(strategy.name(), StrategyAction.STOP);
            }
        }
        trading.await("the end of all orders", () -> trading.observer().view().openOrders() == 0);
        awaitConnectors();
        SecretAudit.saveStatusPages(trading.cell(), instances);
        instances.parallelStream().forEach(instance -> instance.process().stop());
    }

    List<ConnectInstance> instances() {
        return instances;
    }

    TradingCell trading() {
        return trading;
    }

    ConnectServers servers() {
        return servers;
    }

    Kcat kcat() {
        return servers.kcat();
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(resources.reversed());
    }
}
