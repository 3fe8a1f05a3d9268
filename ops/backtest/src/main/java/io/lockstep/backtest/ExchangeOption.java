package io.lockstep.backtest;

import io.lockstep.backtest.cell.PerExchange;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Parses options of the form {@code [EXCHANGE=]VALUE}, which are repeated or separated by semicolons. */
final class ExchangeOption {
    static final String HELP = " EXCHANGE=VALUE sets it for one exchange; repeatable.";

    private ExchangeOption() {}

    /**
     * A value without an exchange applies to all that have none of their own.
     *
     * @throws IllegalArgumentException for an unknown exchange, a repeated one, or an invalid value
     */
    static <T> PerExchange<T> parse(
            String option, List<String> texts, PerExchange<T> defaults, Function<String, T> parser) {
        final Map<String, String> values = values(option, texts);
        final String common = values.remove("");
        final Map<String, T> own = new TreeMap<>(common == null ? defaults.own() : Map.of());
        values.forEach((exchange, text) -> own.put(exchange, parser.apply(text)));
        return new PerExchange<>(common == null ? defaults.common() : parser.apply(common), own);
    }

    /** Puts declared values, such as those of a bot's class, under those of the option. */
    static List<String> orDeclared(String option, List<String> texts, String declared) {
        final Map<String, String> values = values(option, texts);
        if (!declared.isEmpty() && !values.containsKey("")) {
            values(option, List.of(declared)).forEach(values::putIfAbsent);
        }
        return values.entrySet().stream()
                .map(each -> (each.getKey().isEmpty() ? "" : each.getKey() + "=") + each.getValue())
                .toList();
    }

    /** The exchanges that have a value of their own. */
    static Stream<String> exchanges(String option, List<String> texts) {
        return values(option, texts).keySet().stream().filter(each -> !each.isEmpty());
    }

    /** A message for each configured exchange that none of the instruments is at. */
    static List<String> unused(Set<String> configured, List<FeedInstrument> instruments) {
        final List<String> used = instruments.stream()
                .map(each -> VenueRegistry.exchange(each.venue()).name())
                .distinct()
                .toList();
        return configured.stream()
                .filter(each -> !used.contains(each))
                .map(each -> "the settings for " + each + " have no effect, because the instruments are at "
                        + String.join(" and ", used) + ": remove them, or add an instrument of " + each)
                .toList();
    }

    private static Map<String, String> values(String option, List<String> texts) {
        final Map<String, String> values = new TreeMap<>();
        for (final String text : texts) {
            for (final String part : text.split(";", -1)) {
                final int equals = part.indexOf('=');
                final String exchange =
                        part.substring(0, Math.max(0, equals)).strip().toLowerCase(Locale.ROOT);
                if (equals >= 0 && VenueRegistry.find(exchange) == null) {
                    throw new IllegalArgumentException(option + " " + part.strip()
                            + " names an unknown exchange: use one of " + String.join(", ", VenueRegistry.names()));
                }
                if (values.put(exchange, part.substring(equals + 1).strip()) != null) {
                    throw new IllegalArgumentException(
                            option + " has two values" + (equals < 0 ? "" : " for " + exchange) + " in " + texts
                                    + ": give each exchange one, as EXCHANGE=VALUE");
                }
            }
        }
        return values;
    }
}
