package io.lockstep.codecs.venue;

import io.lockstep.codecs.log.Venue;
import java.util.List;
import java.util.Optional;

/**
 * An exchange and its markets.
 *
 * @param name in lower case: the value of {@code --source}, and the name of the exchange's own packages
 * @param title the spelling in messages
 */
public record Exchange(String name, String title, List<VenueMarket> markets) {
    public Exchange {
        markets = List.copyOf(markets);
    }

    public List<Venue> venues() {
        return markets.stream().map(VenueMarket::venue).toList();
    }

    /** @throws IllegalArgumentException if the exchange has no spot market */
    public Venue spot() {
        return venue(VenueMarket.Kind.SPOT);
    }

    /** @throws IllegalArgumentException if the exchange has no market for perpetuals */
    public Venue perpetual() {
        return venue(VenueMarket.Kind.PERPETUAL);
    }

    private Venue venue(VenueMarket.Kind kind) {
        return markets.stream()
                .filter(market -> market.kind() == kind)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(title + " has no " + kind + " market"))
                .venue();
    }

    /**
     * Creates this exchange's implementation of an interface. For the interface {@code p.FeedAdapter} and the exchange
     * {@code acme}, that is the public class {@code p.acme.AcmeFeedAdapter}. The lookup is by name so that the registry
     * depends on no adapter, and each process needs only the parts that it uses on its class path.
     *
     * @return empty if the exchange has no such class
     */
    public <T> Optional<T> find(Class<T> part) {
        try {
            final Class<?> type = Class.forName(className(part), true, part.getClassLoader());
            return Optional.of(type.asSubclass(part).getConstructor().newInstance());
        } catch (ClassNotFoundException _) {
            return Optional.empty();
        } catch (ReflectiveOperationException | ClassCastException e) {
            throw new IllegalStateException(
                    className(part) + " must implement " + part.getSimpleName() + ", be public, and have a public"
                            + " constructor without parameters",
                    e);
        }
    }

    /** As {@link #find}, for a part that the exchange must have. */
    public <T> T load(Class<T> part) {
        return find(part)
                .orElseThrow(() -> new IllegalStateException(
                        title + " has no " + part.getSimpleName() + ": the class " + className(part) + " is missing"));
    }

    private String className(Class<?> part) {
        return part.getPackageName() + "." + name + "." + Character.toUpperCase(name.charAt(0)) + name.substring(1)
                + part.getSimpleName();
    }
}
