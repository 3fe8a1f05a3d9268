package io.lockstep.gatewayingress.feed.okx;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

final class ResubscriptionsTest {
    private final Resubscriptions budget = new Resubscriptions();

    @Test
    void shouldShareRetriesAmongBadBooksAndKeepRoomForAnotherBook() {
        final int[] allowed = new int[10];
        long nowNs = 0;
        while (nowNs < 3_600 * OkxFixture.SECOND_NS) {
            for (int book = 0; book < allowed.length; book++) {
                allowed[book] += budget.allow(book, allowed[book] == 0, nowNs) ? 1 : 0;
            }
            nowNs += 8 * OkxFixture.SECOND_NS;
        }
        assertThat(Arrays.stream(allowed).sum()).isLessThanOrEqualTo(200);
        assertThat(Arrays.stream(allowed).min().orElseThrow()).isGreaterThan(10);
        assertThat(budget.allow(99, true, nowNs)).isTrue();
    }
}
