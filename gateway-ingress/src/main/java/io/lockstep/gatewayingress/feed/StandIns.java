package io.lockstep.gatewayingress.feed;

import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.statemachine.engine.market.Instrument;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * A stand-in replaces an instrument whose rules are unreadable. It has only the symbol and the log's ticks and lots, which suffice for
 * prices. The engine takes its definition to confirm the last rules, and rejects entries. Thread-safe.
 */
public final class StandIns {
    /** The expiry under which a paper venue lists an instrument that it cannot read at its source. */
    public static final long EXPIRY_MS = Instrument.UNREADABLE_RULES_NS / 1_000_000;

    /** With this step, {@link Units#withRoom} keeps the log's ticks. */
    private static final long PRICE_STEP_TICKS = 100;

    private final Map<Integer, FeedInstrument> found = new ConcurrentHashMap<>();
    private final Set<InstrumentKey> requested = ConcurrentHashMap.newKeySet();
    private final Queue<FeedInstrument> questions = new ConcurrentLinkedQueue<>();

    /** Empty until the log has responded, and for an instrument that it lacks. */
    Optional<FeedInstrument> find(InstrumentKey key) {
        if (requested.add(key)) {
            ask(key);
        }
        return Optional.ofNullable(found.get(key.instrumentId()))
                .filter(each -> each.venue() == key.venue() && each.symbol().equals(key.symbol()));
    }

    void ask(InstrumentKey key) {
        questions.add(of(key, new Units(0, 0)));
    }

    /** The next stand-in whose units the log must supply. */
    @Nullable
    FeedInstrument nextQuestion() {
        return questions.poll();
    }

    FeedInstrument onUnits(FeedInstrument question, Units units) {
        final FeedInstrument standIn =
                of(new InstrumentKey(question.instrumentId(), question.venue(), question.symbol()), units);
        found.put(standIn.instrumentId(), standIn);
        return standIn;
    }

    static boolean isStandIn(FeedInstrument instrument) {
        return instrument.baseAsset().isEmpty();
    }

    /** The same rules, under which the engine rejects entries. An announced expiry is kept. */
    public static FeedInstrument unreadable(FeedInstrument last) {
        return last.withTerms(last.terms()
                .withExpiry(Instrument.unreadableRulesExpiry(last.terms().expiryNs())));
    }

    private static FeedInstrument of(InstrumentKey key, Units units) {
        return unreadable(new FeedInstrument(
                key.instrumentId(),
                key.venue(),
                VenueRegistry.isSpot(key.venue()) ? InstrumentKind.SPOT : InstrumentKind.LINEAR_PERPETUAL,
                key.symbol(),
                "",
                "",
                units.priceExponent(),
                units.quantityExponent(),
                PRICE_STEP_TICKS,
                1,
                1,
                1,
                0,
                FeedTerms.spot("")));
    }
}
