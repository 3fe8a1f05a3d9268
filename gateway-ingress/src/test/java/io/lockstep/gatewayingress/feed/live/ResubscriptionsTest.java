package io.lockstep.gatewayingress.feed.live;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class ResubscriptionsTest {
    private final Resubscriptions budget = new Resubscriptions();

    @Test
    void shouldShareRetriesAmongBadBooksAndKeepRoomForAnotherBook() {
        final int[] allowed = new int[10];
        long nowNs = 0;
        while (nowNs < TimeUnit.HOURS.toNanos(1)) {
            for (int book = 0; book < allowed.length; book++) {
                allowed[book] += budget.allow(book, allowed[book] == 0, nowNs) ? 1 : 0;
            }
            nowNs += TimeUnit.SECONDS.toNanos(8);
        }
        assertThat(Arrays.stream(allowed).sum()).isLessThanOrEqualTo(200);
        assertThat(Arrays.stream(allowed).min().orElseThrow()).isGreaterThan(10);
        assertThat(budget.allow(99, true, nowNs)).isTrue();
    }
}
