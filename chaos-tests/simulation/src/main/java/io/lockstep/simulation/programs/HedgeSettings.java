package io.lockstep.simulation.programs;

import io.lockstep.statemachine.engine.hedge.HedgeSetting;
import java.util.EnumMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/** Draws the settings of a hedged position. A new setting does not compile until it has values here. */
public final class HedgeSettings {
    private HedgeSettings() {}

    /** About half of the settings, and always the cooldown, whose default of a minute would outlast most worlds. */
    public static Map<HedgeSetting, Long> draw(long seed) {
        final SplittableRandom random = new SplittableRandom(seed);
        final Map<HedgeSetting, Long> settings = new EnumMap<>(HedgeSetting.class);
        for (HedgeSetting setting : HedgeSetting.values()) {
            if (setting == HedgeSetting.COOLDOWN_NS || random.nextBoolean()) {
                final long[] values = values(setting);
                settings.put(setting, values[random.nextInt(values.length)]);
            }
        }
        if (random.nextInt(5) == 0) { // an owner of a large position trades slowly, and leaves early
            settings.put(HedgeSetting.SLICES, random.nextLong(2, 5));
            settings.put(HedgeSetting.SLICE_INTERVAL_NS, TimeUnit.SECONDS.toNanos(random.nextLong(8, 40)));
            settings.put(HedgeSetting.LEAVE_AT_PPM, random.nextLong(150_000, 400_000));
        }
        return settings;
    }

    private static long[] values(HedgeSetting setting) {
        return switch (setting) {
            case TOLERANCE_LOTS -> new long[] {0, 0, 5, 50};
            case SLICES -> new long[] {1, 1, 2, 3, 8, 20};
            case SLICE_INTERVAL_NS -> millis(0, 0, 300, 2_000, 10_000);
            case MAKER_FOR_NS -> millis(0, 0, 0, 500, 8_000);
            case REPRICE_NS -> millis(1, 100, 2_000);
            case SLIPPAGE_PPM -> new long[] {0, 20, 1_000, 100_000};
            case RETRY_NS -> millis(50, 200, 2_000);
            case CHASE_NS -> millis(0, 300, 8_000);
            case GIVE_UP_NS -> millis(0, 500, 2_000, 8_000);
            case COOLDOWN_NS -> millis(0, 500, 2_000, 6_000);
            case PAUSE_AT_PPM -> new long[] {0, 20_000, 60_000, 200_000};
            case LEAVE_AT_PPM -> new long[] {0, 20_000, 100_000, 200_000};
        };
    }

    private static long[] millis(long... values) {
        return LongStream.of(values).map(TimeUnit.MILLISECONDS::toNanos).toArray();
    }
}
