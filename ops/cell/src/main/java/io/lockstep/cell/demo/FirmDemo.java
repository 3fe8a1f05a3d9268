package io.lockstep.cell.demo;

import com.typesafe.config.ConfigUtil;
import io.lockstep.archivetools.text.JsonOutput;
import io.lockstep.cell.Place;
import io.lockstep.cell.firm.FirmReport;
import io.lockstep.cell.firm.LocalFirm;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * {@code demo --cells N}: several cells under firm-wide limits.
 *
 * @param duration null runs until the user presses Enter
 */
record FirmDemo(
        int cells,
        Path directory,
        @Nullable Duration duration,
        long seed,
        String speed,
        @Nullable Path report) {
    static final int MAX_CELLS = 4;

    private static final long LINE_NS = TimeUnit.SECONDS.toNanos(5);

    /** @return the exit code */
    int run() throws IOException {
        final List<String> settings = List.of("venue.seed = " + seed, "venue.speed = " + ConfigUtil.quoteString(speed));
        final Consumer<String> events = System.out::println;
        try (LocalFirm firm = new LocalFirm(directory, Collections.nCopies(cells, Place.LOOPBACK), settings, events)) {
            firm.start();
            firm.await("the dashboard", () -> link(firm).isPresent());
            System.out.println("dashboard: " + link(firm).orElseThrow());
            System.out.println("limits and budgets: lockstep risk status --config " + firm.file());
            System.out.println("trading" + (duration == null ? "; press Enter to stop" : ""));
            trade(firm);
            final FirmReport result = firm.finish();
            System.out.println();
            result.violations().forEach(System.out::println);
            System.out.println(result.summary());
            if (report != null) {
                Files.writeString(report, JsonOutput.of(result) + "\n");
                System.out.println("report: " + report);
            }
            System.out.println("data: " + directory);
            return result.good() ? 0 : 1;
        }
    }

    private static Optional<String> link(LocalFirm firm) throws IOException {
        return Pattern.compile("link for operator: (\\S+)")
                .matcher(Files.readString(Path.of(firm.process("edge").log())))
                .results()
                .map(match -> match.group(1))
                .findFirst();
    }

    private void trade(LocalFirm firm) throws IOException {
        final long startNs = System.nanoTime();
        long lineNs = startNs;
        while (duration == null ? System.in.available() == 0 : System.nanoTime() - startNs < duration.toNanos()) {
            if (System.nanoTime() - lineNs > LINE_NS) {
                lineNs = System.nanoTime();
                System.out.println(line(firm, Duration.ofNanos(lineNs - startNs)));
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
        }
    }

    private static String line(LocalFirm firm, Duration elapsed) {
        final StringBuilder line =
                new StringBuilder("%02d:%02d".formatted(elapsed.toMinutes(), elapsed.toSecondsPart()));
        firm.cells().forEach(cell -> line.append("  %s orders %,d".formatted(cell.name(), LocalFirm.ordersSent(cell))));
        firm.risk()
                .ifPresentOrElse(
                        status -> status.limits()
                                .forEach(limit -> line.append("  %s %,.0f of %,.0f"
                                        .formatted(
                                                limit.name(),
                                                new BigDecimal(limit.used()),
                                                new BigDecimal(limit.limit())))),
                        () -> line.append("  no risk service responds"));
        return line.toString();
    }
}
