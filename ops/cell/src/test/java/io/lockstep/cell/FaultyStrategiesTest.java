package io.lockstep.cell;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.services.JarBuilder;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ordinary bugs fault only their strategies, and identically on three members, an observer and in a replay. */
@Tag("slow")
@Tag("long")
final class FaultyStrategiesTest {
    private static final List<String> BUGS = """
            long[][] all = new long[9_000][9_000];
            long[][][] all = new long[1_000][1_000][1_000];
            long[] all = new long[100_000]; while (true) { all = all.clone(); }
            String text = ""; while (true) { text += text + "a"; }
            new StringBuilder(2_000_000_000);
            "ab".repeat(1_000_000_000);
            var x = new java.math.BigDecimal("1.01"); while (true) { x = x.multiply(x); }
            java.math.BigInteger.TEN.pow(100_000_000);
            try { onQuote(shard); } catch (RuntimeException e) { onQuote(shard); }
            long a = 1, b = 2; try { while (a < b) { new Object(); } } finally { a++; }
            java.util.List.of(1).get(1);
            Long.parseLong("1.5");
            "a".repeat(60).matches("(.*a){20}b");
            Library.version();
            java.util.function.IntSupplier version = Library::version;
            """.lines().toList();

    @TempDir
    private Path directory;

    @Test
    void shouldTradeOnBesideFaultedStrategies() throws IOException {
        final Cell.Plan plan = new Cell.Plan(
                new Cell.Market("synthetic", "1", 7),
                null,
                OwnStrategies.of(jar(), Map.of("quantityLots", "0.01")),
                1,
                1,
                List.of(),
                List.of());
        final Cell cell = new Cell(directory.resolve("cell"), plan, (_, settings) -> new InProcessMember(settings));

        try (TradingCell trading = new TradingCell(cell, _ -> {})) {
            trading.await("all faults", () -> faultLocations(trading).size() == BUGS.size());
            assertThat(faultLocations(trading))
                    .allMatch(at -> at.matches(" at Bug\\d+\\.onQuote\\(Bug\\d+\\.java:4\\)"));
            final long orders = trading.ledger().orders();
            trading.await("another order", () -> trading.ledger().orders() > orders);

            final CellReport report = trading.finish();
            assertThat(report.isGood()).as(report.summary()).isTrue();
        }
    }

    private static List<String> faultLocations(TradingCell trading) {
        return trading.observer()
                .ask(host -> IntStream.range(0, host.state().strategies().end())
                        .mapToObj(host.state().strategies()::find)
                        .filter(Objects::nonNull)
                        .filter(slot -> slot.state() == StrategyState.FAULTED)
                        .map(StrategySlot::faultLocation)
                        .toList());
    }

    private Path jar() throws IOException {
        final Path sources = Files.createDirectory(directory.resolve("own"));
        for (int i = 0; i < BUGS.size(); i++) {
            Files.writeString(sources.resolve("Bug" + i + ".java"), """
                    import io.lockstep.statemachine.engine.strategy.*;
                    public final class Bug%d implements Strategy {
                        public Bug%d(StrategyContext context) { context.parameter("quantityLots", 1, 1, 1_000_000); }
                        public void onQuote(io.lockstep.statemachine.engine.Shard shard) { %s }
                    }
                    """.formatted(i, i, BUGS.get(i)));
        }
        final String library = "class Library { static %s version() { return 1; } }";
        Files.writeString(sources.resolve("Library.java"), library.formatted("int"));
        final Path jar = TurnsStrategy.jar(directory, "own", TurnsStrategy.SOURCE);
        final Path otherVersion = Files.createDirectory(directory.resolve("library"));
        Files.writeString(otherVersion.resolve("Library.java"), library.formatted("long"));
        JarBuilder.compile(otherVersion, directory.resolve("own-classes"), List.of());
        JarBuilder.pack(directory.resolve("own-classes"), jar);
        return jar;
    }
}
