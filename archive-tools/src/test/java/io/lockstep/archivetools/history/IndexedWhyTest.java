package io.lockstep.archivetools.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.archivetools.recorded.ScriptedCell;
import io.lockstep.archivetools.why.Latest;
import io.lockstep.archivetools.why.Story;
import io.lockstep.archivetools.why.Why;
import io.lockstep.services.JarBuilder;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The index changes how much {@code archive why} replays, and never its answer. */
@Tag("slow")
final class IndexedWhyTest {
    /** Its only order comes three quotes after the signal that explains it. */
    private static final String STRATEGY = """
            import io.lockstep.strategyapi.*;

            public final class Late implements PortfolioStrategy {
                private final Variable quotes;

                public Late(Portfolio portfolio) {
                    quotes = portfolio.variable("quotes", 0);
                }

                public void onQuote(Instrument coin) {
                    quotes.set(quotes.get() + 1);
                    if (quotes.get() == 2) {
                        coin.log("buying soon");
                    } else if (quotes.get() == 5) {
                        coin.targetPosition(0.01);
                    }
                }
            }
            """;

    private static final BigDecimal PRICE = BigDecimal.valueOf(50_000);
    private static final int MANUAL_ORDERS = 6;
    private static final int SHORT_SPAN = 125;

    @TempDir
    private static Path data;

    @TempDir
    private Path directory;

    @BeforeAll
    static void record(@TempDir Path project) throws IOException {
        Files.writeString(Files.createDirectories(project.resolve("src")).resolve("Late.java"), STRATEGY);
        JarBuilder.compile(project.resolve("src"), project.resolve("classes"), List.of());
        JarBuilder.pack(project.resolve("classes"), project.resolve("late.jar"));
        final ScriptedCell cell = new ScriptedCell(data, Instant.parse("2026-01-01T00:00:00Z"));
        cell.balance(0, "USDT", BigDecimal.valueOf(100_000));
        cell.balance(1, "USDT", BigDecimal.valueOf(100_000));
        final Random random = new Random(1);
        for (int i = 0; i < MANUAL_ORDERS; i++) {
            quotes(cell, ScriptedCell.SPOT, 1 + random.nextInt(5));
            cell.submit(ScriptedCell.SPOT, new BigDecimal("0.01"));
            quotes(cell, ScriptedCell.SPOT, i == 0 ? 20 : random.nextInt(8));
            cell.fill(PRICE, BigDecimal.ZERO, "USDT");
        }
        cell.start(1, "late", project.resolve("late.jar"));
        quotes(cell, ScriptedCell.PERPETUAL, 8);
        cell.fill(PRICE, BigDecimal.ZERO, "USDT");
        quotes(cell, ScriptedCell.SPOT, 5);
        cell.save();
    }

    private static void quotes(ScriptedCell cell, int shard, int count) {
        for (int i = 0; i < count; i++) {
            cell.elapse(Duration.ofMillis(100));
            cell.quote(shard, PRICE.add(BigDecimal.valueOf(i)));
        }
    }

    private static Why why() throws IOException {
        final History history = History.open(data, null);
        return new Why(new History(history.archive(), history.end(), new Waypoints(Long.MAX_VALUE, 0)), List.of());
    }

    private Why indexed(long spacing, boolean isBuiltAhead) throws IOException {
        final Why why = why();
        final IndexedLog log =
                why.history().useIndex(new ReplayIndex(directory, spacing, 1 << 26, Why::mentionWatcher));
        if (isBuiltAhead) {
            assertThat(log.build(0).spans()).isGreaterThan(2);
        }
        return why;
    }

    @ParameterizedTest
    @ValueSource(ints = {SHORT_SPAN, 425, 1_500})
    void shouldExplainEveryOrderAsAFullReplayDoes(int spacing) throws IOException {
        for (final boolean isBuiltAhead : List.of(false, true)) {
            final Why indexed = indexed(spacing, isBuiltAhead);
            for (long orderId = 1; orderId <= MANUAL_ORDERS + 2; orderId++) {
                assertThat(indexed.order(orderId)).isEqualTo(why().order(orderId));
            }
            assertThat(indexed.last(3)).hasSize(3).isEqualTo(why().last(3));
            for (final Latest.Kind kind : Latest.Kind.values()) {
                assertThat(indexed.latest(kind)).as("%s", kind).isEqualTo(why().latest(kind));
            }
        }
    }

    @Test
    void shouldKeepASignalFromAnEarlierSpan() throws IOException {
        final Story story = Objects.requireNonNull(indexed(SHORT_SPAN, true).order(MANUAL_ORDERS + 1));
        assertThat(story.toString()).contains("buying soon");
    }

    @Test
    void shouldReplayOnlyTheSpansThatMentionTheOrder() throws IOException {
        final History history = indexed(SHORT_SPAN, true).history();
        final List<Long> replayed = new ArrayList<>();
        final Watcher watcher = new Watcher() {
            @Override
            public void onEntry(Playhead at) {
                replayed.add(at.position() - at.before());
            }
        };
        history.followOrder(1, history.beforeOrder(1, Long.MAX_VALUE, watcher), watcher, _ -> false);
        assertThat(replayed.stream().mapToLong(bytes -> bytes).sum()).isBetween(1L, history.end() / 2);
    }
}
