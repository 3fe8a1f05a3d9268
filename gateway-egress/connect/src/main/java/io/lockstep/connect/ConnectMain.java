package io.lockstep.connect;

import ch.qos.logback.classic.Level;
import io.lockstep.codecs.Release;
import io.lockstep.process.WorkLoop;
import io.lockstep.process.discovery.ServiceKind;
import io.lockstep.process.options.SettingsOptions;
import java.util.List;
import java.util.concurrent.Callable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ./lockstep connect}. */
@Command(
        name = "lockstep connect",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = {
            "Publishes a cell's events to Kafka, PostgreSQL and Redis, executes order intents from Kafka, and sends"
                    + " notifications and traces, until it is stopped (SIGTERM, Ctrl-C)."
                    + " A second instance with the same settings is a standby."
        },
        footer = {
            "",
            "Example: lockstep connect --set kafka.bootstrap-servers=127.0.0.1:9092",
            "",
            "Exit codes: 0 stopped on request (143 or 130 by a signal), 2 invalid settings, 3 stopped by an error (see"
                    + " the log). An unreachable server is retried, and reported at /status.",
            "All settings with their defaults: ops/config/connect.conf"
        })
public final class ConnectMain implements Callable<Integer> {
    @Mixin
    private final SettingsOptions settings = new SettingsOptions();

    @Option(
            names = "--rebuild",
            description = "Empty the PostgreSQL tables, refill them from the beginning of the log, and keep running."
                    + " Stop the other instance first.")
    private boolean rebuild;

    @Option(
            names = "--reset-order-cursor",
            description =
                    "After a restore, resume Kafka orders at the cell's latest snapshot. Topics, offsets and intent ids stay.")
    private boolean resetOrderCursor;

    public static void main(String[] args) {
        System.exit(new CommandLine(new ConnectMain()).execute(args));
    }

    @Override
    public Integer call() {
        return settings.runRegistered(ServiceKind.CONNECT, (file, overrides) -> {
            final ConnectConfig config = ConnectConfig.load(file, overrides);
            if (rebuild && config.postgres() == null) {
                throw new IllegalArgumentException("--rebuild refills PostgreSQL, but postgres.url is not set");
            } else if (resetOrderCursor && config.kafkaOrders() == null) {
                throw new IllegalArgumentException("--reset-order-cursor needs kafka.orders.enabled = true");
            }
            quietenClientLibraries();
            return () -> WorkLoop.run("connect", () -> new ConnectProcess(config, rebuild, resetOrderCursor));
        });
    }

    /** They log their whole configuration at each connect, and every failed attempt. Connectors log failures once. */
    public static void quietenClientLibraries() {
        if (!LoggerFactory.getLogger(ConnectMain.class).isDebugEnabled()) {
            for (final String name : List.of("org.apache.kafka", "org.flywaydb", "redis.clients")) {
                if (LoggerFactory.getLogger(name) instanceof ch.qos.logback.classic.Logger logger) {
                    logger.setLevel(Level.ERROR);
                }
            }
        }
    }
}
