package io.lockstep.cell;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.gatewayingress.command.CommandMain;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine;

/** Base of tests that operate a running cell through its commands, logs and status pages. */
@SuppressWarnings("NullAway.Init")
abstract class CellOperator {
    TradingCell trading;

    /** Runs {@code lockstep command}, and returns what it printed. */
    String command(int exitCode, String... arguments) {
        final String members =
                "members=[\"" + String.join("\",\"", trading.cell().address().members()) + "\"]";
        final List<String> all = new ArrayList<>(List.of(
                "--set", members, "--set", "principals=" + trading.cell().principals(), "--set", "timeout=60s"));
        all.addAll(List.of(arguments));
        final ByteArrayOutputStream printed = new ByteArrayOutputStream();
        final PrintStream out = System.out;
        final PrintStream err = System.err;
        try (PrintStream capture = new PrintStream(printed, true, StandardCharsets.UTF_8)) {
            System.setOut(capture);
            System.setErr(capture);
            final int actual = new CommandLine(new CommandMain()).execute(all.toArray(String[]::new));
            assertThat(actual).as(printed.toString(StandardCharsets.UTF_8)).isEqualTo(exitCode);
        } finally {
            System.setOut(out);
            System.setErr(err);
        }
        return printed.toString(StandardCharsets.UTF_8);
    }

    void awaitLog(String process, String text) throws IOException {
        trading.await(text, () -> log(process).lines().anyMatch(line -> line.contains("WARN") && line.contains(text)));
    }

    String log(String process) throws IOException {
        return Files.readString(trading.cell().logs().resolve(process + ".log"));
    }

    void awaitPage(String process, String path, String text) throws IOException {
        trading.await(text, () -> page(process, path).contains(text));
    }

    String page(String process, String path) throws IOException {
        final URLConnection connection = Objects.requireNonNull(
                        trading.cell().statusPages().get(process))
                .resolve(path)
                .toURL()
                .openConnection();
        connection.setReadTimeout(60_000);
        try (InputStream body = connection.getInputStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
