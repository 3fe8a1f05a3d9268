package io.lockstep.backtest.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.backtest.data.PastMarket;
import io.lockstep.backtest.data.Playback;
import io.lockstep.backtest.data.Sources;
import io.lockstep.gatewayingress.feed.MarketData;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cached market makes exactly the calls of its source. */
final class CachedMarketTest {
    private static final long START = 1_704_067_200;

    @TempDir
    private Path folder;

    private void file(String name, String header, int rows, IntFunction<String> row) throws IOException {
        Files.write(
                folder.resolve(name),
                Stream.concat(Stream.of(header), IntStream.range(0, rows).mapToObj(row))
                        .toList());
    }

    private static List<String> steps(PastMarket market) throws IOException {
        final List<String> steps = new ArrayList<>();
        final MarketData listener = (MarketData) Proxy.newProxyInstance(
                MarketData.class.getClassLoader(),
                new Class<?>[] {MarketData.class},
                (_, method, arguments) -> steps.add(method.getName() + Arrays.toString(arguments)));
        try (Playback playback = market.play(listener)) {
            while (playback.next()) {
                steps.add(playback.timeNs() + " " + playback.candles());
                playback.tell();
            }
        }
        return steps;
    }

    @Test
    void shouldRepeatEveryKindOfEventOverManyBlocks() throws IOException {
        final Random random = new Random(5);
        file(
                "A-candles.csv",
                "time,open,high,low,close,volume",
                3_000,
                i -> START + 60L * (i + i / 100) + ",5," + (6 + random.nextInt(99)) + ",4,5,9");
        file(
                "B-trades.csv",
                "time,id,price,size,side",
                3_000,
                i -> START + i + "," + (i + 1) + ",7," + (1 + random.nextInt(999)) + ",sell");
        file(
                "B-depth.csv",
                "time,is_ask,price,size",
                6_000,
                i -> START + i / 2 + "," + i % 2 + "," + (7 + i % 2) + "," + random.nextInt(99));
        file(
                "B-marks.csv",
                "time,mark,index,funding_rate,next_funding_time",
                99,
                i -> START + i + ",7,8,-0.0001," + (START + 3_600));
        final PastMarket market = Sources.open(List.of(folder.toString()), List.of());
        final List<String> expected = steps(market);

        try (StepCache cache = new StepCache(market, Long.MAX_VALUE)) {
            assertThat(steps(new CachedMarket(market, cache))).isEqualTo(expected);
            assertThat(steps(new CachedMarket(market, cache))).isEqualTo(expected);
        }
        // A new kind of event must be added to the codec, and to this test.
        assertThat(MarketData.class.getMethods())
                .allMatch(method -> expected.stream().anyMatch(step -> step.startsWith(method.getName())));
    }

    @Test
    void shouldGiveEveryReaderTheErrorOfTheSource() throws IOException {
        file("A.csv", "time,price,size", 20_000, i -> START + (i == 19_000 ? 0 : i) + ",7,1");
        final PastMarket market = Sources.open(List.of(folder.toString()), List.of());

        try (StepCache cache = new StepCache(market, Long.MAX_VALUE)) {
            for (int reader = 0; reader < 2; reader++) {
                assertThatThrownBy(() -> steps(new CachedMarket(market, cache)))
                        .hasMessageContaining("line 19002: time goes back");
            }
        }
    }

    @Test
    void shouldStoreAnyNumber() {
        final long[] numbers =
                new Random(9).longs(10_000).map(value -> value >> (value & 63)).toArray();
        numbers[0] = Long.MIN_VALUE;
        numbers[2] = Long.MAX_VALUE;
        final Block written = new Block();
        for (int i = 0; i < numbers.length; i++) {
            written.put(i % 2, numbers[i]);
        }
        final Block read = new Block();
        read.load(written.size()).put(written.written());

        assertThat(IntStream.range(0, numbers.length)
                        .mapToLong(i -> read.get(i % 2))
                        .toArray())
                .isEqualTo(numbers);
        assertThat(read.hasRemaining()).isFalse();
    }
}
