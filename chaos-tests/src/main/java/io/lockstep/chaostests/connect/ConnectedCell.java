package io.lockstep.chaostests.connect;

import io.lockstep.cell.Cell;
import io.lockstep.cell.TradingCell;
import io.lockstep.codecs.log.StrategyAction;
import io.lockstep.connect.ConnectMain;
import io.lockstep.connect.runtime.ConnectorStatus;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.services.KafkaServer;
import io.lockstep.services.Kcat;
import io.lockstep.services.PostgresServer;
import io.lockstep.services.Programs;
import io.lockstep.services.Server;
import io.lockstep.services.ValkeyServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.CloseHelper;

/** A trading cell with Kafka, PostgreSQL, Valkey and instances of {@code ./lockstep connect}, all as processes on this machine. */
final class ConnectedCell implements AutoCloseable {
    /** Only intents trade on this shard, so that every order there can be traced to one. */
    static final String INTENT_SHARD = "ETHUSDT.spot#0";

    static final int INTENT_SHARD_ID = 2;

    private static final String STRATEGY_ON_INTENT_SHARD = "maker-eth-spot";
    private static final int CONNECTORS = 4;

    /** Leaves two cores enough time for eleven processes. */
    private static final String MARKET_SPEED = "0.25";

    private final List<AutoCloseable> resources = new ArrayList<>();
    private final List<ConnectInstance> instances = new ArrayList<>();
    private final KafkaServer kafka;
    private final PostgresServer postgres;
    private final ValkeyServer valkey;
    private final TradingCell trading;

    ConnectedCell(Path directory, long seed, Consumer<String> progress) throws IOException {
        try {
            Programs.require("kcat");
            ConnectMain.quietenClientLibraries();
            progress.accept("starting Valkey, PostgreSQL and Kafka …");
            valkey = started(new ValkeyServer());
            postgres = started(new PostgresServer());
            kafka = started(new KafkaServer(false));
            trading = new TradingCell(
                    new Cell(directory, new Cell.Plan(new Cell.Market("synthetic", MARKET_SPEED, seed), null, 1)),
                    progress);
            resources.add(trading);
            trading.commands().tell(STRATEGY_ON_INTENT_SHARD, StrategyAction.STOP);
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private <S extends Server> S started(S server) throws IOException {
        resources.add(server);
        server.start();
        return server;
    }

    /** Starts an instance with all connectors; later settings take precedence. */
    ConnectInstance addInstance(String... overrides) throws IOException {
        final List<String> settings = new ArrayList<>(List.of(
                "kafka.bootstrap-servers=" + kafka.bootstrapServers(),
                "kafka.partitions=2",
                "kafka.events.market-data=[bars]",
                "kafka.orders.enabled=true",
                "postgres.url=" + postgres.jdbcUrl(),
                "redis.url=" + valkey.url(),
                "redis.stream-length=1000000"));
        settings.addAll(List.of(overrides));
        final ConnectInstance instance =
                new ConnectInstance("connect-" + (instances.size() + 1), trading.cell(), settings);
        resources.add(instance);
        instances.add(instance);
        return instance;
    }

    /** Waits until every connector has committed, in one instance or another, all that the log has now. */
    void awaitConnectors() throws IOException {
        final long position = trading.observer().position();
        trading.await(
                "all connectors past log position " + position,
                () -> instances.stream()
                                .flatMap(instance -> instance.active().stream())
                                .filter(connector -> connector.position() > position)
                                .map(ConnectorStatus::name)
                                .distinct()
                                .count()
                        == CONNECTORS);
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
        instances.parallelStream().forEach(instance -> instance.process().stop());
    }

    List<ConnectInstance> instances() {
        return instances;
    }

    TradingCell trading() {
        return trading;
    }

    KafkaServer kafka() {
        return kafka;
    }

    Kcat kcat() {
        return new Kcat(kafka.bootstrapServers());
    }

    PostgresServer postgres() {
        return postgres;
    }

    ValkeyServer valkey() {
        return valkey;
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(resources.reversed());
    }
}
