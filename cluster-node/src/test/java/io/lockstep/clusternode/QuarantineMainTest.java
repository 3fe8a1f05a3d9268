package io.lockstep.clusternode;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpHandlers;
import com.sun.net.httpserver.HttpServer;
import io.lockstep.clusternode.storage.EntryMarker;
import io.lockstep.statemachine.engine.strategy.Quarantine;
import io.lockstep.strategies.Quarantines;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

final class QuarantineMainTest {
    @TempDir
    private Path data;

    private EntryMarker startMember() throws IOException {
        Files.createDirectories(data.resolve("archive"));
        final EntryMarker marker = new EntryMarker();
        marker.open(data);
        return marker;
    }

    /** @param peerPosition what the cell's only status page reports */
    private String quarantine(long position, long peerPosition, int exitCode) throws IOException {
        final HttpServer peer = HttpServer.create(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                0,
                "/status",
                HttpHandlers.of(200, new Headers(), "{\"role\":\"JOINING\",\"position\":" + peerPosition + "}"));
        peer.start();
        final StringWriter text = new StringWriter();
        final int actual = new CommandLine(new QuarantineMain())
                .setOut(new PrintWriter(text))
                .setErr(new PrintWriter(text))
                .execute(
                        "--data-dir=" + data,
                        "--position=" + position,
                        "--set",
                        "members=[\"127.0.0.1:" + (peer.getAddress().getPort() - 6) + "\"]");
        peer.stop(0);
        assertThat(actual).as(text.toString()).isEqualTo(exitCode);
        return text.toString();
    }

    @Test
    void shouldQuarantineEachStrategyThatFailsInAnEntry() throws IOException {
        for (int id = 1; id <= 2; id++) {
            final EntryMarker failed = startMember();
            failed.begin(96, 7);
            failed.onRunning(id, "dip@1a2b3c4d");
            assertThat(failed.failure().orElseThrow()).contains("quarantine --position 96");
            startMember().begin(32, 5);

            assertThat(quarantine(96, 64, 0)).contains("strategy " + id + " (dip@1a2b3c4d) at log position 96");
        }
        final Quarantine stored = Objects.requireNonNull(Quarantines.in(data).at(96, 7));
        assertThat(IntStream.range(-1, 4).filter(stored::faults)).containsExactly(1, 2);
        assertThat(Quarantines.in(data).at(96, 8)).isNull();
    }

    @Test
    void shouldRefuseAnEntryThatAMemberHasApplied() throws IOException {
        assertThat(quarantine(96, 0, 1)).contains("no member's data");
        final EntryMarker marker = startMember();
        marker.begin(96, 7);
        assertThat(quarantine(96, 96, 1)).contains("another member has applied");
        assertThat(quarantine(64, 0, 1)).contains("no member on this machine is stuck");

        marker.finish();
        startMember().begin(96, 7);
        assertThat(quarantine(96, 0, 1)).contains("has applied the log up to position 96");
        assertThat(Quarantines.in(data).names()).isEmpty();
    }

    @Test
    void shouldReadStoredDecisionsAndIgnoreOtherFiles() throws IOException {
        final SplittableRandom random = new SplittableRandom(1);
        for (int strategyId = -1; strategyId < 8; strategyId++) {
            final var decision =
                    new Quarantines.Decision(random.nextLong(1L << 50), random.nextLong(1L << 62), strategyId);
            final String name = String.valueOf(Quarantines.store(data, decision).getFileName());
            assertThat(Quarantines.parse(name)).contains(decision);
            assertThat(new Quarantines(List.of("", name + ".new", "../" + name, "9".repeat(19) + name)).names())
                    .isEmpty();
        }
    }
}
