package io.lockstep.connect;

import io.lockstep.services.KafkaServer;
import io.lockstep.services.Kcat;
import io.lockstep.services.Programs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One broker for all test classes, because it takes seconds to start. It ends with the JVM. Tests use their own topic prefixes. */
public final class SharedKafka {
    private static @Nullable KafkaServer server;

    private SharedKafka() {}

    public static synchronized KafkaServer server() throws IOException {
        if (server == null) {
            Programs.require("kcat");
            final KafkaServer started = new KafkaServer(false);
            started.start();
            server = started;
        }
        return server;
    }

    public static Kcat kcat() throws IOException {
        return new Kcat(server().bootstrapServers());
    }

    public static ConnectConfig config(String prefix, String... more) throws IOException {
        final List<String> settings = new ArrayList<>(List.of(
                "kafka.bootstrap-servers=" + server().bootstrapServers(),
                "kafka.topic-prefix=" + prefix,
                "kafka.partitions=2"));
        settings.addAll(List.of(more));
        return ConnectConfig.load(null, settings);
    }
}
