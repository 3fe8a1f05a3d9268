package io.lockstep.services;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** One Kafka broker that is its own controller. It also has a SASL_SSL listener. */
public final class KafkaServer extends Server {
    public static final String USER = "lockstep";
    public static final String PASSWORD = "test-password";

    private static final Path JDK = Path.of(System.getProperty("java.home"), "bin");
    private static final String CLUSTER_ID = "MkU3OEVBNTcwNTJENDM2Qg";

    private final Path libraries;
    private final boolean isOptimised;
    private final int securePort = freePort();

    /** @param isOptimised enables the JVM's optimising compiler, which only pays off in benchmarks */
    public KafkaServer(boolean isOptimised) throws IOException {
        libraries = findLibraries();
        this.isOptimised = isOptimised;
        super("kafka", "Kafka Server started");
        createCertificate();
        Files.writeString(settings(), settingsText());
        Programs.run(java("kafka.tools.StorageTool", "format", "--standalone", "-t", CLUSTER_ID, "-c"), "");
    }

    private static Path findLibraries() {
        final String root = System.getProperty("lockstep.root", System.getProperty("lockstep.home", "."));
        final Path found = Path.of(root, "chaos-tests/services/target/lib").toAbsolutePath();
        if (!Files.isDirectory(found)) {
            throw Programs.missing("the Kafka broker is not in " + found + ": run ./lockstep build in the source tree");
        }
        return found;
    }

    private void createCertificate() throws IOException {
        final List<String> command = new ArrayList<>(List.of(
                JDK.resolve("keytool").toString(), "-keystore", keyStore().toString(), "-storepass", PASSWORD));
        command.addAll(List.of("-genkeypair -keyalg EC -dname CN=broker -ext san=ip:127.0.0.1".split(" ")));
        Programs.run(command, "");
    }

    private String settingsText() throws IOException {
        return """
            process.roles=broker,controller
            node.id=1
            controller.quorum.bootstrap.servers=127.0.0.1:%2$d
            listeners=PLAINTEXT://127.0.0.1:%1$d,CONTROLLER://127.0.0.1:%2$d,SASL_SSL://127.0.0.1:%3$d
            controller.listener.names=CONTROLLER
            listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SASL_SSL:SASL_SSL
            log.dirs=%4$s/data
            offsets.topic.replication.factor=1
            offsets.topic.num.partitions=1
            transaction.state.log.replication.factor=1
            transaction.state.log.min.isr=1
            transaction.state.log.num.partitions=1
            share.coordinator.state.topic.replication.factor=1
            share.coordinator.state.topic.min.isr=1
            group.initial.rebalance.delay.ms=0
            auto.create.topics.enable=false
            log.index.size.max.bytes=262144
            log.cleaner.dedupe.buffer.size=8388608
            broker.heartbeat.interval.ms=500
            broker.session.timeout.ms=6000
            ssl.keystore.type=PKCS12
            ssl.keystore.location=%4$s/broker.p12
            ssl.keystore.password=%6$s
            sasl.enabled.mechanisms=PLAIN
            listener.name.sasl_ssl.plain.sasl.jaas.config=\
            org.apache.kafka.common.security.plain.PlainLoginModule required user_%5$s="%6$s";
            """.formatted(port(), freePort(), securePort, directory(), USER, PASSWORD);
    }

    private Path settings() {
        return directory().resolve("server.properties");
    }

    @Override
    protected List<String> command() {
        return java("kafka.Kafka");
    }

    private List<String> java(String... arguments) {
        final List<String> command = new ArrayList<>(List.of(
                JDK.resolve("java").toString(),
                "-Xmx512m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=" + (isOptimised ? 4 : 1),
                "--enable-native-access=ALL-UNNAMED",
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
                "-Dorg.slf4j.simpleLogger.log.kafka.server.KafkaRaftServer=info",
                "-cp",
                libraries + "/*"));
        command.addAll(List.of(arguments));
        command.add(settings().toString());
        return command;
    }

    public String bootstrapServers() {
        return LOOPBACK + ":" + port();
    }

    /** The listener that requires TLS, and SASL/PLAIN with {@link #USER} and {@link #PASSWORD}. */
    public String secureBootstrapServers() {
        return LOOPBACK + ":" + securePort;
    }

    /** The broker's PKCS #12 key store, which clients can use as their trust store with {@link #PASSWORD}. */
    public Path keyStore() {
        return directory().resolve("broker.p12");
    }
}
