package io.lockstep.clusternode.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.lockstep.process.ProcessClock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClockCheckTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({
        "TESTNET, 480, 480, 0, true, true",
        "TESTNET, 480, 0, 0, true, false",
        "TESTNET, 480, -480, 0, true, false",
        "TESTNET, 480, 480, 480, true, false",
        "TESTNET, 1, 480, 0, true, false",
        "TESTNET, 480, 480, 0, false, false",
        "PAPER, 480, 480, 0, true, false"
    })
    void shouldRefuseOnlyAGapThatTheExchangeContradicts(
            String environment, long gapMinutes, long aheadMinutes, long cachedMinutes, boolean isOn, boolean isRefused)
            throws IOException {
        try (ServerSocket exchange = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread.startVirtualThread(() -> respond(exchange, aheadMinutes, cachedMinutes));
            final Path file = Files.writeString(
                    directory.resolve("lockstep.conf"), """
                deployment.members = ["127.0.0.1:20000"]
                node.check-clock = %s
                gateway.venue-environment = %s
                gateway.accounts = [{ id = 0, venue = BINANCE_SPOT, api-key = "key" }]
                gateway.hosts.binance-spot.testnet.rest = "http://127.0.0.1:%d"
                """.formatted(isOn, environment, exchange.getLocalPort()));
            final Throwable refusal = catchThrowable(() ->
                    ClockCheck.verify(file, List.of(), ProcessClock.epochNs() - TimeUnit.MINUTES.toNanos(gapMinutes)));
            if (isRefused) {
                assertThat(refusal).hasMessageContaining("minutes ahead of the exchange's");
            } else {
                assertThat(refusal).isNull();
            }
        }
    }

    private static void respond(ServerSocket exchange, long behindMinutes, long cachedMinutes) {
        try (Socket client = exchange.accept()) {
            final var _ = client.getInputStream().read(new byte[4_096]);
            final String date = DateTimeFormatter.RFC_1123_DATE_TIME.format(
                    ZonedDateTime.now(ZoneOffset.UTC).minusMinutes(behindMinutes));
            client.getOutputStream()
                    .write(("HTTP/1.1 404 Not Found\r\nDate: " + date + "\r\nAge: " + cachedMinutes * 60
                                    + "\r\nContent-Length: 0\r\n\r\n")
                            .getBytes(StandardCharsets.US_ASCII));
        } catch (IOException _) {
            // The test has ended without a request.
        }
    }
}
