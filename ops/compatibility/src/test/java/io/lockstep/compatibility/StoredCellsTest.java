package io.lockstep.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.lockstep.archivetools.log.MemberDirectories;
import io.lockstep.archivetools.log.SegmentFiles;
import io.lockstep.bots.compare.ReportsMain;
import io.lockstep.cell.Cell;
import io.lockstep.cell.CellReport;
import io.lockstep.cell.TradingCell;
import io.lockstep.codecs.segment.CompressedSegment;
import io.lockstep.services.Await;
import io.lockstep.statemachine.engine.protection.BackstopState;
import io.lockstep.statemachine.engine.protection.OwnedPosition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Cells that a release has left behind: their logs come to what was noted of them, their journals are read, and they trade on.
 */
@Tag("slow")
final class StoredCellsTest {
    private static final int SOME_ORDERS = 20;
    private static final int READING_TESTS = 2;

    @TempDir
    private Path directory;

    @TestFactory
    Stream<DynamicTest> shouldOpenWhole() throws IOException {
        return earlierReleases().flatMap(release -> tests(release).limit(READING_TESTS));
    }

    @TestFactory
    @Tag("long")
    Stream<DynamicTest> shouldTradeOn() throws IOException {
        return earlierReleases().flatMap(this::tests);
    }

    private static Stream<Path> earlierReleases() throws IOException {
        final Path last = StoredFolder.lastRelease();
        return StoredFolder.releases().stream().filter(release -> !release.equals(last));
    }

    /** Needs only a JDK. */
    @TestFactory
    Stream<DynamicTest> shouldOpenTheLastReleaseWhole() throws IOException {
        return tests(StoredFolder.lastRelease());
    }

    @ParameterizedTest
    @ValueSource(strings = {"c04bf2de/portfolio", "c04bf2de/bot", "67b43260/three-members", "67b43260/stopped-member"})
    void shouldReplayFurtherCellsToTheirHashes(String name) throws IOException, InterruptedException {
        StoredFolder.extract(StoredFolder.file(name + ".tar.xz"), directory);
        assertReplay(directory, StoredFolder.file(name + "-verify.json"));
    }

    @ParameterizedTest
    @CsvSource({
        "a7f802b/cell.tar.xz, a7f802b/verify.json",
        "7392738b/cell.tar.xz, 7392738b/verify.json",
        "c04bf2de/portfolio.tar.xz, c04bf2de/portfolio-verify.json",
        "c04bf2de/bot.tar.xz, c04bf2de/bot-verify.json"
    })
    void shouldReplayToTheSameHashesWhenCompressed(String cell, String result)
            throws IOException, InterruptedException {
        StoredFolder.extract(StoredFolder.file(cell), directory);
        final Path member =
                MemberDirectories.find(directory).values().iterator().next();
        for (final SegmentFiles.Segment segment : SegmentFiles.find(member.resolve("archive"))) {
            CompressedSegment.compress(segment.file());
            Files.delete(segment.file());
        }
        assertReplay(directory, StoredFolder.file(result));
    }

    @Test
    void shouldPairEveryFillOfAStoredJarWithItsBacktest() throws IOException, InterruptedException {
        StoredFolder.extract(StoredFolder.file("c04bf2de/portfolio.tar.xz"), directory);
        assertThat(Programs.run(ReportsMain.class, 0, "drift", "hold", "--data-dir", directory))
                .containsPattern("backtest PnL +−1.18 +3\n")
                .containsPattern("decisions +0\n")
                .containsPattern("live PnL +−1.18 +3\n");
        Programs.run(ReportsMain.class, 2, "drift", "unknown", "--data-dir", directory);
        Programs.run(ReportsMain.class, 2, "--json", "drift", "hold", "--data-dir", directory);
    }

    static void assertReplay(Path cell, Path releasedResult) throws IOException {
        final String now = Programs.archive(0, "verify", "--json", "--data-dir", cell);
        assertThat(JsonFields.of(now).values())
                .containsAllEntriesOf(
                        JsonFields.of(Files.readString(releasedResult)).values());
    }

    /** In this order: the last one goes on with what the others read. */
    private Stream<DynamicTest> tests(Path release) {
        final Path cell = directory.resolve(release.getFileName().toString());
        return Stream.of(
                dynamicTest(cell.getFileName() + ": its logs come to the same", () -> {
                    StoredFolder.unpack(release, cell);
                    assertReplay(cell, release.resolve("verify.json"));
                }),
                dynamicTest(cell.getFileName() + ": its journals are read", () -> {
                    assertThat(Programs.archive(0, "log", "--data-dir", cell, "--type", "FillApplied"))
                            .contains("> fill ");
                    assertThat(Programs.archive(0, "wire", "--data-dir", cell.resolve("gateway-1")))
                            .contains(" ORDERS SENT ");
                }),
                dynamicTest(cell.getFileName() + ": it trades on", () -> {
                    if (StoredDeployment.isIn(release)) {
                        tradeOnWithItsStops(release, cell);
                    } else {
                        tradeOn(cell);
                    }
                }));
    }

    /** An unpacked cell is a restored backup, so it halts until it has been compared with the venue and an operator resumes it. */
    private static void tradeOnWithItsStops(Path release, Path data) throws Exception {
        try (StoredDeployment cell = new StoredDeployment(release, data)) {
            final List<OwnedPosition> stored = cell.positionsWithStops();
            assertThat(stored).isNotEmpty().allMatch(each -> each.backstop().state() == BackstopState.CONFIRMED);

            cell.start();
            Await.until("the comparison with the venue", () -> {
                final String state = cell.command("show");
                return state.contains("holdings compared with the venue") && !state.contains("NOT YET");
            });
            cell.command("upgrade");
            cell.command("unkill", "--yes");
            cell.awaitStrategies();
            Await.until("the stops " + stored, () -> cell.positionsWithStops().containsAll(stored));
            assertThat(cell.command("show")).contains("halts: none");

            final long fills = cell.venueFills();
            cell.exitPairs();
            cell.flatten();
            assertThat(cell.venueFills() - fills)
                    .isGreaterThanOrEqualTo(stored.stream()
                            .map(OwnedPosition::shardId)
                            .distinct()
                            .count());
            cell.command("snapshot");
        }
        final CellReport report = CellReport.of(data, List.of(), List.of());
        assertThat(report.isGood()).as(report.summary()).isTrue();
    }

    /**
     * Members start from their snapshots and logs, the gateway from its journal, the venue from its ledger. At the end the
     * ledger and the log are compared from their beginnings, and all that the members said of their hashes, before and now.
     */
    private static void tradeOn(Path directory) throws IOException {
        final Cell cell = new Cell(directory, new Cell.Plan(new Cell.Market("synthetic", "1", 2), null, 1));
        final long before;
        try (Stream<String> ledger = Files.lines(cell.ledger())) {
            before = ledger.filter(line -> line.contains("\"fact\":\"order\"")).count();
        }
        assertThat(before).isPositive();
        try (TradingCell trading = new TradingCell(cell, event -> {})) {
            trading.await("orders of today", () -> trading.ledger().orders() >= before + SOME_ORDERS);
            final CellReport report = trading.finish();
            assertThat(report.isGood()).as(report.summary()).isTrue();
        }
    }
}
