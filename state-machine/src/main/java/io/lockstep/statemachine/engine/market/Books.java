package io.lockstep.statemachine.engine.market;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Limit;
import io.lockstep.statemachine.engine.Limits;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.ledger.Assets;
import org.agrona.collections.Hashing;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/** The instruments and their books, by instrument id. */
public final class Books {
    private final Limits limits;
    private final Levels levels;
    private final Assets assets;
    private final Slots<Book> books = new Slots<>();

    /** By asset and the asset of its price. */
    private final Long2ObjectHashMap<Book> rates = new Long2ObjectHashMap<>();

    private long revision;

    public Books(Limits limits, Levels levels, Assets assets) {
        this.limits = limits;
        this.levels = levels;
        this.assets = assets;
    }

    /** Defines an instrument, or changes its rules; ids keep their meaning for ever. */
    public RejectReason define(InstrumentDefinition definition) {
        return defineFully(levels.has(Behaviour.UNREADABLE_RULES) ? orLastRules(definition) : definition);
    }

    /** A definition without assets, and with the expiry of unreadable rules, stands for the last rules of its symbol. */
    private InstrumentDefinition orLastRules(InstrumentDefinition definition) {
        final Book book =
                definition.expiryNs() == Instrument.UNREADABLE_RULES_NS ? find(definition.instrumentId()) : null;
        if (book == null
                || !definition.baseAsset().isEmpty()
                || !definition.symbol().equals(book.instrument().symbol())) {
            return definition;
        }
        final InstrumentTerms last = book.instrument().terms();
        return InstrumentTerms.of(last, definition.status(), Instrument.unreadableRulesExpiry(last.expiryNs()));
    }

    private RejectReason defineFully(InstrumentDefinition definition) {
        final int id = definition.instrumentId();
        if (!Instrument.isUsable(definition, levels.has(Behaviour.NAMES_IN_ANY_SCRIPT))) {
            return RejectReason.INVALID_VALUE;
        }
        if (id >= limits.of(Limit.INSTRUMENTS) || !assets.hasRoom(2)) {
            return RejectReason.CAPACITY;
        }
        final Book book = find(id);
        if (book != null && !book.instrument().isSameThing(definition)) {
            return RejectReason.CONFLICTING_DEFINITION;
        }

        final Instrument instrument = instrument(InstrumentTerms.of(definition));
        if (book != null) {
            book.redefine(instrument);
        } else {
            books.put(id, new Book(instrument));
            addRate(books.get(id));
        }
        revision++;
        return RejectReason.NONE;
    }

    private void addRate(Book book) {
        final Instrument instrument = book.instrument();
        final Book known = rate(instrument.quantityAssetId(), instrument.settleAssetId());
        final boolean isLowest =
                known == null || instrument.instrumentId() < known.instrument().instrumentId();
        if (isLowest && !instrument.kind().isInverse()) {
            rates.put(Hashing.compoundKey(instrument.quantityAssetId(), instrument.settleAssetId()), book);
        }
    }

    /** The book with the lowest id that prices one asset in another, not counting inverse contracts. */
    public @Nullable Book rate(int assetId, int inAssetId) {
        return rates.get(Hashing.compoundKey(assetId, inAssetId));
    }

    /** Rises with each definition. It is in no snapshot, and only invalidates caches. */
    public long revision() {
        return revision;
    }

    private Instrument instrument(InstrumentTerms terms) {
        final int baseAssetId = assets.idOf(terms.baseAsset());
        final int quoteAssetId = assets.idOf(terms.quoteAsset());
        return terms.kind().isInverse()
                ? new Instrument(terms, quoteAssetId, baseAssetId)
                : new Instrument(terms, baseAssetId, quoteAssetId);
    }

    /** @return null for an id that is not defined */
    public @Nullable Book find(int instrumentId) {
        return books.find(instrumentId);
    }

    /** Ids that may be defined are below this. */
    public int end() {
        return books.end();
    }
}
