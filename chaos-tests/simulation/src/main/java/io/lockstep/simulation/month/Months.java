package io.lockstep.simulation.month;

import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.Exchange;
import io.lockstep.process.status.StatusJson;
import io.lockstep.simulation.world.TradedWorld;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;

/** Runs month worlds, and counts their events. Even seeds trade perpetuals, and odd seeds spot. Two in three have lots of 0.001. */
public final class Months {
    private record Summary(long worlds, Map<DayEvent, Long> events, List<String> failures) {}

    private final Map<DayEvent, Long> events = new EnumMap<>(DayEvent.class);
    private final List<String> failures = new ArrayList<>();
    private long worlds;

    /** @param story takes the events and the engine's outputs */
    public void run(Exchange exchange, long seed, @Nullable Consumer<String> story) throws IOException {
        final Venue market = TradedWorld.markets(exchange).get(seed % 2 == 0 ? 1 : 0);
        final Path directory = Files.createTempDirectory("lockstep-month");
        try (MonthCell cell = new MonthCell(market, MonthWorld.SYMBOLS, seed % 3 == 0 ? -8 : -3, 0, directory, story)) {
            final MonthWorld world = new MonthWorld(cell, new SplittableRandom(seed));
            try {
                world.run();
            } catch (IllegalStateException violation) {
                failures.add("--venue " + exchange.name() + " --seed " + seed
                        + (world.events().isEmpty()
                                ? ""
                                : ", after " + world.events().getLast()) + ": " + violation.getMessage());
            }
            world.events().forEach(event -> events.merge(event, 1L, Long::sum));
            worlds++;
        } finally {
            IoUtil.delete(directory.toFile(), true);
        }
    }

    public List<String> failures() {
        return failures;
    }

    public String json() {
        return StatusJson.write(new Summary(worlds, events, failures));
    }

    public String text() {
        final List<String> lines = new ArrayList<>();
        events.forEach((event, count) -> lines.add("%,8d %s%s"
                .formatted(count, event, event.remedy.isEmpty() ? "" : " needs an operator: " + event.remedy)));
        lines.addAll(failures);
        lines.add(worlds + " months, " + failures.size() + " failed");
        return String.join("\n", lines);
    }
}
