package io.lockstep.gatewayegress.venue.okx;

import io.lockstep.gatewayegress.venue.UnreadableItem.Kind;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Reads OKX's lists, which come a hundred rows at a time, newest first. */
record OkxPages(OkxRest rest) {
    static final int PAGE = 100;

    /** A list that is longer is not read to its end: it is more than an account has in seven days. */
    private static final int LINES_MAX = 50_000;

    /** A line of a list, with what the next page is asked for by. */
    private record Line<T>(String id, T value) {
        /** An order can change between two pages. A bill cannot, so one that differs is another bill. */
        String key() {
            return value instanceof Bill bill ? id + " " + bill.booking() : id;
        }
    }

    /** @param size includes the lines that were skipped */
    private record Page<T>(List<Line<T>> lines, int size) {}

    /** How a line of a list is read. */
    record Element<T>(Kind kind, @Nullable OkxFields fields, String id, FlatJson.Element<T> reader) {}

    /**
     * Reads page by page, until one is not full or something in it was long enough ago. A venue whose pages lead nowhere has
     * not answered.
     *
     * @param found so far, by the lines' keys
     */
    <T> void read(
            long nowNs,
            String path,
            int weight,
            Map<String, String> params,
            Element<T> element,
            Predicate<T> isEnough,
            Map<String, T> found,
            Consumer<VenueAnswer<List<T>>> then) {
        final OkxRequests.Reader<Page<T>> reader = body -> new Page<>(
                body.present(
                        "data",
                        (json, p) -> rest.skipping()
                                .read(
                                        element.kind,
                                        params.getOrDefault("instId", json.find(p + "instId")),
                                        json.find(p + "ccy"),
                                        () -> {
                                            final T value = element.reader.read(json, p);
                                            return new Line<>(Long.toString(json.number(p + element.id)), value);
                                        })),
                body.size("data"));
        rest.get(
                nowNs,
                path,
                weight,
                params,
                element.fields,
                answer -> {
                    switch (answer) {
                        case VenueAnswer.Ok<Page<T>>(Page(var lines, var size)) -> {
                            final int before = found.size();
                            lines.forEach(line -> found.putIfAbsent(line.key(), line.value));
                            if (size < PAGE || (!lines.isEmpty() && isEnough.test(lines.getLast().value))) {
                                then.accept(new VenueAnswer.Ok<>(List.copyOf(found.values())));
                            } else if (found.size() == before) {
                                then.accept(new VenueAnswer.Unknown<>(path + ": pagination makes no progress"));
                            } else if (found.size() >= LINES_MAX) {
                                then.accept(new VenueAnswer.Unknown<>(path + ": more than " + LINES_MAX + " lines"));
                            } else {
                                params.put("after", lines.getLast().id);
                                read(rest.nowNs(), path, weight, params, element, isEnough, found, then);
                            }
                        }
                        case VenueAnswer.Refused<Page<T>>(var code, var message) ->
                            then.accept(new VenueAnswer.Refused<>(code, message));
                        case VenueAnswer.Unknown<Page<T>>(var why) -> then.accept(new VenueAnswer.Unknown<>(why));
                    }
                },
                reader);
    }
}
