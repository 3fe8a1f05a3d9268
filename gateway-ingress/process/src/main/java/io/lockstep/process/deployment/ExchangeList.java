package io.lockstep.process.deployment;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueType;
import io.lockstep.codecs.venue.VenueRegistry;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The setting {@code trading.exchange}.
 *
 * @param sources each NAME or NAME:URL; empty if the section {@code cell} is the user's own
 */
public record ExchangeList(List<String> sources) {
    public ExchangeList {
        final Set<String> seen = new HashSet<>();
        for (final String source : sources) {
            if (VenueRegistry.find(nameOf(source)) == null) {
                throw new IllegalArgumentException(
                        "the exchange must be one of " + VenueRegistry.names() + ", but is \"" + source + '"');
            } else if (!seen.add(nameOf(source))) {
                throw new IllegalArgumentException(
                        "the exchange " + nameOf(source) + " is listed twice in " + sources + ": remove one");
            }
        }
    }

    public static ExchangeList parse(String text) {
        return new ExchangeList(
                text.isBlank()
                        ? List.of()
                        : Stream.of(text.split(",", -1)).map(String::strip).toList());
    }

    /** Reads the setting {@code exchange}: a list, or a text with commas. */
    public static ExchangeList in(Config settings) {
        return settings.getValue("exchange").valueType() == ConfigValueType.LIST
                ? new ExchangeList(settings.getStringList("exchange"))
                : parse(settings.getString("exchange"));
    }

    public static ExchangeList of(Deployment deployment) {
        return in(ConfigFiles.loadPartly("trading", deployment.file()));
    }

    /** The exchange whose protocol a source of market data has. A bare URL is a paper venue. */
    static String protocolOf(String source) {
        return source.startsWith("http") ? VenueRegistry.DEFAULT.name() : nameOf(source);
    }

    private static String nameOf(String source) {
        return source.split(":", 2)[0];
    }

    public boolean isEmpty() {
        return sources.isEmpty();
    }

    public List<String> names() {
        return sources.stream().map(ExchangeList::nameOf).toList();
    }

    /** An exchange that is not listed has its usual addresses. */
    public String source(String name) {
        return sources.stream()
                .filter(each -> nameOf(each).equals(name))
                .findFirst()
                .orElse(name);
    }

    @Override
    public String toString() {
        return String.join(",", sources);
    }
}
