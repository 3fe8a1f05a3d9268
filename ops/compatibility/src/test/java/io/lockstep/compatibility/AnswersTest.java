package io.lockstep.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.cell.Cell;
import io.lockstep.cell.TradingCell;
import io.lockstep.process.AeronMetrics;
import io.lockstep.services.Await;
import io.lockstep.simulation.SimulateMain;
import io.lockstep.simulation.engine.CheckEngineMain;
import io.lockstep.simulation.orders.CheckOrdersMain;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersManager;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the processes of a cell answer over HTTP, and what is printed of it as JSON, still has all that was released. */
@Tag("slow")
final class AnswersTest {
    private static final Pattern FAMILY = Pattern.compile("(?m)^# TYPE (\\w+) (\\w+)$");
    private static final Pattern SAMPLE = Pattern.compile("(?m)^(\\w+)\\{(.*)} ");
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"(?:[^\"\\\\]|\\\\.)*\"");
    private static final String BY = " by ";
    private static final String AERON = "lockstep_aeron_";

    private static final Duration LIMIT = Duration.ofSeconds(20);

    /** Beyond all types that Aeron gives its counters. */
    private static final int AERON_TYPES = 512;

    @TempDir
    private Path directory;

    private final HttpClient http = HttpClient.newHttpClient();
    private final Map<String, String> pages = new TreeMap<>();
    private final Set<String> today = new TreeSet<>();

    @AfterEach
    void close() {
        http.close();
    }

    /** A pair: it is in the report. */
    @Test
    void shouldHaveAllThatWasReleased() throws Exception {
        final Cell.Plan plan = new Cell.Plan(new Cell.Market("synthetic", "1", 7), "spot-perp", 1);
        try (TradingCell trading = new TradingCell(new Cell(directory, plan), event -> {})) {
            trading.await("a fill", () -> trading.observer().view().fills() > 0);
            // A scrape waits only a second for the engine's sample.
            final URI metrics = Objects.requireNonNull(
                            trading.cell().statusPages().get("node"))
                    .resolve("/metrics");
            Await.until("the engine's first sample", () -> {
                trading.poll();
                return get(metrics).contains("lockstep_log_time_seconds");
            });
            for (Map.Entry<String, URI> page : trading.cell().statusPages().entrySet()) {
                for (String path : paths(page.getKey())) {
                    pages.put(page.getKey() + " " + path, get(page.getValue().resolve(path)));
                }
            }
            json("demo --report", trading.finish().json());
        }
        pages.forEach(this::page);
        damage(directory.resolve("node-1/archive"));
        json("archive verify --json", Programs.archive(1, "verify", "--json", "--data-dir", directory));
        Programs.archive(0, "wire", "--json", "--data-dir", directory.resolve("gateway-1"))
                .lines()
                .limit(100)
                .forEach(line -> json("archive wire --json", line));
        json("check-engine --json", Programs.run(CheckEngineMain.class, 0, "--json", "--inputs", 1_000));
        json("check-orders --json", Programs.run(CheckOrdersMain.class, 0, "--json", "--attempts", 100, "--no-faults"));
        json("simulate --json", Programs.run(SimulateMain.class, 0, "--json", "--seed", 1));
        check();
    }

    private static List<String> paths(String process) {
        return process.equals("venue-simulator")
                ? List.of("/health", "/status", "/metrics", "/admin/faults", "/admin/ledger")
                : List.of("/health", "/status", "/metrics");
    }

    private String get(URI uri) throws IOException, InterruptedException {
        final HttpRequest request = HttpRequest.newBuilder(uri).timeout(LIMIT).build();
        final HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(uri.toString()).isEqualTo(200);
        return response.body();
    }

    private void page(String page, String text) {
        today.add(page);
        if (page.endsWith("/status")) {
            json(page, text);
        } else if (page.endsWith("/metrics")) {
            FAMILY.matcher(text).results().forEach(family -> metric(page, family.group(1), ": " + family.group(2)));
            SAMPLE.matcher(text)
                    .results()
                    .forEach(sample -> metric(page, sample.group(1), BY + labels(sample.group(2))));
        }
    }

    /** The JVM's and Aeron's are the same in each process that has them, and stand in the list once. */
    private void metric(String page, String name, String what) {
        if (name.startsWith(AERON)) {
            if (today.add(page + " has Aeron's")) {
                today.addAll(aeronMetrics());
            }
        } else if (name.startsWith("lockstep_")) {
            today.add(page + " " + name + what);
        } else {
            today.add(page + " has the JVM's");
            today.add("the JVM's " + name + what);
        }
    }

    private static String labels(String sample) {
        return LABEL.matcher(sample).results().map(label -> label.group(1)).collect(Collectors.joining(", "));
    }

    /** All that there may be: a process has those of what Aeron counts in it just now. */
    private static List<String> aeronMetrics() {
        final CountersManager counters = new CountersManager(
                buffer(AERON_TYPES * CountersReader.METADATA_LENGTH),
                buffer(AERON_TYPES * CountersReader.COUNTER_LENGTH));
        for (int type = 0; type < AERON_TYPES; type++) {
            counters.allocate("counter", type);
        }
        return new AeronMetrics(counters)
                .collect().stream()
                        .map(family ->
                                "Aeron's " + family.name + BY + String.join(", ", family.samples.getFirst().labelNames))
                        .toList();
    }

    private static UnsafeBuffer buffer(int length) {
        return new UnsafeBuffer(BufferUtil.allocateDirectAligned(length, Long.BYTES));
    }

    private void json(String where, String text) {
        JsonFields.of(text).kinds().forEach((path, kind) -> today.add(where + " " + path + ": " + kind));
    }

    /** One byte in the middle of a member's log. */
    private static void damage(Path archive) throws IOException {
        try (FileChannel log = FileChannel.open(archive.resolve("0-0.rec"), StandardOpenOption.WRITE)) {
            log.write(ByteBuffer.wrap(new byte[] {0x55}), 100_000);
        }
    }

    /** The labels of something that did not occur this time are not seen, and so not missed. */
    private void check() throws IOException {
        final ReleasedList released = new ReleasedList("answers");
        for (String item : released.items()) {
            final String metric = item.substring(0, item.indexOf(BY) + 1);
            if (!metric.isEmpty() && today.stream().noneMatch(now -> now.startsWith(metric + BY.strip()))) {
                today.add(item);
            }
        }
        today.removeIf(item -> item.contains(" diskDaysLeft: ")); // null unless the run takes over a minute
        released.check(today);
    }
}
