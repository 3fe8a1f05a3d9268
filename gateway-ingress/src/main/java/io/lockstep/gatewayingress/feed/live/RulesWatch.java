package io.lockstep.gatewayingress.feed.live;

import io.lockstep.codecs.log.InstrumentStatus;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.gatewayingress.feed.Refusals;
import io.lockstep.gatewayingress.feed.StandIns;
import io.lockstep.gatewayingress.feed.Units;
import io.lockstep.process.net.Mailbox;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the rules of the instruments again and again, and tells those that changed. An instrument that is listed no more is
 * closed; the others are not concerned. Closed instruments are read every {@link #RETRY_NS}, because their stops wait for them.
 */
public final class RulesWatch {
    private static final Logger LOG = LoggerFactory.getLogger(RulesWatch.class);
    static final long RETRY_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long UNREADABLE_RETRY_NS = TimeUnit.MINUTES.toNanos(1);

    /** Asks the exchange, and waits for its answer. */
    @FunctionalInterface
    public interface Rules {
        List<FeedInstrument> load() throws IOException;
    }

    /** Reads some instruments with as few requests as possible, so the funding intervals may be missing. */
    @FunctionalInterface
    public interface Probe {
        List<FeedInstrument> load(List<InstrumentKey> keys) throws IOException;
    }

    private final Rules rules;
    private final Probe probe;
    private final Refusals refusals;
    private final Mailbox mailbox;
    private final long periodNs;
    private final Consumer<FeedInstrument> changed;
    private final Map<Integer, FeedInstrument> known = new HashMap<>();
    private long readNs;
    private long probedNs;
    private long urgentFromNs;
    private boolean isReading;
    private boolean wasDown;
    private boolean isSuspect;
    private boolean hasUnreadable;

    /**
     * @param refusals is kept current by {@code rules}. A refused instrument keeps its last rules, but takes no entries. Closing it would block its exits
     * @param instruments with the rules that are known already
     */
    public RulesWatch(
            Rules rules,
            Probe probe,
            Refusals refusals,
            List<FeedInstrument> instruments,
            long periodNs,
            Mailbox mailbox,
            Consumer<FeedInstrument> changed) {
        this.rules = rules;
        this.probe = probe;
        this.refusals = refusals;
        this.periodNs = periodNs;
        this.mailbox = mailbox;
        this.changed = changed;
        instruments.forEach(instrument -> known.put(instrument.instrumentId(), instrument));
        hasUnreadable = !Collections.disjoint(known.keySet(), refusals.reasons().keySet());
    }

    /** A connection was lost: exchanges change rules while they are away. */
    public void onDown() {
        wasDown = true;
    }

    /** There is a connection: if one was lost before, the rules are read at once. */
    public void onUp(long nowNs) {
        if (wasDown) {
            wasDown = false;
            readNs = Math.min(readNs, nowNs - periodNs);
        }
    }

    /** The venue has rejected an order. Repeated rejections cause one read in {@link #RETRY_NS}. */
    public void refresh() {
        isSuspect = true;
    }

    /** Begins to read where it is time; on a thread of its own, because it takes a while. */
    public void poll(long nowNs) {
        readNs = readNs == 0 ? nowNs : Math.min(readNs, nowNs);
        final boolean isUrgent = isSuspect && nowNs >= urgentFromNs;
        probedNs = Math.clamp(probedNs, readNs, nowNs);
        if (isReading) {
            return;
        }
        if (!isUrgent && nowNs - readNs < (hasUnreadable ? Math.min(periodNs, UNREADABLE_RETRY_NS) : periodNs)) {
            if (nowNs - probedNs >= RETRY_NS) {
                probeClosed(nowNs);
            }
            return;
        }
        if (isUrgent) {
            urgentFromNs = nowNs + RETRY_NS;
        }
        isSuspect = false;
        isReading = true;
        readNs = nowNs;
        Thread.ofVirtual().name("rules").start(this::read);
    }

    private void probeClosed(long nowNs) {
        probedNs = nowNs;
        final List<InstrumentKey> keys = known.values().stream()
                .filter(each -> each.terms().status() != InstrumentStatus.TRADING)
                .filter(each -> each.terms().expiryNs() == 0 || each.terms().expiryNs() > nowNs)
                .map(each -> new InstrumentKey(each.instrumentId(), each.venue(), each.symbol()))
                .toList();
        isReading = !keys.isEmpty();
        if (isReading) {
            Thread.ofVirtual().name("rules").start(() -> readClosed(keys));
        }
    }

    private void readClosed(List<InstrumentKey> keys) {
        try {
            final List<FeedInstrument> loaded = probe.load(keys);
            mailbox.put(() -> loaded.forEach(this::onProbed));
        } catch (IOException e) {
            LOG.debug("cannot read the status of the closed instruments: {}", e.getMessage());
        } finally {
            mailbox.put(() -> isReading = false);
        }
    }

    private void onProbed(FeedInstrument now) {
        final FeedInstrument old = known.get(now.instrumentId());
        if (old != null) {
            update(
                    old,
                    now.withTerms(now.terms().withFundingInterval(old.terms().fundingIntervalNs())));
        }
    }

    /** Whether an answer is on its way. */
    boolean isReading() {
        return isReading;
    }

    private void read() {
        try {
            final List<FeedInstrument> loaded = rules.load();
            mailbox.put(() -> compare(loaded));
        } catch (IOException e) {
            mailbox.put(() -> {
                isReading = false;
                readNs += Math.min(0, RETRY_NS - periodNs);
                LOG.warn("cannot refresh the instruments' trading rules: {}", e.getMessage());
            });
        }
    }

    private void compare(List<FeedInstrument> loaded) {
        isReading = false;
        final Map<Integer, FeedInstrument> listed = new HashMap<>();
        loaded.forEach(instrument -> listed.put(instrument.instrumentId(), instrument));
        final Map<Integer, String> refused = refusals.reasons();
        hasUnreadable = !Collections.disjoint(known.keySet(), refused.keySet());
        for (final FeedInstrument old : List.copyOf(known.values())) {
            if (!refused.containsKey(old.instrumentId())) {
                update(old, listed.getOrDefault(old.instrumentId(), closed(old)));
            } else {
                refusals.warn(old);
                update(old, StandIns.unreadable(old));
            }
        }
    }

    /** The feed reads prices in fixed ticks, so a price step below a tick closes the instrument. Lots follow the finest step. */
    private void update(FeedInstrument old, FeedInstrument now) {
        final FeedInstrument counted =
                new Units(old.priceExponent(), Math.min(old.quantityExponent(), now.quantityExponent())).count(now);
        final FeedInstrument next = counted == null ? closed(old) : counted;
        if (next.equals(old)) {
            return;
        }
        if (counted == null) {
            LOG.error(
                    "{} of {} is closed until this feed is restarted: the venue's price step has become finer than a tick",
                    old.symbol(),
                    old.venue());
        }
        known.put(next.instrumentId(), next);
        if (!refusals.reasons().containsKey(next.instrumentId())) {
            LOG.info("{} of {} has new trading rules: {}", next.symbol(), next.venue(), next);
        }
        changed.accept(next);
    }

    private static FeedInstrument closed(FeedInstrument instrument) {
        return instrument.withTerms(instrument.terms().withStatus(InstrumentStatus.CLOSED));
    }
}
