package io.lockstep.gatewayegress.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.Side;
import io.lockstep.gatewayegress.venue.VenueTrade;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class FillsMetricTest extends AccountFixture {
    @Test
    void shouldCountEachTradeOnceHoweverOftenItIsRead() {
        lease(1);
        run(5);
        trade(1, false);
        trade(2, false);
        for (int epoch = 2; epoch <= 4; epoch++) {
            lease(epoch);
            run(15);
        }

        assertThat(executions).filteredOn(report -> report.contains("FILL")).hasSizeGreaterThan(2);
        assertThat(statistics.fills()).isEqualTo(2);
    }

    @Test
    void shouldNotCountTradesFromBeforeTheFirstLease() {
        run(1);
        trade(1, false);
        run(1);
        lease(1);
        run(15);

        assertThat(executions).anyMatch(report -> report.contains("FILL"));
        assertThat(statistics.fills()).isZero();
    }

    @Test
    void shouldTellShardsApartAndRememberBeyondItsCapacity() {
        final DistinctFills fills = new DistinctFills();
        fills.onLease(0);

        assertThat(LongStream.rangeClosed(1, 10_000)
                        .filter(id -> fills.isNew(3, trade(id)))
                        .count())
                .isEqualTo(10_000);
        assertThat(fills.isNew(3, trade(1))).isFalse();
        assertThat(fills.isNew(4, trade(1))).isTrue();
        assertThat(fills.isNew(3, trade(-5)))
                .as("OKX numbers liquidations below zero")
                .isTrue();
        assertThat(fills.isNew(3, trade(-5))).isFalse();
    }

    private static VenueTrade trade(long id) {
        return new VenueTrade("", 1, id, Side.BUY, 1, 1, 0, "", false, 1);
    }
}
