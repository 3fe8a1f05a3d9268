package io.lockstep.gatewayegress.account;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The venue responds after 100 ms, and has the rate limits of Binance USD-M. */
final class ManyShardsTest extends AccountFixture {
    private void leaseShards(int count) {
        leaseShards(count, 3);
    }

    private void leaseShards(int count, int maxSeconds) {
        lastTradeId = 1;
        gateway.onLease(
                7,
                IntStream.range(0, count)
                        .mapToObj(id -> shard(id, id == 0 ? "BTC" : coin(id)))
                        .toList(),
                List.of());
        run(3);
        for (int second = 3; second < maxSeconds && !gateway.isTrading(); second++) {
            run(1);
        }
        assertThat(gateway.isTrading()).isTrue();
    }

    private static String coin(int id) {
        return "X" + (char) ('A' + id / 26) + (char) ('A' + id % 26);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 78, 100, 200})
    void shouldReportTheHoldingsOfAnAccountAtRest(int shards) {
        leaseShards(shards);
        run(150);

        assertThat(holdings).contains("5 USDT 100000000000", (shards - 1) + ": 0");
    }

    @ParameterizedTest
    @ValueSource(ints = {500, 600, 670})
    void shouldCompleteATakeoverThatTakesMinutesOfTheRateLimit(int shards) {
        leaseShards(shards, 300);
    }

    @Test
    void shouldSampleTheHoldingsOfAnAccountThatTrades() {
        leaseShards(100);
        for (int tradeId = 2; tradeId < 40; tradeId++) {
            trade(tradeId, true);
            run(1);
        }

        assertThat(samples).anyMatch(sample -> sample.endsWith("USDT 100000000000"));
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 40, 60})
    void shouldQueryTradesAtMostEvery600MillisOnAverage(int shards) {
        leaseShards(shards);
        run(15);
        gets.clear();
        for (int second = 0; second < 144; second++) {
            wallet = Integer.toString(1_000 + second);
            run(1);
        }

        assertThat(gets).filteredOn("userTrades"::equals).hasSizeBetween(140, 240);
    }

    @Test
    void shouldStartAgainAfterALostResponse() {
        leaseShards(100);
        run(8);
        events.clear();
        run(80);

        assertThat(holdings).contains("5 USDT 100000000000");
    }
}
