package io.lockstep.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lockstep.archivetools.silence.Activity;
import io.lockstep.archivetools.silence.WhyNot;
import io.lockstep.archivetools.why.Story;
import io.lockstep.archivetools.why.Why;
import io.lockstep.cell.Cell;
import io.lockstep.cell.CellProcess;
import io.lockstep.cell.CellReport;
import io.lockstep.cell.TradingCell;
import io.lockstep.cell.audit.CommittedOrders;
import io.lockstep.cell.audit.VenueLedgerFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A leader is killed, a gateway is killed between send and report, and the venue misbehaves all the time: {@code archive why} tells
 * every order, fill and refusal whole, and as the venue's ledger and each member's log have it; {@code archive why-not} names a gate for
 * every silent second of every strategy.
 */
@Tag("long")
final class StoriesTest {
    private static final List<String> BAD_VENUE = List.of(
            "latency.entry=60ms",
            "latency.response=200ms",
            "faults.ppm.unknown-503-lost=10000",
            "faults.ppm.timeout-1007-done-later=10000",
            "faults.ppm.truncated-answer=10000",
            "faults.ppm.late-answer=50000",
            "faults.ppm.event-duplicated=50000",
            "faults.ppm.event-dropped=20000",
            "faults.ppm.fill-before-new=100000");
    private static final int SOME_ORDERS = 60;
    private static final int MEMBERS = 3;
    private static final Duration SECOND = Duration.ofSeconds(1);

    @TempDir
    private Path directory;

    @Test
    void everyStoryIsWholeAndTrue() throws IOException {
        final Cell.Plan plan = new Cell.Plan(new Cell.Market("synthetic", "1", 23), null, 1, 1, BAD_VENUE, List.of());
        try (TradingCell trading = new TradingCell(new Cell(directory, plan), event -> {})) {
            awaitOrders(trading);
            final CellProcess leader = trading.killLeader();
            awaitOrders(trading);
            leader.start();

            final long seen = trading.ledger().orders();
            trading.await("an order at the venue", () -> trading.ledger().orders() > seen);
            final CellProcess gateway = trading.killGateway();
            trading.await("the lease's end", () -> trading.observer().view().inDoubt() > 0);
            gateway.start();
            awaitOrders(trading);

            final CellReport report = trading.finish();
            assertTrue(report.isGood(), report::summary);
            final Why why = Why.open(directory, null, List.of());
            final List<Story> stories = why.orders(_ -> true);
            assertEquals(
                    List.of(), StoryAudit.of(VenueLedgerFile.read(trading.cell().ledger()), stories, TradingCell.CELL));
            assertTrue(stories.size() > 2 * SOME_ORDERS / 3, "only " + stories.size() + " stories");
            final long end = why.history().end();
            for (int member = 0; member < MEMBERS; member++) {
                final Path archive = directory.resolve("node-" + member).resolve("archive");
                final CommittedOrders log = CommittedOrders.read(archive, end, TradingCell.CELL);
                assertEquals(List.of(), StoryAudit.of(log, stories), "of member " + member);
            }
            final Collection<Activity> activities = WhyNot.of(why.history(), 0, end, SECOND);
            assertEquals(List.of(), StoryAudit.of(activities, SECOND));
            assertTrue(activities.stream().anyMatch(activity -> activity.silent() > 0), activities::toString);
        }
    }

    private static void awaitOrders(TradingCell trading) throws IOException {
        final long wanted = trading.ledger().orders() + SOME_ORDERS;
        trading.await("more orders at the venue", () -> trading.ledger().orders() >= wanted);
    }
}
