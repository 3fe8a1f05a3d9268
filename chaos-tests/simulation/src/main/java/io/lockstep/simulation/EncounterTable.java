package io.lockstep.simulation;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lockstep.simulation.world.Encounter;
import io.lockstep.simulation.world.Encounter.Event;
import io.lockstep.simulation.world.Encounter.OwnerKind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How often each kind of owner has met each kind of event with an open position. */
final class EncounterTable {
    private final Map<Encounter, Long> counts = new LinkedHashMap<>();

    EncounterTable() {
        for (Event event : Event.values()) {
            for (OwnerKind owner : OwnerKind.values()) {
                counts.put(new Encounter(event, owner), 0L);
            }
        }
    }

    void add(Map<Encounter, Long> more) {
        more.forEach((encounter, times) -> counts.merge(encounter, times, Long::sum));
    }

    /** The empty entries that have no reason. */
    List<Encounter> missing() {
        return counts.entrySet().stream()
                .filter(each -> each.getValue() == 0)
                .map(Map.Entry::getKey)
                .filter(each -> each.whyImpossible().isEmpty())
                .toList();
    }

    List<String> lines() {
        final List<String> lines = new ArrayList<>(List.of(row("with an open position", owner -> owner)));
        for (Event event : Event.values()) {
            final String reasons = Stream.of(OwnerKind.values())
                    .flatMap(owner -> new Encounter(event, owner).whyImpossible().stream())
                    .distinct()
                    .map(reason -> "  (" + reason + ")")
                    .collect(Collectors.joining());
            lines.add(row(event.name(), owner -> counts.getOrDefault(new Encounter(event, owner), 0L)) + reasons);
        }
        lines.add("empty without a reason: " + missing());
        return lines;
    }

    private static String row(String name, Function<OwnerKind, Object> entry) {
        return Stream.of(OwnerKind.values())
                .map(owner -> String.format("%10s", entry.apply(owner)))
                .collect(Collectors.joining("", String.format("%-22s", name), ""));
    }

    void write(JsonGenerator json) throws IOException {
        json.writeObjectFieldStart("encounters");
        for (Map.Entry<Encounter, Long> each : counts.entrySet()) {
            json.writeNumberField(each.getKey().toString(), each.getValue());
        }
        json.writeEndObject();
    }
}
