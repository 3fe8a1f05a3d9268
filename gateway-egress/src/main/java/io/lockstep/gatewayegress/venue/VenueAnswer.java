package io.lockstep.gatewayegress.venue;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** What came of a request to a venue: an answer, a refusal, or nothing that would settle it. */
public sealed interface VenueAnswer<T> {
    /** The venue answered. */
    record Ok<T>(T value) implements VenueAnswer<T> {}

    /** The venue said no, and it is certain that nothing was done. */
    record Refused<T>(int code, String message) implements VenueAnswer<T> {}

    /** Time-out, lost connection, or an error that leaves it open whether something was done. */
    record Unknown<T>(String why) implements VenueAnswer<T> {}

    /** Starts the text of an {@link Unknown} whose response was JSON, but could not be read. */
    String INVALID = "invalid response: ";

    /** Whether a repetition is likely to fail alike, because the response has arrived. */
    default boolean isUnreadable() {
        return this instanceof Unknown<T> unknown && unknown.why().startsWith(INVALID);
    }

    /** Converts a value, and passes it or the failure on. */
    static <T, R> Consumer<VenueAnswer<T>> map(Function<T, R> convert, Consumer<VenueAnswer<R>> then) {
        return onOk(value -> then.accept(new Ok<>(convert.apply(value))), then);
    }

    /** Chains two requests: a value goes to the next step, and a failure straight to whoever awaits the second response. */
    static <T, R> Consumer<VenueAnswer<T>> onOk(Consumer<T> next, Consumer<VenueAnswer<R>> then) {
        return answer -> {
            switch (answer) {
                case Ok<T>(var value) -> next.accept(value);
                case Refused<T>(var code, var message) -> then.accept(new Refused<>(code, message));
                case Unknown<T>(var why) -> then.accept(new Unknown<>(why));
            }
        };
    }

    /** Joins concurrent requests: after the last response, passes on all their elements, or the first failure. */
    static <T> Consumer<VenueAnswer<List<T>>> joining(int requests, Consumer<VenueAnswer<List<T>>> then) {
        final List<VenueAnswer<List<T>>> answers = new ArrayList<>();
        final List<T> all = new ArrayList<>();
        return answer -> {
            answers.add(answer);
            if (answer instanceof Ok<List<T>>(var elements)) {
                all.addAll(elements);
            }
            if (answers.size() == requests) {
                then.accept(answers.stream()
                        .filter(each -> !(each instanceof Ok))
                        .findFirst()
                        .orElse(new Ok<>(all)));
            }
        };
    }
}
