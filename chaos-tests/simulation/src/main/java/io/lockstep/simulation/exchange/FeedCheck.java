package io.lockstep.simulation.exchange;

import io.aeron.driver.MediaDriver;
import io.lockstep.cell.Cell;
import io.lockstep.cell.CellProcess;
import io.lockstep.cell.CellReport;
import io.lockstep.cell.TradingCell;
import io.lockstep.process.RuntimeDirectory;
import io.lockstep.process.log.EmbeddedDriver;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** Lets a cell trade on paper on the market of the stand-in, and compares what it knows with what the exchange has. */
final class FeedCheck {
    private static final long ROUND_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long TELL_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long KILL_NS = TimeUnit.SECONDS.toNanos(20);

    /**
     * What came of it.
     *
     * @param compared books that were equal
     * @param unknown looks at books that were being made anew
     * @param wrong books that were not equal
     * @param violations what the exchange's documents do not allow
     */
    record Result(
            CellReport report,
            long orders,
            int compared,
            int unknown,
            List<String> wrong,
            List<String> violations,
            int strikes) {
        boolean isGood() {
            return report.isGood() && orders > 0 && compared > 0 && wrong.isEmpty() && violations.isEmpty();
        }

        String summary() {
            return String.format(
                    "%s%n%d orders; %d faults; books: %d equal, %d wrong, %d resynchronising; %d violations"
                            + " of Binance's rules%s%s",
                    report.summary(),
                    orders,
                    strikes,
                    compared,
                    wrong.size(),
                    unknown,
                    violations.size(),
                    wrong.isEmpty() ? "" : "\n" + String.join("\n", wrong),
                    violations.isEmpty() ? "" : "\n" + String.join("\n", violations));
        }
    }

    private final StandIn exchange;
    private final Path directory;
    private final Consumer<String> events;

    /** @param directory for the cell, new or empty */
    FeedCheck(StandIn exchange, Path directory, Consumer<String> events) {
        this.exchange = exchange;
        this.directory = directory;
        this.events = events;
    }

    Result run(Duration duration) throws IOException {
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
                TradingCell trading = new TradingCell(new Cell(directory, plan), events);
                BookWatch books = new BookWatch(exchange, trading.cell(), driver.aeronDirectoryName())) {
            final List<CellProcess> feeds =
                    List.of(trading.cell().feeds().getFirst(), trading.cell().twinFeed());
            feeds.getLast().start();
            long killedNs = System.nanoTime();
            int kills = 0;
            final long untilNs = System.nanoTime() + duration.toNanos();
            long toldNs = System.nanoTime();
            while (System.nanoTime() < untilNs) {
                trading.poll();
                if (System.nanoTime() - killedNs > KILL_NS) {
                    killedNs = System.nanoTime();
                    final CellProcess feed = feeds.get(kills++ % 2);
                    feed.kill();
                    feed.start();
                }
                if (System.nanoTime() - toldNs > TELL_NS) {
                    toldNs = System.nanoTime();
                    events.accept(String.format(
                            "%d orders, %d faults, %d books equal, %d wrong",
                            trading.ledger().orders(),
                            exchange.strikes(),
                            books.compared(),
                            books.wrong().size()));
                }
                LockSupport.parkNanos(ROUND_NS);
            }
            final long orders = trading.ledger().orders();
            feeds.getLast().stop();
            final CellReport report = trading.finish();
            return new Result(
                    report,
                    orders,
                    books.compared(),
                    books.unknown(),
                    books.wrong(),
                    exchange.violations(),
                    exchange.strikes());
        }
    }
}
