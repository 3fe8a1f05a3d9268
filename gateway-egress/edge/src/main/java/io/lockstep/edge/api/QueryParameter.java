package io.lockstep.edge.api;

/**
 * A query parameter of a route.
 *
 * @param type its schema in openapi.json; the handler receives the text
 */
public record QueryParameter(String name, Class<?> type, String description) {
    static final QueryParameter LIMIT = new QueryParameter("limit", int.class, "Maximum number of rows");
}
