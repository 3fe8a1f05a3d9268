package io.lockstep.edge.api;

import io.lockstep.edge.http.Problem;
import io.lockstep.edge.view.Json;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Selects orders or fills by the query parameters of a request. */
final class HistoryFilter implements Predicate<byte[]> {
    private static final List<String> PARAMETERS = List.of("shard", "strategy", "side", "from", "to");

    private final List<Predicate<Map<String, String>>> conditions = new ArrayList<>();
    private final String query;

    /** @param timeField the field that from and to apply to */
    HistoryFilter(Call call, Targets targets, String timeField) {
        final String shard = call.parameter("shard");
        if (shard != null) {
            require("shard", targets.shardName(shard));
        }
        final String strategy = call.parameter("strategy");
        if (strategy != null) {
            require("strategy", strategy);
        }
        final String side = call.parameter("side");
        if (side != null) {
            if (!List.of("BUY", "SELL").contains(side.toUpperCase(Locale.ROOT))) {
                throw Problem.invalid(
                        "side", "must be BUY or SELL, but is \"" + side + '"', "Omit it to get both sides.");
            }
            require("side", side);
        }
        final String from = call.parameter("from");
        if (from != null) {
            final Instant start = time("from", from);
            conditions.add(
                    row -> !Instant.parse(row.getOrDefault(timeField, "")).isBefore(start));
        }
        final String to = call.parameter("to");
        if (to != null) {
            final Instant end = time("to", to);
            conditions.add(row -> Instant.parse(row.getOrDefault(timeField, "")).isBefore(end));
        }
        query = call.request().query().entrySet().stream()
                .filter(each -> !each.getKey().equals("before"))
                .sorted(Map.Entry.comparingByKey())
                .map(each -> "&" + each.getKey() + "=" + Route.part(each.getValue()))
                .collect(Collectors.joining());
    }

    /** The filter's query parameters, followed by a route's own. */
    static String[] parametersAnd(String... more) {
        return Stream.concat(PARAMETERS.stream(), Stream.of(more)).toArray(String[]::new);
    }

    private void require(String field, String value) {
        conditions.add(row -> value.equalsIgnoreCase(row.get(field)));
    }

    private static Instant time(String name, String text) {
        try {
            return OffsetDateTime.parse(text.replace(' ', '+'))
                    .toInstant(); // a URL decodes the plus of +01:00 as a space
        } catch (DateTimeParseException e) {
            throw Problem.invalid(
                    name,
                    "must be a time with a zone, but is \"" + text + '"',
                    "Use ISO 8601, as in 2026-12-23T16:00:00Z.");
        }
    }

    /** The URL of the next page, with the same filter. */
    String next(String path, Object before) {
        return path + "?before=" + before + query;
    }

    @Override
    public boolean test(byte[] json) {
        if (conditions.isEmpty()) {
            return true;
        }
        final Map<String, String> row = Json.scalars(json);
        return conditions.stream().allMatch(condition -> condition.test(row));
    }
}
