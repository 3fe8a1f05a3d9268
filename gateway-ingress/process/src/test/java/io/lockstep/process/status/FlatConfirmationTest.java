package io.lockstep.process.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.process.VenueExposure;
import io.lockstep.process.VenueExposure.Item;
import io.lockstep.process.VenueExposure.Kind;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class FlatConfirmationTest {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);
    private static final Item LOST_STOP = new Item(Kind.OWN_ORDER, VenueExposure.NO_SHARD, "a backstop");
    private static final Item POSITION = new Item(Kind.POSITION, 3, "a position");

    private static List<VenueExposure> report(long ageMillis, Item... items) {
        return List.of(new VenueExposure(List.of(
                new VenueExposure.Account(0, true, ageMillis, List.of(items)),
                new VenueExposure.Account(1, false, 0, List.of()))));
    }

    @Test
    void shouldWaitForAFreshResultWithoutThePosition() {
        final var reports = List.of(
                        report(Long.MAX_VALUE),
                        report(0, POSITION),
                        report(0, new Item(Kind.FOREIGN_ORDER, VenueExposure.NO_SHARD, "an order")))
                .iterator();

        assertThat(FlatConfirmation.await(reports::next, List.of(0, 1), _ -> true, TIMEOUT_NS))
                .isEqualTo(new FlatConfirmation(List.of(), List.of(1)));
        assertThat(reports).isExhausted();
    }

    @Test
    void shouldFailForWhatIsInScope() {
        assertThat(FlatConfirmation.await(() -> report(0, LOST_STOP, POSITION), List.of(0), _ -> true, 0)
                        .failures())
                .hasSize(2);
        assertThat(FlatConfirmation.await(() -> report(0, LOST_STOP, POSITION), List.of(0), id -> id == 4, 0)
                        .failures())
                .isEmpty();
    }

    @Test
    void shouldFailIfTheVenueDoesNotRespond() {
        assertThat(FlatConfirmation.await(() -> report(Long.MAX_VALUE), List.of(0), _ -> true, 0)
                        .failures())
                .singleElement()
                .asString()
                .contains("has not confirmed");
    }
}
