package io.lockstep.benchmarks.age;

import com.fasterxml.jackson.databind.JsonNode;
import io.lockstep.benchmarks.cell.SmallCell;
import io.lockstep.cell.deploy.Shell;
import io.lockstep.cell.deploy.up.Launcher;
import io.lockstep.clusternode.NodeConfig;
import io.lockstep.codecs.segment.SegmentNames;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.deployment.Deployment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/** Measures one deployment whose member has a generated past. */
final class AgedCell {
    private static final Duration TIMEOUT = Duration.ofMinutes(20);
    private static final String BOT = "average";
    /** The bot holds the first pair, for the dashboard to close, and trades the second one every second. */
    private static final String ON_BAR = """
                    if bar.symbol == "C1USDT":
                        self.target_weight(bar.symbol, 0.02)
                    elif bar.symbol == "C2USDT":
                        self.target_weight(bar.symbol, 0.02 * (int(bar.time.timestamp()) % 2))
            """;

    /** One measurement. */
    private interface Step {
        void run() throws IOException;
    }

    private final Path directory;
    private final int repeats;
    private final Map<String, Double> results = new LinkedHashMap<>();

    private AgedCell(Path directory, int repeats) {
        this.directory = directory;
        this.repeats = repeats;
    }

    /** The results by name, which ends with the unit. */
    static Map<String, Double> measure(Path directory, int days, int repeats) throws IOException {
        final AgedCell aged = new AgedCell(directory, repeats);
        try (SmallCell cell = new SmallCell(directory)) {
            final Deployment deployment = cell.init("127.0.0.1", "1s", ON_BAR, "0.05", "");
            final NodeConfig member = NodeConfig.load(deployment.file(), List.of("id=0"));
            final long trades = PastTrading.generate(member, days, ProcessClock.epochNs(), true);
            aged.results.put("trades", (double) trades);
            aged.run(cell, deployment, member.dataDir());
            aged.copy(deployment, member.dataDir());
        }
        return aged.results;
    }

    private void run(SmallCell cell, Deployment deployment, Path member) throws IOException {
        final long firstNs = System.nanoTime();
        cell.up();
        SmallCell.await("the edge", () -> Dashboard.LINK.matcher(cell.output()).find());
        final Matcher link = Dashboard.LINK.matcher(cell.output());
        try (Dashboard dashboard = new Dashboard(link.results().findFirst().orElseThrow())) {
            SmallCell.await("the processes", () -> cell.output().contains("PROCESS "));
            lockstep("apply", "--config=" + deployment.file(), "--yes");
            awaitTrading(dashboard, Instant.now());
            awaitHistory(dashboard);
            results.put("rebuildSeconds", (System.nanoTime() - firstNs) / 1e9);
            final double[] starts = new double[repeats];
            final double[] megabytes = new double[repeats];
            for (int i = 0; i < repeats; i++) {
                cell.down();
                starts[i] = seconds(() -> {
                    final Instant since = Instant.now();
                    cell.up();
                    awaitTrading(dashboard, since);
                });
                awaitHistory(dashboard);
                megabytes[i] = cell.megabytes();
            }
            results.put("startSeconds", median(starts));
            results.put("memoryMegabytes", median(megabytes));
            query(dashboard, member);
        }
        cell.down();
    }

    /** Until the bot has had a fill, and the dashboard has closed a position. */
    private static void awaitTrading(Dashboard dashboard, Instant since) throws IOException {
        SmallCell.await("a fill of the bot", () -> {
            final JsonNode page = dashboard.tryGet("/v1/fills?limit=1&strategy=" + BOT + "&from=" + since);
            return page != null && !page.path("data").isEmpty();
        });
        SmallCell.await("the close of a position", () -> dashboard.tryCloseTrade("C1USDT.spot#0", BOT));
    }

    private static void awaitHistory(Dashboard dashboard) throws IOException {
        SmallCell.await("the edge's history", TIMEOUT, () -> {
            final JsonNode summary = dashboard.tryGet("/v1/summary");
            return summary != null && !summary.path("data").hasNonNull("historySince");
        });
    }

    private void query(Dashboard dashboard, Path member) throws IOException {
        final LocalDate yesterday = LocalDate.now(ZoneOffset.UTC).minusDays(1);
        final String order = dashboard
                .get("/v1/fills?limit=1&strategy=" + BOT)
                .at("/data/0/data/order")
                .asText();
        repeat("tradesSeconds", () -> {
            dashboard.get("/v1/trades");
            dashboard.get("/v1/closed-trades");
        });
        repeat("statementSeconds", () -> dashboard.get("/v1/statement?from=" + yesterday + "&to=" + yesterday));
        repeat("whySeconds", () -> dashboard.get("/v1/orders/" + order + "/why"));
        final Step pnl = () -> lockstep("pnl", "--data-dir=" + member);
        results.put("firstPnlSeconds", seconds(pnl));
        repeat("pnlSeconds", pnl);
    }

    private void copy(Deployment deployment, Path member) throws IOException {
        final double log = size(member.resolve("archive"), "0-");
        results.put("logMegabytes", log);
        results.put(
                "snapshotMegabytes",
                size(member.resolve("archive"), "") - log + size(member.resolve(SegmentNames.OLD_SNAPSHOTS), ""));
        results.put("diskMegabytes", size(deployment.dataDir(), ""));
        final Path backup = directory.resolve("backup");
        results.put("backupSeconds", seconds(() -> lockstep("backup", "--from=" + member, "--to=" + backup)));
        results.put(
                "restoreSeconds",
                seconds(() -> lockstep("backup", "--from=" + backup, "--to=" + directory.resolve("restored"))));
    }

    /** The space on disk of the files with a prefix; segments are sparse. */
    private static double size(Path folder, String prefix) throws IOException {
        if (Files.notExists(folder)) {
            return 0;
        }
        final String lines = Shell.withTimeout(TIMEOUT)
                .require(List.of("find", folder.toString(), "-type", "f", "-name", prefix + "*", "-printf", "%k\\n"));
        return lines.lines().mapToLong(Long::parseLong).sum() * 1_024 / 1e6;
    }

    private void lockstep(String... arguments) throws IOException {
        Shell.withTimeout(TIMEOUT)
                .require(Stream.concat(
                                Stream.of("env", "LOCKSTEP_NO_BUILD=1", "XDG_CACHE_HOME=" + directory.resolve("cache")),
                                Launcher.lockstep(List.of(arguments)).stream())
                        .toList());
    }

    private void repeat(String name, Step step) throws IOException {
        final double[] times = new double[repeats];
        for (int i = 0; i < repeats; i++) {
            times[i] = seconds(step);
        }
        results.put(name, median(times));
    }

    private static double median(double[] values) {
        return Arrays.stream(values).sorted().toArray()[values.length / 2];
    }

    private static double seconds(Step step) throws IOException {
        final long startNs = System.nanoTime();
        step.run();
        return (System.nanoTime() - startNs) / 1e9;
    }
}
