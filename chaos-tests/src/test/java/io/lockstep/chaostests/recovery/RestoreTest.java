package io.lockstep.chaostests.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.cell.Cell;
import io.lockstep.cell.TradingCell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class RestoreTest {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    @Timeout(value = 6, unit = TimeUnit.MINUTES)
    void shouldHaltAndUseNewIdsEachTimeTheSameStaleBackupIsRestored() throws IOException {
        final Cell cell = new Cell(directory, new Cell.Plan(new Cell.Market("synthetic", "0.25", 11), null, 1));
        try (TradingCell _ = new TradingCell(cell, _ -> {})) {
            final RestoreDrill drill = new RestoreDrill(cell, () -> {}, _ -> true);
            assertThat(drill.restore(false)).isEmpty();
            assertThat(drill.restore(true)).isEmpty();
            assertThat(drill.loseJournals()).isEmpty();
        }
    }
}
