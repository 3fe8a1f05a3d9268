package io.lockstep.gatewayingress.feed;

import io.lockstep.gatewayingress.feed.protocol.RulesException;
import io.lockstep.statemachine.engine.market.Instrument;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The instruments that an exchange lists with unreadable or unsupported rules, as of their latest reading. Thread-safe. */
public final class Refusals {
    /** Converts one entry of an exchange's list. */
    @FunctionalInterface
    public interface Entry {
        FeedInstrument read() throws RulesException;
    }

    /** Precedes the reason in a feed's status. */
    public static final String PREFIX = "unsupported trading rules: ";

    /** Precedes the source in a feed's status, if the source has responded without the instrument. */
    public static final String UNLISTED = "not yet listed by source ";

    private static final Logger LOG = LoggerFactory.getLogger(Refusals.class);

    private final Map<Integer, String> reasons = new ConcurrentSkipListMap<>();

    /** Empty if the instrument is refused. */
    public Optional<FeedInstrument> read(InstrumentKey key, Entry entry) {
        try {
            final FeedInstrument instrument = entry.read();
            if (instrument.terms().expiryNs() == Instrument.UNREADABLE_RULES_NS) {
                throw new RulesException(key.symbol()
                        + " is unreadable at the paper venue's source. The paper venue's log has the reason");
            }
            if (!Units.hasRoom(instrument)) {
                throw new RulesException(key.symbol() + " has a price step or quantity step that is too large");
            }
            if (!LogNames.fit(instrument)) {
                throw new RulesException(key.symbol()
                        + " has a name that is too long: the limit is 24 bytes for a symbol, and 12 for an asset");
            }
            reasons.remove(key.instrumentId());
            return Optional.of(instrument);
        } catch (RulesException e) {
            reasons.put(key.instrumentId(), String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    /**
     * An instrument that is no longer listed is no longer refused, unless it may be an entry whose symbol is unreadable.
     *
     * @param listed the symbols of all entries; a missing one is empty
     */
    public void onUnlisted(InstrumentKey key, Collection<String> listed) {
        if (listed.stream().allMatch(symbol -> symbol.chars().anyMatch(Character::isUpperCase))) {
            reasons.remove(key.instrumentId());
        } else {
            reasons.put(key.instrumentId(), key.symbol() + " is not listed, or is the entry without a readable symbol");
        }
    }

    /** Adds a stand-in for each refused instrument that the log has, so that its prices and stops continue. */
    public List<FeedInstrument> withStandIns(
            List<FeedInstrument> read, List<InstrumentKey> keys, LiveListener listener) {
        final List<FeedInstrument> all = new ArrayList<>(read);
        keys.stream()
                .filter(key -> reasons.containsKey(key.instrumentId()))
                .forEach(key -> listener.standIn(key).ifPresent(all::add));
        all.stream().skip(read.size()).forEach(this::warn);
        return all;
    }

    /** For a refused instrument that is still published. */
    public void warn(FeedInstrument instrument) {
        LOG.warn(
                "{} of {} keeps its last trading rules, and takes no entries: {}",
                instrument.symbol(),
                instrument.venue(),
                reasons.get(instrument.instrumentId()));
    }

    /** By instrument id. Each reason starts with the symbol. */
    public Map<Integer, String> reasons() {
        return Map.copyOf(reasons);
    }

    /** For callers that need all of their instruments. */
    public void requireNone() throws RulesException {
        if (!reasons.isEmpty()) {
            throw new RulesException(String.join("; ", reasons.values()));
        }
    }
}
