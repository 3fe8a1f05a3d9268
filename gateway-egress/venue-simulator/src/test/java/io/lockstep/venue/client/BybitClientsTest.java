package io.lockstep.venue.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two independent clients check the paper venue's reading of Bybit's protocol. The first run installs them with npm. */
@Tag("slow")
@Tag("long")
final class BybitClientsTest {
    private static final Path MODULE = Path.of(
                    System.getProperty("lockstep.root", "../.."), "gateway-egress/venue-simulator")
            .toAbsolutePath();
    private static final Path CLIENTS = MODULE.resolve("target/bybit-clients");

    @Test
    void shouldLetCcxtAndBybitApiTrade(@TempDir Path directory) throws Exception {
        if (!Files.isDirectory(CLIENTS.resolve("node_modules/ccxt"))) {
            run(
                    directory,
                    "npm",
                    "install",
                    "--prefix=" + CLIENTS,
                    "--ignore-scripts",
                    "--omit=optional",
                    "--no-audit",
                    "ccxt@4.5.92",
                    "bybit-api@4.7.7");
        }
        try (RunningVenue venue = new RunningVenue(directory, "restrictions.bybit-rate-limits=true")) {
            assertThat(run(
                            directory,
                            "node",
                            MODULE.resolve("src/test/js/bybit-clients.cjs").toString(),
                            venue.http()))
                    .contains("both clients traded");
        }
    }

    private static String run(Path directory, String... command) throws IOException, InterruptedException {
        final Path output = directory.resolve("output.txt");
        final ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment()
                .putAll(Map.of("NODE_PATH", CLIENTS.resolve("node_modules").toString(), "no_proxy", "127.0.0.1"));
        final Process process = builder.start();
        try {
            final boolean hasSucceeded = process.waitFor(2, TimeUnit.MINUTES) && process.exitValue() == 0;
            assertThat(hasSucceeded).as(Files.readString(output)).isTrue();
            return Files.readString(output);
        } finally {
            process.destroyForcibly();
        }
    }
}
