package io.lockstep.marketfiles.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.marketfiles.events.Market;
import io.lockstep.marketfiles.events.SourceInstrument;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FeatherBatchesTest {
    @TempDir
    private Path folder;

    private static List<Long> column(PackedColumns packed, int column) {
        final List<Long> values = new ArrayList<>();
        for (final PackedColumns.Cursor rows = packed.cursor(); rows.next(); ) {
            values.add(rows.get(column));
        }
        return values;
    }

    @Test
    void shouldPackNumbersOfAnySize() {
        final Random random = new Random(1);
        for (int rows = 0; rows < 100; rows++) {
            final long[][] columns = {
                new long[rows],
                random.longs(rows, 0, 2).map(bit -> bit * Long.MAX_VALUE).toArray(),
                random.longs(rows, 0, Long.MAX_VALUE)
                        .map(value -> value >> random.nextInt(Long.SIZE))
                        .toArray(),
                random.longs(rows, 0, 50).map(steps -> steps * 2_500).toArray()
            };
            final PackedColumns packed = new PackedColumns(columns);
            for (int i = 0; i < columns.length; i++) {
                assertThat(column(packed, i))
                        .isEqualTo(Arrays.stream(columns[i]).boxed().toList());
            }
        }
    }

    @Test
    void shouldReadABatchAgainAndRefuseUnitsThatLoseDigits() throws IOException {
        final Path file = folder.resolve("candles.feather");
        try (InputStream in = getClass().getResourceAsStream("/io/lockstep/marketfiles/SHIB_USDT-1m.feather")) {
            Files.copy(Objects.requireNonNull(in), file);
        }

        final FeatherBatches batches = FeatherBatches.read(
                        file, new SourceInstrument("SHIBUSDT", Market.SPOT, -8, 0), TimeGrid.NONE)
                .orElseThrow();

        assertThat(column(batches.readAgain(1), 1))
                .hasSize(500)
                .startsWith(1_414L)
                .isEqualTo(column(batches.get(1), 1));
        assertThat(FeatherBatches.read(file, new SourceInstrument("SHIBUSDT", Market.SPOT, -7, 0), TimeGrid.NONE))
                .isEmpty();
    }
}
