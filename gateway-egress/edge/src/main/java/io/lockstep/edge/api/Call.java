package io.lockstep.edge.api;

import io.lockstep.edge.http.Problem;
import io.lockstep.edge.http.Request;
import io.lockstep.edge.http.Trouble;
import io.lockstep.edge.people.Session;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A request that found its route.
 *
 * @param places what stands in the path where the route has a name in braces
 * @param session null where the route is open to all and nobody is signed in
 */
record Call(
        Request request,
        Map<String, String> places,
        @Nullable Session session) {
    /** Of a route that asks for rights. */
    Session caller() {
        if (session == null) {
            throw new IllegalStateException("this route is open to all");
        }
        return session;
    }

    String place(String name) {
        return places.getOrDefault(name, "");
    }

    /** A number in the path. */
    long number(String name) {
        final String text = place(name);
        if (!text.matches("[0-9]{1,18}")) {
            throw new Problem(Trouble.NOT_FOUND, name + " must be a number, but is \"" + text + "\"")
                    .withRemedy("Use the numeric ID from the list of " + name + "s.");
        }
        return Long.parseLong(text);
    }

    /** A parameter behind the path; null where it is not given. */
    @Nullable
    String parameter(String name) {
        return request.query().get(name);
    }

    /** How many rows are wanted. */
    int limit(int usual, int most) {
        final String text = parameter("limit");
        if (text == null) {
            return usual;
        }
        if (!text.matches("[1-9][0-9]{0,5}") || Integer.parseInt(text) > most) {
            throw Problem.invalid(
                    "limit",
                    "must be from 1 to " + most + ", but is \"" + text + "\"",
                    "Request fewer rows, and follow the link in next for more.");
        }
        return Integer.parseInt(text);
    }

    Fields body() {
        return Fields.parse(request.body());
    }
}
