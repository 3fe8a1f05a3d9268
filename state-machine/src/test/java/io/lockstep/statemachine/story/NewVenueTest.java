package io.lockstep.statemachine.story;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.market.Venue;
import java.lang.reflect.Field;
import java.util.EnumSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** During an upgrade, a new member must reject a new venue's instruments exactly as an old member does. */
@Isolated("changes a venue's level")
final class NewVenueTest {
    @Test
    void shouldRejectAVenueBelowItsLevel() throws ReflectiveOperationException {
        final Field level = Venue.class.getDeclaredField("level");
        level.setAccessible(true);
        level.setInt(Venue.BINANCE_SPOT, Levels.NEWEST);
        try {
            assertThat(defineAt(Levels.NEWEST - 1)).contains("MALFORMED");
            assertThat(defineAt(Levels.NEWEST)).doesNotContain("MALFORMED");
        } finally {
            level.setInt(Venue.BINANCE_SPOT, Levels.FIRST);
        }
        assertThat(defineAt(Levels.NEWEST - 1)).doesNotContain("MALFORMED");
    }

    @Test
    void shouldGateEveryVenueThatLevel8Lacks() {
        assertThat(Venue.values())
                .filteredOn(venue -> venue.level() <= 8)
                .containsExactlyElementsOf(EnumSet.range(Venue.BINANCE_SPOT, Venue.BYBIT_LINEAR));
    }

    private static String defineAt(int level) {
        final StoryWorld world = new StoryWorld();
        world.run("begun-at-level " + level);
        world.run("session 1 FEED");
        return world.run("instrument 0 BINANCE_SPOT BTCUSDT").toString();
    }
}
