package io.lockstep.gatewayegress.venue.bybit;

import io.lockstep.gatewayegress.venue.UnreadableItem.Kind;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Reads the pages of one or more queries of a list endpoint, one after the other, into one result without duplicates. */
final class Pages<T> {
    private static final int MAX_PAGES = 5_000;

    /** Bybit sends it percent-encoded, and expects it back unchanged. */
    private static final Pattern CURSOR = Pattern.compile("(?:[\\w.=:,-]|%\\p{XDigit}{2})*+");

    private final BybitSession session;
    private final String endpoint;
    private final FlatJson.Element<Optional<T>> element;
    private final Set<T> found = new LinkedHashSet<>();
    private int enough = Integer.MAX_VALUE;
    private int enoughPages = Integer.MAX_VALUE;
    private int pages;

    /** @param element returns nothing for a row to skip */
    Pages(BybitSession session, String endpoint, FlatJson.Element<Optional<T>> element) {
        this.session = session;
        this.endpoint = endpoint;
        this.element = element;
    }

    /**
     * Leaves out the rows that are unreadable.
     *
     * @param symbol empty for a list of the whole account
     */
    static <T> Pages<T> skipping(
            BybitSession session, String endpoint, Kind kind, String symbol, FlatJson.Element<Optional<T>> element) {
        return new Pages<>(
                session,
                endpoint,
                (json, p) -> session.skipping()
                        .read(
                                kind,
                                symbol.isEmpty() ? json.find(p + "symbol") : symbol,
                                json.find(p + "currency"),
                                () -> element.read(json, p))
                        .flatMap(row -> row));
    }

    /** Stops with the page that reaches this many rows. */
    Pages<T> upTo(int rows) {
        enough = rows;
        return this;
    }

    Pages<T> upToPages(int count) {
        enoughPages = count;
        return this;
    }

    /** Whether {@link #upToPages} may have ended the read early. */
    boolean isCut() {
        return pages >= enoughPages;
    }

    void read(List<String> queries, Consumer<VenueAnswer<List<T>>> then) {
        read(queries, "", then);
    }

    /** For queries whose order does not matter. */
    void readConcurrently(List<String> queries, Consumer<VenueAnswer<List<T>>> then) {
        if (queries.size() <= 1) {
            read(queries, then);
            return;
        }
        final Consumer<VenueAnswer<List<T>>> joined =
                VenueAnswer.joining(queries.size(), VenueAnswer.map(_ -> List.copyOf(found), then));
        queries.forEach(query -> read(List.of(query), VenueAnswer.map(_ -> List.of(), joined)));
    }

    private void read(List<String> queries, String cursor, Consumer<VenueAnswer<List<T>>> then) {
        if (queries.isEmpty() || found.size() >= enough || isCut()) {
            then.accept(new VenueAnswer.Ok<>(List.copyOf(found)));
            return;
        }
        final Consumer<String> proceed =
                next -> read(next.isEmpty() ? queries.subList(1, queries.size()) : queries, next, then);
        session.get(
                endpoint,
                queries.getFirst() + (cursor.isEmpty() ? "" : "&cursor=" + cursor),
                body -> add(body, cursor),
                VenueAnswer.onOk(proceed, then));
    }

    /** Returns the next page's cursor; empty after the last page. */
    private String add(FlatJson body, String cursor) throws IOException {
        final List<Optional<T>> rows = body.list("result.list", element);
        rows.forEach(row -> row.ifPresent(found::add));
        final String next = rows.isEmpty() ? "" : body.optional("result.nextPageCursor");
        if (!CURSOR.matcher(next).matches() || (!next.isEmpty() && next.equals(cursor)) || ++pages > MAX_PAGES) {
            throw new IOException(endpoint + ": pagination does not end, at the cursor " + next);
        }
        return next;
    }
}
