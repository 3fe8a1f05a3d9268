package io.lockstep.gatewayingress.feed.live;

import io.lockstep.codecs.log.InstrumentStatus;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.Units;
import io.lockstep.process.net.Mailbox;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the rules of the instruments again and again, and tells those that changed. An instrument that is listed no more is
 * closed; the others are not concerned.
 */
public final class RulesWatch {
    private static final Logger LOG = LoggerFactory.getLogger(RulesWatch.class);
    static final long RETRY_NS = TimeUnit.SECONDS.toNanos(10);

    /** Asks the exchange, and waits for its answer. */
    @FunctionalInterface
    public interface Rules {
        List<FeedInstrument> load() throws IOException;
    }

    private final Rules rules;
    private final Mailbox mailbox;
    private final long periodNs;
    private final Consumer<FeedInstrument> changed;
    private final Map<Integer, FeedInstrument> known = new HashMap<>();
    private long readNs;
    private long urgentFromNs;
    private boolean isReading;
    private boolean wasDown;
    private boolean isSuspect;

    /** @param instruments with the rules that are known already */
    public RulesWatch(
            Rules rules,
            List<FeedInstrument> instruments,
            long periodNs,
            Mailbox mailbox,
            Consumer<FeedInstrument> changed) {
        this.rules = rules;
        this.periodNs = periodNs;
        this.mailbox = mailbox;
        this.changed = changed;
        instruments.forEach(instrument -> known.put(instrument.instrumentId(), instrument));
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
        if (isReading || (!isUrgent && nowNs - readNs < periodNs)) {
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
        for (final FeedInstrument old : List.copyOf(known.values())) {
            final FeedInstrument now = listed.get(old.instrumentId());
            final FeedInstrument next = now == null ? closed(old) : inUnitsOf(old, now);
            if (!next.equals(old)) {
                known.put(next.instrumentId(), next);
                LOG.info("{} of {} has new trading rules: {}", next.symbol(), next.venue(), next);
                changed.accept(next);
            }
        }
    }

    /** What was counted in ticks and lots of one size must not be read in another: where they became finer, it is closed. */
    private static FeedInstrument inUnitsOf(FeedInstrument old, FeedInstrument now) {
        final FeedInstrument same = Units.of(old).count(now);
        if (same != null) {
            return same;
        }
        LOG.error(
                "{} of {} is closed until this feed is restarted: the venue's tick or lot size has become finer",
                old.symbol(),
                old.venue());
        return closed(old);
    }

    private static FeedInstrument closed(FeedInstrument instrument) {
        return instrument.withTerms(instrument.terms().withStatus(InstrumentStatus.CLOSED));
    }
}
