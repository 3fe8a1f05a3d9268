package io.lockstep.clusternode.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class ReaderPositionsTest {
    @Test
    void shouldHoldTheLogForASilentReaderOnlyUpToTheLimit() {
        final ReaderPositions readers = new ReaderPositions(List.of("kafka"), 1_000);
        assertThat(readers.needed(900)).isZero();
        assertThat(readers.needed(5_000)).isEqualTo(4_000);
    }

    @Test
    void shouldHoldNothingWithoutReaders() {
        assertThat(new ReaderPositions(List.of(), 1_000).needed(5_000)).isEqualTo(Long.MAX_VALUE);
    }
}
