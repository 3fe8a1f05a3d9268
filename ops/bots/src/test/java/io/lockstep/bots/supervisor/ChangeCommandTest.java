package io.lockstep.bots.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.lockstep.process.status.StatusServer;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

final class ChangeCommandTest {

    private static final String SUMMARY = """
            {"data": {"headline": {"strategies": [{"name": "swing", "awaitsBot": %s, "canTrade": "NO", "text": "%s"}]}}}""";

    /** The bot's process runs at first, but has not caught up. */
    @ParameterizedTest
    @CsvSource({"RUNNING, 0, the cell is halted", "BACKOFF, 1, NameError", "STOPPED, 1, another command"})
    void shouldWaitUntilTheBotHasCaughtUp(String later, int exitCode, String text, @TempDir Path folder)
            throws IOException {
        final AtomicInteger polls = new AtomicInteger();
        final HttpServer edge = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        edge.createContext("/", exchange -> {
            final String state = polls.get() == 0 ? "RUNNING" : later;
            final String body = switch (exchange.getRequestURI().getPath()) {
                case "/v1/bots" -> """
            {"data": [{"name": "swing", "isStarted": %s, "version": 1, "state": "%s", "restarts": 0, "failure": "NameError", "versions": []}]}""".formatted(!state.equals("STOPPED"), state);
                case "/v1/summary" ->
                    polls.getAndIncrement() == 0
                            ? SUMMARY.formatted(true, "it is starting")
                            : SUMMARY.formatted(false, "the cell is halted");
                default -> "{}";
            };
            StatusServer.answer(exchange, 200, "application/json", body);
        });
        edge.start();
        try {
            final StringWriter output = new StringWriter();
            final int result = new CommandLine(new ControlCommands.Start())
                    .setOut(new PrintWriter(output))
                    .setErr(new PrintWriter(output))
                    .execute(
                            "swing",
                            "--wait",
                            "--edge=http://127.0.0.1:" + edge.getAddress().getPort(),
                            "--key-file=" + Files.writeString(Files.createTempFile(folder, "key", ""), "key"));
            assertThat(output.toString()).contains(text);
            assertThat(result).isEqualTo(exitCode);
        } finally {
            edge.stop(0);
        }
    }
}
