package io.lockstep.clusternode.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ThreadModeTest {
    @ParameterizedTest
    @CsvSource({
        "auto, BACKOFF, 2, FEW",
        "auto, BACKOFF, 7, FEW",
        "auto, BACKOFF, 8, MANY",
        "auto, SPIN, 2, FEW",
        "auto, SPIN, 5, FEW",
        "Auto, SPIN, 6, MANY",
        "many, SPIN, 2, MANY",
        "few, SPIN, 64, FEW",
    })
    void shouldSpinOnlyWhereEachThreadHasAProcessor(String name, IdleMode idle, int processors, ThreadMode threads) {
        assertEquals(threads, ThreadMode.parse(name, idle, processors));
    }
}
