package io.lockstep.gatewayegress.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.outbox.Venue;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.venue.MarginChange;
import io.lockstep.gatewayegress.venue.VenueMargin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** TypeScript checks a gateway's requests against the types of three independent clients. The first run installs them with npm. */
@Tag("slow")
@Tag("long")
final class RequestTypesTest {
    private static final Path MODULE =
            Path.of(System.getProperty("lockstep.root", ".."), "gateway-egress").toAbsolutePath();
    private static final Path CLIENTS = MODULE.resolve("target/typed-clients");

    @Test
    @Timeout(300)
    void shouldSendOnlyWhatTheClientsTypesAllow(@TempDir Path directory) throws Exception {
        final List<String> requests = new ArrayList<>();
        for (final Venue market : List.of(
                Venue.BINANCE_SPOT,
                Venue.BINANCE_USDM,
                Venue.OKX_SPOT,
                Venue.OKX_SWAP,
                Venue.BYBIT_SPOT,
                Venue.BYBIT_LINEAR)) {
            try (PaperRig rig = new PaperRig(directory, market, 9)) {
                rig.lease();
                readStatementAndSetMargin(rig);
                rig.place(0, PaperRig.COIN_LOTS, 0);
                rig.run(1);
                for (final long stopTicks : List.of(0L, 950_00L)) {
                    final AttemptId id = rig.place(0, -PaperRig.COIN_LOTS / 2, stopTicks);
                    rig.run(1);
                    rig.gateway.onCancel(id);
                }
                rig.run(35);
                rig.disconnect();
                rig.run(5);
                rig.wire.requests.forEach(request -> requests.add(market + " " + request));
            }
        }
        final Path file = Files.write(Files.createDirectories(CLIENTS).resolve("requests.txt"), requests);
        if (!Files.isDirectory(CLIENTS.resolve("node_modules/typescript"))) {
            run(
                    "npm",
                    "install",
                    "--prefix=.",
                    "--ignore-scripts",
                    "--omit=optional",
                    "--no-audit",
                    "binance@3.6.5",
                    "okx-api@3.2.3",
                    "bybit-api@4.7.7",
                    "typescript@5.9.3");
        }

        assertThat(run("node", MODULE.resolve("src/test/js/request-types.cjs").toString(), file.toString()))
                .containsPattern("[1-9][0-9]+ kinds of request match");
    }

    private static String run(String... command) throws IOException, InterruptedException {
        final Path output = CLIENTS.resolve("output.txt");
        final Process process = new ProcessBuilder(command)
                .directory(CLIENTS.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            final boolean hasSucceeded = process.waitFor(2, TimeUnit.MINUTES) && process.exitValue() == 0;
            assertThat(hasSucceeded).as(Files.readString(output)).isTrue();
            return Files.readString(output);
        } finally {
            process.destroyForcibly();
        }
    }

    private static void readStatementAndSetMargin(PaperRig rig) {
        rig.session.onEventsMissed();
        rig.session.statement(rig.nowNs, rig.nowNs - TimeUnit.DAYS.toNanos(9), _ -> {});
        if (!rig.shards.getFirst().isSpot()) {
            final MarginChange change = new MarginChange(new VenueMargin(false, 20, false, List.of()), true, 3);
            rig.session.setMargin(rig.nowNs, rig.shards.getFirst(), change, _ -> {});
        }
        rig.run(10);
    }
}
