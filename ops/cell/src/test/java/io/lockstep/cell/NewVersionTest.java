package io.lockstep.cell;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.archivetools.history.History;
import io.lockstep.archivetools.whatif.NewVersion;
import io.lockstep.archivetools.whatif.Outcome;
import io.lockstep.archivetools.whatif.WhatIf;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A strategy has traded, and its author has changed it: what would the new version have decided? */
@Tag("slow")
final class NewVersionTest {
    private static final int SOME_ORDERS = 10;

    @TempDir
    private Path directory;

    @Test
    void shouldShowWhereTheNewVersionDecidesOtherwise() throws IOException {
        final Path jar = TurnsStrategy.jar(directory, "old", TurnsStrategy.SOURCE);
        final Path cell = directory.resolve("cell");
        final Cell.Plan plan = new Cell.Plan(
                new Cell.Market("synthetic", "1", 7),
                null,
                OwnStrategies.of(jar, Map.of("quantityLots", "0.01")),
                1,
                1,
                List.of(),
                List.of());
        try (TradingCell trading =
                new TradingCell(new Cell(cell, plan, (id, settings) -> new InProcessMember(settings)), event -> {})) {
            final long orders = trading.ledger().orders();
            trading.await("orders", () -> trading.ledger().orders() > orders + SOME_ORDERS);
            trading.finish();
        }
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
}
