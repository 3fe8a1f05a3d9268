package io.lockstep.connect.orders;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class RecentIntentsTest {
    private final RecentIntents recent = new RecentIntents();

    @Test
    void shouldForgetOnlyResultsBeforeTheWindow() {
        recent.add(1, Instant.ofEpochSecond(10), false);
        recent.add(2, Instant.ofEpochSecond(20), false);
        recent.forgetBefore(Instant.ofEpochSecond(20));
        assertThat(List.of(recent.contains(1), recent.contains(2))).containsExactly(false, true);
    }

    @Test
    void shouldBoundExpiredIntentsButNeverDropAnExecutedOne() {
        LongStream.rangeClosed(1, 200_001).forEach(id -> recent.add(id, Instant.EPOCH, true));
        recent.add(0, Instant.EPOCH, false);
        assertThat(List.of(recent.contains(200_001), recent.contains(0))).containsExactly(false, true);
    }
}
