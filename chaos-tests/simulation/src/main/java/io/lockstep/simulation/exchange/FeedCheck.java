package io.lockstep.simulation.exchange;

import io.aeron.driver.MediaDriver;
import io.lockstep.cell.Cell;
import io.lockstep.cell.CellProcess;
import io.lockstep.cell.CellReport;
import io.lockstep.cell.Harness;
import io.lockstep.cell.TradingCell;
import io.lockstep.process.RuntimeDirectory;
import io.lockstep.process.log.EmbeddedDriver;
import io.lockstep.services.ScenarioRunner;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Paper-trades a cell on the stand-in's market, kills its two feeds in turn, and compares its books with the exchange's. */
final class FeedCheck {
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long KILL_INTERVAL_NS = TimeUnit.SECONDS.toNanos(20);

    private final StandIn exchange;
    private final ScenarioRunner run;

    FeedCheck(StandIn exchange, ScenarioRunner run) {
        this.exchange = exchange;
        this.run = run;
    }

    void run(Duration duration) throws IOException {
        final Path directory = run.directory().resolve("cell");
        final Cell.Plan plan = new Cell.Plan(
                new Cell.Market("binance:" + exchange.url(), "1", 1),
                null,
                1,
                1,
                List.of("live.certificates=" + exchange.certificate(), "live.bans=" + directory.resolve("bans")),
                List.of());
        final RuntimeDirectory runtime = new RuntimeDirectory("check-feed");
        try (runtime;
                MediaDriver driver = EmbeddedDriver.launch(runtime);
                TradingCell trading = new TradingCell(new Cell(directory, plan.with(Harness.LOCAL)), run::report);
                BookWatch books = new BookWatch(exchange, trading.cell(), driver.aeronDirectoryName())) {
            run.started();
            trade(trading, books, duration);
            if (trading.ledger().orders() == 0) {
                run.violation("no order reached the venue");
            }
            final CellReport report = trading.finish();
            run.audit(report.audit().venueOrders(), report.isGood(), report.summary());
            if (books.compared() == 0) {
                run.violation("no book matched the exchange's");
            }
            books.wrong().forEach(run::violation);
            exchange.violations().forEach(run::violation);
            run.count("faults", exchange.strikes());
            run.count("equalBooks", books.compared());
            run.count("resynchronisingBooks", books.unknown());
        }
    }

    private void trade(TradingCell trading, BookWatch books, Duration duration) throws IOException {
        final List<CellProcess> feeds =
                List.of(trading.cell().feeds().getFirst(), trading.cell().twinFeed());
        feeds.getLast().start();
        final long startNs = System.nanoTime();
        long killedNs = startNs;
        int kills = 0;
        while (System.nanoTime() - startNs < duration.toNanos()) {
            trading.poll();
            if (System.nanoTime() - killedNs > KILL_INTERVAL_NS) {
                killedNs = System.nanoTime();
                final CellProcess feed = feeds.get(kills++ % 2);
                feed.kill();
                feed.start();
                run.log(
                        "strike",
                        "kill-feed",
                        "%d orders, %d books equal, %d wrong"
                                .formatted(
                                        trading.ledger().orders(),
                                        books.compared(),
                                        books.wrong().size()));
            }
            LockSupport.parkNanos(POLL_NS);
        }
        feeds.getLast().stop();
    }
}
