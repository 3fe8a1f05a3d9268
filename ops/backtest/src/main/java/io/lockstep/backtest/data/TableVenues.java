package io.lockstep.backtest.data;

import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.Exchange;
import io.lockstep.codecs.venue.InstrumentName;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.marketfiles.events.Market;
import io.lockstep.marketfiles.events.SourceInstrument;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Assigns the instruments of tables to venues. Data of one exchange is simulated at the default exchange, whose names strategies and
 * cell files use, unless the user names the data's exchange. So is the data of an exchange that Lockstep does not trade at.
 */
final class TableVenues {
    private final List<InstrumentName> typed;
    private final Set<String> named;
    private final boolean hasSeveral;
    private final Map<SourceInstrument, Venue> venues = new HashMap<>();
    private final Set<String> notes = new TreeSet<>();

    /** @throws IOException if two instruments would share a book */
    TableVenues(List<SourceInstrument> selected, List<SourceInstrument> all, DataChoice choice) throws IOException {
        typed = choice.qualified();
        named = choice.namedExchanges();
        final Set<String> symbols =
                selected.stream().map(SourceInstrument::symbol).collect(Collectors.toSet());
        hasSeveral = all.stream()
                        .filter(each -> symbols.contains(each.symbol())
                                && !each.exchange().isEmpty())
                        .map(SourceInstrument::exchange)
                        .distinct()
                        .count()
                > 1;
        final Map<InstrumentKey, SourceInstrument> books = new HashMap<>();
        for (final SourceInstrument each : selected) {
            final Exchange exchange = exchange(each);
            final Venue venue = each.market() == Market.SPOT ? exchange.spot() : exchange.perpetual();
            venues.put(each, venue);
            final SourceInstrument other = books.put(new InstrumentKey(0, venue, each.symbol()), each);
            if (other != null) {
                throw new IOException("the data has both " + other.name().qualified() + " and "
                        + each.name().qualified() + ", but a backtest separates only "
                        + String.join(", ", VenueRegistry.names()) + ": select one with --symbol");
            }
        }
    }

    private Exchange exchange(SourceInstrument source) throws IOException {
        final String name = source.exchange().isEmpty() ? typedExchange(source) : source.exchange();
        final Exchange own = VenueRegistry.find(name);
        if (own != null && (hasSeveral || named.contains(name) || own.equals(VenueRegistry.DEFAULT))) {
            return own;
        }
        if (hasSeveral || !name.isEmpty()) {
            notes.add("the data of " + (name.isEmpty() ? "files without an exchange" : name)
                    + " is traded with the names, rules and accounts of " + VenueRegistry.DEFAULT.name()
                    + (own == null ? "" : " (for its own, write symbols as " + name + ":SYMBOL)"));
        }
        return VenueRegistry.DEFAULT;
    }

    private String typedExchange(SourceInstrument source) throws IOException {
        final List<String> names = typed.stream()
                .filter(each -> each.matches(source.name()))
                .map(InstrumentName::exchange)
                .distinct()
                .toList();
        if (names.size() > 1) {
            throw new IOException("the files of " + source.symbol() + " name no exchange, but it is wanted from "
                    + String.join(" and ", names) + ": put each exchange's files in a folder of its name");
        }
        return names.isEmpty() ? "" : names.getFirst();
    }

    Venue of(SourceInstrument source) {
        return Objects.requireNonNull(venues.get(source));
    }

    /** An instrument's name in notes and warnings. */
    String label(SourceInstrument source) {
        return (hasSeveral && !source.exchange().isEmpty() ? source.exchange() + ":" : "") + source.symbol();
    }

    Set<String> notes() {
        return notes;
    }
}
