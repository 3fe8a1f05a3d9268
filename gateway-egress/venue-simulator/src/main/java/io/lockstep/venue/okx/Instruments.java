package io.lockstep.venue.okx;

import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.face.Args;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What the exchange lists, by OKX's names and numbers: spot and linear perpetuals. */
final class Instruments {
    static final String ANY = "ANY";

    private final Map<String, Instrument> byId = new LinkedHashMap<>();
    private final Map<Listing, Instrument> byListing = new LinkedHashMap<>();

    Instruments(List<Listing> listings) {
        for (final Listing listing : listings) {
            final InstrumentKind kind = listing.rules().kind();
            if (kind == InstrumentKind.SPOT || kind == InstrumentKind.LINEAR_PERPETUAL) {
                final Instrument instrument = Instrument.of(listing);
                byId.put(instrument.instId(), instrument);
                byListing.put(listing, instrument);
            }
        }
    }

    List<Instrument> all() {
        return List.copyOf(byId.values());
    }

    @Nullable
    Instrument find(String instId) {
        return byId.get(instId);
    }

    /** @return null for what OKX does not call by any name */
    @Nullable
    Instrument of(Listing listing) {
        return byListing.get(listing);
    }

    /** The one that a request names, by its name or its number. */
    Instrument require(Args args) throws Refusal {
        final String code = args.find("instIdCode");
        final String instId = args.find("instId");
        if (code == null && instId == null) {
            throw new Refusal(OkxErrors.empty("instId"));
        }
        return all().stream()
                .filter(each -> code == null
                        ? each.instId().equals(instId)
                        : Integer.toString(each.code()).equals(code))
                .findFirst()
                .orElseThrow(() -> new Refusal(OkxErrors.NO_INSTRUMENT));
    }

    /** Those that a question is about: of a kind, of a family, one, or all. */
    List<Instrument> wanted(Args args) throws Refusal {
        final String instId = args.find("instId");
        if (instId != null && !instId.equals(ANY) && find(instId) == null) {
            throw new Refusal(OkxErrors.NO_INSTRUMENT);
        }
        return all().stream().filter(each -> isWanted(each, args)).toList();
    }

    static boolean isWanted(Instrument instrument, Args args) {
        return isOneOf(instrument.instType(), args.find("instType"))
                && isOneOf(instrument.instId(), args.find("instId"))
                && isOneOf(instrument.family(), Objects.requireNonNullElse(args.find("instFamily"), args.text("uly")));
    }

    private static boolean isOneOf(String name, @Nullable String wanted) {
        return wanted == null || wanted.isEmpty() || wanted.equals(ANY) || wanted.equals(name);
    }
}
