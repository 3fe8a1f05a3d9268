package io.lockstep.backtest.data;

import io.lockstep.marketfiles.events.EventSource;
import io.lockstep.marketfiles.events.MarketEvent;
import io.lockstep.marketfiles.events.SourceInstrument;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The events of the selected instruments while they are listed. It ends with the last price, even if funding rates continue. */
final class ListedEvents implements EventSource {
    /** The last price still values a payment that follows it this closely. */
    private static final long FUNDING_DELAY_NS = TimeUnit.MINUTES.toNanos(1);

    private final EventSource source;
    private final List<@Nullable InstrumentHistory> histories;
    private final Consumer<List<String>> onClose;

    /** Funding payments, followed by the price event that proves that the data continues. */
    private final Queue<MarketEvent> ahead = new ArrayDeque<>();

    private MarketEvent current = new MarketEvent();
    private long pricedNs;
    private boolean hasEnded;

    /**
     * @param histories by instrument; null for one that is not selected
     * @param onClose receives the warnings
     */
    ListedEvents(EventSource source, List<@Nullable InstrumentHistory> histories, Consumer<List<String>> onClose) {
        this.source = source;
        this.histories = histories;
        this.onClose = onClose;
    }

    @Override
    public boolean next() throws IOException {
        if (ahead.isEmpty() && !hasEnded) {
            readToNextPrice();
        }
        if (ahead.isEmpty()) {
            return false;
        }
        current = ahead.remove();
        return true;
    }

    private void readToNextPrice() throws IOException {
        while (source.next()) {
            final MarketEvent event = source.event();
            final InstrumentHistory history = histories.get(event.instrument());
            if (history == null || !history.accept(event)) {
                continue;
            }
            if (event.kind() != MarketEvent.Kind.FUNDING) {
                pricedNs = event.timeNs();
                ahead.add(event);
                return;
            }
            final MarketEvent payment = new MarketEvent();
            payment.funding(event.timeNs(), event.instrument(), event.value(0));
            ahead.add(payment);
        }
        hasEnded = true;
        ahead.removeIf(payment -> payment.timeNs() > pricedNs + FUNDING_DELAY_NS);
    }

    @Override
    public List<String> remarks() {
        final List<String> warnings = new ArrayList<>(source.remarks());
        histories.stream().filter(Objects::nonNull).forEach(history -> warnings.addAll(history.warnings(pricedNs)));
        return warnings;
    }

    @Override
    public List<SourceInstrument> instruments() {
        return source.instruments();
    }

    @Override
    public MarketEvent event() {
        return current;
    }

    @Override
    public double progress() {
        return source.progress();
    }

    @Override
    public void close() throws IOException {
        onClose.accept(remarks());
        source.close();
    }
}
