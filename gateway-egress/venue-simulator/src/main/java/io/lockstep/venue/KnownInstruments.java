package io.lockstep.venue;

import io.lockstep.codecs.DurableFiles;
import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.log.InstrumentStatus;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.gatewayingress.feed.StandIns;
import io.lockstep.gatewayingress.feed.Units;
import io.lockstep.process.status.StatusJson;
import io.lockstep.venue.exchange.listing.Listings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The instruments that a paper venue has ever listed. Its ledger needs them after the source has dropped one, or made a step coarser. */
public final class KnownInstruments {
    static final String FILE_NAME = "instruments.json";

    private static final Logger LOG = LoggerFactory.getLogger(KnownInstruments.class);

    record Content(List<FeedInstrument> instruments) {}

    private final Path file;
    private final Map<String, FeedInstrument> known = new LinkedHashMap<>();

    KnownInstruments(Path directory) throws IOException {
        file = directory.resolve(FILE_NAME);
        if (Files.exists(file)) {
            StatusJson.read(new String(Files.readAllBytes(file), StandardCharsets.UTF_8), Content.class)
                    .ifPresentOrElse(
                            content -> content.instruments.forEach(each -> known.put(name(each), each)),
                            () -> LOG.warn("{} is damaged, so only the source's instruments are listed", file));
        }
    }

    /** Instruments of several exchanges can have one listing. */
    private static String name(FeedInstrument instrument) {
        final FeedInstrument listed = FrontEnd.listedRules(instrument);
        return listed.venue() + " " + listed.symbol();
    }

    /** The same rules, in ticks and lots in which all earlier orders are whole numbers too. */
    FeedInstrument inFinestUnits(FeedInstrument instrument) {
        final FeedInstrument earlier = known.get(name(instrument));
        if (earlier == null || earlier.venue() != instrument.venue()) {
            return instrument;
        }
        final Units finest = new Units(
                Math.min(earlier.priceExponent(), instrument.priceExponent()),
                Math.min(earlier.quantityExponent(), instrument.quantityExponent()));
        return Objects.requireNonNull(finest.count(instrument));
    }

    /** The last rules of an instrument whose entry at the source is unreadable, so that its prices and stops continue. */
    Optional<FeedInstrument> standIn(InstrumentKey key) {
        return known.values().stream()
                .filter(each -> each.venue() == key.venue() && each.symbol().equals(key.symbol()))
                .findFirst()
                .map(each -> StandIns.unreadable(each.withId(key.instrumentId())));
    }

    /** Stores the source's instruments. Returns the rules to list: theirs, followed by those of earlier instruments, which are closed. */
    List<FeedInstrument> update(List<FeedInstrument> current) throws IOException {
        return update(current, current);
    }

    /** As {@link #update(List)}, but leaves out the instruments that the paper venue cannot simulate. */
    List<FeedInstrument> updateSupported(List<FeedInstrument> ofSource) throws IOException {
        return update(ofSource.stream().filter(each -> problem(each).isEmpty()).toList(), ofSource);
    }

    /** Why the paper venue cannot list an instrument; empty if it can. */
    public static Optional<String> problem(FeedInstrument instrument) {
        if (instrument.kind() == InstrumentKind.INVERSE_PERPETUAL) {
            return Optional.of(
                    instrument.symbol() + " is an inverse contract, which the paper venue does not simulate");
        }
        try {
            final var _ = Listings.withRoom(List.of(FrontEnd.listedRules(instrument)));
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** @param ofSource all that have market data, whose ids are therefore taken */
    private List<FeedInstrument> update(List<FeedInstrument> current, List<FeedInstrument> ofSource)
            throws IOException {
        final List<FeedInstrument> all = new ArrayList<>(current);
        final Map<String, FeedInstrument> dropped = new LinkedHashMap<>(known);
        current.forEach(each -> dropped.remove(name(each)));
        int lastId =
                ofSource.stream().mapToInt(FeedInstrument::instrumentId).max().orElse(0);
        for (final FeedInstrument each : dropped.values()) {
            all.add(each.withId(++lastId).withTerms(each.terms().withStatus(InstrumentStatus.CLOSED)));
        }
        DurableFiles.replace(file, StatusJson.write(new Content(all)).getBytes(StandardCharsets.UTF_8));
        return all.stream().map(FrontEnd::listedRules).toList();
    }
}
