package io.lockstep.archivetools.whatif;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.archivetools.grid.Grid;
import io.lockstep.archivetools.history.History;
import io.lockstep.archivetools.history.Watcher;
import io.lockstep.archivetools.recorded.FollowedMarket;
import io.lockstep.archivetools.recorded.RecordedLog;
import io.lockstep.archivetools.text.UnitWords;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.wire.Names;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class WhatIfTest {
    @TempDir
    private static Path recorded;

    @BeforeAll
    static void record() throws IOException {
        RecordedLog.record(recorded);
    }

    private static Outcome limit(String limit, String value) throws IOException {
        final History history = History.open(recorded, null);
        return WhatIf.of(history, new Changes(Map.of(), Map.of(limit, value)), 0, history.end(), 5);
    }

    /** The log has an order of 0.00010 on each shard: only the first shard's may not be so large. */
    @Test
    void shouldShowTheOrderThatATighterLimitRefuses() throws IOException {
        final Outcome outcome = limit("SYMBOL3.spot#7.MAX_ORDER_LOTS", "0.00009");
        assertThat(outcome.deviations().getFirst().entry()).contains("submit SYMBOL3.spot#7");
        assertThat(outcome.deviations().getFirst().original().said())
                .first()
                .asString()
                .startsWith("outbox 1 place 1/EA-1");
        assertThat(outcome.deviations().getFirst().changed().refusing())
                .singleElement()
                .satisfies(check -> assertThat(check.check()).isEqualTo("MAX_QUANTITY"));
        assertThat(outcome.different()).isEqualTo(1);
        assertThat(outcome.original()).isEqualTo(new Outcome.Totals(2, 0, 0));
        assertThat(outcome.changed()).isEqualTo(new Outcome.Totals(1, 0, 1));
    }

    @Test
    void shouldShowNothingWhereALimitIsNotReached() throws IOException {
        assertThat(limit("SYMBOL3.spot#7.MAX_ORDER_LOTS", "0.00010").different())
                .isZero();
    }

    /**
     * The slow average stays at 50,000 ticks, where it began. The fast one goes half of the way to each new quote: to 50,000.5, 50,001.75
     * and 50,003.375, which is 10, 35 and 67 ppm above. So with a threshold of 40 ppm it buys at the fourth quote, with 30 at the third
     * already, and at the fourth, before which nothing was bought in truth, both would.
     */
    @Test
    void shouldFindTheDecisionThatWasWorkedOutByHand(@TempDir Path directory) throws IOException {
        final Map<String, Long> parameters =
                Map.of("fastShift", 1L, "slowShift", 20L, "cooldownNs", 0L, "thresholdPpm", 40L);
        FollowedMarket.record(directory, parameters, 50_000, 50_001, 50_003, 50_005);
        final History history = History.open(directory, null);
        final Map<String, String> lower = Map.of(FollowedMarket.STRATEGY + ".thresholdPpm", "30 ppm");
        final Outcome outcome = WhatIf.of(history, new Changes(lower, Map.of()), 0, history.end(), 5);

        assertThat(outcome.deviations()).singleElement().satisfies(third -> {
            assertThat(third.entry()).contains("499.98").contains("500.08");
            assertThat(third.original().said()).isEmpty();
            assertThat(third.original().because()).contains("follower: signalPpm was 0.35 bp, threshold 0.41 bp");
            assertThat(third.changed().said()).first().asString().contains("place 1/EA-1 SYMBOL3.spot#7 BUY 0.00001");
        });
        assertThat(outcome.original()).isEqualTo(new Outcome.Totals(1, 0, 0));
        assertThat(outcome.changed()).isEqualTo(new Outcome.Totals(2, 0, 0));
        assertThat(WhatIf.of(history, new Changes(Map.of(), Map.of()), 0, history.end(), 5)
                        .different())
                .isZero();
    }

    /** Each variant comes to what it comes to alone. */
    @Test
    void shouldTryAllVariants() throws IOException {
        final History history = History.open(recorded, null);
        final String limit = "SYMBOL3.spot#7.MAX_ORDER_LOTS";
        final Grid grid = Grid.of(Map.of(limit, "0.00008..0.00011..0.00001"));
        final AtomicInteger done = new AtomicInteger();
        final Variants variants =
                Variants.of(history, grid, Map.of(), Map.of(), 0, history.end(), (more, _) -> done.addAndGet(more));
        assertThat(done).hasValue(4);
        assertThat(variants.original()).isEqualTo(new Outcome.Totals(2, 0, 0));
        assertThat(variants.variants()).hasSize(4).allSatisfy(tried -> {
            final Outcome alone = limit(limit, tried.parameters().getOrDefault(limit, ""));
            assertThat(tried.changed()).isEqualTo(alone.changed());
            assertThat(tried.different()).isEqualTo(alone.different());
            assertThat(tried.first() == null).isEqualTo(alone.deviations().isEmpty());
        });
        assertThat(variants.variants().stream().map(Variants.Tried::different)).containsExactly(1L, 1L, 0L, 0L);
        final List<String> table = new ArrayList<>();
        final VariantsText text = new VariantsText(variants, grid);
        text.write(table::add);
        assertThat(table.get(1)).startsWith("recorded");
        assertThat(table.get(2)).startsWith("0.00008").endsWith(" 1        0         1");
        assertThat(text.page("all of it")).contains("4 variants", "Orders sent (recorded: 2) by " + limit);
    }

    @Test
    void shouldSayWhatItDoesNotKnow() {
        assertThatThrownBy(() -> limit("SYMBOL9.spot#7.MAX_ORDER_LOTS", "1"))
                .hasMessageContaining("[SYMBOL9.spot#7.MAX");
        assertThatThrownBy(() -> limit("SYMBOL3.spot#7.MOST", "1"))
                .hasMessageContaining("unknown limit MOST. The limits are");
        assertThatThrownBy(() -> limit("SYMBOL3.spot#7.MAX_ORDER_LOTS", "much")).hasMessageContaining("\"much\"");
    }

    /** A value as it is shown is read as that value. */
    @Test
    void shouldReadWhatIsShown() throws IOException {
        final History history = History.open(recorded, null);
        final Instrument instrument = history.at(history.end(), new Watcher() {})
                .state()
                .shards()
                .get(RecordedLog.FIRST_SHARD)
                .instrument();
        final Random random = new Random(20_261_217);
        for (final String name : List.of("aLots", "aBp", "aPpm", "aPpb", "aUnits", "aCount")) {
            for (int i = 0; i < 1_000; i++) {
                final long value = random.nextLong(1L << random.nextInt(1, 50));
                final String shown = UnitWords.of(name, value, instrument);
                assertThat(Names.unit(name, instrument).parse(name, shown))
                        .as(shown)
                        .isEqualTo(value);
            }
        }
    }
}
