package io.lockstep.marketfiles.text;

import io.lockstep.marketfiles.events.EventSource;
import io.lockstep.marketfiles.events.MarketEvent;
import io.lockstep.marketfiles.events.SourceInstrument;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.stream.Stream;

/** A table's events in the order of time, with the payments of its {@link RateColumn}. A payment follows the prices of its time. */
final class WithPayments implements EventSource {
    record Payment(long timeNs, int instrument, long ratePpb) {}

    private final EventSource table;
    private final Queue<Payment> payments;
    private final List<String> remarks;
    private final MarketEvent payment = new MarketEvent();

    /** Whether the table's current event has yet to be returned. */
    private boolean isAhead;

    private boolean hasEnded;
    private boolean isAtPayment;

    WithPayments(EventSource table, List<Payment> payments, List<String> remarks) {
        this.table = table;
        this.payments = new ArrayDeque<>(payments.stream()
                .sorted(Comparator.comparingLong(Payment::timeNs))
                .toList());
        this.remarks = remarks;
    }

    @Override
    public boolean next() throws IOException {
        if (!isAhead && !hasEnded) {
            isAhead = table.next();
            hasEnded = !isAhead;
        }
        final Payment next = payments.peek();
        isAtPayment = next != null && (hasEnded || next.timeNs < table.timeNs());
        if (next != null && isAtPayment) {
            payments.remove();
            payment.funding(next.timeNs, next.instrument, next.ratePpb);
            return true;
        }
        isAhead = false;
        return !hasEnded;
    }

    @Override
    public MarketEvent event() {
        return isAtPayment ? payment : table.event();
    }

    @Override
    public List<SourceInstrument> instruments() {
        return table.instruments();
    }

    @Override
    public List<String> remarks() {
        return Stream.concat(table.remarks().stream(), remarks.stream()).toList();
    }

    @Override
    public double progress() {
        return table.progress();
    }

    @Override
    public void close() throws IOException {
        table.close();
    }
}
