package io.lockstep.benchmarks.age;

import com.fasterxml.jackson.databind.JsonNode;
import io.lockstep.benchmarks.cell.SmallCell;
import io.lockstep.cell.deploy.Shell;
import io.lockstep.cell.deploy.status.ProcessProbe;
import io.lockstep.cell.deploy.up.Launcher;
import io.lockstep.clusternode.NodeConfig;
import io.lockstep.codecs.segment.SegmentNames;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.status.MemberStatus;
import io.lockstep.process.status.StatusJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Measures one deployment whose member has a generated past. */
final class AgedCell implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AgedCell.class);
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
    private final SmallCell cell;
    private final Map<String, List<Double>> samples = new LinkedHashMap<>();
    private @Nullable Dashboard session;

    AgedCell(Path directory) throws IOException {
        this.directory = directory;
        cell = new SmallCell(directory);
    }

    private Deployment deployment() {
        return Deployment.load(directory.resolve("lockstep.conf"));
    }

    private Path dataOf(ProcessKind kind) {
        return deployment().dataDirOf(deployment().all(kind).getFirst());
    }

    /** Generates the past, and runs the cell until it has built its stores. */
    void create(int days) throws IOException {
        final Deployment deployment = cell.init("127.0.0.1", "1s", ON_BAR, "0.05", "");
        final long trades = PastTrading.generate(
                NodeConfig.load(deployment.file(), List.of("id=0")), days, ProcessClock.epochNs(), true);
        PastLedger.write(dataOf(ProcessKind.VENUE), days, trades, ProcessClock.epochNs());
        add("trades", (double) trades);
        time("rebuildSeconds", () -> {
            cell.up();
            SmallCell.await(
                    "the edge", () -> Dashboard.LINK.matcher(cell.output()).find());
            final Dashboard dashboard = new Dashboard(
                    Dashboard.LINK.matcher(cell.output()).results().findFirst().orElseThrow());
            session = dashboard;
            SmallCell.await("the processes", () -> cell.output().contains("PROCESS "));
            lockstep("apply", "--config=" + deployment.file(), "--yes");
            awaitTrading(dashboard, Instant.now());
            awaitHistory(dashboard);
        });
        cell.down();
        time("firstPnlSeconds", pnl());
    }

    /** Takes one sample of the start, the memory and each query. */
    void measureRun() throws IOException {
        final Dashboard dashboard = Objects.requireNonNull(session);
        time("startSeconds", () -> {
            final Instant since = Instant.now();
            cell.up();
            awaitTrading(dashboard, since);
        });
        awaitHistory(dashboard);
        add("memoryMegabytes", cell.megabytes());
        query(dashboard);
        cell.down();
    }

    /** The medians by name, which ends with the unit. */
    Map<String, Double> results() {
        final Map<String, Double> medians = new LinkedHashMap<>();
        samples.forEach((name, values) ->
                medians.put(name, values.stream().sorted().toList().get(values.size() / 2)));
        return medians;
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

    private void query(Dashboard dashboard) throws IOException {
        final LocalDate yesterday = LocalDate.now(ZoneOffset.UTC).minusDays(1);
        final String order = dashboard
                .get("/v1/fills?limit=1&strategy=" + BOT)
                .at("/data/0/data/order")
                .asText();
        time("tradesSeconds", () -> {
            dashboard.get("/v1/trades");
            dashboard.get("/v1/closed-trades");
        });
        time("statementSeconds", () -> dashboard.get("/v1/statement?from=" + yesterday + "&to=" + yesterday));
        time("whySeconds", () -> dashboard.get("/v1/orders/" + order + "/why"));
        time("pnlSeconds", pnl());
    }

    private Step pnl() {
        final Path member = dataOf(ProcessKind.MEMBER);
        return () -> lockstep("pnl", "--data-dir=" + member);
    }

    /** Must come last, because it grows the cell to three members. */
    void measureCopies() throws IOException {
        final Path member = dataOf(ProcessKind.MEMBER);
        final double log = size(member.resolve("archive"), "0-");
        add("logMegabytes", log);
        add(
                "snapshotMegabytes",
                size(member.resolve("archive"), "") - log + size(member.resolve(SegmentNames.OLD_SNAPSHOTS), ""));
        add("diskMegabytes", size(deployment().dataDir(), ""));
        final Path backup = directory.resolve("backup");
        time("backupSeconds", () -> lockstep("backup", "--from=" + member, "--to=" + backup));
        time("restoreSeconds", () -> lockstep("backup", "--from=" + backup, "--to=" + directory.resolve("restored")));
        replaceMember();
    }

    /** From a lost directory until the member follows again. Only the members run. */
    private void replaceMember() throws IOException {
        final String config = "--config=" + deployment().file();
        lockstep("grow", config, "--hosts=127.0.0.1,127.0.0.2,127.0.0.3");
        final List<DeployedProcess> members = deployment().all(ProcessKind.MEMBER);
        IoUtil.delete(deployment().dataDirOf(members.getLast()).toFile(), false);
        try (SmallCell nodes = new SmallCell(directory);
                ProcessProbe probe = new ProcessProbe(deployment())) {
            final Predicate<DeployedProcess> follows = each -> probe.body(each, "/status")
                    .flatMap(json -> StatusJson.read(json, MemberStatus.class))
                    .filter(status -> status.role() == MemberStatus.Role.FOLLOWER)
                    .isPresent();
            nodes.launch("node", config, "--id=0");
            nodes.launch("node", config, "--id=1");
            SmallCell.await("an election", () -> members.stream().anyMatch(follows));
            time("replacementSeconds", () -> {
                lockstep("replace", config, "--id=2", "--wait=120");
                nodes.launch("node", config, "--id=2");
                SmallCell.await("the replaced member", () -> follows.test(members.getLast()));
            });
        }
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

    private void time(String name, Step step) throws IOException {
        final long startNs = System.nanoTime();
        step.run();
        add(name, (System.nanoTime() - startNs) / 1e9);
    }

    private void add(String name, double value) {
        LOG.info("{} {}: {}", directory.getFileName(), name, value);
        samples.computeIfAbsent(name, _ -> new ArrayList<>()).add(value);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(session, cell);
    }
}
