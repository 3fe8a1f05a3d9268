package io.lockstep.cell;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.archivetools.history.History;
import io.lockstep.archivetools.profit.PnlMain;
import io.lockstep.archivetools.whatif.NewVersion;
import io.lockstep.archivetools.whatif.Outcome;
import io.lockstep.archivetools.whatif.WhatIf;
import io.lockstep.backtest.BacktestMain;
import io.lockstep.clusternode.Member;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** A whole cell in which a strategy trades that lives in a jar. */
@Tag("slow")
final class OwnStrategiesTest {
    private static final int SOME_ORDERS = 10;

    @TempDir
    private Path directory;

    /** People may do with their jar what they like: the members have kept it, and so their logs replay. */
    @Test
    void shouldTradeGoOnAndReplayWithoutTheJar() throws IOException {
        final Path jar = TurnsStrategy.jar(directory, "own", TurnsStrategy.SOURCE);
        final Cell.Plan plan = new Cell.Plan(
                new Cell.Market("synthetic", "1", 7),
                null,
                OwnStrategies.of(jar, Map.of("quantityLots", "0.01")),
                1,
                1,
                List.of(),
                List.of());
        final Cell cell = new Cell(directory.resolve("cell"), plan, (id, settings) -> new InProcessMember(settings));
        try (TradingCell trading = new TradingCell(cell, event -> {})) {
            Files.delete(jar);
            final CellProcess killed = trading.killLeader();
            awaitOrders(trading);
            killed.start();
            awaitOrders(trading);
            Fills.awaitOne(trading);
            final CellReport report = trading.finish();

            assertThat(report.isGood()).as(report.summary()).isTrue();
            assertThat(report.summary()).doesNotContain("sent no order");
            assertThat(report.fills()).isPositive();
        }
        final String dataDir = directory.resolve("cell").toString();
        assertThat(said(new PnlMain(), "--data-dir", dataDir)).contains("turns");
        // What it saw on that day can be played to another version of it.
        assertThat(said(
                        new BacktestMain(),
                        "--strategy=" + TurnsStrategy.jar(directory, "own", TurnsStrategy.SOURCE),
                        "--source=" + dataDir,
                        "--symbol=BTCUSDT.usdm",
                        "--set=quantityLots=0.01"))
                .contains("come from the cell's log")
                .containsPattern("fills +[1-9]");
        assertWhatIfFindsTheFirstChangedDecision(cell.directory(), jar);
    }

    private void assertWhatIfFindsTheFirstChangedDecision(Path cell, Path jar) throws IOException {
        final History history = History.open(cell, null);
        assertThat(WhatIf.of(history, new NewVersion(jar)).different()).isZero();

        final Path careful = TurnsStrategy.jar(
                directory, "new", TurnsStrategy.SOURCE.replace("shard.book().askTicks()", "shard.book().bidTicks()"));
        final Outcome outcome = WhatIf.of(history, new NewVersion(careful));
        assertThat(outcome.isCut()).isTrue();
        assertThat(outcome.deviations()).singleElement().satisfies(first -> {
            assertThat(first.entry()).contains(" quote ");
            // It is refused where the cell had no gateway yet, and says the price all the same.
            assertThat(first.original().said()).first().asString().contains(" BUY 0.01000@");
            assertThat(first.changed().said()).first().asString().contains(" BUY 0.01000@");
            assertThat(first.changed().said()).isNotEqualTo(first.original().said());
        });
    }

    /** One that starts from a snapshot needs the jar before it has read any of the log. */
    @Test
    @Tag("long")
    void shouldFetchALostJarFromAnotherMember() throws Exception {
        final Path jar = TurnsStrategy.jar(directory, "lost", TurnsStrategy.SOURCE);
        final Cell.Plan plan = new Cell.Plan(
                new Cell.Market("synthetic", "1", 7),
                null,
                OwnStrategies.of(jar, Map.of("quantityLots", "0.01")),
                1,
                1,
                List.of(),
                List.of("snapshots.every=5s"));
        final Cell cell = new Cell(directory.resolve("lossy"), plan, (id, settings) -> new InProcessMember(settings));
        try (TradingCell trading = new TradingCell(cell, event -> {})) {
            final long position = trading.observer().view().position();
            trading.await("a snapshot with the strategy", () -> snapshotPosition(trading.leader()) > position);
            final InProcessMember killed = (InProcessMember) trading.killLeader();
            Files.delete(jar);
            IoUtil.delete(
                    cell.directory()
                            .resolve(killed.name())
                            .resolve("strategies")
                            .toFile(),
                    false);
            killed.start();
            final Member member = Objects.requireNonNull(killed.member());
            final long restartPosition = trading.observer().position();
            trading.await("its catch-up", () -> member.state().position() > restartPosition);
            assertThat(member.failure()).isNull();
        }
    }

    private static long snapshotPosition(@Nullable CellProcess process) {
        final Member member = process instanceof InProcessMember leader ? leader.member() : null;
        return member == null ? 0 : member.snapshotPosition();
    }

    private static String said(Object command, String... arguments) {
        final StringWriter said = new StringWriter();
        new CommandLine(command)
                .setOut(new PrintWriter(said))
                .setErr(new PrintWriter(said))
                .execute(arguments);
        return said.toString();
    }

    private static void awaitOrders(TradingCell trading) throws IOException {
        final long orders = trading.ledger().orders();
        trading.await("more orders", () -> trading.ledger().orders() > orders + SOME_ORDERS);
    }
}
