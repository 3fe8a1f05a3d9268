package io.lockstep.simulation.world;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.StrategyAction;
import io.lockstep.codecs.log.StrategyCommandEncoder;
import io.lockstep.codecs.log.StrategyDefinedEncoder;
import io.lockstep.codecs.log.StrategyParameterSetEncoder;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.venue.exchange.PaperVenue;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Wherever the gateway dies while it sends a strategy's entry, the entry reaches the venue exactly once. */
final class UnsentEntryTest implements ClusterObserver {
    private static final int SHARD = 2;
    private static final int STRATEGY = 1;
    private static final int TIMEOUT_MS = 60_000;
    private static final WorldSettings SETTINGS = new WorldSettings(
            new ClusterSettings(VirtualTime.SECOND, 5 * VirtualTime.SECOND, 2, 256, 50_000, 64, 0, 0),
            VirtualTime.MS,
            1,
            60,
            10 * VirtualTime.MS,
            600_000,
            100_000,
            Levels.NEWEST);

    /** One order within the test's time, without retries of its own. */
    private static final Map<String, Long> PARAMETERS = new TreeMap<>(Map.of(
            "quantityLots", 500L,
            "maxPositionLots", 500L,
            "thresholdPpm", 1L,
            "retries", 0L,
            "cooldownNs", 600 * VirtualTime.SECOND));

    @ParameterizedTest
    @CsvSource({"BEFORE_JOURNAL, 2", "IN_JOURNAL, 2", "BEFORE_SEND, 2", "AFTER_SEND, 1", "AFTER_ANSWER, 1"})
    void shouldReachTheVenueOnce(FailPoint point, int attempts, @TempDir Path directory) throws IOException {
        try (World world = new World(SETTINGS, 7, directory, this)) {
            world.start();
            world.points().arm(point.ordinal());
            startStrategy(world.desk());

            for (int ms = 0; ms < TIMEOUT_MS && world.engine().orders().firstEnded() == null; ms++) {
                world.tick();
            }

            final SyntheticOrder entry =
                    Objects.requireNonNull(world.engine().orders().firstEnded());
            assertThat(world.points().deaths()).containsOnlyKeys(point);
            assertThat(entry.attempt().number()).isEqualTo(attempts);
            assertThat(ordersAtVenue(world.venue().exchange())).isOne();
        }
    }

    private static void startStrategy(Voice desk) {
        desk.say(desk.begin(new StrategyDefinedEncoder())
                .strategyId(STRATEGY)
                .shardId(SHARD)
                .otherShardId(Shard.NONE)
                .kind("momentum")
                .name("entry"));
        PARAMETERS.forEach((name, value) -> desk.say(desk.begin(new StrategyParameterSetEncoder())
                .strategyId(STRATEGY)
                .parameter(name)
                .value(value)));
        desk.say(desk.begin(new StrategyCommandEncoder()).strategyId(STRATEGY).action(StrategyAction.START));
    }

    private static int ordersAtVenue(PaperVenue venue) {
        return venue.orders().accounts().stream()
                .flatMap(account -> venue.listings().all().stream().map(account::holdingOf))
                .mapToInt(holding -> holding.all().size())
                .sum();
    }

    @Override
    public void onViolation(Checker checker, String what) {
        throw new AssertionError(checker + ": " + what);
    }
}
