package io.lockstep.backtest.cell;

import io.lockstep.codecs.venue.VenueRegistry;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A setting that each exchange can have its own value of.
 *
 * @param common the value of all other exchanges
 * @param own by the exchange's name
 */
public record PerExchange<T>(T common, Map<String, T> own) {
    public static <T> PerExchange<T> all(T value) {
        return new PerExchange<>(value, Map.of());
    }

    public T at(String exchange) {
        return own.getOrDefault(exchange, common);
    }

    public T at(Enum<?> venue) {
        return at(VenueRegistry.exchange(venue).name());
    }

    public <R> PerExchange<R> map(Function<T, R> function) {
        return combine(this, (value, _) -> function.apply(value));
    }

    public <U, R> PerExchange<R> combine(PerExchange<U> other, BiFunction<T, U, R> function) {
        final Map<String, R> combined = new TreeMap<>();
        Stream.concat(own.keySet().stream(), other.own.keySet().stream())
                .distinct()
                .forEach(exchange -> combined.put(exchange, function.apply(at(exchange), other.at(exchange))));
        return new PerExchange<>(function.apply(common, other.common), combined);
    }
}
